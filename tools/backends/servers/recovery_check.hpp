#pragma once
// Checks that, hours after the last write, all replicas of a group have the same state, and that
// they still have it after a clean restart. This finds servers that consult the clock when they
// replay a log, or that do not log or replicate a change. The steps follow `time.recover`:
//
// 1. The clients are killed, and all servers are paused with their clocks running. Paused servers
//    cost no processor time.
// 2. All servers resume, including the replica that was held back since the workload began.
// 3. The state command runs on every replica, until all print the same twice in a row.
// 4. The replicas are shut down together and started again. Step 3 is repeated until each prints
//    what it printed before.

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tools/backends/servers/deployment_state.hpp"

namespace ordeal::tools {

inline constexpr const char* kReplicasAgree = "replicas-agree";
inline constexpr const char* kSurvivesRestart = "survives-restart";

inline constexpr const char* kDifferentState = "different state";  ///< A ViolationKey::cause.

class RecoveryCheck {
 public:
  /// The violation of a property by one group.
  struct Violation {
    std::string description;
    protocols::Diagnostic details;
    protocols::ViolationKey key;
  };
  /// Returns the violation for a replica of `group` on which the state command fails.
  static Violation unreadable(const DeploymentState& state, const NodeGroup& group,
                              const sim::Node& node, const std::string& when);
  /// Called once for each group and property, with nothing if the property holds.
  using Report = std::function<void(const char* property, const std::optional<Violation>&)>;

  /// Does nothing in a deployment without NodeGroup::recovery.
  RecoveryCheck(const protocols::Cluster& cluster, Report report);
  RecoveryCheck(const RecoveryCheck&) = delete;
  RecoveryCheck& operator=(const RecoveryCheck&) = delete;

  /// Returns the names of the properties that apply to the deployment.
  std::vector<const char*> properties() const;
  /// Takes the next step, and returns the time until the following one, or zero after the last.
  /// Fails the run if the state command works on no node of a group before the restart.
  sim::Duration advance() { return next_ != nullptr ? (this->*next_)() : sim::Duration(); }

 private:
  using Step = sim::Duration (RecoveryCheck::*)();
  using Reading = DeploymentState::Reading;
  struct Replica {
    sim::Node* node;
    // Shared with the fiber that runs the command.
    std::shared_ptr<Reading> latest = std::make_shared<Reading>();
    Reading previous = {};
    Reading before_restart = {};
  };
  struct Group {
    const NodeGroup* definition;
    std::vector<Replica> replicas = {};
  };

  void hold_back_when_started();
  sim::Duration then(Step step, sim::Duration delay) { return next_ = step, delay; }
  sim::Duration pause_servers();
  sim::Duration resume_servers();
  sim::Duration begin_polling();
  sim::Duration read_states();
  sim::Duration compare_states();
  sim::Duration conclude();
  sim::Duration start_when_down();
  bool has_state(const Group& group);
  std::optional<Violation> violation_in(const Group& group) const;

  sim::World& world_;
  std::vector<sim::NodeId> servers_;
  std::shared_ptr<DeploymentState> state_;
  Report report_;
  std::vector<Group> groups_;
  std::vector<sim::NodeId> held_back_;
  sim::Duration after_{}, within_{};  // The longest of any group.
  Step next_ = nullptr;
  sim::Time polling_since_{}, reading_since_{};
  bool has_restarted_ = false;
};

}  // namespace ordeal::tools
