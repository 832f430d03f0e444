#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "checkers/linearizability/search.hpp"

namespace ordeal::checkers {

/// The kinds of short proof that a register history is not linearizable. For example, in the
/// sequence write 1, write 2, read -> 1, the `overwriter` is write 2.
///
/// An *observer* is an ok read or ok cas. Its *sources* are the writes and cas operations that
/// wrote the observed value and were invoked before the observer completed. Each kind is sound for
/// any history:
///
/// - `never_written`: The observer has no source, and the value is not the initial value.
/// - `overwritten`: `overwriter` wrote or observed a different value and completed before the
///   observer was invoked. Every source took effect before `overwriter` was invoked: either the
///   source had completed, or it is the only source and `sighting`, which observed its value, had
///   completed.
/// - `excess_cas`: More ok cas operations replaced a value than there were writes of it (plus one
///   for the initial value). `replacers` lists these cas operations, excluding the culprit.
enum class RefutationKind : std::uint8_t { never_written, overwritten, excess_cas };

/// A proof that a register history is not linearizable; see RefutationKind.
struct Refutation {
  RefutationKind kind = RefutationKind::never_written;
  std::string_view code;    ///< LIN001 to LIN004, see codes.hpp
  OperationId culprit = 0;  ///< the observer; for `excess_cas`, the first excess cas
  std::optional<OperationId> overwriter = {};
  std::optional<OperationId> sighting = {};
  std::vector<OperationId> replacers = {};
};

/// Returns the refutation whose culprit completed first, or nullopt if none is found. If written
/// values are unique, finds every violation that two values and their order demonstrate, but may
/// miss others. Takes O(n log n) time.
/// REQUIRES: the task's model is Register.
std::optional<Refutation> refute_register(const SearchTask& task);

}  // namespace ordeal::checkers
