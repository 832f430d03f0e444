#pragma once
// Reads and compares the states of a group's replicas, for the property `replicas-agree`.
// replica_phase.cpp and recovery_phase.cpp decide when to do so.

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/backends/servers/phase.hpp"

namespace ordeal::tools {

/// The limit for one run of the state command, except in a recovery check.
inline constexpr sim::Duration kReadingTimeout = std::chrono::seconds(10);

/// Returns the index of `replicas-agree`, which the first call declares.
std::size_t agreement_property(const PhaseContext& context);

/// The output of the state command on one node.
struct StateReading {
  bool is_success() const { return status && status->is_success(); }
  bool has_state() const {
    return is_success() && text.find_first_not_of(" \t\r\n") != text.npos && !defect();
  }
  /// Returns why the output is not a state, such as "prints an error: ERR unknown command". Many
  /// clients exit with 0 after an error, and so does a pipeline.
  std::optional<std::string> defect() const;

  std::string text;
  std::map<int, std::string> piped_texts;  ///< The first output to pipes and files, by process.
  std::set<sim::NodeId> peers;         ///< The nodes whose servers, or their files, it has used.
  bool has_failed_to_execute = false;  ///< A child process has exited with 127.
  bool has_missing_file = false;       ///< According to standard error.
  std::optional<sim::process::ExitStatus> status;  ///< Unset while it runs, or after a timeout.
  bool is_over = false;                            ///< Never set if the node crashes meanwhile.
};

struct InitialReading : StateReading {
  bool is_late = false;  ///< The workload has begun before its end.
};

struct StateViolation {
  protocols::ViolationKey key;
  std::string description;
  protocols::Diagnostic details;
};

class ReplicaStates {
 public:
  /// REQUIRES: `group` has NodeGroup::replicas and outlives this object.
  ReplicaStates(const PhaseContext& context, const NodeGroup& group);

  const NodeGroup& group() const { return *group_; }
  const std::vector<sim::Node*>& nodes() const { return nodes_; }
  /// Returns the latest reading of each node.
  const std::vector<StateReading>& readings() const { return *readings_; }
  bool is_over() const { return std::ranges::all_of(readings(), &StateReading::is_over); }

  /// Runs the state command on one node as soon as all servers have started, for doubt().
  void read_initial_state();
  /// Returns true until that has ended. No other reading may begin meanwhile.
  bool awaits_initial_state() const { return initial_ && !initial_->is_over; }
  /// Returns true while the workload must wait for it.
  bool holds_clients() const { return awaits_initial_state() && !initial_->is_late; }
  /// Returns a warning if the latest readings would be equal even if the replicas were not.
  std::optional<protocols::Warning> doubt() const;

  /// Replaces the readings by empty ones.
  void clear() { readings_ = std::make_shared<std::vector<StateReading>>(nodes_.size()); }
  /// Starts the state command on every node that is up. Each logs its outcome after the name of the
  /// `check`, and fails the run if its output exceeds 64 MiB.
  void read(sim::Duration timeout, const char* check);

  /// Returns a violation for the first node whose command has failed, or whose state differs from
  /// that of the first node. `when` ends its description.
  std::optional<StateViolation> disagreement(const std::string& when) const;
  /// Likewise, but compares each node with its own reading from `before` a restart, unless that had
  /// failed.
  std::optional<StateViolation> change_since(const std::vector<StateReading>& before) const;

 private:
  std::optional<std::string> blind_spot() const;
  std::optional<StateViolation> compare(std::size_t index, const StateReading& expected,
                                        const std::string& difference, const std::string& title,
                                        const std::string& when) const;

  DeploymentControl* control_;
  const NodeGroup* group_;
  std::vector<sim::Node*> nodes_;
  std::shared_ptr<std::vector<StateReading>> readings_;  // Shared with the commands' fibers.
  std::shared_ptr<InitialReading> initial_;
};

}  // namespace ordeal::tools
