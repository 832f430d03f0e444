#pragma once

#include "checkers/check_options.hpp"
#include "checkers/history/history.hpp"
#include "checkers/verdict.hpp"

namespace ordeal::checkers {

// The checkers of Jepsen's workloads, by Jepsen's names. Each knows what one kind of test does to a
// system, and what must hold then. For example, for a bank:
//   c0: transfer [a b 5]     c1: read -> a 10, b 15, where both had 10 before
//   The balances add up to 25 and not to 20: a wrong total.
// Time: linear in the history and in what its reads returned, apart from sorting. codes.hpp has a
// code for each anomaly, and workload_check.hpp the frame that all these checkers share.

// "transfer" [from to amount] moves money between accounts, and keeps the total: every "read" of
// all accounts ([account balance] pairs, or a map) adds up to options.total or, if that is not set,
// to what most reads add up to.
Report check_bank(const History& history, const CheckOptions& options);
bool fits_bank(const History& history);

// Elements are added, each once, and never removed; a read returns all. An element is known once
// its add is ok or a read observed it. If a read that began after that misses it, the element is
// stale when a later read observes it again, and lost otherwise. The model "no-stale-reads" forbids
// stale elements, "eventual" (Jepsen's default) does not.
Report check_set_full(const History& history, const CheckOptions& options);
// The same, but only the last read of each key counts.
Report check_set(const History& history, const CheckOptions& options);
bool fits_set(const History& history);

// Numbers are added, and a read returns the sum: at least that of the adds that were over before it
// began, at most that of the adds that began before it was over (negative numbers the other way).
// In the model "eventual" only final reads must do so, and others may miss any add. Final are the
// reads that the history marks (Maelstrom's `:final? true`), or else the last of each process. This
// is the default if some are marked, else "no-stale-reads".
Report check_counter(const History& history, const CheckOptions& options);
bool fits_counter(const History& history);

// Whatever is dequeued (or drained) was enqueued before, and at least as often. A total queue is
// emptied in the end: all that was enqueued comes out, unless dequeues in doubt may have taken it.
Report check_queue(const History& history, const CheckOptions& options);
Report check_total_queue(const History& history, const CheckOptions& options);
bool fits_queue(const History& history);

// Every "generate" returns a new id.
Report check_unique_ids(const History& history, const CheckOptions& options);
bool fits_unique_ids(const History& history);

// Every successful "echo" returns its input, either alone or as the field "echo" of a map, which is
// how Maelstrom records the body of the response.
Report check_echo(const History& history, const CheckOptions& options);
bool fits_echo(const History& history);

// Locks: "acquire", "release" and "write" [token value]. Model mutex: no process acquires the lock
// while another one certainly holds it, and only the holder releases it. Model fenced-lock (the
// default if acquires return tokens): leases may expire, but tokens grow, and no write succeeds
// that began after one with a greater token was over.
Report check_mutex(const History& history, const CheckOptions& options);
bool fits_mutex(const History& history);

// A transaction writes one key, which no other one writes, or reads several keys. Of two reads of
// the same keys, one observed all that the other one did.
Report check_long_fork(const History& history, const CheckOptions& options);

// Writes insert values, each once, and a read returns the list of all. Whoever observes a write
// observes all writes that were over before that one began (Jepsen's causal-reverse).
Report check_causal_reverse(const History& history, const CheckOptions& options);
bool fits_causal_reverse(const History& history);

// A write of k inserts the rows of k one after the other. A read looks for them one by one, from
// the last to the first, and returns [k [row or nil ...]]: once it has found a row, none is missing
// (Jepsen's "sequential", which is the name of a model here).
Report check_sequential_inserts(const History& history, const CheckOptions& options);
bool fits_sequential_inserts(const History& history);

// "insert" [pair [a b]] first looks for the other insert of its pair: at most one of a pair
// succeeds (Jepsen's G2 workload).
Report check_write_skew(const History& history, const CheckOptions& options);
bool fits_write_skew(const History& history);

// "vote" yes or no, and "decide", which returns commit or abort; the key is the transaction. All
// decisions agree, and before a commit everybody has voted, and nobody against it.
Report check_atomic_commit(const History& history, const CheckOptions& options);
bool fits_atomic_commit(const History& history);

// Eventual convergence: the reads of a key that began after its last update was over agree (lists
// as sets); if the history marks final reads, only those. Unknown if no key was read twice then, or
// an update in doubt may have come between. For registers, sets, counters and lists.
Report check_convergence(const History& history, const CheckOptions& options);
bool fits_convergence(const History& history);

// Logs of messages with offsets; log_table.hpp says what their operations look like.
Report check_kafka(const History& history, const CheckOptions& options);
bool fits_kafka(const History& history);

}  // namespace ordeal::checkers
