#include <random>

#include "node.hpp"

int main() {
  Node node;
  std::random_device rng("/dev/urandom");  // the default source is not simulated
  const std::string incarnation = std::to_string(rng()) + "-" + std::to_string(rng());
  long count = 0;
  node.on("generate", [&](const Json& message) {
    const std::string id = node.id + "-" + incarnation + "-" + std::to_string(++count);
    node.reply(message, {{"type", "generate_ok"}, {"id", id}});
  });
  node.run();
}
