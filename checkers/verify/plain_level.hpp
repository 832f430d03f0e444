#pragma once

#include <string_view>

namespace ordeal::checkers {

// An isolation level, defined a second time for the verifier alone.
struct PlainLevel {
  // The largest class of dependency cycles that it forbids, with all smaller ones.
  enum class Cycle { kWrites, kFlow, kOneMiss, kMissesApart, kAny };
  // The order that it keeps besides dependencies.
  enum class Order { kFree, kProcess, kRealtime };
  // Where a transaction stands in an order.
  enum class Moments {
    kOne,          // where it reads and writes
    kTwo,          // where it reads, and later where it writes
    kOverlapping,  // the same, and others may write its keys in between
    kCommit,       // where it commits; its reads may be stale
    kVersions,     // where its writes take effect, whatever it read
  };
  // Families of anomalies that need no cycle; verify_anomaly.cpp has their members.
  enum Family : unsigned {
    kShape = 1,         // the versions of a key make no sense, or an own write is missed
    kDirty = 2,         // a read of what was never committed
    kNonMonotonic = 4,  // a later read is older
    kFractured = 8,     // two reads disagree about another transaction
    kInternal = 16,
    kLostUpdate = 32,
    kCausal = 64,  // a write is missed on which the reader depends by reads and process order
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

// Null if there is no such level.
const PlainLevel* plain_level(std::string_view name);

}  // namespace ordeal::checkers
