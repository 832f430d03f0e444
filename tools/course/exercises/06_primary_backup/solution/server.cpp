#include "node.hpp"

const std::string kPrimary = "n1", kBackup = "n2", kWitness = "n3";

constexpr int kFailureTimeout = 5;  // ticks of silence before the peer is presumed dead

struct Waiting {
  long version = 0;
  Json request, answer;
};

std::map<long, Json> values;
long version = 0;              // of the values; each request increments it
std::vector<Waiting> waiting;  // replies held until the backup confirms their version
int silence = 0;               // ticks since the last message from the peer
bool is_alone = false;         // the witness chose this node
bool is_retired = false;       // the witness chose the peer
std::string chosen;            // on the witness: the node it chose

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

int main() {
  Node node;

  const auto reply_up_to = [&](long confirmed) {
    while (!waiting.empty() && waiting.front().version <= confirmed) {
      node.reply(waiting.front().request, waiting.front().answer);
      waiting.erase(waiting.begin());
    }
  };
  const auto send_copy = [&] {
    node.send(kBackup, {{"type", "copy"}, {"version", version}, {"values", values}});
  };

  const auto serve = [&](const Json& message) {
    if (!is_alone && (node.id != kPrimary || is_retired)) {
      return node.error(message, 11, "try another node");
    }
    const Json answer = execute(message["body"]);
    waiting.push_back({++version, message, answer});
    if (is_alone) return reply_up_to(version);
    send_copy();
  };
  for (const char* type : {"read", "write", "cas"}) node.on(type, serve);

  node.on("copy", [&](const Json& message) {
    if (is_alone) return;  // the sender was replaced; an acknowledgement would let it keep serving
    silence = 0;
    const Json& body = message["body"];
    if (body["version"] > version) {  // copies may be reordered
      version = body["version"];
      values = body["values"].get<std::map<long, Json>>();
    }
    node.send(kPrimary, {{"type", "copied"}, {"version", body["version"]}});
  });
  node.on("copied", [&](const Json& message) {
    silence = 0;
    reply_up_to(message["body"]["version"]);
  });

  node.on("choose", [&](const Json& message) {
    if (chosen.empty()) chosen = message["src"];  // the first requester wins permanently
    node.reply(message, {{"type", "chosen"}, {"node", chosen}});
  });
  const auto follow_choice = [&](const Json& answer) {
    is_alone = answer["body"]["node"] == node.id;
    is_retired = !is_alone;
    if (is_alone) reply_up_to(version);
  };

  const std::function<void()> heartbeat = [&] {
    if (node.id == kWitness || is_alone || is_retired) return;
    if (node.id == kPrimary)
      send_copy();  // doubles as a heartbeat, so it is sent even without changes
    if (++silence > kFailureTimeout) node.call(kWitness, {{"type", "choose"}}, follow_choice);
    node.after(0.1, heartbeat);
  };
  node.on_start(heartbeat);
  node.watch([&] { return Json{{"values", values}, {"alone", is_alone}}; });  // shown in diagrams
  node.run();
}
