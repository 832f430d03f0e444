#pragma once
// Recognizes the failed dequeue with which a client reports an empty queue.

#include "checkers/history/field_names.hpp"
#include "checkers/history/history.hpp"

namespace ordeal::checkers {

/// Returns true if `operation` is a dequeue that failed with one of the errors that Jepsen's
/// clients use for an empty queue. Unless it is a final read, a failure without an error means the
/// same.
inline bool found_queue_empty(const History& history, const Operation& operation) {
  if (operation.function != Function::dequeue || !operation.is_fail()) return false;
  if (operation.error == TextId::none) return !operation.is_final;
  return is_one_of(" empty exhausted ", normalized_name(history.text(operation.error)));
}

}  // namespace ordeal::checkers
