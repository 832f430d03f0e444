#include "node.hpp"

int main() {
  Node node;
  std::vector<long> values;  // all values this node has received

  node.on("topology", [&](const Json& message) {
    node.reply(message, {{"type", "topology_ok"}});  // the suggested topology may be ignored
  });

  node.on("broadcast", [&](const Json& message) {
    // TODO(1): store message["body"]["message"]
    // TODO(2): send it to the other nodes; node.ids lists all nodes, and node.id is this node
    node.reply(message, {{"type", "broadcast_ok"}});
  });

  node.on("read", [&](const Json& message) {
    node.reply(message, {{"type", "read_ok"}, {"messages", values}});
  });

  // TODO(3): a partition drops messages; resend the values that a node may have missed
  // TODO(4): do not waste messages; README.md gives the limits

  node.watch([&] { return Json{{"values", values.size()}}; });  // shown in diagrams
  node.run();
}
