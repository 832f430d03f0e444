#include "node.hpp"

int main() {
  Node node;
  node.on("echo", [&](const Json& message) {
    // TODO(1): include message["body"]["echo"] in the reply
    node.reply(message, {{"type", "echo_ok"}});
  });
  node.run();
}
