#include <algorithm>
#include <fstream>
#include <random>
#include <set>

#include "node.hpp"

// Stored in this node's own directory, which survives a crash.
constexpr const char* kFile = "state.json";
constexpr long kLogMax = 20;  // applied entries to keep before taking a snapshot

enum class Role { follower, candidate, leader };
constexpr const char* kRoleNames[] = {"follower", "candidate", "leader"};

struct Entry {
  long term = 0;
  Json request;
};

Node node;
// These five variables are persistent.
long term = 0;
std::string vote;                   // the candidate voted for in this term; empty if none
std::map<long, Json> snapshot;      // the values as of the first entry in the log
std::vector<Entry> log_entries(1);  // the first entry is already applied
long first_index = 0;               // the index of the first entry

Role role = Role::follower;
std::set<std::string> voters;  // nodes that voted for this node in this term
long last_timer = 0;
std::mt19937 rng;

long commit_index = 0;  // entries up to this index are committed and applied
std::map<long, Json> values;
std::map<std::pair<long, long>, Json> waiting;  // client requests, by index and term
std::map<std::string, long> next_index;         // per peer: the next entry to send
std::map<std::string, long> match_index;        // per peer: the last entry known to match

// Entries are serialized as [term, request].
void to_json(Json& json, const Entry& entry) { json = Json::array({entry.term, entry.request}); }
void from_json(const Json& json, Entry& entry) { entry = {json[0], json[1]}; }

// Must be called after each change, before any message reveals the change.
void save() {
  std::ofstream(kFile) << Json::array({term, vote, snapshot, log_entries, first_index});
}

void load() {
  std::ifstream file(kFile);
  if (!file) return;
  const Json state = Json::parse(file);
  term = state[0];
  vote = state[1];
  snapshot = state[2].get<std::map<long, Json>>();
  log_entries = state[3].get<std::vector<Entry>>();
  first_index = state[4];
  values = snapshot;
  commit_index = first_index;
}

long last_index() { return first_index + std::ssize(log_entries) - 1; }

// Whether the entry at `index` matches. Snapshot entries are committed, so they match.
bool has(long index, long of_term) {
  if (index <= first_index) return true;
  return index <= last_index() && log_entries[index - first_index].term == of_term;
}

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
  save();
}

// Saves the current values as the snapshot and discards the applied entries.
void take_snapshot() {
  snapshot = values;
  log_entries.erase(log_entries.begin(), log_entries.begin() + commit_index - first_index);
  first_index = commit_index;
  save();
}

void commit(long index) {
  while (commit_index < index) {
    const Entry& entry = log_entries[++commit_index - first_index];
    const Json answer = execute(entry.request);
    const auto client = waiting.find({commit_index, entry.term});
    if (client != waiting.end()) node.reply(client->second, answer);
  }
  if (commit_index - first_index > kLogMax) take_snapshot();
}

// Commits up to the last entry that is stored on a majority, if it is from the current term.
void advance_commit_index() {
  std::vector<long> copies = {last_index()};
  for (const auto& [other, index] : match_index) copies.push_back(index);
  std::ranges::sort(copies);
  const long index = copies[(copies.size() - 1) / 2];
  if (index > commit_index && log_entries[index - first_index].term == term) commit(index);
}

void send_snapshot(const std::string& other) {
  const Json body = {{"type", "InstallSnapshot"},
                     {"term", term},
                     {"last_included_index", first_index},
                     {"last_included_term", log_entries.front().term},
                     {"data", snapshot}};
  node.call(other, body, [other, of_term = term, index = first_index](const Json& answer) {
    observe_term(answer["body"]["term"]);
    if (role != Role::leader || term != of_term) return;
    match_index[other] = std::max(match_index[other], index);
    next_index[other] = match_index[other] + 1;
  });
}

// Sends the entries that `other` may lack. Without entries, the message is a heartbeat.
void send_entries(const std::string& other) {
  const long before = next_index[other] - 1;
  if (before < first_index) return send_snapshot(other);
  const std::vector<Entry> entries(log_entries.begin() + before - first_index + 1,
                                   log_entries.end());
  const Json body = {
      {"type", "AppendEntries"},  {"term", term},
      {"prev_log_index", before}, {"prev_log_term", log_entries[before - first_index].term},
      {"entries", entries},       {"leader_commit", commit_index}};
  const long last = before + std::ssize(entries);
  node.call(other, body, [other, of_term = term, before, last](const Json& answer) {
    observe_term(answer["body"]["term"]);
    if (role != Role::leader || term != of_term) return;
    if (answer["body"]["success"]) {
      match_index[other] = std::max(match_index[other], last);
      next_index[other] = match_index[other] + 1;
      advance_commit_index();
    } else {  // the peer lacks the preceding entry
      next_index[other] = before;
      send_entries(other);
    }
  });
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
  for (const std::string& other : others()) {
    next_index[other] = last_index() + 1;
    match_index[other] = 0;
  }
  heartbeat(term);
}

// Starts an election in a new term.
void start_election() {
  if (role == Role::leader) return;
  ++term;
  vote = node.id;
  role = Role::candidate;
  voters = {node.id};
  save();
  reset_election_timer();  // the election may end without a winner
  const Json body = {{"type", "RequestVote"},
                     {"term", term},
                     {"last_log_index", last_index()},
                     {"last_log_term", log_entries.back().term}};
  for (const std::string& other : others()) node.call(other, body, count_vote);
}

// Stores `entries` at their log indexes, replacing conflicting entries.
void store(long index, const std::vector<Entry>& entries) {
  for (const Entry& entry : entries) {
    if (index <= last_index() && !has(index, entry.term)) {
      log_entries.resize(index - first_index);  // drop an earlier leader's uncommitted entries
    }
    if (index > last_index()) log_entries.push_back(entry);
    ++index;
  }
  if (!entries.empty()) save();
}

// Replaces the log up to `index` with a snapshot. Later entries may already be acknowledged.
void install(long index, long of_term, const Json& pairs) {
  if (has(index, of_term)) {
    log_entries.erase(log_entries.begin(), log_entries.begin() + index - first_index);
  } else {
    log_entries.assign(1, {of_term, nullptr});
  }
  snapshot = pairs.get<std::map<long, Json>>();
  values = snapshot;
  commit_index = first_index = index;
  save();
}

// Lets the simulator draw this node's state and check Raft's properties on it.
Json state() {
  return Json{{"role", kRoleNames[static_cast<int>(role)]},
              {"term", term},
              {"vote", vote},
              {"log", std::vector(log_entries.begin() + 1, log_entries.end())},
              {"commit", commit_index},
              {"snapshot_index", first_index}};
}

int main() {
  const auto serve = [](const Json& message) {
    if (role != Role::leader) return node.error(message, 11, "try another node");
    log_entries.push_back({term, message["body"]});
    save();
    waiting[{last_index(), term}] = message;
    for (const std::string& other : others()) send_entries(other);
  };
  for (const char* type : {"read", "write", "cas"}) node.on(type, serve);

  node.on("RequestVote", [](const Json& message) {
    const Json& body = message["body"];
    observe_term(body["term"]);
    const bool has_all = std::pair<long, long>(body["last_log_term"], body["last_log_index"]) >=
                         std::pair(log_entries.back().term, last_index());
    const bool is_free = vote.empty() || vote == message["src"];
    const bool granted = body["term"] == term && is_free && has_all;
    if (granted) {
      vote = message["src"];
      save();
      reset_election_timer();
    }
    node.reply(message, {{"type", "voted"}, {"term", term}, {"granted", granted}});
  });

  node.on("AppendEntries", [](const Json& message) {
    const Json& body = message["body"];
    observe_term(body["term"]);
    const long before = body["prev_log_index"];
    bool success = false;
    if (body["term"] == term) {
      role = Role::follower;
      reset_election_timer();
      success = has(before, body["prev_log_term"]);
    }
    if (success) {
      store(before + 1, body["entries"]);
      commit(std::min<long>(body["leader_commit"].get<long>(), before + body["entries"].size()));
    }
    node.reply(message, {{"type", "appended"}, {"term", term}, {"success", success}});
  });

  node.on("InstallSnapshot", [](const Json& message) {
    const Json& body = message["body"];
    observe_term(body["term"]);
    if (body["term"] == term) {
      role = Role::follower;
      reset_election_timer();
      const long index = body["last_included_index"], of_term = body["last_included_term"];
      if (index > commit_index) install(index, of_term, body["data"]);
    }
    node.reply(message, {{"type", "installed"}, {"term", term}});
  });

  node.on_start([] {
    const char* seed = std::getenv("SIM_SEED");
    const std::string text = node.id + (seed == nullptr ? "" : seed);
    std::seed_seq seeds(text.begin(), text.end());
    rng.seed(seeds);  // makes runs reproducible
    load();
    reset_election_timer();
  });
  node.watch(state);
  node.run();
}
