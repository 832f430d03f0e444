#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <random>
#include <set>

#include "node.hpp"

struct Acceptor {
  long promised = 0;
  long accepted_ballot = 0;
  Json accepted_value;
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Acceptor, promised, accepted_ballot, accepted_value)

// One ballot on behalf of one client request.
struct Attempt {
  Json request;
  std::map<std::string, Json> promises;  // by acceptor
  Json value;                            // the proposed value; null during the first phase
  std::set<std::string> voters;          // the acceptors that have accepted it
};

Node node;
std::map<long, Acceptor> acceptors;  // by key
long last_key = 0;                   // the key that diagrams show
long last_round = 0;                 // the highest round that this node has used or seen
std::map<long, Attempt> attempts;    // the attempts in progress, by ballot
std::map<long, Json> chosen;         // the values that are known to be chosen, by key
// The simulator can repeat /dev/urandom, but not the processor's generator, which is the default.
std::mt19937 rng{std::random_device("/dev/urandom")()};

// Replaces the stored state atomically. Returns when the new state would survive a crash.
void write_file(const Json& state) {
  const auto sync = [](const char* path) {
    const int file = open(path, O_RDONLY);
    fsync(file);
    close(file);
  };
  std::ofstream("paxos.json.new") << state.dump();
  sync("paxos.json.new");
  std::rename("paxos.json.new", "paxos.json");
  sync(".");
}

// Returns the stored state, or null if there is none.
Json read_file() {
  std::ifstream file("paxos.json");
  return file ? Json::parse(file) : Json();
}

void save() { write_file({{"acceptors", acceptors}, {"last_round", last_round}}); }

Acceptor& acceptor_of(long key) { return acceptors[last_key = key]; }

void prepare(const Json& message) {
  const long key = message["body"]["key"], ballot = message["body"]["ballot"];
  Acceptor& acceptor = acceptor_of(key);
  if (ballot < acceptor.promised) {
    return node.send(message["src"], {{"type", "refused"}, {"promised", acceptor.promised}});
  }
  acceptor.promised = ballot;
  save();
  node.send(message["src"], {{"type", "promise"},
                             {"key", key},
                             {"ballot", ballot},
                             {"accepted_ballot", acceptor.accepted_ballot},
                             {"accepted_value", acceptor.accepted_value}});
}

void accept(const Json& message) {
  const long key = message["body"]["key"], ballot = message["body"]["ballot"];
  Acceptor& acceptor = acceptor_of(key);
  if (ballot < acceptor.promised) {
    return node.send(message["src"], {{"type", "refused"}, {"promised", acceptor.promised}});
  }
  acceptor = {ballot, ballot, message["body"]["value"]};
  save();
  node.send(message["src"], {{"type", "accepted"}, {"key", key}, {"ballot", ballot}});
}

bool is_majority(std::size_t nodes) { return nodes > node.ids.size() / 2; }

void broadcast(const Json& body) {
  for (const std::string& other : node.ids) node.send(other, body);
}

// Responds to a client, given the chosen value or null.
void respond(const Json& request, const Json& value) {
  if (request["body"]["type"] == "read") {
    node.reply(request, {{"type", "read_ok"}, {"value", value}});
  } else if (request["body"]["value"] == value) {
    node.reply(request, {{"type", "write_ok"}});
  } else {
    node.error(request, 22, "another value is chosen");
  }
}

void propose(const Json& request, double deadline) {
  const long key = request["body"]["key"];
  if (chosen.contains(key)) return respond(request, chosen[key]);
  ++last_round;
  save();  // a ballot must not be used again after a restart
  const long ballot = last_round * 10 + (std::ranges::find(node.ids, node.id) - node.ids.begin());
  attempts[ballot].request = request;
  broadcast({{"type", "prepare"}, {"key", key}, {"ballot", ballot}});
  node.after(std::uniform_real_distribution<>(0.12, 0.3)(rng), [=] {
    if (attempts.erase(ballot) != 0 && node.now() < deadline) propose(request, deadline);
  });
}

void serve(const Json& request) { propose(request, node.now() + 2.5); }

void promise(const Json& message) {
  const long key = message["body"]["key"], ballot = message["body"]["ballot"];
  if (!attempts.contains(ballot) || !attempts[ballot].value.is_null()) return;
  Attempt& attempt = attempts[ballot];
  attempt.promises[message["src"]] = message["body"];
  if (!is_majority(attempt.promises.size())) return;
  long highest = 0;
  attempt.value = attempt.request["body"].value("value", Json());
  for (const auto& [acceptor, body] : attempt.promises) {
    if (body["accepted_ballot"] <= highest) continue;
    highest = body["accepted_ballot"];
    attempt.value = body["accepted_value"];
  }
  if (attempt.value.is_null()) {
    respond(attempt.request, nullptr);
    attempts.erase(ballot);
    return;
  }
  broadcast({{"type", "accept"}, {"key", key}, {"ballot", ballot}, {"value", attempt.value}});
}

void accepted(const Json& message) {
  const long key = message["body"]["key"], ballot = message["body"]["ballot"];
  if (!attempts.contains(ballot)) return;
  Attempt& attempt = attempts[ballot];
  attempt.voters.insert(message["src"]);
  if (!is_majority(attempt.voters.size())) return;
  chosen[key] = attempt.value;
  respond(attempt.request, attempt.value);
  attempts.erase(ballot);
}

void refused(const Json& message) {
  last_round = std::max(last_round, message["body"]["promised"].get<long>() / 10);
}

void start() {
  const Json state = read_file();
  if (state.is_null()) return;
  state["acceptors"].get_to(acceptors);
  last_round = state["last_round"];
}

int main() {
  node.on("prepare", prepare);
  node.on("accept", accept);
  node.on("read", serve);
  node.on("write", serve);
  node.on("promise", promise);
  node.on("accepted", accepted);
  node.on("refused", refused);
  node.on_start(start);
  node.watch([] {
    Json state = acceptors[last_key];
    state["key"] = last_key;
    return state;
  });
  node.run();
}
