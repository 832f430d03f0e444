#pragma once
// A node library for Maelstrom's protocol. It reads messages from standard input and writes
// messages to standard output, one JSON object per line.
//
//   int main() {
//     Node node;
//     node.on("echo", [&](const Json& message) {
//       node.reply(message, {{"type", "echo_ok"}, {"echo", message["body"]["echo"]}});
//     });
//     node.run();
//   }
//
// Handlers run one at a time. Logs go to standard error.

#include <cmath>
#include <functional>
#include <iostream>
#include <map>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

using Json = nlohmann::json;

class Node {
 public:
  using Handler = std::function<void(const Json& message)>;

  std::string id;                // e.g. "n1"; set when the node is initialised
  std::vector<std::string> ids;  // all node ids, including this node's

  Node() {
    on("init", [this](const Json& message) {
      id = message["body"]["node_id"];
      message["body"]["node_ids"].get_to(ids);
      reply(message, {{"type", "init_ok"}});
      for (const auto& start : starts_) start();
    });
  }

  /// Registers the handler for messages of type `type`.
  void on(const std::string& type, Handler handler) { handlers_[type] = std::move(handler); }
  /// Calls `action` once, after the node has been initialised and `id` is set.
  void on_start(std::function<void()> action) { starts_.push_back(std::move(action)); }

  /// Sends a message without waiting for a reply. It may be lost, delayed or reordered.
  void send(const std::string& to, const Json& body) {
    std::cout << Json{{"src", id}, {"dest", to}, {"body", body}}.dump() << std::endl;
  }
  /// Sends `body` as the reply to `request`.
  void reply(const Json& request, Json body) {
    if (request["body"].contains("msg_id")) body["in_reply_to"] = request["body"]["msg_id"];
    send(request["src"], body);
  }
  /// Sends an error reply. Codes: 11 unavailable, 20 no such key, 22 value mismatch, 30 conflict.
  void error(const Json& request, int code, const std::string& text) {
    reply(request, {{"type", "error"}, {"code", code}, {"text", text}});
  }
  /// Sends a request and calls `then` with the reply, which may never arrive.
  void call(const std::string& to, Json body, Handler then) {
    body["msg_id"] = ++last_number_;
    waiting_[last_number_] = std::move(then);
    send(to, body);
  }
  /// Calls `action` once after `seconds`. In a simulation this is simulated time.
  void after(double seconds, std::function<void()> action) {
    call("clock", {{"type", "sleep"}, {"ms", std::llround(seconds * 1000)}},
         [action = std::move(action)](const Json&) { action(); });
  }

  /// Handles messages until standard input ends.
  void run() {
    for (std::string line; std::getline(std::cin, line);) handle(Json::parse(line));
  }

 private:
  void handle(const Json& message) {
    const Json& body = message["body"];
    if (body.contains("in_reply_to")) {
      const auto waiting = waiting_.find(body["in_reply_to"].get<long>());
      if (waiting == waiting_.end()) return;
      const Handler then = std::move(waiting->second);
      waiting_.erase(waiting);
      return then(message);
    }
    const auto handler = handlers_.find(body["type"]);
    if (handler == handlers_.end())
      return error(message, 10, "no handler for " + body["type"].dump());
    handler->second(message);
  }

  std::map<std::string, Handler> handlers_;
  std::vector<std::function<void()>> starts_;
  std::map<long, Handler> waiting_;  // reply callbacks, by request msg_id
  long last_number_ = 0;
};
