#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "checkers/transactions/anomaly.hpp"

namespace ordeal::checkers {

// Isolation levels and stronger ones, weakest first: no level implies a later one.
enum class Level : std::uint8_t {
  kReadUncommitted,
  kReadCommitted,
  kMonotonicAtomicView,
  kCursorStability,
  kReadAtomic,
  kUpdateAtomic,
  kCausal,
  kConsistentView,
  kPrefixConsistency,
  kRepeatableRead,
  kParallelSnapshotIsolation,
  kSnapshotIsolation,
  kStrongSessionSnapshotIsolation,
  kStrongSnapshotIsolation,
  kSerializable,
  kStrongSessionSerializable,
  kStrictSerializable,
};
inline constexpr std::size_t kLevelCount = 17;

struct LevelRow {
  Level level;
  std::string_view name;
  std::string_view about;
};

std::span<const LevelRow> levels();
const LevelRow& row_of(Level level);

// The anomalies that the level forbids. With `sessions`, process order binds every level (Biswas
// and Enea 2019); without, only causal and the strong-session and strong levels (Adya, Elle).
AnomalySet forbidden_by(Level level, bool sessions);

// Whether every history that satisfies `a` satisfies `b`.
bool implies(Level a, Level b, bool sessions);

// Whether the level needs an order of the transactions. Where the version order is unknown, such a
// level can be violated without any named anomaly.
bool asks_for_order(Level level);

// Whether reads may be stale. An order of commits proves such a level.
constexpr bool reads_what_is_old(Level level) { return level <= Level::kCausal; }

// Whether a transaction observes all that it overwrites, while transactions may disagree about the
// order of other writes.
constexpr bool sees_what_it_overwrites(Level level) {
  return level == Level::kConsistentView || level == Level::kParallelSnapshotIsolation;
}

// Whether process order binds this level even where it does not bind all.
constexpr bool is_about_sessions(Level level) {
  return level == Level::kCausal || level == Level::kStrongSessionSnapshotIsolation ||
         level == Level::kStrongSnapshotIsolation || level == Level::kStrongSessionSerializable ||
         level == Level::kStrictSerializable;
}

// Whether the level needs real-time order; see History::has_real_time().
constexpr bool needs_real_time(Level level) {
  return level == Level::kStrictSerializable || level == Level::kStrongSnapshotIsolation;
}

}  // namespace ordeal::checkers
