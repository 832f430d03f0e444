#include "node.hpp"

using Counts = std::map<std::string, long>;  // by node

void merge_max(Counts& counts, const Json& others) {
  for (const auto& [name, count] : others.get<Counts>()) {
    counts[name] = std::max(counts[name], count);
  }
}

int main() {
  Node node;
  Counts added;  // per node: the sum of its increments
  Counts taken;  // per node: the sum of its decrements

  node.on("add", [&](const Json& message) {
    const long delta = message["body"]["delta"];
    (delta > 0 ? added : taken)[node.id] += std::abs(delta);
    node.reply(message, {{"type", "add_ok"}});
  });

  node.on("read", [&](const Json& message) {
    long sum = 0;
    for (const auto& [name, count] : added) sum += count;
    for (const auto& [name, count] : taken) sum -= count;
    node.reply(message, {{"type", "read_ok"}, {"value", sum}});
  });

  node.on("merge", [&](const Json& message) {
    merge_max(added, message["body"]["added"]);
    merge_max(taken, message["body"]["taken"]);
  });

  std::function<void()> gossip = [&] {
    for (const std::string& other : node.ids) {
      if (other != node.id)
        node.send(other, {{"type", "merge"}, {"added", added}, {"taken", taken}});
    }
    node.after(0.5, gossip);
  };
  node.on_start(gossip);
  node.watch([&] { return Json{{"added", added}, {"taken", taken}}; });  // shown in diagrams
  node.run();
}
