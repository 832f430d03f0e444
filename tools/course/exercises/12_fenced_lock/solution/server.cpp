#include "node.hpp"

constexpr double kLease = 1;  // seconds

int main() {
  Node node;
  std::map<std::string, Json> leases;  // per held lock: the request that acquired it

  // Calls `then` with the last token that any node granted for `lock`, or 0 if there is none.
  const auto read_last_token = [&](const std::string& lock, std::function<void(long)> then) {
    node.call("lin-kv", {{"type", "read"}, {"key", lock}}, [then](const Json& answer) {
      then(answer["body"]["type"] == "read_ok" ? answer["body"]["value"].get<long>() : 0);
    });
  };

  node.on("acquire", [&](const Json& message) {
    const std::string lock = message["body"]["lock"];
    if (leases.contains(lock)) return node.error(message, 22, "held by another client");
    leases[lock] = message;  // set now: other requests may arrive before lin-kv replies
    node.after(kLease, [&, lock, message] {
      if (leases.contains(lock) && leases[lock] == message) leases.erase(lock);
    });
    read_last_token(lock, [&, lock, message](long last) {
      const Json next = {{"type", "cas"},
                         {"key", lock},
                         {"from", last},
                         {"to", last + 1},
                         {"create_if_not_exists", true}};
      node.call("lin-kv", next, [&, message, last](const Json& answer) {
        if (answer["body"]["type"] != "cas_ok") {
          return node.error(message, 11, "concurrent grant");
        }
        node.reply(message, {{"type", "acquire_ok"}, {"token", last + 1}});
      });
    });
  });

  node.on("release", [&](const Json& message) {
    const std::string lock = message["body"]["lock"];
    if (!leases.contains(lock) || leases[lock]["src"] != message["src"]) {
      return node.error(message, 22, "not the holder");
    }
    leases.erase(lock);
    node.reply(message, {{"type", "release_ok"}});
  });

  node.on("write", [&](const Json& message) {
    read_last_token(message["body"]["lock"], [&, message](long last) {
      if (message["body"]["token"] < last) {
        return node.error(message, 22, "stale fencing token");
      }
      node.reply(message, {{"type", "write_ok"}});
    });
  });

  node.run();
}
