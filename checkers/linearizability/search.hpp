#pragma once

#include <cstdint>
#include <limits>
#include <span>
#include <string_view>
#include <vector>

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"
#include "checkers/options/exhaustion.hpp"
#include "checkers/options/semantics.hpp"

namespace ordeal::checkers {

/// Sentinel for "no operation" or "no position".
inline constexpr std::uint32_t kNoOperationId = std::numeric_limits<std::uint32_t>::max();

/// Packs two 32-bit numbers into one that sorts by `key`, then by `item`. Millions of these sort
/// much faster than pairs.
constexpr std::uint64_t keyed(std::uint64_t key, std::uint64_t item) { return (key << 32) | item; }
constexpr std::uint32_t key_of(std::uint64_t both) {
  return static_cast<std::uint32_t>(both >> 32);
}
constexpr std::uint32_t item_of(std::uint64_t both) { return static_cast<std::uint32_t>(both); }

/// Resource limits for one search. They measure work rather than time, so the same history and
/// limits give the same result on every machine. A step is one call to the model (tens of
/// nanoseconds). A call counts as several steps if it must copy a large state.
struct SearchLimits {
  std::uint64_t steps_max = 200'000'000;
  std::uint64_t memory_max = std::uint64_t{1} << 30;  ///< bytes of cached configurations
};

/// An operation to be ordered by a search. A required operation takes effect between its invocation
/// and completion. An optional (indeterminate) operation takes effect at any time after its
/// invocation, or never.
struct Participant {
  OperationId id = 0;
  EventNumber invoked = 0;
  EventNumber completed = kNever;  ///< `kNever` if optional

  bool is_required() const { return completed != kNever; }
};

/// Whether a legal order must respect real time (linearizability) or only process order (sequential
/// consistency). In the latter case a process may observe a write that was invoked later or was
/// overwritten long ago.
enum class ObjectOrder : std::uint8_t { real_time, process };

struct ModelSpec;

/// The input to a search or specialized algorithm. It excludes operations that impose no
/// constraint: failed operations and indeterminate read-only operations. A *position* is an index
/// into `participants`.
struct SearchTask {
  const ModelSpec& model;
  std::span<const Operation> operations;  ///< the entire history
  const Semantics& semantics;
  SearchLimits limits;
  std::vector<Participant> participants;  ///< in invocation order

  std::uint32_t size() const { return static_cast<std::uint32_t>(participants.size()); }
  OperationId id(std::uint32_t position) const { return participants[position].id; }
  const Operation& operation(std::uint32_t position) const { return operations[id(position)]; }
  /// Returns the positions of the required participants in completion order.
  std::vector<std::uint32_t> by_completion() const;
};

/// The result of a search or specialized algorithm. Valid and invalid are definitive. Unknown means
/// that a limit was reached.
struct SearchOutcome {
  Verdict verdict = Verdict::unknown;
  /// If valid, a legal order. Otherwise, for the two searches below, the longest legal prefix
  /// found.
  std::vector<OperationId> order = {};
  /// If invalid, ascending ids of operations that are invalid together with their dependencies.
  std::vector<OperationId> suspects = {};
  std::string_view pattern = {};  ///< anomaly code of the suspects, if known
  /// If there are no suspects, the operation whose completion no attempted order got past.
  OperationId stuck_at = 0;
  BudgetKind exhausted = BudgetKind::not_exhausted;
  std::uint64_t steps = 0;
  std::uint64_t configurations = 0;
};

/// Returns an invalid outcome with these suspects, which may be unsorted and contain duplicates.
SearchOutcome refuted_by(std::vector<OperationId> suspects);

/// Decides whether the operations on one object are linearizable (Herlihy and Wing 1990). They are
/// if all required operations and some subset of the optional ones can each be given a
/// linearization point within their interval, such that the model accepts the resulting order. For
/// example, concurrent write 1 and read -> 1 are valid in the order write, read.
///
/// Uses depth-first search over orders (Wing and Gong 1993) with memoized configurations (Lowe
/// 2017), and these refinements:
/// - Configurations are compact (see Frontier), so memory is n times the concurrency rather than
///   n^2.
/// - A read-only operation is linearized as soon as it is legal, without branching. Moving it
///   earlier keeps any legal order legal.
/// - The operation that completes first is tried first, followed by operations that make it legal.
SearchOutcome search_in_real_time(const SearchTask& task);

/// Decides sequential consistency (Lamport 1979): whether the operations on all objects have a
/// single order that respects process order and is legal for every object. Keys cannot be checked
/// independently. In this example each key has such an order, but both together do not:
///   c0: write x=1, read y -> 0     c1: write y=1, read x -> 0
///
/// Uses the same search, where a configuration is the progress of every process and the state of
/// every object. The problem is NP-hard (Gibbons and Korach 1997).
SearchOutcome search_in_process_order(const SearchTask& task);

}  // namespace ordeal::checkers
