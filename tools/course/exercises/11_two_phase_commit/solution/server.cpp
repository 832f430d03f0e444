#include <algorithm>
#include <fstream>
#include <set>

#include "node.hpp"

// Stored in this node's own directory, which survives a crash.
constexpr const char* kFile = "state.json";
constexpr double kVoteTimeout = 0.2;  // seconds until a missing vote counts as no

Node node;
// These four variables are persistent.
std::map<long, Json> lists;
std::map<std::string, Json> prepared;  // operations of each prepared transaction
std::set<std::string> committed;       // transactions this node decided to commit
long starts = 0;                       // how often this program has started

long last_number = 0;  // the last transaction number since this start

// A transaction that is waiting for votes.
struct Undecided {
  Json request;
  std::map<std::string, Json> parts;  // by shard
  std::map<std::string, Json> votes;  // each shard's tentative results
};
std::map<std::string, Undecided> undecided;  // by name

// Must be called after each change, before any message reveals the change.
void save() { std::ofstream(kFile) << Json::array({lists, prepared, committed, starts}); }

void load() {
  std::ifstream file(kFile);
  if (!file) return;
  const Json state = Json::parse(file);
  lists = state[0].get<std::map<long, Json>>();
  prepared = state[1].get<std::map<std::string, Json>>();
  committed = state[2].get<std::set<std::string>>();
  starts = state[3];
}

std::string shard_of(const Json& part) {
  return node.ids[part[1].get<std::size_t>() % node.ids.size()];
}

// Applies `parts` to `lists`, and returns them with the results of the reads filled in.
Json apply_operations(Json parts, std::map<long, Json>& lists) {
  for (Json& part : parts) {
    Json& list = lists[part[1].get<long>()];
    if (part[0] == "append") {
      list.push_back(part[2]);
    } else {
      part[2] = list;
    }
  }
  return parts;
}

void decide(const std::string& name, const std::string& outcome) {
  const auto found = undecided.find(name);
  if (found == undecided.end()) return;
  Undecided transaction = std::move(found->second);
  undecided.erase(found);
  if (outcome == "commit") {
    committed.insert(name);
    save();
    Json done = transaction.request["body"]["txn"];
    for (Json& part : done) {
      Json& of_shard = transaction.votes[shard_of(part)];
      part = of_shard.front();
      of_shard.erase(0);
    }
    node.reply(transaction.request, {{"type", "txn_ok"}, {"txn", done}});
  } else {
    node.error(transaction.request, 30, "conflict, or a shard is unreachable");
  }
  for (const auto& [shard, parts] : transaction.parts) {
    node.send(shard, {{"type", outcome}, {"name", name}});
  }
}

void count(const std::string& name, const Json& answer) {
  const auto found = undecided.find(name);
  if (found == undecided.end()) return;
  if (answer["body"]["type"] != "yes") return decide(name, "abort");
  Undecided& transaction = found->second;
  transaction.votes[answer["src"]] = answer["body"]["parts"];
  if (transaction.votes.size() == transaction.parts.size()) decide(name, "commit");
}

// Sends prepare to every shard in the transaction, which commits if all of them vote yes.
void begin(const Json& message) {
  const std::string name =
      node.id + "-" + std::to_string(starts) + "-" + std::to_string(++last_number);
  Undecided& transaction = undecided[name];
  transaction.request = message;
  for (const Json& part : message["body"]["txn"]) {
    transaction.parts[shard_of(part)].push_back(part);
  }
  for (const auto& [shard, parts] : transaction.parts) {
    node.call(shard, {{"type", "prepare"}, {"name", name}, {"parts", parts}},
              [name](const Json& answer) { count(name, answer); });
  }
  node.after(kVoteTimeout, [name] { decide(name, "abort"); });
}

// Whether a prepared transaction holds a lock on any list in `parts`.
bool is_locked(const Json& parts) {
  std::set<long> locked;
  for (const auto& [name, others] : prepared) {
    for (const Json& part : others) locked.insert(part[1].get<long>());
  }
  return std::ranges::any_of(
      parts, [&](const Json& part) { return locked.contains(part[1].get<long>()); });
}

// Asks for the outcome of each prepared transaction. Only its coordinator knows the outcome.
void retry() {
  for (const auto& [name, parts] : prepared) {
    node.send(name.substr(0, name.find('-')), {{"type", "inquire"}, {"name", name}});
  }
  node.after(0.1, retry);
}

int main() {
  node.on("txn", begin);

  node.on("prepare", [](const Json& message) {
    const Json& body = message["body"];
    if (is_locked(body["parts"])) return node.reply(message, {{"type", "no"}});
    prepared[body["name"]] = body["parts"];
    save();
    std::map<long, Json> copy = lists;
    node.reply(message, {{"type", "yes"}, {"parts", apply_operations(body["parts"], copy)}});
  });

  node.on("commit", [](const Json& message) {
    const auto found = prepared.find(message["body"]["name"]);
    if (found == prepared.end()) return;  // already handled
    apply_operations(found->second, lists);
    prepared.erase(found);
    save();
  });

  node.on("abort", [](const Json& message) {
    prepared.erase(message["body"]["name"].get<std::string>());
    save();
  });

  node.on("inquire", [](const Json& message) {
    const std::string name = message["body"]["name"];
    if (undecided.contains(name)) return;
    // Presumed abort: a transaction that was undecided at a crash is aborted.
    const char* outcome = committed.contains(name) ? "commit" : "abort";
    node.send(message["src"], {{"type", outcome}, {"name", name}});
  });

  node.on_start([] {
    load();
    ++starts;
    save();
    retry();
  });
  node.watch([] { return Json{{"prepared", prepared}}; });  // shown in diagrams
  node.run();
}
