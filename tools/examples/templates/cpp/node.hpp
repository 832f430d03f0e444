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
// Handlers run one at a time. Any thread may send. Logs go to standard error.

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cmath>
#include <cstdlib>
#include <functional>
#include <iostream>
#include <map>
#include <mutex>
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
      last_number_ += message["body"]["msg_id"].get<long>() - 1;  // higher after each restart
      reply(message, {{"type", "init_ok"}});
      for (const auto& start : starts_) start();
      is_started_ = true;
    });
  }

  /// Registers the handler for messages of type `type`.
  void on(const std::string& type, Handler handler) { handlers_[type] = std::move(handler); }
  /// Calls `action` once, after the node has been initialised and `id` is set.
  void on_start(std::function<void()> action) { starts_.push_back(std::move(action)); }

  /// Sends a message without waiting for a reply. It may be lost, delayed or reordered.
  void send(const std::string& to, const Json& body) {
    write(Json{{"src", id}, {"dest", to}, {"body", body}}.dump() + '\n');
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
    {
      const std::lock_guard lock(mutex_);
      body["msg_id"] = ++last_number_;
      waiting_[last_number_] = std::move(then);
    }
    send(to, body);
  }
  /// The name of call() in version 0.1. The grader supplies this file to older solutions too.
  void ask(const std::string& to, Json body, Handler then) {
    call(to, std::move(body), std::move(then));
  }
  /// Calls `action` once after `seconds`. In a simulation this is simulated time.
  void after(double seconds, std::function<void()> action) {
    call("clock", {{"type", "sleep"}, {"ms", std::llround(seconds * 1000)}},
         [action = std::move(action)](const Json&) { action(); });
  }
  /// Returns the seconds on this node's monotonic clock. Only differences are meaningful.
  double now() const {
    if (time_ns_ >= 0) return static_cast<double>(time_ns_) / 1e9;
    return std::chrono::duration<double>(std::chrono::steady_clock::now().time_since_epoch())
        .count();
  }
  /// Shows the object that `state` returns in the simulator's diagrams. It is evaluated before each
  /// send and after each handler. Raft's properties are checked on these keys: role, term, vote,
  /// log (a list of [term, command]), commit, and snapshot_index (the index before the log).
  void watch(std::function<Json()> state) { watched_ = std::move(state); }

  /// Handles messages until standard input ends. Exits the program if a handler throws.
  void run() {
    for (std::string line; std::getline(std::cin, line);) {
      try {
        handle(Json::parse(line));
        write("");
      } catch (const std::exception& error) {
        std::cerr << error.what() << "\nwhile handling " << line << std::endl;
        std::_Exit(1);
      }
    }
  }

 private:
  void handle(const Json& message) {
    time_ns_ = message.value("time_ns", -1L);
    const Json& body = message["body"];
    if (body.contains("in_reply_to")) {
      std::unique_lock lock(mutex_);
      const auto waiting = waiting_.extract(body["in_reply_to"].get<long>());
      lock.unlock();
      if (waiting) waiting.mapped()(message);
      return;
    }
    const auto handler = handlers_.find(body["type"]);
    if (handler != handlers_.end()) return handler->second(message);
    const std::string text = "no handler for " + body["type"].get<std::string>();
    if (body.contains("msg_id")) return error(message, 10, text);
    if (is_simulated_) send("observer", {{"type", "error"}, {"code", 10}, {"text", text}});
  }

  void write(const std::string& line) {
    Json state = watched_ && is_started_ && is_simulated_ ? watched_() : Json::object();
    const std::lock_guard lock(mutex_);
    std::cout << report_of(std::move(state)) + line << std::flush;
  }

  // Returns a message with the parts of `state` that have changed, or an empty string.
  std::string report_of(Json state) {
    Json changes = Json::object();
    for (const auto& [key, value] : state.items()) {
      if (!reported_.contains(key) || reported_[key] != value) changes[key] = value;
    }
    if (changes.contains("snapshot_index") && state.contains("log")) {
      changes["log"] = state["log"];
    } else if (changes.contains("log") && changes["log"].is_array() && reported_.contains("log")) {
      Json& log = changes["log"];
      const Json& old = reported_["log"];
      const auto first = std::mismatch(log.begin(), log.end(), old.begin(), old.end()).first;
      const long from = state.value("snapshot_index", 0L) + (first - log.begin()) + 1;
      log.erase(log.begin(), first);
      changes["log_from"] = from;
    }
    if (changes.empty()) return "";
    reported_ = std::move(state);
    changes["type"] = "state";
    return Json{{"dest", "observer"}, {"body", changes}}.dump() + '\n';
  }

  std::map<std::string, Handler> handlers_;
  std::vector<std::function<void()>> starts_;
  std::function<Json()> watched_;
  const bool is_simulated_ = std::getenv("SIM_SEED") != nullptr;
  bool is_started_ = false;
  // The simulated time, if messages carry it.
  std::atomic<long> time_ns_ =
      std::getenv("SIM_TIME_NS") ? std::atol(std::getenv("SIM_TIME_NS")) : -1;
  std::mutex mutex_;                 // guards the output and the members below
  std::map<long, Handler> waiting_;  // reply callbacks, by request msg_id
  long last_number_ = 0;
  Json reported_ = Json::object();
};
