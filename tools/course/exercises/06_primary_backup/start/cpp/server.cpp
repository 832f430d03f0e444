#include "node.hpp"

const std::string kPrimary = "n1", kBackup = "n2", kWitness = "n3";

std::map<long, Json> values;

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

  const auto serve = [&](const Json& message) {
    // TODO(1): only one node serves. The others reply: node.error(message, 11, "try another node")
    const Json answer = execute(message["body"]);
    // TODO(3): reply only after the backup has the state that the reply reflects
    node.reply(message, answer);
  };
  for (const char* type : {"read", "write", "cas"}) node.on(type, serve);

  const std::function<void()> heartbeat = [&] {
    // TODO(2): the backup takes over after half a second without a message from the primary
    // TODO(4): it must ask the witness first. So must a primary whose backup is silent
    node.after(0.1, heartbeat);
  };
  node.on_start(heartbeat);
  node.watch([&] { return Json{{"values", values}}; });  // shown in diagrams
  node.run();
}
