#pragma once
// Supervises an unmodified server on a node, as systemd would: prepares the disk, starts the
// process, watches its log for readiness, roles and failpoints, and stops or restarts it.

#include <functional>
#include <list>
#include <memory>
#include <string>

#include "sim/node.hpp"
#include "tools/deploy/deployment_state.hpp"
#include "tools/deploy/log_pattern.hpp"

namespace ordeal::tools {

/// The program of a node in a node group.
class Server {
 public:
  /// `version` is a key of NodeGroup::versions. If the group has no such key, its `command` runs.
  Server(sim::Node& node, std::shared_ptr<DeploymentState> state, const std::string& version);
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
  void launch();
  void on_exit(sim::process::ExitStatus status);
  void shut_down();
  void finish_shutdown();
  bool succeeds(const Probe& probe);
  void await_readiness();
  void become_ready();
  void poll_role(const std::string& role, const Probe& probe);
  void take_role(const std::string& role, const std::string& number);

  sim::Node& node_;
  std::shared_ptr<DeploymentState> state_;
  const NodeGroup& group_;
  const Arguments& arguments_;
  std::list<LogRule> log_rules_;
  sim::process::JobId job_ = 0;
  std::uint64_t disk_errors_at_launch_ = 0;
  bool is_shutting_down_ = false;
};

}  // namespace ordeal::tools
