#pragma once

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"
#include "checkers/options/check_options.hpp"

namespace ordeal::checkers {

// This header declares the checkers for Jepsen's workloads, under Jepsen's names. Each `check_*`
// function checks the invariants of one workload, and each `fits_*` function returns true if a
// history looks like that workload.
//
// For example, suppose that accounts a and b each hold 10:
//   c0: transfer [a b 5]     c1: read -> a 10, b 15
// The balances sum to 25 instead of 20, so the bank checker reports a wrong total.
//
// Apart from sorting, each checker takes time linear in the size of the history, including read
// results. codes.hpp has a code for each anomaly, and workload_check.hpp has the checkers' common
// base.

/// Checks the bank workload. A `transfer` [from to amount] moves money between accounts and
/// preserves the total. Every `read` of all accounts ([account balance] pairs, or a map) must sum
/// to `options.total` or, if that is not set, to the most frequent sum.
Report check_bank(const History& history, const CheckOptions& options);
bool fits_bank(const History& history);

/// Checks a grow-only set, in which each element is added once and a read returns all elements. An
/// element is known once its add is ok or a read has observed it. If a read that begins after that
/// misses the element, it is stale if a later read observes it, and lost otherwise. The
/// `no-stale-reads` model forbids stale elements; `eventual` (Jepsen's default) allows them,
/// except in a read that is marked as final. If the final reads failed, no element counts as lost,
/// and the verdict is unknown. It is also unknown if the last reads are concurrent and disagree.
Report check_set_full(const History& history, const CheckOptions& options);
/// Like `check_set_full()`, but considers only the last read of each key, and the final reads.
Report check_set(const History& history, const CheckOptions& options);
bool fits_set(const History& history);

/// Checks a counter. A read must return at least the sum of the adds that completed before it
/// began, and at most the sum of the adds that began before it completed; for negative amounts the
/// bounds are swapped. It must include each add entirely or not at all.
///
/// In the `eventual` model, only final reads must meet both bounds; other reads may miss any add.
/// Final reads are those marked in the history (Maelstrom's `:final? true`), or else the last read
/// of each process. The default is `eventual` if any read is marked, and `no-stale-reads`
/// otherwise.
Report check_counter(const History& history, const CheckOptions& options);
bool fits_counter(const History& history);

/// Checks that every dequeued or drained element was enqueued earlier, and at least as often.
/// `check_total_queue()` also expects the queue to be emptied at the end: every enqueued element
/// must be dequeued. Its verdict is unknown if indeterminate dequeues may have removed the missing
/// elements, or if the last attempt to empty the queue failed.
Report check_queue(const History& history, const CheckOptions& options);
Report check_total_queue(const History& history, const CheckOptions& options);
bool fits_queue(const History& history);

/// Checks that every `generate` operation returns a distinct id.
Report check_unique_ids(const History& history, const CheckOptions& options);
bool fits_unique_ids(const History& history);

/// Every successful "echo" returns its input, either alone or as the field "echo" of a map, which
/// is how Maelstrom records the body of the response.
Report check_echo(const History& history, const CheckOptions& options);
bool fits_echo(const History& history);

/// Checks locks, with the operations `acquire`, `release` and `write` [token value].
///
/// In the `mutex` model, no process may acquire the lock while another certainly holds it, and only
/// the holder may release it. In the `fenced-lock` model (the default if acquires return fencing
/// tokens), leases may expire, but tokens must increase, and a write must not succeed if it began
/// after a write with a higher token completed.
Report check_mutex(const History& history, const CheckOptions& options);
bool fits_mutex(const History& history);

/// Checks that at most `options.quota.permits` permits of a semaphore are held at once. The input
/// of `acquire` and `release` is a number of permits, by default 1. In the `counting` model (the
/// default) any process may release a permit; in the `owned` model only its holder can.
/// docs/reference/service_checkers.md has the details of this checker and the next three.
Report check_semaphore(const History& history, const CheckOptions& options);

/// Checks that successful `acquire` operations respect the rate limit in `options.quota`. The
/// models are `sliding-window` (the default), `fixed-window` and `token-bucket`.
Report check_rate_limit(const History& history, const CheckOptions& options);

/// Checks that `generate` returns unique ids that increase within each process (`per-process`, the
/// default), or in real time across all processes (`real-time`).
Report check_monotonic_ids(const History& history, const CheckOptions& options);

/// Checks an eventually consistent set with `add`, `remove` and `read`. The model, `add-wins` (the
/// default) or `remove-wins`, decides between concurrent updates. The time is proportional to the
/// number of elements times the number of reads, if each element has few updates.
Report check_replicated_set(const History& history, const CheckOptions& options);
bool fits_replicated_set(const History& history);

/// Checks for long fork. Each transaction either writes one key, which no other transaction writes,
/// or reads several keys. Of any two reads of the same keys, one must observe every write that the
/// other observes.
Report check_long_fork(const History& history, const CheckOptions& options);

/// Checks Jepsen's causal-reverse workload. Each write inserts a distinct value, and a read returns
/// the list of all values. A read that observes a write must also observe all writes that completed
/// before that write began.
Report check_causal_reverse(const History& history, const CheckOptions& options);
bool fits_causal_reverse(const History& history);

/// Checks Jepsen's "sequential" workload (renamed because that is the name of a consistency model
/// here). A write of k inserts the rows of k in order. A read queries them one by one from last to
/// first, and returns [k [row or nil ...]]. After it has found one row, no further row may be
/// missing.
Report check_sequential_inserts(const History& history, const CheckOptions& options);
bool fits_sequential_inserts(const History& history);

/// Checks Jepsen's G2 workload. An `insert` [pair [a b]] first checks for the other insert of its
/// pair, so at most one insert of each pair may succeed.
Report check_write_skew(const History& history, const CheckOptions& options);
bool fits_write_skew(const History& history);

/// Checks atomic commit. The key identifies the transaction; a `vote` is `yes` or `no`, and a
/// `decide` returns `commit` or `abort`. All decisions must agree, and a commit requires that all
/// votes precede it and that none is `no`.
Report check_atomic_commit(const History& history, const CheckOptions& options);
bool fits_atomic_commit(const History& history);

/// Checks that every saga is completed or compensated (Garcia-Molina and Salem 1987). The key
/// identifies the saga. `begin` lists its required steps, `step` and `compensate` name one step and
/// may return the id of their effect, and `end` reports "completed" or "compensated". The verdict
/// is unknown if a saga has not ended, or if its result depends on an indeterminate operation.
/// docs/reference/sagas.md has the details.
Report check_saga(const History& history, const CheckOptions& options);
bool fits_saga(const History& history);

/// Checks eventual convergence for registers, sets, counters and lists. All reads of a key that
/// began after its last update completed must agree, with lists compared regardless of order. If
/// the history marks final reads, only those are compared. The verdict is unknown if no key has two
/// such reads, or if an indeterminate update may explain a difference.
Report check_convergence(const History& history, const CheckOptions& options);
bool fits_convergence(const History& history);

/// Checks a store that may return stale values: registers, sets and lists, with or without
/// transactions. A read may return only values that were written before it ended. The final reads
/// of a key (as for `check_convergence()`, or else its last read) must agree, and must show an
/// update if one succeeded and the key was never deleted. The models differ in the write that may
/// win:
/// - `any-order` (the default): any write.
/// - `process-order`: none that the same process overwrote.
/// - `real-time`: none that returned before another successful write began.
/// - `weak`: only the first rule applies. Updates may be lost, and failed ones may be visible. This
///   model also accepts counters, whose reads must be a possible sum.
/// Source: S. Burckhardt, Principles of Eventual Consistency, 2014.
Report check_eventual_consistency(const History& history, const CheckOptions& options);

/// Checks Jepsen's kafka workload: logs of messages with offsets. log_table.hpp describes the
/// operation format.
Report check_kafka(const History& history, const CheckOptions& options);
bool fits_kafka(const History& history);

/// Checks the watches of a store with revisions, such as etcd. An `update` of a key returns the
/// revision of its change. A `watch` takes a start revision and returns events [revision key value]
/// and progress notifications [revision]. It must deliver each change of its keys once and in
/// order, up to the last revision that it reports. docs/reference/watches.md has the details.
Report check_watch(const History& history, const CheckOptions& options);
bool fits_watch(const History& history);

/// Checks leases (Gray and Cheriton 1989). The key identifies the lease, which is granted at most
/// once. `grant` and `renew` return its time to live in milliseconds; `revoke`, `alive`, `attach`
/// and `lookup` return 1. All but `grant` return 0 if the lease, or the key that `lookup` reads,
/// does not exist. A lease that has ended must stay so, and may end only by a revocation or after
/// its time to live. docs/reference/leases.md has the details.
Report check_lease(const History& history, const CheckOptions& options);
bool fits_lease(const History& history);

}  // namespace ordeal::checkers
