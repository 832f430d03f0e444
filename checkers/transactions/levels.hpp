#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "checkers/transactions/anomaly.hpp"

namespace ordeal::checkers {

/// The isolation levels and stronger consistency models, weakest first: no level implies a later
/// one.
enum class Level : std::uint8_t {
  read_uncommitted,
  read_committed,
  monotonic_atomic_view,
  cursor_stability,
  read_atomic,
  update_atomic,
  causal,
  consistent_view,
  prefix_consistency,
  repeatable_read,
  parallel_snapshot_isolation,
  snapshot_isolation,
  strong_session_snapshot_isolation,
  strong_snapshot_isolation,
  serializable,
  strong_session_serializable,
  strict_serializable,
};
inline constexpr std::size_t kLevelCount = 17;

/// Describes a level: its name and a one-line description for users.
struct LevelSpec {
  Level level;
  /// For example, `snapshot-isolation`.
  std::string_view name;
  std::string_view about;
};

/// Returns the descriptors of all levels, in enum order.
std::span<const LevelSpec> levels();
const LevelSpec& spec_of(Level level);

/// Returns the anomalies that `level` forbids. If `sessions` is true, process order applies to
/// every level (Biswas and Enea 2019). Otherwise it applies only to the causal, strong-session and
/// strong levels (Adya, Elle).
AnomalySet forbidden_by(Level level, bool sessions);

/// Returns true if every history that satisfies `a` also satisfies `b`.
bool implies(Level a, Level b, bool sessions);

/// Returns true if `level` requires an order of the transactions. When the version order is
/// unknown, such a level can be violated without any named anomaly.
bool requires_order(Level level);

/// Returns true for the levels at which a transaction observes every write that it overwrites, but
/// transactions may disagree on the order of other writes.
constexpr bool observes_overwritten_writes(Level level) {
  return level == Level::consistent_view || level == Level::parallel_snapshot_isolation;
}

/// Returns true if process order applies to `level` even when it does not apply to all levels.
constexpr bool requires_process_order(Level level) {
  return level == Level::causal || level == Level::strong_session_snapshot_isolation ||
         level == Level::strong_snapshot_isolation || level == Level::strong_session_serializable ||
         level == Level::strict_serializable;
}

/// Returns true if `level` needs real-time order; see `History::has_real_time()`.
constexpr bool needs_real_time(Level level) {
  return level == Level::strict_serializable || level == Level::strong_snapshot_isolation;
}

}  // namespace ordeal::checkers
