#include <random>
#include <set>

#include "node.hpp"

enum class Role { follower, candidate, leader };
constexpr const char* kRoleNames[] = {"follower", "candidate", "leader"};

Node node;
long term = 0;
std::string vote;  // the candidate voted for in this term; empty if none
Role role = Role::follower;
std::set<std::string> voters;  // nodes that voted for this node in this term
long last_timer = 0;
std::mt19937 rng;

struct Entry {
  long term = 0;
  Json request;
};
std::vector<Entry> log_entries(1);  // entry 0 is a sentinel shared by all nodes
long commit_index = 0;              // entries up to this index are committed and applied
std::map<long, Json> values;

// Entries are serialized as [term, request].
void to_json(Json& json, const Entry& entry) { json = Json::array({entry.term, entry.request}); }
void from_json(const Json& json, Entry& entry) { entry = {json[0], json[1]}; }

long last_index() { return std::ssize(log_entries) - 1; }

// Executes a client request and returns the response.
Json execute(const Json& body) {
  const long key = body["key"];
  if (body["type"] == "write") {
    values[key] = body["value"];
    return {{"type", "write_ok"}};
  }
  if (!values.contains(key)) return {{"type", "error"}, {"code", 20}, {"text", "no such key"}};
  if (body["type"] == "read") return {{"type", "read_ok"}, {"value", values[key]}};
  if (values[key] != body["from"]) {
    return {{"type", "error"}, {"code", 22}, {"text", "another value"}};
  }
  values[key] = body["to"];
  return {{"type", "cas_ok"}};
}

std::vector<std::string> others() {
  std::vector<std::string> others = node.ids;
  std::erase(others, node.id);
  return others;
}

// Returns a random election timeout, in seconds.
double election_timeout() { return std::uniform_real_distribution<>(0.15, 0.3)(rng); }

void start_election();

// Resets the election timer. When it expires, this node starts an election.
void reset_election_timer() {
  node.after(election_timeout(), [number = ++last_timer] {
    if (number == last_timer) start_election();
  });
}

// Becomes a follower in `other_term` if that term is later than the current term.
void observe_term(long other_term) {
  if (other_term <= term) return;
  if (role == Role::leader) reset_election_timer();
  term = other_term;
  vote.clear();
  role = Role::follower;
}

void on_reply(const Json& answer) {
  observe_term(answer["body"]["term"]);
  // TODO(2): track which entries each node has
  // TODO(5): do not commit an entry from an earlier term by counting replicas
}

void send_entries(const std::string& other) {
  // TODO(1): send entries and the commit index
  // TODO(3): identify the preceding entry. A node that lacks it rejects and needs earlier entries
  node.call(other, {{"type", "AppendEntries"}, {"term", term}}, on_reply);
}

void heartbeat(long of_term) {
  if (role != Role::leader || term != of_term) return;
  for (const std::string& other : others()) send_entries(other);
  node.after(0.05, [of_term] { heartbeat(of_term); });
}

void count_vote(const Json& answer) {
  const Json& body = answer["body"];
  observe_term(body["term"]);
  if (role != Role::candidate || body["term"] != term || !body["granted"]) return;
  voters.insert(answer["src"]);
  if (voters.size() <= node.ids.size() / 2) return;
  role = Role::leader;
  heartbeat(term);
}

// Starts an election in a new term.
void start_election() {
  if (role == Role::leader) return;
  ++term;
  vote = node.id;
  role = Role::candidate;
  voters = {node.id};
  reset_election_timer();  // the election may end without a winner
  for (const std::string& other : others()) {
    node.call(other, {{"type", "RequestVote"}, {"term", term}}, count_vote);
  }
}

// Lets the simulator draw this node's state and check Raft's properties on it.
Json state() {
  return Json{{"role", kRoleNames[static_cast<int>(role)]},
              {"term", term},
              {"vote", vote},
              {"log", std::vector(log_entries.begin() + 1, log_entries.end())},
              {"commit", commit_index}};
}

int main() {
  const auto serve = [](const Json& message) {
    if (role != Role::leader) return node.error(message, 11, "try another node");
    // TODO(1): append the request to the log and replicate it; the other nodes apply it too
    // TODO(2): apply it and reply once a majority has stored it
    node.reply(message, execute(message["body"]));
  };
  for (const char* type : {"read", "write", "cas"}) node.on(type, serve);

  node.on("RequestVote", [](const Json& message) {
    const Json& body = message["body"];
    observe_term(body["term"]);
    // TODO(4): reject a candidate whose log is less up to date than this node's
    const bool granted = body["term"] == term && (vote.empty() || vote == message["src"]);
    if (granted) {
      vote = message["src"];
      reset_election_timer();
    }
    node.reply(message, {{"type", "voted"}, {"term", term}, {"granted", granted}});
  });

  node.on("AppendEntries", [](const Json& message) {
    const Json& body = message["body"];
    observe_term(body["term"]);
    if (body["term"] == term) {
      role = Role::follower;
      reset_election_timer();
      // TODO(1): store the entries in the log, and apply the committed entries
      // TODO(3): store each at its index, replacing any conflicting entry from another leader
    }
    node.reply(message, {{"type", "appended"}, {"term", term}});
  });

  node.on_start([] {
    const char* seed = std::getenv("SIM_SEED");
    const std::string text = node.id + (seed == nullptr ? "" : seed);
    std::seed_seq seeds(text.begin(), text.end());
    rng.seed(seeds);  // makes runs reproducible
    reset_election_timer();
  });
  node.watch(state);
  node.run();
}
