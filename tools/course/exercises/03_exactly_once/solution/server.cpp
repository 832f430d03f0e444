#include <memory>

#include "node.hpp"

// Retries the request until it gets a reply. Calls `then` with the first reply only.
void retry_until_acked(Node& node, const std::string& to, const Json& question,
                       const Node::Handler& then,
                       const std::shared_ptr<bool>& is_answered = std::make_shared<bool>(false)) {
  if (*is_answered) return;
  node.call(to, question, [=](const Json& answer) {
    if (!*is_answered) then(answer);
    *is_answered = true;
  });
  node.after(0.1, [=, &node] { retry_until_acked(node, to, question, then, is_answered); });
}

int main() {
  Node node;
  long total = 0;                    // used only on the keeper
  std::map<std::string, long> last;  // per client: the number of the last counted addition
  const auto keeper = [&] { return node.ids.back(); };  // has no clients

  node.on("add", [&](const Json& message) {
    const Json& body = message["body"];
    const Json question = {{"type", "count"},
                           {"delta", body["delta"]},
                           {"client", message["src"]},
                           {"number", body["msg_id"]}};
    retry_until_acked(node, keeper(), question, [&node, message](const Json&) {
      node.reply(message, {{"type", "add_ok"}});
    });
  });
  node.on("count", [&](const Json& message) {
    const Json& body = message["body"];
    long& counted = last[body["client"]];
    if (body["number"] > counted) {
      counted = body["number"];
      total += body["delta"].get<long>();
    }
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
