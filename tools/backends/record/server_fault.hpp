#pragma once
// Implements the built-in faults of `sim record` for servers on this machine. They affect only the
// ports that the user named.
//
//   pause:6379         stops the server and its descendants
//   crash:6379,6380    kills and restarts it; with several ports, the server of the latest write
//   kill:6379          the same as crash
//   restart:6379       shuts it down cleanly and starts it again
//   cut:7000=6379      forwards port 7000 to 6379, except during the fault

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tools/backends/record/local_server.hpp"
#include "tools/backends/record/loopback_proxy.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

struct ServerFaultKind {
  enum class Action { pause, kill, shut_down, cut };
  std::string_view name;
  Action action;
  std::string_view old_duration_key;  ///< the name of `for` in version 0.2: "restart_after"
};

std::span<const ServerFaultKind> server_fault_kinds();

class ServerFault {
 public:
  /// Returns true if `text` has one of the forms above, rather than being a shell command.
  static bool is_named_by(std::string_view text);
  /// Parses `text`, and fails if its ports are malformed or unusable. For `cut`, connections
  /// are forwarded until this object is destroyed. `signal` is the signal for a clean shutdown; see
  /// LocalServer::shut_down().
  /// REQUIRES: is_named_by(text).
  static Result<std::shared_ptr<ServerFault>> create(std::string_view text, int signal = 0);

  /// Returns true if the fault makes the server exit, so that it must be restarted.
  bool stops_server() const;
  /// Returns true if only a user-supplied command can restart the server.
  bool needs_heal() const;

  /// Begins the fault and returns its description: "pause redis-server at port 6380". `writer` is
  /// the node that served the latest write, such as "127.0.0.1:6380"; it may be empty.
  std::string begin(std::string_view writer);
  /// Returns the state of begin() without blocking: `done` once the fault is in effect.
  StepState poll_begin();
  /// Returns the reason why the fault had no effect, or an empty string if it had one. Call at the
  /// end of the fault's duration.
  std::string why_ineffective() const;
  /// Returns false while a restart should wait; see LocalServer::is_awaiting_reaper(). Does not
  /// block.
  bool is_ready_to_end() { return !target_process_ || !target_process_->is_awaiting_reaper(); }
  /// Starts healing the fault and returns a description of that step, or an empty string if there
  /// is nothing to heal. If `log_folder` is unset, a user-supplied command restarts the server.
  std::string end(const std::optional<std::string>& log_folder);
  /// Returns the state of the restart without blocking: `done` while the server is up again.
  /// REQUIRES: end() has restarted a server.
  StepState poll_end();

 private:
  using Action = ServerFaultKind::Action;
  struct Link {
    int from = 0;
    int to = 0;
  };

  ServerFault(const ServerFaultKind& kind, int signal) : kind_(kind), signal_(signal) {}
  Status connect(std::string_view ports);

  const ServerFaultKind& kind_;
  int signal_;
  // The ports that the user named, with the affected one first. Only `cut` uses `Link::from`.
  std::vector<Link> links_;
  std::vector<std::unique_ptr<LoopbackProxy>> proxies_;
  std::optional<LocalServer> target_process_;
  StepState begin_state_;
};

}  // namespace ordeal::tools
