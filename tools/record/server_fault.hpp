#pragma once
// Built-in faults for servers of this machine. They affect only the ports that the user named.
//
//   pause:6379         stops the server and its descendants
//   crash:6379,6380    kills it and starts it again; of several, the one that wrote last
//   kill:6379          the same as crash
//   restart:6379       shuts it down cleanly and starts it again
//   cut:7000=6379      forwards port 7000 to 6379, except during the fault

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tools/record/local_server.hpp"
#include "tools/record/loopback_proxy.hpp"

namespace ordeal::tools {

struct ServerFaultKind {
  enum class Action { pause, kill, shut_down, cut };
  std::string_view name;
  Action action;
  std::string_view duration_key;  ///< as in scenarios: "restart_after"
};

std::span<const ServerFaultKind> server_fault_kinds();

class ServerFault {
 public:
  /// Whether the text has one of the forms above, and is not a command.
  static bool is_named_by(std::string_view text);
  /// Sets `error` if the ports are malformed or unusable. Links work until the object is destroyed.
  /// `signal` begins a clean shutdown; see LocalServer::shut_down(). REQUIRES: is_named_by(text).
  ServerFault(std::string_view text, std::string& error, int signal = 0);

  /// Whether the server exits and has to be started again.
  bool stops_server() const;
  /// Whether only a command of the user can start it again.
  bool needs_heal() const;

  /// Begins the fault and returns its description: "pause redis-server at port 6380". `writer` is
  /// the node that served the latest write, such as "127.0.0.1:6380"; it may be empty.
  std::string begin(std::string_view writer);
  /// Does not block. Done when the fault is in effect.
  StepState poll_begin();
  /// After the fault has been held: why it had no effect, or empty.
  std::string why_ineffective() const;
  /// Does not block. False while a restart should wait; see LocalServer::is_awaiting_reaper().
  bool is_ready_to_end() { return !target_process_ || !target_process_->is_awaiting_reaper(); }
  /// Begins to heal and returns a description of that; empty if there is nothing to heal. If
  /// `log_folder` is unset, a command of the user starts the server.
  std::string end(const std::optional<std::string>& log_folder);
  /// Does not block. Done while the server is up again. REQUIRES: end() has restarted a server.
  StepState poll_end();

 private:
  using Action = ServerFaultKind::Action;
  struct Link {
    int from = 0;
    int to = 0;
  };

  const ServerFaultKind& kind_;
  int signal_;
  std::vector<Link> links_;  // of servers, only `to`; the affected one comes first
  std::vector<std::unique_ptr<LoopbackProxy>> proxies_;
  std::optional<LocalServer> target_process_;
  StepState begin_state_;
};

}  // namespace ordeal::tools
