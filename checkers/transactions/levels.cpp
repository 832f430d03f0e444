#include "checkers/transactions/levels.hpp"

#include <array>

namespace ordeal::checkers {
namespace {

using enum Anomaly;
using enum Level;

constexpr std::array<LevelSpec, kLevelCount> kLevelSpecs = {{
    {kReadUncommitted, "read-uncommitted",
     "writes of transactions do not form a circle, and each transaction sees its own (Adya; Elle "
     "asks for that from read-atomic on)"},
    {kReadCommitted, "read-committed",
     "only finished versions of committed transactions are read, and one's own writes (Adya; Elle "
     "asks for the latter from read-atomic on)"},
    {kMonotonicAtomicView, "monotonic-atomic-view",
     "once a part of a transaction is seen, all of it is"},
    {kCursorStability, "cursor-stability", "read committed, and no update is lost"},
    {kReadAtomic, "read-atomic", "of every transaction all is seen, or nothing"},
    {kUpdateAtomic, "update-atomic", "read atomic, and no update is lost"},
    {kCausal, "transactional-causal",
     "of every transaction all is seen, or nothing, and all that it depends on"},
    {kConsistentView, "consistent-view", "every transaction sees a consistent state"},
    {kPrefixConsistency, "prefix-consistency",
     "every transaction sees all that was committed up to some moment"},
    {kRepeatableRead, "repeatable-read",
     "serializable, as far as single items go: what is read twice is the same (Elle looks at first "
     "reads alone)"},
    {kParallelSnapshotIsolation, "parallel-snapshot-isolation",
     "snapshots that may disagree about the order of independent transactions"},
    {kSnapshotIsolation, "snapshot-isolation",
     "every transaction reads one snapshot; of two that write one key, one sees the other"},
    {kStrongSessionSnapshotIsolation, "strong-session-snapshot-isolation",
     "snapshot isolation, each snapshot including what its process did before"},
    {kStrongSnapshotIsolation, "strong-snapshot-isolation",
     "snapshot isolation, each snapshot including all that was over before it began"},
    {kSerializable, "serializable", "some order of the transactions explains what they read"},
    {kStrongSessionSerializable, "strong-session-serializable",
     "serializable in an order that keeps the order of every process"},
    {kStrictSerializable, "strict-serializable",
     "serializable in an order that keeps the order of real time"},
}};

// The anomalies that each level forbids, including those that weaker levels forbid. `kPredicates`
// and `kCursors` are placeholders for the predicate and cursor anomalies that two levels also
// forbid. No supported history can exhibit them, but they keep the levels distinct.
constexpr AnomalySet kPredicates = AnomalySet(static_cast<Anomaly>(63));
constexpr AnomalySet kCursors = AnomalySet(static_cast<Anomaly>(62));
// At every level, a transaction observes its own writes (Adya 1999, section 4.2). Elle requires
// this only for read atomic and stronger levels.
constexpr AnomalySet kRu = kG0 | kDuplicateElements | kCyclicVersions | kOwnWriteMissed;
constexpr AnomalySet kRc =
    kRu | kG1a | kG1b | kG1c | kDirtyUpdate | kIncompatibleOrder | kGarbageRead | kFutureRead;
constexpr AnomalySet kMav = kRc | kNonMonotonicRead;
constexpr AnomalySet kCs = kRc | kLostUpdate | kCursors;
constexpr AnomalySet kRa = kMav | kInternal | kNonRepeatableRead | kFracturedRead;
constexpr AnomalySet kUa = kRa | kLostUpdate;
constexpr AnomalySet kSessionFlow = kG0Process | kG1cProcess;
constexpr AnomalySet kCc = kRa | kCausalityViolation | kSessionFlow;
constexpr AnomalySet kCv =
    kMav | kCs | kNonRepeatableRead | kFracturedRead | kGSingle | kPredicates;
constexpr AnomalySet kPc = kRa | kPrefixViolation;
constexpr AnomalySet kRr =
    kMav | kCs | kNonRepeatableRead | kFracturedRead | kGSingle | kGNonadjacent | kG2;
constexpr AnomalySet kPsi = kUa | kCv;
constexpr AnomalySet kSi = kPsi | kPc | kGNonadjacent;
constexpr AnomalySet kSsSi = kSi | kCc | kGSingleProcess | kGNonadjacentProcess;
constexpr AnomalySet kStrongSi =
    kSsSi | kG0Realtime | kG1cRealtime | kGSingleRealtime | kGNonadjacentRealtime;
constexpr AnomalySet kSer = kSi | kRr;
constexpr AnomalySet kSsSer = kSer | kSsSi | kG2Process;
constexpr AnomalySet kStrict = kSsSer | kStrongSi | kG2Realtime;

constexpr std::array<AnomalySet, kLevelCount> kForbidden = {
    kRu, kRc,  kMav, kCs,   kRa,       kUa,  kCc,    kCv,    kPc,
    kRr, kPsi, kSi,  kSsSi, kStrongSi, kSer, kSsSer, kStrict};

// The anomalies that each level forbids when process order applies to it.
constexpr auto kForbiddenInSessions = [] {
  std::array<AnomalySet, kLevelCount> sets = kForbidden;
  for (AnomalySet& set : sets) {
    for (const Anomaly plain : {kG0, kG1c, kGSingle, kGNonadjacent, kG2}) {
      if (set.has(plain)) set = set | cycle_anomaly(plain, CycleVariant::kProcess);
    }
    if (set.has(kG1c)) set = set | kNonMonotonicRead;
    if (set.has(kGSingle) || set.has(kPrefixViolation)) set = set | kCausalityViolation;
  }
  return sets;
}();

}  // namespace

std::span<const LevelSpec> levels() { return kLevelSpecs; }

const LevelSpec& row_of(Level level) { return kLevelSpecs[static_cast<std::size_t>(level)]; }

AnomalySet forbidden_by(Level level, bool sessions) {
  return (sessions ? kForbiddenInSessions : kForbidden)[static_cast<std::size_t>(level)];
}

bool asks_for_order(Level level) { return level >= kConsistentView; }

bool implies(Level a, Level b, bool sessions) {
  const AnomalySet of_a = forbidden_by(a, sessions);
  const AnomalySet of_b = forbidden_by(b, sessions);
  return of_a.contains(of_b) && (of_a != of_b || a >= b);
}

}  // namespace ordeal::checkers
