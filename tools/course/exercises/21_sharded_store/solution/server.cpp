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

struct Shard {
  std::map<long, Json> values;
  std::map<std::string, std::pair<long, Json>> sessions;  // by client: msg_id and response
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Shard, values, sessions)

// The replicated state. Only the functions that apply commands change it.
// The controller has all configurations; a group has those that it has started.
std::vector<Owners> configurations = {kFirstOwners};
long last_configure = 0;  // the msg_id of the operator's latest request
std::map<int, Shard> serving;
std::map<int, Shard> leaving;  // until the new owner has stored them

long current() { return std::ssize(configurations) - 1; }
int shard_of(const Json& body) { return body["key"].get<long>() % kShards; }
bool owns(int shard) { return configurations.back()[shard] == group_of(node.id); }

// Returns true if all moves of the current configuration from and to this group are complete.
bool is_settled() {
  for (int shard = 0; shard < kShards; ++shard) {
    if (owns(shard) && !serving.contains(shard)) return false;
  }
  return leaving.empty();
}

void apply_start(long number, const Owners& owners) {
  if (number != current() + 1 || !is_settled()) return;
  configurations.push_back(owners);
  for (int shard = 0; shard < kShards; ++shard) {
    if (!owns(shard)) leaving.insert(serving.extract(shard));
  }
}

// Returns the response, or null if the shard is not served here or the request is obsolete.
Json apply_request(const std::string& client, const Json& body) {
  if (!serving.contains(shard_of(body))) return nullptr;
  Shard& shard = serving[shard_of(body)];
  auto& [last_id, response] = shard.sessions.try_emplace(client, -1, nullptr).first->second;
  if (body["msg_id"] < last_id) return nullptr;
  if (body["msg_id"] > last_id) response = execute(shard.values, body);
  last_id = body["msg_id"];
  return response;
}

// A command is the body of the message that caused it.
Json apply_command(const Json& command) {
  const std::string type = command["type"];
  if (type == "forward") return apply_request(command["client"], command["request"]);
  if (type == "configure" && command["msg_id"] > last_configure) {
    last_configure = command["msg_id"];
    configurations.push_back(command["owners"].get<Owners>());
  } else if (type == "query_ok") {
    apply_start(command["number"], command["owners"]);
  } else if (type == "transfer" && command["number"] == current()) {
    serving.try_emplace(command["shard"].get<int>(), command["data"].get<Shard>());
  } else if (type == "transfer_ok" && command["number"] == current()) {
    leaving.erase(command["shard"].get<int>());
  }
  return nullptr;
}

Raft raft(apply_command);

// Sends a request to all nodes of a group, and calls `then` with the body of each reply.
void call_group(const std::string& group, const Json& body, const Callback& then) {
  for (const std::string& member : members(group)) {
    node.call(member, body, [then](const Json& reply) { then(reply["body"]); });
  }
}

void attempt(const Json& request, double deadline, std::shared_ptr<bool> is_answered) {
  if (*is_answered || node.now() > deadline) return;
  call_group(configurations.back()[shard_of(request["body"])],
             {{"type", "forward"}, {"client", request["src"]}, {"request", request["body"]}},
             [=](const Json& reply) {
               *is_answered = true;
               node.reply(request, reply["response"]);
             });
  node.after(0.15, [=] { attempt(request, deadline, is_answered); });
}

void route(const Json& request) { attempt(request, node.now() + 2.2, std::make_shared<bool>()); }

void forward(const Json& message) {
  if (!serving.contains(shard_of(message["body"]["request"]))) return;
  raft.submit(message["body"], [message](const Json& response) {
    if (!response.is_null()) node.reply(message, {{"type", "forward_ok"}, {"response", response}});
  });
}

void configure(const Json& message) {
  raft.submit(message["body"], [message](const Json&) {
    node.reply(message, {{"type", "configure_ok"}});
  });
}

void query(const Json& message) {
  const long number = message["body"]["number"];
  if (number > current()) return;
  node.reply(message,
             {{"type", "query_ok"}, {"number", number}, {"owners", configurations[number]}});
}

void transfer(const Json& message) {
  const long number = message["body"]["number"], shard = message["body"]["shard"];
  if (number > current()) return;  // the sender must try again later
  raft.submit(message["body"], [=](const Json&) {
    node.reply(message, {{"type", "transfer_ok"}, {"number", number}, {"shard", shard}});
  });
}

// Asks for the next configuration, or sends the leaving shards to their new owners.
void advance() {
  if (!raft.is_leader()) return;
  if (is_settled()) {
    call_group("controller", {{"type", "query"}, {"number", current() + 1}}, [](const Json& reply) {
      if (reply["number"] > current()) raft.submit(reply, [](const Json&) { advance(); });
    });
  }
  for (const auto& [shard, contents] : leaving) {
    call_group(configurations.back()[shard],
               {{"type", "transfer"}, {"number", current()}, {"shard", shard}, {"data", contents}},
               [](const Json& reply) { raft.submit(reply); });
  }
}

void poll_controller() {
  advance();
  node.after(0.15, poll_controller);
}

void start() {
  for (int shard = 0; shard < kShards; ++shard) {
    if (owns(shard)) serving[shard] = {};
  }
  raft.start();
  if (node.id != "controller") poll_controller();
}

Json watched_state() {
  std::set<long> shards, keys;
  for (const auto& [shard, contents] : serving) shards.insert(shard);
  for (const auto* held : {&serving, &leaving}) {
    for (const auto& [shard, contents] : *held) {
      for (const auto& [key, value] : contents.values) keys.insert(key);
    }
  }
  Json state = {{"role", raft.role}, {"term", raft.term}, {"configuration", current()}};
  state.update({{"serving", shards}, {"keys", keys}});
  return state;
}

int main() {
  for (const char* type : {"read", "write", "cas"}) node.on(type, route);
  node.on("forward", forward);
  node.on("configure", configure);
  node.on("query", query);
  node.on("transfer", transfer);
  node.on_start(start);
  node.watch(watched_state);
  node.run();
}
