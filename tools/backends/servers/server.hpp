#pragma once
// Runs an unmodified server on a node: prepares the disk, starts the server under a Supervisor, and
// watches it for readiness, roles and failpoints.

#include <functional>
#include <list>
#include <memory>
#include <string>

#include "sim/node.hpp"
#include "tools/backends/servers/contact_graph.hpp"
#include "tools/backends/servers/deployment_state.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/backends/supervisor/supervisor.hpp"

namespace ordeal::tools {

/// The program of a node in a node group.
class Server {
 public:
  /// `version` is a key of NodeGroup::versions. If the group has no such key, its `command` runs.
  Server(sim::Node& node, std::shared_ptr<DeploymentState> state, const std::string& version);
  ~Server();
  void start();

 private:
  struct LogRule {
    LogRule(const std::string& expression, std::function<void(const std::string& group)> on_match)
        : pattern(expression), action(std::move(on_match)) {}
    LogPattern pattern;
    std::function<void(const std::string& group)> action;
  };

  void add_log_rules();
  void prepare_disk();
  void run_once();
  sim::process::JobId launch();
  void log_start();
  void log(const std::string& event, ServerEvent::Kind kind = ServerEvent::Kind::ended);
  protocols::ViolationKey key_of(const ExitCause& exit) const;
  void on_child_exit(const sim::process::ChildExit& child);
  bool is_unchecked(const sim::process::ChildExit& child);
  void await_successor(const std::set<std::uint16_t>& ports, const std::string& text);
  void note_last_program(const sim::process::ChildExit& child);
  void note_announcement();
  void note_lost_server(const sim::process::ChildExit& child);
  bool is_any_open(const std::set<std::uint16_t>& ports);
  bool lacks_child();
  bool lacks_helper();
  void recheck_readiness(bool runs_command);
  void on_failure(ProcessFailure failure);
  bool succeeds(const Probe& probe);
  void await_readiness(sim::process::JobId job);
  void become_ready();
  void poll_role(const std::string& role, const Probe& probe);
  void take_role(const std::string& role, const std::string& number);

  sim::Node& node_;
  std::shared_ptr<DeploymentState> state_;
  const NodeGroup& group_;
  const Arguments arguments_;
  std::list<LogRule> log_rules_;
  int announcer_ = 0;                // The process that last logged the line of `ready`.
  bool has_lost_announcer_ = false;  // The lost child is the one that had satisfied `ready`.
  std::set<std::uint16_t> announced_ports_;  // Those that were open at that line.
  std::set<std::uint16_t> lost_ports_;       // See SupervisedNode::lost_child.
  std::map<std::uint16_t, sim::process::ExitStatus> lost_helpers_;  // By port.
  std::optional<std::string> failed_program_;                       // See note_last_program().
  std::set<Arguments> preparations_;                                // Likewise.
  std::vector<sim::process::ChildExit> early_failures_;  // Servers that failed before `ready`.
  Supervisor supervisor_;
};

/// Adds a warning to `check` for each node that shows no sign of life since a child process has
/// failed. A wrapper that has given up on its server cannot be distinguished from an idle program
/// whose optional helper has failed, so this is not a violation.
void require_signs_of_life(sim::World& world, const DeploymentControl& control,
                           const ContactGraph& contacts, SupervisionCheck& check);

/// Returns the TCP ports on which `node` listens.
std::set<std::uint16_t> listening_ports(sim::Node& node);
/// Returns e.g. "TCP port 2379, 2380 (only on loopback)" or "no TCP port".
std::string listening_ports_text(sim::Node& node);

}  // namespace ordeal::tools
