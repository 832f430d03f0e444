#pragma once
// Applies one fault to one node of a running system: with the node's own commands, by cutting its
// proxy, or by signals to the process at its port.

#include <map>
#include <optional>
#include <string>

#include "tools/backends/record/local_server.hpp"
#include "tools/backends/record/loopback_proxy.hpp"
#include "tools/backends/record/running_system.hpp"

namespace ordeal::tools {

/// The proxies of a running system, by the name of the node.
using Proxies = std::map<std::string, LoopbackProxy>;

/// Loads the system's driver, checks that its faults will find their servers, and starts its
/// proxies. They forward connections until they are destroyed.
Result<Proxies> prepare_system(const RunningSystem& system);

class NodeFault {
 public:
  /// REQUIRES: the loader accepted a fault of this `kind` for `node`.
  NodeFault(const RunningNode& node, const std::string& kind, Proxies& proxies);

  /// Begins the fault and returns its description: "pause redis-server at port 6380".
  std::string begin();
  /// Returns the state of begin() without blocking: `done` once the fault is in effect.
  StepState poll_begin();
  /// Returns false while a restart should wait; see LocalServer::is_awaiting_reaper().
  bool is_ready_to_end() { return !server_ || !server_->is_awaiting_reaper(); }
  /// Starts healing the fault and returns a description of that step, or an empty string if there
  /// is none. A restarted server may write its output to `log_folder`.
  std::string end(const std::string& log_folder);
  /// Returns the state of end() without blocking. For a restart, it is `done` while the server is
  /// up again.
  StepState poll_end();

  const RunningNode& node() const { return node_; }
  bool is_command() const { return !commands_.inject.empty(); }
  bool isolates(const RunningNode& node) const { return kind_ == "isolate" && &node == &node_; }
  bool has_stopped_server() const;
  /// Returns true if the fault has cut a proxy that nothing is connected to.
  bool is_unused_cut() const { return proxy_ != nullptr && !proxy_->is_in_use(); }

 private:
  void start_command(const std::string& command, sim::Duration timeout);
  StepState poll_command();

  const RunningNode& node_;
  std::string kind_;
  const FaultCommands& commands_;
  LoopbackProxy* proxy_ = nullptr;
  std::optional<LocalServer> server_;
  StepState begin_state_;

  // The latest command. It is never killed.
  std::string command_;
  pid_t command_pid_ = -1;
  Descriptor command_output_;
  StepState command_state_;
  std::chrono::steady_clock::time_point command_deadline_;
};

}  // namespace ordeal::tools
