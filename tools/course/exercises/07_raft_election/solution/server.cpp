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
long given = 0;                // ids generated in this term
long last_timer = 0;
std::mt19937 rng;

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

void heartbeat(long of_term) {
  if (role != Role::leader || term != of_term) return;
  for (const std::string& other : others()) {
    node.call(other, {{"type", "AppendEntries"}, {"term", term}},
              [](const Json& answer) { observe_term(answer["body"]["term"]); });
  }
  node.after(0.05, [of_term] { heartbeat(of_term); });
}

void count_vote(const Json& answer) {
  const Json& body = answer["body"];
  observe_term(body["term"]);
  if (role != Role::candidate || body["term"] != term || !body["granted"]) return;
  voters.insert(answer["src"]);
  if (voters.size() <= node.ids.size() / 2) return;
  role = Role::leader;
  given = 0;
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
  return Json{{"role", kRoleNames[static_cast<int>(role)]}, {"term", term}, {"vote", vote}};
}

int main() {
  node.on("generate", [](const Json& message) {
    if (role != Role::leader) return node.error(message, 11, "try another node");
    node.reply(message, {{"type", "generate_ok"}, {"id", term * 1'000'000 + ++given}});
  });

  node.on("RequestVote", [](const Json& message) {
    const Json& body = message["body"];
    observe_term(body["term"]);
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
