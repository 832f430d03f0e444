#include "node.hpp"

int main() {
  Node node;
  long total = 0;                                       // used only on the keeper
  const auto keeper = [&] { return node.ids.back(); };  // has no clients

  node.on("add", [&](const Json& message) {
    // TODO(1): forward the addition to the keeper, and reply to the client once it is counted
    // TODO(2): the network may lose messages: retry until the keeper replies
    node.reply(message, {{"type", "add_ok"}});
  });
  node.on("count", [&](const Json& message) {
    // TODO(3): the same addition may arrive more than once, and late
    total += message["body"]["delta"].get<long>();
    node.reply(message, {{"type", "count_ok"}});
  });

  node.on("read", [&](const Json& message) {
    node.call(keeper(), {{"type", "total"}}, [&node, message](const Json& answer) {
      node.reply(message, {{"type", "read_ok"}, {"value", answer["body"]["total"]}});
    });
  });
  node.on("total", [&](const Json& message) {
    node.reply(message, {{"type", "total_ok"}, {"total", total}});
  });
  node.watch([&] { return Json{{"total", total}}; });  // shown in diagrams
  node.run();
}
