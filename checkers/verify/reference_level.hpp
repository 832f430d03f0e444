#pragma once

#include <string_view>

namespace ordeal::checkers {

/// The verifier's own definition of an isolation level, independent of the checker's.
struct ReferenceLevel {
  /// The widest class of dependency cycles that the level forbids; each class includes the earlier
  /// ones. In order: G0, G1c, G-single, G-nonadjacent and G2.
  enum class Cycle { writes, flow, single_anti_dependency, nonadjacent_anti_dependencies, any };
  /// The order that the level respects in addition to the dependencies.
  enum class Order { free, process, realtime };
  /// The points at which a transaction appears in an order.
  enum class TimestampRule {
    single_point,         ///< one point for its reads and writes
    snapshot_and_commit,  ///< a snapshot and a later commit
    overlapping,          ///< like `snapshot_and_commit`, but others may write its keys in between
    commit,               ///< only its commit; reads may be stale
    versions,             ///< only its writes; reads are unconstrained
  };
  /// Families of non-cycle anomalies; verify_anomaly.cpp lists their members.
  enum Family : unsigned {
    shape = 1,          ///< inconsistent version order, or a missed own write
    dirty = 2,          ///< a read of uncommitted data
    non_monotonic = 4,  ///< a later read observes an older state
    fractured = 8,      ///< two reads disagree about another transaction
    internal = 16,      ///< a transaction contradicts its own reads or writes
    lost_update = 32,
    causal = 64,  ///< a read misses a write that precedes it by wr and process order
  };

  std::string_view name;
  Cycle cycle;
  Order order;
  TimestampRule timestamp_rule;
  unsigned families;

  bool forbids(Family family) const { return (families & family) != 0; }
  bool requires_order() const { return timestamp_rule <= TimestampRule::overlapping; }
  bool keeps_processes(bool applies_to_all_levels) const {
    return applies_to_all_levels || order != Order::free;
  }
};

/// Returns the level called `name`, or null if there is none.
const ReferenceLevel* find_reference_level(std::string_view name);

}  // namespace ordeal::checkers
