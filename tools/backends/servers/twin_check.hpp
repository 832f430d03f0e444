#pragma once
// Checks that two systems give the same responses to the same commands, which is differential
// testing (W. McKeeman, "Differential Testing for Software", 1998). One of them, the twin, is
// restarted, or is another version or backend. twin_client.hpp sends the commands.
//
// The comparison is valid only while both systems have executed the same commands. It therefore
// ends for good at the first command whose outcome is unknown on either side. It continues after a
// difference, so that one bug does not hide another.

#include <array>
#include <deque>
#include <list>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "protocols/api/operation.hpp"
#include "sim/faults/plan.hpp"
#include "tools/backends/servers/deployment_state.hpp"
#include "tools/backends/servers/property_recorder.hpp"
#include "tools/backends/servers/state_difference.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"

namespace ordeal::tools {

/// The outcomes of one command on the original system and on the twin.
using OutcomePair = std::array<protocols::Outcome, 2>;

class TwinCheck {
 public:
  /// Declares the property kTwinsAgree, and sets DeploymentState::twin_check.
  /// REQUIRES: the deployment has a twin. The arguments outlive this object.
  TwinCheck(sim::World& world, DeploymentState& state, PropertyRecorder& properties);
  TwinCheck(const TwinCheck&) = delete;
  TwinCheck& operator=(const TwinCheck&) = delete;

  /// `faults` must outlive the run.
  void before_faults(const sim::FaultDriver& faults);
  /// Returns true if all servers are ready, and no fault is scheduled to begin within `span`.
  bool is_calm_for(sim::Duration span) const;
  bool is_fault_active() const { return faults_ != nullptr && faults_->has_active_faults(); }
  /// Returns the number of faults so far.
  std::size_t fault_count() const;
  /// Returns the time at which a server last became ready.
  sim::Time last_start() const;

  /// Returns false after an unknown outcome.
  bool is_comparing() const { return !end_reason_; }
  /// Records that `command` is being sent to both systems.
  void begin(const std::string& command);
  /// Records that one system has responded to it. `side` is an index into OutcomePair.
  void record_response(std::size_t side) { responded_at_[side] = world_.now(); }
  /// Compares the outcomes of that command. Two failures are equal, even with different reasons.
  void complete(const OutcomePair& outcomes);
  /// Ends the comparison at that command. `reason` follows it in the warning.
  void abandon(const std::string& reason);

  /// Records that the property held, unless the comparison has ended early or compared too little.
  void finish();
  void add_warnings(std::vector<protocols::Warning>& warnings) const;

 private:
  struct Exchange {
    sim::Time time;
    std::string command;
    std::string response = {};
  };
  struct Mask {
    Mask(const std::string& commands, const std::string& parts) : command(commands), part(parts) {}
    LogPattern command, part;
  };

  bool is_ready(sim::NodeId server) const;
  std::string masked_response(const protocols::Outcome& outcome) const;
  void report_difference(const std::string& original, const std::string& twin);
  std::vector<std::string> preceding_lines() const;
  std::optional<sim::Time> first_fault() const;
  std::optional<std::string> missing_evidence() const;
  bool is_guarded() const;
  bool is_command_overdue() const;
  bool is_complete() const;
  std::optional<std::string> one_sided_text(sim::Duration wait_min) const;
  bool are_systems_alike() const;

  sim::World& world_;
  DeploymentState& state_;
  PropertyRecorder& properties_;
  const std::size_t property_;
  std::list<Mask> masks_;
  const sim::FaultDriver* faults_ = nullptr;
  sim::Duration faults_origin_{};
  std::map<sim::NodeId, sim::Time> down_at_;  // When each node last went down.
  std::optional<Exchange> pending_;
  std::array<std::optional<sim::Time>, 2> responded_at_;  // To the pending command.
  std::deque<Exchange> exchanges_;                        // The latest commands.
  std::size_t successes_ = 0;  // The number of commands that succeeded on both systems.
  Exchange last_success_{};
  std::size_t faults_at_success_ = 0;             // fault_count() at that time.
  std::size_t skipped_faults_ = 0;                // The most faults between two successes.
  std::map<std::string, FieldHistory> fields_;    // The original's, by command shape.
  std::optional<sim::Time> guarded_compared_at_;  // The last time; see is_guarded().
  bool have_responses_varied_ = false;
  bool has_response_with_data_ = false;
  std::map<std::string, std::string> first_responses_;  // By command, if that has no arguments.
  // The number of commands that failed on both systems without a fault. Frequent failures reveal
  // state, as when a lock is held.
  std::size_t common_failures_ = 0;
  std::optional<std::string> end_reason_;
  bool has_known_end_ = false;            // A known crash has ended the comparison.
  std::optional<std::string> one_sided_;  // The text of the warning kNoResponseCode.
  bool has_difference_ = false;
  bool has_unknown_difference_ = false;
};

}  // namespace ordeal::tools
