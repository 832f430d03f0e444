#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <memory>
#include <random>
#include <set>
#include <tuple>

#include "node.hpp"

using Owners = std::vector<std::string>;  // by shard
using Callback = std::function<void(const Json&)>;

constexpr int kShards = 4;
const Owners kFirstOwners(kShards, "red");  // configuration 0

Node node;

std::string group_of(const std::string& name) {
  return name.substr(0, name.find_first_of("0123456789"));
}

std::vector<std::string> members(const std::string& group) {
  std::vector<std::string> names = node.ids;
  std::erase_if(names, [&](const std::string& name) { return group_of(name) != group; });
  return names;
}

// Replicates a log of commands in this node's group, and calls `apply(command)` for each committed
// command, in order. After a restart, it applies the log again from the beginning.
class Raft {
 public:
  std::string role = "follower";
  long term = 0;

  explicit Raft(std::function<Json(const Json&)> apply) : apply_(std::move(apply)) {
    node.on("RequestVote", [this](const Json& message) { on_request_vote(message); });
    node.on("AppendEntries", [this](const Json& message) { on_append_entries(message); });
  }

  bool is_leader() const { return role == "leader"; }

  // Appends `command` if this node is the leader, and otherwise does nothing. If the command is
  // committed, `then` is called with the result of `apply`, possibly before this call returns.
  void submit(const Json& command, Callback then = nullptr) {
    if (!is_leader()) return;
    log_.emplace_back(term, command);
    save();
    waiting_[{last_index(), term}] = std::move(then);
    replicate();
    commit_replicated();
  }

  // Call this once the node has its id, and the state machine its initial state.
  void start() {
    peers_ = members(group_of(node.id));
    std::erase(peers_, node.id);
    if (std::ifstream file("raft.json"); file) {
      const Json state = Json::parse(file);
      term = state["term"];
      vote_ = state["vote"];
      state["log"].get_to(log_);
    }
    if (peers_.empty()) return start_election();
    reset_election_timer();
    tick();
  }

 private:
  using Entries = std::vector<std::pair<long, Json>>;  // term and command

  void save() const {
    const auto sync = [](const char* path) {
      const int file = open(path, O_RDONLY);
      fsync(file);
      close(file);
    };
    std::ofstream("raft.json.new") << Json{{"term", term}, {"vote", vote_}, {"log", log_}}.dump();
    sync("raft.json.new");
    std::rename("raft.json.new", "raft.json");
    sync(".");
  }

  void reset_election_timer() {
    election_at_ = node.now() + std::uniform_real_distribution<>(0.25, 0.5)(rng_);
  }

  void tick() {
    if (is_leader()) {
      reset_election_timer();
      replicate();
    } else if (node.now() >= election_at_) {
      start_election();
    }
    const double delay = is_leader() ? 0.1 : std::min(0.1, election_at_ - node.now() + 0.001);
    node.after(delay, [this] { tick(); });
  }

  void observe_term(long other_term) {
    if (other_term <= term) return;
    std::tie(term, vote_, role) = std::tuple(other_term, "", "follower");
    save();
  }

  long last_index() const { return std::ssize(log_) - 1; }
  Json last_entry() const { return {log_.back().first, last_index()}; }

  void start_election() {
    std::tie(term, vote_, role) = std::tuple(term + 1, node.id, "candidate");
    voters_.clear();
    save();
    reset_election_timer();
    for (const std::string& peer : peers_) {
      node.call(peer, {{"type", "RequestVote"}, {"term", term}, {"last_entry", last_entry()}},
                [this](const Json& message) { on_vote(message); });
    }
    count_vote(node.id);
  }

  void on_request_vote(const Json& message) {
    const Json& body = message["body"];
    observe_term(body["term"]);
    const bool is_free = body["term"] == term && (vote_.empty() || vote_ == message["src"]);
    const bool granted = is_free && body["last_entry"].get<std::pair<long, long>>() >=
                                        std::pair(log_.back().first, last_index());
    if (granted) {
      vote_ = message["src"];
      save();
      reset_election_timer();
    }
    node.reply(message, {{"type", "voted"}, {"term", term}, {"granted", granted}});
  }

  void on_vote(const Json& message) {
    const Json& body = message["body"];
    observe_term(body["term"]);
    if (role == "candidate" && body["term"] == term && body["granted"]) count_vote(message["src"]);
  }

  void count_vote(const std::string& voter) {
    voters_.insert(voter);
    if (2 * voters_.size() <= peers_.size() + 1) return;
    role = "leader";
    for (const std::string& peer : peers_) {
      next_index_[peer] = last_index() + 1;
      match_index_[peer] = 0;
    }
    submit(nullptr);  // commits the entries of earlier terms
  }

  void replicate() {
    for (const std::string& peer : peers_) send_entries(peer);
  }

  void send_entries(const std::string& peer) {
    const long previous = next_index_[peer] - 1;
    node.call(peer,
              {{"type", "AppendEntries"},
               {"term", term},
               {"prev_log_index", previous},
               {"prev_log_term", log_[previous].first},
               {"entries", Entries(log_.begin() + previous + 1, log_.end())},
               {"leader_commit", commit_}},
              [this](const Json& message) { on_appended(message); });
  }

  void on_append_entries(const Json& message) {
    const Json& body = message["body"];
    const auto respond = [&](bool success, long index) {
      node.reply(message,
                 {{"type", "appended"}, {"term", term}, {"success", success}, {"index", index}});
    };
    observe_term(body["term"]);
    if (body["term"] != term) return respond(false, commit_);
    role = "follower";
    reset_election_timer();
    long index = body["prev_log_index"];
    if (index > last_index() || log_[index].first != body["prev_log_term"]) {
      return respond(false, commit_);
    }
    bool has_changed = false;
    for (const auto& entry : body["entries"].get<Entries>()) {
      if (++index <= last_index() && log_[index].first == entry.first) continue;
      log_.resize(index);
      log_.push_back(entry);
      has_changed = true;
    }
    if (has_changed) save();
    respond(true, index);
    commit_up_to(std::min(body["leader_commit"].get<long>(), index));
  }

  void on_appended(const Json& message) {
    const Json& body = message["body"];
    const std::string peer = message["src"];
    observe_term(body["term"]);
    if (!is_leader() || body["term"] != term) return;
    match_index_[peer] = std::max(match_index_[peer], body["index"].get<long>());
    next_index_[peer] = match_index_[peer] + 1;
    if (!body["success"]) send_entries(peer);
    commit_replicated();
  }

  void commit_replicated() {
    std::vector<long> stored = {last_index()};
    for (const auto& [peer, index] : match_index_) stored.push_back(index);
    std::ranges::sort(stored);
    const long index = stored[(stored.size() - 1) / 2];
    if (log_[index].first == term) commit_up_to(index);
  }

  void commit_up_to(long index) {
    while (commit_ < index) {
      const auto [entry_term, command] = log_[++commit_];
      const auto then = waiting_.extract({commit_, entry_term});
      const Json result = command.is_null() ? Json() : apply_(command);
      if (then && then.mapped()) then.mapped()(result);
    }
  }

  std::function<Json(const Json&)> apply_;
  std::vector<std::string> peers_;
  std::string vote_;
  Entries log_ = Entries(1);  // entry 0 is a placeholder
  long commit_ = 0;
  double election_at_ = 0;
  std::set<std::string> voters_;
  std::map<std::string, long> next_index_, match_index_;
  std::map<std::pair<long, long>, Callback> waiting_;  // by index and term
  // The simulator can repeat /dev/urandom, but not the processor's generator, which is the default.
  std::mt19937 rng_{std::random_device("/dev/urandom")()};
};

// Executes a client's request on `values`, and returns the body of the response.
Json execute(std::map<long, Json>& values, const Json& body) {
  const long key = body["key"];
  if (body["type"] == "write") {
    values[key] = body["value"];
    return {{"type", "write_ok"}};
  }
  if (!values.contains(key)) return {{"type", "error"}, {"code", 20}, {"text", "no such key"}};
  if (body["type"] == "read") return {{"type", "read_ok"}, {"value", values[key]}};
  if (values[key] != body["from"]) {
    return {{"type", "error"}, {"code", 22}, {"text", "the value differs"}};
  }
  values[key] = body["to"];
  return {{"type", "cas_ok"}};
}

// The replicated state. Change it only in `apply_command`.
// TODO(1): the configurations
// TODO(2): keep the values by shard, and know which shards this group serves
std::map<long, Json> values;

// Applies a committed command. Every node of the group calls this with the same commands.
Json apply_command(const Json& command) {
  // TODO(2): commands that start a configuration, install a shard and delete a shard
  // TODO(3): recognize a request that has been executed before, here or by an earlier owner
  return execute(values, command["body"]);
}

Raft raft(apply_command);

// Sends a request to all nodes of a group, and calls `then` with the body of each reply.
void call_group(const std::string& group, const Json& body, const Callback& then) {
  for (const std::string& member : members(group)) {
    node.call(member, body, [then](const Json& reply) { then(reply["body"]); });
  }
}

void route(const Json& request) {
  // TODO(1): pass the request on to the leader of the group that owns the key, and retry
  raft.submit({{"body", request["body"]}},
              [request](const Json& response) { node.reply(request, response); });
}

void configure(const Json& message) {
  // TODO(2): store the configuration, and let the groups ask for it by its number
  node.reply(message, {{"type", "configure_ok"}});
}

void start() {
  raft.start();
  // TODO(2): the leader periodically asks for the next configuration, and hands over the shards
  // that must leave
}

Json watched_state() {
  std::set<long> keys;
  for (const auto& [key, value] : values) keys.insert(key);
  return {{"role", raft.role}, {"term", raft.term}, {"keys", keys}};
}

int main() {
  for (const char* type : {"read", "write", "cas"}) node.on(type, route);
  node.on("configure", configure);
  node.on_start(start);
  node.watch(watched_state);
  node.run();
}
