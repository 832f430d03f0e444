#include <set>

#include "node.hpp"

int main() {
  Node node;
  std::set<long> values;                          // all values this node has received
  std::map<std::string, std::set<long>> unacked;  // per peer: unacknowledged values

  node.on("topology", [&](const Json& message) {
    node.reply(message, {{"type", "topology_ok"}});  // the suggested topology may be ignored
  });

  node.on("broadcast", [&](const Json& message) {
    const long value = message["body"]["message"];
    if (values.insert(value).second) {
      for (const std::string& other : node.ids) {
        if (other != node.id) unacked[other].insert(value);
      }
    }
    node.reply(message, {{"type", "broadcast_ok"}});
  });

  node.on("read", [&](const Json& message) {
    node.reply(message, {{"type", "read_ok"}, {"messages", values}});
  });

  node.on("tell", [&](const Json& message) {
    values.merge(message["body"]["values"].get<std::set<long>>());
    node.reply(message, {{"type", "tell_ok"}});
  });

  std::function<void()> send_pending = [&] {
    for (auto& [other, some] : unacked) {
      if (some.empty()) continue;
      node.call(other, {{"type", "tell"}, {"values", some}}, [&some, sent = some](const Json&) {
        for (const long value : sent) some.erase(value);
      });
    }
    node.after(1, send_pending);
  };
  node.on_start(send_pending);
  node.watch([&] { return Json{{"values", values.size()}}; });  // shown in diagrams
  node.run();
}
