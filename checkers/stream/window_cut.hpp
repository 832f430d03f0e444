#pragma once

#include <cstddef>
#include <optional>
#include <span>

#include "checkers/models/register.hpp"

namespace ordeal::checkers {

// Finds prefixes of a register's linearization that can be discarded exactly: for any later
// events, the history is linearizable if and only if the remaining operations are, starting from
// the value that the prefix leaves.
//
// The "if" holds for any prefix without pending operations, because the prefix can be put in front
// of any linearization of the rest. The "only if" needs two more conditions:
// - Every indeterminate operation in the prefix takes effect there in all linearizations, so the
//   rest cannot use it. That is certain if it is the only source of an observed value.
// - The rest cannot benefit from another order of the prefix.

/// A linearization of the operations on one register.
struct WindowOrder {
  const Register& model;  ///< its initial value is the value before `operations`
  /// In invocation order. Includes every indeterminate operation that could explain an observation.
  std::span<const Operation> operations;
  std::span<const OperationId> order;  ///< indices into `operations`
};

/// Returns the length of the longest prefix of the order that has no pending operation, and whose
/// indeterminate operations take effect in all linearizations.
std::size_t certain_prefix(const WindowOrder& window);

/// Returns the length of a prefix that ends before a write and can be discarded, or 0 if none is
/// found. No remaining operation can observe a value of the prefix. For example, after the sequence
/// write 1, read -> 1, write 2, any later read began after 1 was overwritten. Takes O(n log n)
/// time.
std::size_t cut_before_write(const WindowOrder& window);

}  // namespace ordeal::checkers
