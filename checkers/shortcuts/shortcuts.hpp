#pragma once

#include <memory>
#include <optional>

#include "checkers/linearizability/model_states.hpp"
#include "checkers/linearizability/search.hpp"

namespace ordeal::checkers::shortcuts {

// Faster ways to decide the linearizability of one kind of object. Each is exact or says nothing,
// so they differ from search_in_real_time() in speed alone. Each is named by one row of
// object_models.cpp, and can be deleted with that name. "Asked for by" says what is slower, or not
// decided, without it: rows of the bench are those of the group `linearizability`, and
// docs/design/measured.md has the numbers. In the examples, operations come one after the other.
//
// A Decider takes O(n log n) unless it says otherwise. It returns nullopt where it does not apply.
using Decider = std::optional<SearchOutcome>(const SearchTask& task);

// Registers in which each observed value has one writer, with compare-and-set (zones.hpp); and any
// register that shows a pattern (register_refutation.hpp).
//   write 1, cas 1 -> 2, read -> 1: the read is in the chain of the write, but before the cas.
// Asked for by: register/100k/5/stale, register/1M.
Decider decide_register;

// Strings whose reads tell their writes (text_states.hpp), or in which those that do are wrong.
//   put "a", append "b", read -> "a": invalid.
// Asked for by: kv/2k/50 clients, which is made like Porcupine's c50; and c50-bad.
Decider decide_text;

// Lists to which no value is appended twice. Every read must be a prefix of the longer ones, which
// makes one chain (zones.hpp).
//   append 1, append 2, read -> [2]: invalid, as 1 would come after 2.
// Asked for by: append-list/1M.
Decider decide_append_list;

// Sets. With reads of the whole set: as lists, since the reads must include one another. With
// removes and reads of single elements, each element is an object of its own (locality), which a
// short search decides. Does not apply if both kinds occur together.
//   add 1, add 2, read -> {2}: invalid.
// Asked for by: set/1M.
Decider decide_set;

// Counters to which every operation adds the same number, so that a read tells how many adds
// precede it. Every add comes as late as it can; of several, the one that completes first.
//   add 1, add 1, read -> 1: invalid.
// Asked for by: counter/1M.
Decider decide_counter;

// FIFO queues with distinct values (stays.hpp; after Henzinger, Sezgin and Vafeiadis 2013). The
// order of the values must respect the order of their puts and that of their takes. If no value can
// come first, two values contradict each other.
//   enqueue 1, enqueue 2, dequeue -> 2, dequeue -> 1: invalid.
// Asked for by: queue/1M.
Decider decide_queue;

// Stacks with distinct values (stays.hpp). In an interval in which the stack is never empty, one
// value is at the bottom throughout: any that can be put at its beginning and taken at its end.
// Without that value the interval splits into smaller ones. Time: also n times the overlap.
//   push 1, push 2, pop -> 1, pop -> 2: invalid.
// Asked for by: stack/1M.
Decider decide_stack;

// Priority queues of integers (stays.hpp; after Bouajjani, Enea and Wang 2017). A value can be
// taken when no smaller value is certainly inside. Equal values are paired by pair_takes.hpp.
//   enqueue 1, enqueue 2, dequeue -> 2: invalid.
// Asked for by: priority-queue/1M, and the row of repeated values in measured.md.
Decider decide_priority_queue;

// Searches registers whose values repeat, which is NP-hard (Gibbons and Korach 1997).
//   write 1, write 2 and read -> 2 are concurrent: write 1 can come right before write 2.
// A write that nobody observes can come right before any other write made during its interval. So
// its place is not guessed: it waits until it must complete, and is left out then if another write
// was made since its invocation. Any other write comes when it must, or right before an observer
// with no write in between. So only the observed writes, which are often few, have to be ordered.
// Asked for by: the row of repeated values in measured.md.
SearchOutcome search_register(const SearchTask& task);

// Searches FIFO queues whose values repeat, or with many takes in doubt. NP-hard.
//   enqueue 1, enqueue 2, enqueue 1; dequeue -> 1, dequeue -> 2: the first put of 1 was taken.
// The k-th value put is the k-th value taken. So an order is a sequence of pairs, a put and a take
// of one value, and a configuration is only how far the puts and the takes have come. Only
// operations that overlap have to be ordered, however long values stay inside, and a wrong choice
// fails at once, not when its value is taken.
//
// If two concurrent puts (or takes) have one value, the first to end goes first. So a pair can take
// effect as soon as possible, unless one of its operations contains another of the same value: only
// then is there a choice. A take that found nothing takes effect as soon as it can.
// Asked for by: the row of repeated values in measured.md.
SearchOutcome search_queue(const SearchTask& task);

// The states of strings, and of lists, for searches where texts or elements repeat.
//   append "a", append "b" and append "c" are concurrent; the only read returns "abc".
//   "b", "ba", "ac", "cab", ... are one state, as no read begins with any of them.
// So concurrent appends are tried in the orders that reads show, not in all. These states have no
// text. Asked for by: Porcupine's c50-ok, and key-value logs in measured.md.
std::unique_ptr<ModelStates> read_prefixes_of_texts(const SearchTask& task);
std::unique_ptr<ModelStates> read_prefixes_of_lists(const SearchTask& task);

}  // namespace ordeal::checkers::shortcuts
