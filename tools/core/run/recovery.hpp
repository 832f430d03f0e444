#pragma once
// Decides how long the recovery phase lasts. The phase heals all faults and has two halves: the
// cluster settles, and then the clients do their final reads. Each half takes half of
// Scenario::recovery_time, and continues while liveness is undecided, up to its share of
// Scenario::recovery_time_max.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "protocols/api/property.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// The operations of a workload that would store data.
struct UpdateCounts {
  std::uint64_t invoked = 0;
  std::uint64_t failed = 0;
  /// An update succeeded, or a read returned data while an update had an unknown outcome.
  bool has_taken_effect = false;
  bool are_invisible = false;  ///< Many have succeeded, but all reads show the initial state.
};

/// The service that the clients have received since the faults were healed.
struct RecoveryService {
  sim::Time workload_end = sim::kEndOfTime;  ///< When the clients stopped issuing new operations.
  /// From this time, a prolonged workload kept idle clients waiting for the pending operations of
  /// others. The rest of those operations is no outage, because their requests may have been lost.
  sim::Time held_from = sim::kEndOfTime;
  /// True if `network.loss` was ended for the final reads before any operation had succeeded.
  bool has_loss_ended_unserved = false;
  /// The number of operations served among the final reads and the updates of the check `progress`.
  std::uint64_t served = 0;
  std::uint64_t open_operations = 0;  ///< The number of operations that clients are waiting for.
  bool is_update_pending = false;     ///< `progress` still waits for its updates.
  std::optional<sim::Time> probes_began;  ///< See WorkloadDriver::test_service().
  /// Describes the requests that the probes never got served.
  std::optional<std::string> missing_service;
  bool is_silent = false;            ///< The last request that was not served has timed out.
  std::uint64_t final_readers = 0;   ///< The number of clients that have final reads left to do.
  bool has_final_reads = false;      ///< Some client has completed all of its final reads.
  bool has_retracted_reads = false;  ///< See WorkloadDriver::retract_final_reads().
  /// True if every client that does final reads had its last one served.
  bool was_last_final_read_served = false;
  sim::Time waiting_since{};  ///< When the clients began to wait for the next of these operations.
  std::string last_error;     ///< Why the last of them was not served; empty if none has failed.

  /// Returns true if the final reads have begun, and are not advancing.
  bool are_final_reads_stalled() const { return final_readers > 0 && !was_last_final_read_served; }
  bool is_stalled() const { return is_update_pending || are_final_reads_stalled(); }
};

/// Returns " (last error: ERROR)", or an empty string if `error` is empty.
std::string last_error_text(const std::string& error);

/// Ends the fault phase: heals all faults, resumes paused nodes and restarts crashed nodes.
void heal_all_faults(sim::World& world, sim::FaultDriver& faults,
                     const std::vector<sim::NodeId>& nodes);

/// Returns how long the workload may continue after the faults are healed. That is zero unless the
/// scenario checks progress and leaves the recovery time open.
sim::Duration longest_prolongation(const Scenario& scenario);

/// Returns true if `check` takes the last reads of the history for the final state.
bool relies_on_final_reads(const Check& check);

/// Returns true if the recovery phase may end as soon as the final reads are complete. That is so
/// for servers, whose idle time is expensive, unless a check measures over time.
bool ends_with_final_reads(const Scenario& scenario);

/// Returns true if `check` covers `property`, by its name or as `invariants`.
bool selects_property(const Check& check, const protocols::Property& property);

/// Returns true if the final reads should wait, because a checker needs the final state and the
/// cluster has not converged yet. `properties` may be null.
bool is_settling(const Scenario& scenario, const RecoveryService& service,
                 protocols::Properties* properties);

/// Returns true if more time could change a verdict: the clients are not being served, a checker
/// lacks final reads, or a checked `eventually` property is false. `properties` may be null.
bool is_liveness_undecided(const Scenario& scenario, const RecoveryService& service,
                           protocols::Properties* properties);

/// Returns the time at which to ask again, given the time of the healing and a `limit`, or nullopt
/// if `now` has reached the limit. The steps grow with the time that has passed.
std::optional<sim::Time> next_recovery_step(sim::Time healed_at, sim::Time now, sim::Time limit);

}  // namespace ordeal::tools
