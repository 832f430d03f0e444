#include "checkers/transactions/levels.hpp"

#include <array>

namespace ordeal::checkers {
namespace {

using enum Anomaly;

constexpr std::array<LevelSpec, kLevelCount> kLevelSpecs = {{
    {Level::read_uncommitted, "read-uncommitted",
     "no write cycles (G0); a transaction sees its own writes (Adya; Elle requires this only from "
     "read-atomic up)"},
    {Level::read_committed, "read-committed",
     "no aborted or intermediate reads; a transaction sees its own writes (Adya; Elle requires "
     "this only from read-atomic up)"},
    {Level::monotonic_atomic_view, "monotonic-atomic-view",
     "once one write of a transaction is seen, all are"},
    {Level::cursor_stability, "cursor-stability", "read committed, and no update is lost"},
    {Level::read_atomic, "read-atomic", "all or none of a transaction's writes are visible"},
    {Level::update_atomic, "update-atomic", "read atomic, and no update is lost"},
    {Level::causal, "transactional-causal",
     "read atomic, and a transaction is visible only with its causal dependencies"},
    {Level::consistent_view, "consistent-view", "every transaction sees a consistent state"},
    {Level::prefix_consistency, "prefix-consistency",
     "every transaction sees a prefix of the commit order"},
    {Level::repeatable_read, "repeatable-read",
     "serializable except for predicate reads; repeated reads agree (Elle checks only first "
     "reads)"},
    {Level::parallel_snapshot_isolation, "parallel-snapshot-isolation",
     "snapshots may order independent transactions differently"},
    {Level::snapshot_isolation, "snapshot-isolation",
     "every transaction reads one snapshot; concurrent transactions write disjoint keys"},
    {Level::strong_session_snapshot_isolation, "strong-session-snapshot-isolation",
     "snapshot isolation; snapshots include the process's earlier commits"},
    {Level::strong_snapshot_isolation, "strong-snapshot-isolation",
     "snapshot isolation; snapshots include all previously completed transactions"},
    {Level::serializable, "serializable", "equivalent to a serial execution of the transactions"},
    {Level::strong_session_serializable, "strong-session-serializable",
     "serializable, consistent with each process's order"},
    {Level::strict_serializable, "strict-serializable",
     "serializable, consistent with real-time order"},
}};

// The anomalies that each level forbids, including those that weaker levels forbid. `kPredicates`
// and `kCursors` are placeholders for the predicate and cursor anomalies that two levels also
// forbid. No supported history can exhibit them, but they keep the levels distinct.
constexpr AnomalySet kPredicates = AnomalySet(static_cast<Anomaly>(63));
constexpr AnomalySet kCursors = AnomalySet(static_cast<Anomaly>(62));
// At every level, a transaction observes its own writes (Adya et al. 2000, section 4.2). Elle
// requires this only for read atomic and stronger levels.
constexpr AnomalySet kRu = g0 | duplicate_elements | cyclic_versions | own_write_missed;
constexpr AnomalySet kRc =
    kRu | g1a | g1b | g1c | dirty_update | incompatible_order | garbage_read | future_read;
constexpr AnomalySet kMav = kRc | non_monotonic_read;
constexpr AnomalySet kCs = kRc | lost_update | kCursors;
constexpr AnomalySet kRa = kMav | internal | non_repeatable_read | fractured_read;
constexpr AnomalySet kUa = kRa | lost_update;
constexpr AnomalySet kSessionFlow = g0_process | g1c_process;
constexpr AnomalySet kCc = kRa | causality_violation | kSessionFlow;
constexpr AnomalySet kCv =
    kMav | kCs | non_repeatable_read | fractured_read | g_single | kPredicates;
constexpr AnomalySet kPc = kRa | prefix_violation;
constexpr AnomalySet kRr =
    kMav | kCs | non_repeatable_read | fractured_read | g_single | g_nonadjacent | g2;
constexpr AnomalySet kPsi = kUa | kCv;
constexpr AnomalySet kSi = kPsi | kPc | g_nonadjacent;
constexpr AnomalySet kSsSi = kSi | kCc | g_single_process | g_nonadjacent_process;
constexpr AnomalySet kStrongSi =
    kSsSi | g0_realtime | g1c_realtime | g_single_realtime | g_nonadjacent_realtime;
constexpr AnomalySet kSer = kSi | kRr;
constexpr AnomalySet kSsSer = kSer | kSsSi | g2_process;
constexpr AnomalySet kStrict = kSsSer | kStrongSi | g2_realtime;

constexpr std::array<AnomalySet, kLevelCount> kForbidden = {
    kRu, kRc,  kMav, kCs,   kRa,       kUa,  kCc,    kCv,    kPc,
    kRr, kPsi, kSi,  kSsSi, kStrongSi, kSer, kSsSer, kStrict};

// The anomalies that each level forbids when process order applies to it.
constexpr auto kForbiddenInSessions = [] {
  std::array<AnomalySet, kLevelCount> sets = kForbidden;
  for (AnomalySet& set : sets) {
    for (const Anomaly plain : {g0, g1c, g_single, g_nonadjacent, g2}) {
      if (set.has(plain)) set = set | cycle_anomaly(plain, CycleVariant::process);
    }
    if (set.has(g1c)) set = set | non_monotonic_read;
    if (set.has(g_single) || set.has(prefix_violation)) set = set | causality_violation;
  }
  return sets;
}();

}  // namespace

std::span<const LevelSpec> levels() { return kLevelSpecs; }

const LevelSpec& spec_of(Level level) { return kLevelSpecs[static_cast<std::size_t>(level)]; }

AnomalySet forbidden_by(Level level, bool sessions) {
  return (sessions ? kForbiddenInSessions : kForbidden)[static_cast<std::size_t>(level)];
}

bool requires_order(Level level) { return level >= Level::consistent_view; }

bool implies(Level a, Level b, bool sessions) {
  const AnomalySet of_a = forbidden_by(a, sessions);
  const AnomalySet of_b = forbidden_by(b, sessions);
  return of_a.contains(of_b) && (of_a != of_b || a >= b);
}

}  // namespace ordeal::checkers
