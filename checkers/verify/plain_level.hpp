#pragma once

#include <string_view>

namespace ordeal::checkers {

// The verifier's own definition of an isolation level, independent of the checker's.
struct PlainLevel {
  // The widest class of dependency cycles that the level forbids; each class includes the earlier
  // ones. In order: G0, G1c, G-single, G-nonadjacent and G2.
  enum class Cycle { kWrites, kFlow, kOneMiss, kMissesApart, kAny };
  // The order that the level respects in addition to the dependencies.
  enum class Order { kFree, kProcess, kRealtime };
  // The points at which a transaction appears in an order.
  enum class Moments {
    kOne,          // one point for its reads and writes
    kTwo,          // a snapshot and a later commit
    kOverlapping,  // like `kTwo`, but others may write its keys in between
    kCommit,       // only its commit; reads may be stale
    kVersions,     // only its writes; reads are unconstrained
  };
  // Families of non-cycle anomalies; verify_anomaly.cpp lists their members.
  enum Family : unsigned {
    kShape = 1,         // inconsistent version order, or a missed own write
    kDirty = 2,         // a read of uncommitted data
    kNonMonotonic = 4,  // a later read observes an older state
    kFractured = 8,     // two reads disagree about another transaction
    kInternal = 16,
    kLostUpdate = 32,
    kCausal = 64,  // a read misses a write that precedes it by wr and process order
  };

  std::string_view name;
  Cycle cycle;
  Order order;
  Moments moments;
  unsigned families;

  bool forbids(Family family) const { return (families & family) != 0; }
  bool asks_for_order() const { return moments <= Moments::kOverlapping; }
  bool keeps_processes(bool binds_every_level) const {
    return binds_every_level || order != Order::kFree;
  }
};

// Returns the level called `name`, or null if there is none.
const PlainLevel* plain_level(std::string_view name);

}  // namespace ordeal::checkers
