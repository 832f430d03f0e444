#include "node.hpp"

int main() {
  Node node;
  node.on("echo", [&](const Json& message) {
    node.reply(message, {{"type", "echo_ok"}, {"echo", message["body"]["echo"]}});
  });
  node.run();
}
