#pragma once
// Defines `FuzzSpec`, which declares for `sim fuzz` the configurations and faults under which a
// protocol must be correct. It states the protocol's fault model and never the location of a bug.
// See docs/how_to/fuzzing.md, and protocols/algorithms/raft/fuzz_spec.cpp for an example.

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/time.hpp"

namespace ordeal::protocols {

/// A condition on the configuration of a run, such as {"leases", "off"}.
struct FuzzCondition {
  /// The name of a setting, or kNeedsWorkload. A condition of a fault may also use kNeedsCommand.
  std::string key;
  /// As in Prerequisite::values: "on", "set|sequence" or "!0s". For kNeedsCommand, "!add|remove"
  /// means that the run issues neither command.
  std::string values;
};
/// Conditions that must all hold.
using FuzzConditions = std::vector<FuzzCondition>;

/// The values that a setting may take. Each is equally likely; repeat a value to favor it.
struct FuzzSetting {
  std::string name;
  std::vector<std::string> values;
  /// Conditions on settings that are listed earlier. Of several entries with the same name, the
  /// first whose conditions hold is used. If there is none, the setting keeps its default.
  FuzzConditions when = {};
};

/// A workload, and the checker that its histories must pass under the conditions `when`.
struct FuzzWorkload {
  std::string kind;
  /// The strongest guarantee that holds; kEventualConsistency serves the weakest stores.
  /// Empty only if the responses carry no data that a checker could compare.
  std::string checker;
  FuzzConditions when = {};
  std::string model = {};                 ///< The checker's model; empty for its default.
  std::vector<std::string> without = {};  ///< Operations that are left out of the mix.
  /// Parameters that the protocol restricts, e.g. {"keys", 1}. They are not drawn.
  std::map<std::string, std::int64_t> numbers = {};
};

/// The checker for stores whose reads may be stale. Its models are "weak" (updates may be lost),
/// "any-order", "process-order" and "real-time".
inline constexpr const char* kEventualConsistency = "eventual-consistency";

/// An admin command that an operator may issue at any time, and that may fail.
struct FuzzCommand {
  std::string name;
  /// The values of its text arguments. Nodes and alternatives are drawn from CommandSpec::args.
  std::map<std::string, std::vector<std::string>> args = {};
  FuzzConditions when = {};
};

/// Two releases that may run side by side. Nodes start with either, and are upgraded and rolled
/// back at any time.
struct FuzzUpgrade {
  std::string name;                         ///< Identifies it in decisions, e.g. "optional_field".
  std::map<std::string, std::string> from;  ///< The settings of the old release.
  std::map<std::string, std::string> to;    ///< The settings that differ in the new release.
  FuzzConditions when = {};
};

/// A form of a fault that the protocol tolerates under the conditions `when`.
struct FuzzFault {
  std::string name;  ///< Identifies the form in decisions and reports, e.g. "frozen_pause".
  std::string kind;  ///< See `sim list faults`.
  int weight = 1;    ///< The relative frequency with which it is drawn.
  /// Fixed answers to the random choices of the kind (see sim::FaultDraw), e.g. {"clocks", "run"}.
  std::map<std::string, std::string> choices = {};
  bool targets_clients = false;
  /// If set, a run has at most this many of these faults, each on one node.
  std::optional<std::size_t> count_max = {};
  FuzzConditions when = {};
  std::size_t nodes_min = 1;  ///< Smaller clusters do not tolerate it.
};

/// Returns the faults of the asynchronous crash-recovery model with stable storage. Any number of
/// nodes may fail at once. The names are:
/// - crash, lossy_crash (all unsynced writes are lost), kill, write_error, stall;
/// - pause, frozen_pause (clocks stop), slow_node, clock_step, clock_drift;
/// - partition, isolate, one_way, ring;
/// - hold, drop, slow, loss, duplicate, reorder, throttle, corrupt (detected by a checksum);
/// - client_crash, client_pause, client_frozen_pause, client_isolate, client_clock.
std::vector<FuzzFault> default_faults();

/// The space of scenarios from which `sim fuzz` draws.
struct FuzzSpec {
  /// Cluster sizes. Combinations that ProtocolSpec::validate_settings rejects are drawn again.
  std::vector<std::size_t> nodes = {3, 3, 3, 4, 5};
  /// Sizes of the other ProtocolSpec::groups, by name. A group that is not listed has a size near
  /// its default.
  std::map<std::string, std::vector<std::size_t>> group_sizes;
  /// Settings that are not listed, or whose SettingSpec::prerequisites are unmet, keep their
  /// defaults.
  std::vector<FuzzSetting> settings;
  /// If empty, all of ClientSupport::workloads are used, with their default checkers.
  std::vector<FuzzWorkload> workloads;
  std::vector<FuzzCommand> commands;
  /// A run has one of those whose conditions hold.
  std::vector<FuzzUpgrade> upgrades;
  /// If loss, duplicate or reorder is tolerated, the network may also do that throughout a run.
  std::vector<FuzzFault> faults = default_faults();
  /// The longest `time.run`. Most faults last less than a third of it, so it should be some ten
  /// times the protocol's longest timeout.
  sim::Duration run_time = std::chrono::seconds(8);
  /// The shortest `time.recover`. Recovery then lasts until liveness is decided.
  sim::Duration recovery_time = std::chrono::seconds(3);
  /// The longest message delay and disk sync in the absence of faults.
  sim::Duration latency_max = std::chrono::milliseconds(12);
  /// The largest error of a wall clock from the start of a run, in either direction.
  sim::Duration clock_offset_max{};
  /// Every run checks `progress` after the faults are healed. If this is set, runs without commands
  /// also check liveness during the faults, as `available: {served_within: ...}` does.
  std::optional<sim::Duration> served_within;

  /// Tolerates the faults called `names` only if `condition` holds.
  /// REQUIRES: `faults` has these names.
  void restrict_faults(const std::vector<std::string>& names, const FuzzCondition& condition);
  /// Removes the faults called `names`.
  /// REQUIRES: `faults` has these names.
  void remove_faults(const std::vector<std::string>& names);
  /// Multiplies the weights of the faults called `names` by `factor`.
  /// REQUIRES: `faults` has these names.
  void favor_faults(const std::vector<std::string>& names, int factor);
  /// Tolerates all faults other than those called `names` only if `condition` holds.
  void restrict_faults_except(const std::vector<std::string>& names,
                              const FuzzCondition& condition);
};

}  // namespace ordeal::protocols
