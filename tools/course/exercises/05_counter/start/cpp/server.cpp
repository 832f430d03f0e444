#include "node.hpp"

int main() {
  Node node;

  node.on("add", [&](const Json& message) {
    // TODO(1): add message["body"]["delta"] to this node's count
    // TODO(5): delta may be negative
    node.reply(message, {{"type", "add_ok"}});
  });

  node.on("read", [&](const Json& message) {
    node.reply(message, {{"type", "read_ok"}, {"value", 0}});
  });

  // TODO(2): send the count to the other nodes; node.ids lists all nodes, and node.id is
  // this node
  // TODO(3): count each addition once, even if messages are duplicated or late
  // TODO(4): recover from lost messages

  node.run();
}
