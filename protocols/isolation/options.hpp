#pragma once
// Defines the isolation levels as rows of a table. The first four use locks of increasing duration
// (H. Berenson et al., "A Critique of ANSI SQL Isolation Levels", 1995, table 2). The others never
// block and instead validate a transaction at commit.

#include <array>
#include <cstdint>
#include <string_view>

#include "sim/core/time.hpp"

namespace ordeal::protocols::isolation {

/// The duration of a lock. The paper calls these none, short and long.
enum class Held : std::uint8_t { never, for_a_moment, to_the_end };

/// Selects which version of a key a transaction reads.
enum class View : std::uint8_t {
  in_place,   ///< the latest version; only locks prevent dirty reads
  committed,  ///< the latest committed version
  snapshot,   ///< the latest version committed before the transaction began
};

/// The check that a transaction must pass to commit.
enum class Validation : std::uint8_t {
  none,
  versions,  ///< every version that it read is still the latest
  times,     ///< no transaction committed since it began wrote a key that it read
  writers,   ///< first committer wins: no concurrent commit wrote a key that it writes
  pivots,    ///< as `writers`, and committing creates no pivot (SSI)
};

/// An isolation level, described by the concurrency control mechanisms that implement it.
struct Isolation {
  std::string_view name;
  Held read_rows;   ///< duration of item read locks
  Held read_range;  ///< duration of predicate read locks, which prevent phantoms
  View view;
  Validation validation;
};

inline constexpr std::array kIsolations = {
    Isolation{"read_uncommitted", Held::never, Held::never, View::in_place, Validation::none},
    Isolation{"read_committed", Held::for_a_moment, Held::for_a_moment, View::in_place,
              Validation::none},
    Isolation{"repeatable_read", Held::to_the_end, Held::for_a_moment, View::in_place,
              Validation::none},
    Isolation{"two_phase_locking", Held::to_the_end, Held::to_the_end, View::in_place,
              Validation::none},
    Isolation{"optimistic_by_version", Held::never, Held::never, View::committed,
              Validation::versions},
    Isolation{"optimistic_by_time", Held::never, Held::never, View::committed, Validation::times},
    Isolation{"snapshot", Held::never, Held::never, View::snapshot, Validation::writers},
    Isolation{"serializable_snapshot", Held::never, Held::never, View::snapshot,
              Validation::pivots},
};
/// The default level, `two_phase_locking`.
inline constexpr Isolation kDefaultIsolation = kIsolations[3];

/// The correct store has every rule enabled. Each broken variant disables one; `spec.cpp` describes
/// the resulting anomaly.
struct Rules {
  bool writes_stay_locked = true;     ///< write locks are held until the transaction ends
  bool circles_are_broken = true;     ///< a deadlock is broken by aborting a victim
  bool snapshot_is_kept = true;       ///< all reads of a transaction use one snapshot
  bool snapshot_is_latest = true;     ///< the snapshot includes all earlier commits
  bool first_committer_wins = true;   ///< a write-write conflict aborts the later committer
  bool past_conflicts_count = true;   ///< SSI also detects pivots that have committed
  bool finish_counts = true;          ///< validation covers older, overlapping transactions
  bool validation_is_commit = true;   ///< validation and commit are one atomic step
  bool step_is_done_once = true;      ///< duplicate requests have no effect
  bool silence_ends = true;           ///< transactions of unresponsive clients are aborted
  bool outcome_is_remembered = true;  ///< a retried commit returns the original outcome
  bool commit_is_synced = true;       ///< a commit is durable before it is acknowledged
  bool reader_waits_for_disk = true;  ///< read-only transactions also wait for the sync
};

struct Options {
  Isolation isolation = kDefaultIsolation;
  /// The store responds with `Status::waiting` after a request has waited this long for a lock.
  sim::Duration lock_patience = std::chrono::milliseconds(20);
  /// A transaction is aborted after this long without a request from its client. Must exceed
  /// `answer_timeout`.
  sim::Duration silence_max = std::chrono::seconds(1);
  /// A client retries a request after this long. Must exceed `lock_patience` plus a round trip and
  /// a disk sync.
  sim::Duration answer_timeout = std::chrono::milliseconds(100);
  Rules rules;
};

}  // namespace ordeal::protocols::isolation
