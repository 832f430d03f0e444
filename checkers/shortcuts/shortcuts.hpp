#pragma once

#include <memory>
#include <optional>

#include "checkers/linearizability/model_states.hpp"
#include "checkers/linearizability/search.hpp"

namespace ordeal::checkers::shortcuts {

/// This header declares specialized linearizability algorithms, each for one object type. Each
/// either returns the exact verdict or declines, so they differ from `search_in_real_time()` only
/// in speed. Each is referenced by one entry in object_models.cpp and can be deleted along with
/// that reference.
///
/// "Needed for" lists the cases that are slower or undecided without the algorithm. Benchmark names
/// belong to the group `linearizability`; the numbers are in docs/design/performance.md. Operations
/// in the examples are sequential unless stated otherwise.
///
/// A `Decider` takes O(n log n) time unless stated otherwise, and returns nullopt if it does not
/// apply.
using Decider = std::optional<SearchOutcome>(const SearchTask& task);

/// Decides registers, including compare-and-set, in which each observed value has a single writer
/// (zones.hpp). Also refutes any register history that contains a known anomaly pattern
/// (register_refutation.hpp).
///   write 1, cas 1 -> 2, read -> 1: invalid; the write's chain has the read before the cas.
/// Needed for: `register/100k/5/stale`, `register/1M`.
Decider decide_register;

/// Decides string histories in which every read identifies its writes (text_states.hpp), or in
/// which the reads that do so already form a violation.
///   put "a", append "b", read -> "a": invalid.
/// Needed for: `kv/2k/50 clients`, which is modeled on Porcupine's c50, and for c50-bad.
Decider decide_text;

/// Decides lists to which no value is appended twice. Every read must be a prefix of all longer
/// reads, so the operations form a single chain (zones.hpp).
///   append 1, append 2, read -> [2]: invalid, since 1 would have to follow 2.
/// Needed for: `append-list/1M`.
Decider decide_append_list;

/// Decides sets. Histories that read the whole set are handled like lists, because the reads must
/// be ordered by inclusion. In histories with removes and single-element reads, each element is an
/// independent object (locality), decided by a short search. Does not apply if both kinds of
/// operation occur.
///   add 1, add 2, read -> {2}: invalid.
/// Needed for: `set/1M`.
Decider decide_set;

/// Decides counters in which every add has the same delta, so that a read determines how many adds
/// precede it. Each add is linearized as late as possible; among several candidates, the first to
/// complete is chosen.
///   add 1, add 1, read -> 1: invalid.
/// Needed for: `counter/1M`.
Decider decide_counter;

/// Decides FIFO queues with distinct values (presence_intervals.hpp; after Henzinger, Sezgin and
/// Vafeiadis 2013). The order of the values must respect the real-time order of their puts and that
/// of their takes. If no value can come first, two values conflict.
///   enqueue 1, enqueue 2, dequeue -> 2, dequeue -> 1: invalid.
/// Needed for: `queue/1M`.
Decider decide_queue;

/// Decides stacks with distinct values (presence_intervals.hpp). During an interval in which the
/// stack is never empty, one value stays at the bottom; any value that can be pushed at the start
/// of the interval and popped at its end will do. Removing that value splits the interval into
/// smaller intervals. Takes additional time proportional to n times the number of overlapping
/// operations.
///   push 1, push 2, pop -> 1, pop -> 2: invalid.
/// Needed for: `stack/1M`.
Decider decide_stack;

/// Decides priority queues of integers (presence_intervals.hpp; after Bouajjani, Enea and Wang
/// 2017). A value can be taken when no smaller value is certainly in the queue. Equal values are
/// paired by pair_takes.hpp.
///   enqueue 1, enqueue 2, dequeue -> 2: invalid.
/// Needed for: `priority-queue/1M`, and the repeated-values entry in performance.md.
Decider decide_priority_queue;

/// Searches for a linearization of a register with repeated values, an NP-hard problem (Gibbons and
/// Korach 1997).
///
/// An unobserved write can be linearized right before any other write that takes effect during its
/// interval. For example, if write 1, write 2 and read -> 2 are concurrent, write 1 can come right
/// before write 2. The search therefore does not branch on the position of such a write: it defers
/// the write until its completion, and then hides it if another write was linearized since its
/// invocation. Any other write is linearized at its completion, or right before an observer with no
/// write in between. Only the observed writes, which are often few, have to be ordered.
///
/// Needed for: the repeated-values entry in performance.md.
SearchOutcome search_register(const SearchTask& task);

/// Searches for a linearization of a FIFO queue with repeated values or many indeterminate takes,
/// an NP-hard problem.
///   enqueue 1, enqueue 2, enqueue 1; dequeue -> 1, dequeue -> 2: the first 1 was taken.
/// The k-th value put is the k-th value taken. A linearization is therefore a sequence of (put,
/// take) pairs with equal values, and a configuration records only the progress of the puts and of
/// the takes. Only overlapping operations have to be ordered, however long values remain in the
/// queue, and a wrong choice fails immediately rather than when its value is taken.
///
/// Concurrent puts (or takes) with the same value are ordered by completion time. A pair can thus
/// be linearized as early as possible; the search branches only if the interval of one of its
/// operations contains another operation with the same value. A take that found the queue empty is
/// linearized as early as possible.
///
/// Needed for: the repeated-values entry in performance.md.
SearchOutcome search_queue(const SearchTask& task);

/// These return compact model states for strings and for lists, for searches in which substrings or
/// elements repeat. All contents that are not a prefix of any read collapse into one state.
///
/// For example, if append "a", append "b" and append "c" are concurrent and the only read returns
/// "abc", then "b", "ba", "ac", "cab" and so on are the same state. The search thus explores only
/// the orders of concurrent appends that reads observed. These states have no text representation.
///
/// Needed for: Porcupine's c50-ok, and the key-value logs in performance.md.
std::unique_ptr<ModelStates> read_prefixes_of_texts(const SearchTask& task);
std::unique_ptr<ModelStates> read_prefixes_of_lists(const SearchTask& task);

}  // namespace ordeal::checkers::shortcuts
