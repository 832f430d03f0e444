#include <fcntl.h>
#include <unistd.h>

#include <cstdio>
#include <fstream>
#include <random>

#include "node.hpp"

struct Acceptor {
  long promised = 0;
  long accepted_ballot = 0;
  Json accepted_value;
};
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Acceptor, promised, accepted_ballot, accepted_value)

Node node;
std::map<long, Acceptor> acceptors;  // by key
long last_key = 0;                   // the key that diagrams show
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

Acceptor& acceptor_of(long key) { return acceptors[last_key = key]; }

void prepare(const Json& message) {
  const long key = message["body"]["key"], ballot = message["body"]["ballot"];
  Acceptor& acceptor = acceptor_of(key);
  // TODO(1): refuse a ballot that is too low, and remember the promise
  node.send(message["src"], {{"type", "promise"},
                             {"key", key},
                             {"ballot", ballot},
                             {"accepted_ballot", acceptor.accepted_ballot},
                             {"accepted_value", acceptor.accepted_value}});
}

void accept(const Json& message) {
  const long key = message["body"]["key"], ballot = message["body"]["ballot"];
  // TODO(1): keep your promises, and remember the proposal
  node.send(message["src"], {{"type", "accepted"}, {"key", key}, {"ballot", ballot}});
}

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

void serve(const Json& request) {
  // TODO(2): pick a ballot that no other node uses, and broadcast prepare
  // TODO(3): if this attempt has not succeeded after a random delay, try a higher ballot
  respond(request, request["body"].value("value", Json()));
}

void promise(const Json& message) {
  // TODO(2): with promises from a majority, pick the value and broadcast accept
}

void accepted(const Json& message) {
  // TODO(2): once the value is chosen, respond to the client
}

void start() {
  // TODO(4): restore the state with read_file. Where must you call write_file, and with which
  // state?
}

int main() {
  node.on("prepare", prepare);
  node.on("accept", accept);
  node.on("read", serve);
  node.on("write", serve);
  node.on("promise", promise);
  node.on("accepted", accepted);
  node.on_start(start);
  node.watch([] {
    Json state = acceptors[last_key];
    state["key"] = last_key;
    return state;
  });
  node.run();
}
