#pragma once
// Defines the isolation levels as rows of a table. The first four use locks of increasing duration
// (H. Berenson et al., "A Critique of ANSI SQL Isolation Levels", 1995, table 2). The others never
// block and instead validate a transaction at commit.

#include <array>
#include <cstdint>
#include <string_view>

#include "sim/core/node_id.hpp"
#include "sim/core/time.hpp"

namespace ordeal::protocols::isolation {

/// The duration of a lock. The paper calls these none, short and long.
enum class LockDuration : std::uint8_t { never, statement, transaction };

/// Selects which version of a key a transaction reads.
enum class ReadView : std::uint8_t {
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
  LockDuration read_rows;   ///< duration of item read locks
  LockDuration read_range;  ///< duration of predicate read locks, which prevent phantoms
  ReadView view;
  Validation validation;

  bool operator==(const Isolation&) const = default;
};

inline constexpr std::array kIsolations = {
    Isolation{"read_uncommitted", LockDuration::never, LockDuration::never, ReadView::in_place,
              Validation::none},
    Isolation{"read_committed", LockDuration::statement, LockDuration::statement,
              ReadView::in_place, Validation::none},
    Isolation{"repeatable_read", LockDuration::transaction, LockDuration::statement,
              ReadView::in_place, Validation::none},
    Isolation{"two_phase_locking", LockDuration::transaction, LockDuration::transaction,
              ReadView::in_place, Validation::none},
    Isolation{"optimistic_by_version", LockDuration::never, LockDuration::never,
              ReadView::committed, Validation::versions},
    Isolation{"optimistic_by_time", LockDuration::never, LockDuration::never, ReadView::committed,
              Validation::times},
    Isolation{"snapshot", LockDuration::never, LockDuration::never, ReadView::snapshot,
              Validation::writers},
    Isolation{"serializable_snapshot", LockDuration::never, LockDuration::never, ReadView::snapshot,
              Validation::pivots},
};
/// The default level, `two_phase_locking`.
inline constexpr Isolation kDefaultIsolation = kIsolations[3];

/// The correct store has every rule enabled. Each broken variant disables one; `spec.cpp` describes
/// the resulting anomaly.
struct Rules {
  bool writes_stay_locked = true;          ///< write locks are held until the transaction ends
  bool resolve_deadlocks = true;           ///< a deadlock is broken by aborting a victim
  bool snapshot_is_fixed = true;           ///< all reads of a transaction use one snapshot
  bool snapshot_is_latest = true;          ///< the snapshot includes all earlier commits
  bool first_committer_wins = true;        ///< a write-write conflict aborts the later committer
  bool detect_committed_pivots = true;     ///< SSI also detects pivots that have committed
  bool validate_by_commit_time = true;     ///< validation covers older, overlapping transactions
  bool atomic_validate_and_commit = true;  ///< validation and commit are one atomic step
  bool deduplicate_statements = true;      ///< duplicate requests have no effect
  bool abort_idle_transactions = true;     ///< transactions of unresponsive clients are aborted
  bool outcome_is_remembered = true;       ///< a retried commit returns the original outcome
  bool commit_is_synced = true;            ///< a commit is durable before it is acknowledged
  bool reader_waits_for_disk = true;       ///< read-only transactions also wait for the sync
};

struct Options {
  sim::NodeId store;
  Isolation isolation = kDefaultIsolation;
  /// The store responds with `Status::waiting` after a request has waited this long for a lock.
  sim::Duration lock_poll_timeout = std::chrono::milliseconds(20);
  /// A transaction is aborted after this long without a request from its client. Must exceed
  /// `rpc_timeout`.
  sim::Duration idle_timeout = std::chrono::seconds(1);
  /// A client retries a request after this long. Must exceed `lock_poll_timeout` plus a round trip
  /// and a disk sync.
  sim::Duration rpc_timeout = std::chrono::milliseconds(100);
  Rules rules;
};

}  // namespace ordeal::protocols::isolation
