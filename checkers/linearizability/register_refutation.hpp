#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "checkers/linearizability/search.hpp"

namespace ordeal::checkers {

// A short proof that a register is not linearizable, in terms of a few operations.
//   write 1, write 2, read -> 1, one after the other: `overwriter` is the write of 2.
//
// An *observer* is an ok read or an ok cas. Its *sources* are the writes and cas's of the value
// that it observed, if invoked before it returned. Each kind is sound for any history:
//
//   kNobodyWrote  The observer has no source, and the value is not the initial one.
//   kOverwritten  `overwriter`, which wrote or observed another value, returned before the observer
//                 began. Every source had taken effect before `overwriter` began: it had returned,
//                 or it is the only one and `sighting`, which observed its value, had returned.
//   kUsedUp       More ok cas's replaced a value than there were writes of it (plus one if it is
//                 the initial value). `replacers` are these, but for the culprit.
enum class RefutationKind : std::uint8_t { kNobodyWrote, kOverwritten, kUsedUp };

struct Refutation {
  RefutationKind kind = RefutationKind::kNobodyWrote;
  std::string_view code;    // LIN001 to LIN004, see codes.hpp
  OperationId culprit = 0;  // the observer; for kUsedUp, the first cas too many
  std::optional<OperationId> overwriter = {};
  std::optional<OperationId> sighting = {};
  std::vector<OperationId> replacers = {};
};

// Returns the refutation whose culprit completed first, if there is one. If written values are
// unique, it finds every violation that two values and their order show; others it may miss.
// O(n log n). Requires: the model of the task is a Register.
std::optional<Refutation> refute_register(const SearchTask& task);

}  // namespace ordeal::checkers
