#pragma once

#include <cstdint>
#include <limits>
#include <span>
#include <string_view>
#include <vector>

#include "checkers/exhaustion.hpp"
#include "checkers/history/history.hpp"
#include "checkers/models/semantics.hpp"
#include "checkers/verdict.hpp"

namespace ordeal::checkers {

inline constexpr std::uint32_t kNobody = std::numeric_limits<std::uint32_t>::max();

// Two numbers as one that sorts by `key`, then by `item`. Millions of these sort much faster than
// pairs do.
constexpr std::uint64_t keyed(std::uint64_t key, std::uint64_t item) { return (key << 32) | item; }
constexpr std::uint32_t key_of(std::uint64_t both) {
  return static_cast<std::uint32_t>(both >> 32);
}
constexpr std::uint32_t item_of(std::uint64_t both) { return static_cast<std::uint32_t>(both); }

// The bounds of one search. They count work, not time, so the same history and limits end the same
// way on every machine. A step is one call of the model (tens of nanoseconds); a large state, which
// must be copied, makes it count for more.
struct SearchLimits {
  std::uint64_t steps_max = 200'000'000;
  std::uint64_t memory_max = std::uint64_t{1} << 30;  // bytes of remembered configurations
};

// An operation that takes part in an order. A required one takes effect between its two events, an
// optional one (it is in doubt) after its invocation or never.
struct Participant {
  OperationId id = 0;
  EventNumber invoked = 0;
  EventNumber completed = kNever;  // kNever: it is optional

  bool is_required() const { return completed != kNever; }
};

// Whether the legal orders keep real time, or only the order of each process. Then a process may
// observe a write that began later, or was overwritten long ago.
enum class ObjectOrder : std::uint8_t { kRealTime, kProcess };

struct ModelRow;

// What a search or a shortcut is given. Operations that constrain nothing take no part: those that
// failed, and those in doubt that change nothing. A *position* is an index of `participants`.
struct SearchTask {
  const ModelRow& model;
  std::span<const Operation> operations;  // of the whole history
  const Semantics& semantics;
  SearchLimits limits;
  std::vector<Participant> participants;  // in order of invocation

  std::uint32_t size() const { return static_cast<std::uint32_t>(participants.size()); }
  OperationId id(std::uint32_t position) const { return participants[position].id; }
  const Operation& operation(std::uint32_t position) const { return operations[id(position)]; }
  // The positions of the required participants, in order of completion.
  std::vector<std::uint32_t> by_completion() const;
};

// What a search or a shortcut found. Valid and invalid are proofs; unknown means that a limit was
// reached.
struct SearchOutcome {
  Verdict verdict = Verdict::kUnknown;
  // If valid, a legal order. Otherwise the two searches below give the longest legal prefix found.
  std::vector<OperationId> order = {};
  // If invalid: operations, ascending, that are invalid together with all that they need.
  std::vector<OperationId> suspects = {};
  std::string_view pattern = {};  // the code of the pattern that the suspects show, if known
  // If there are no suspects: no order that was tried gets past the completion of this operation.
  OperationId stuck_at = 0;
  BudgetKind exhausted = BudgetKind::kNothing;
  std::uint64_t steps = 0;
  std::uint64_t configurations = 0;
};

// The outcome "invalid", with these suspects, which may come in any order and repeat.
SearchOutcome refuted_by(std::vector<OperationId> suspects);

// Decides whether the operations of one object are linearizable (Herlihy and Wing 1990): whether
// all required operations, and some of the optional ones, can each take effect at one moment
// between invocation and completion, so that the model allows them in the order of these moments.
//   write 1 and read -> 1 are concurrent. The read cannot come first; write, read is legal: valid.
//
// Depth-first search over orders (Wing and Gong 1993) with a cache of configurations (Lowe 2017):
//   - configurations are compact (see Frontier): memory is n times the overlap, not n times n;
//   - an operation that never changes the state takes effect as soon as it is legal, without a
//     choice: any legal order stays legal when it is moved forward;
//   - the operation that must complete first is tried first, then those that enable it.
SearchOutcome search_in_real_time(const SearchTask& task);

// Decides sequential consistency (Lamport 1979): whether the operations of all objects have one
// order that keeps the order of every process and is legal for every object.
//   c0: write x=1, read y -> 0     c1: write y=1, read x -> 0
//   Each key has such an order, both together have none. So keys cannot be judged one by one.
//
// The same search; a configuration is how far every process is and what every object holds.
// NP-hard (Gibbons and Korach 1997).
SearchOutcome search_in_process_order(const SearchTask& task);

}  // namespace ordeal::checkers
