#include "checkers/transactions/levels.hpp"

#include <array>

namespace ordeal::checkers {
namespace {

using enum Anomaly;
using enum Level;

constexpr std::array<LevelSpec, kLevelCount> kLevelSpecs = {{
    {kReadUncommitted, "read-uncommitted",
     "no write cycles (G0); a transaction sees its own writes (Adya; Elle requires this only from "
     "read-atomic up)"},
    {kReadCommitted, "read-committed",
     "no aborted or intermediate reads; a transaction sees its own writes (Adya; Elle requires "
     "this only from read-atomic up)"},
    {kMonotonicAtomicView, "monotonic-atomic-view",
     "once one write of a transaction is seen, all are"},
    {kCursorStability, "cursor-stability", "read committed, and no update is lost"},
    {kReadAtomic, "read-atomic", "all or none of a transaction's writes are visible"},
    {kUpdateAtomic, "update-atomic", "read atomic, and no update is lost"},
    {kCausal, "transactional-causal",
     "read atomic, and a transaction is visible only with its causal dependencies"},
    {kConsistentView, "consistent-view", "every transaction sees a consistent state"},
    {kPrefixConsistency, "prefix-consistency",
     "every transaction sees a prefix of the commit order"},
    {kRepeatableRead, "repeatable-read",
     "serializable except for predicate reads; repeated reads agree (Elle checks only first "
     "reads)"},
    {kParallelSnapshotIsolation, "parallel-snapshot-isolation",
     "snapshots may order independent transactions differently"},
    {kSnapshotIsolation, "snapshot-isolation",
     "every transaction reads one snapshot; concurrent transactions write disjoint keys"},
    {kStrongSessionSnapshotIsolation, "strong-session-snapshot-isolation",
     "snapshot isolation; snapshots include the process's earlier commits"},
    {kStrongSnapshotIsolation, "strong-snapshot-isolation",
     "snapshot isolation; snapshots include all previously completed transactions"},
    {kSerializable, "serializable", "equivalent to a serial execution of the transactions"},
    {kStrongSessionSerializable, "strong-session-serializable",
     "serializable, consistent with each process's order"},
    {kStrictSerializable, "strict-serializable", "serializable, consistent with real-time order"},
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

const LevelSpec& spec_of(Level level) { return kLevelSpecs[static_cast<std::size_t>(level)]; }

AnomalySet forbidden_by(Level level, bool sessions) {
  return (sessions ? kForbiddenInSessions : kForbidden)[static_cast<std::size_t>(level)];
}

bool requires_order(Level level) { return level >= kConsistentView; }

bool implies(Level a, Level b, bool sessions) {
  const AnomalySet of_a = forbidden_by(a, sessions);
  const AnomalySet of_b = forbidden_by(b, sessions);
  return of_a.contains(of_b) && (of_a != of_b || a >= b);
}

}  // namespace ordeal::checkers
