#pragma once
// Finds the witness order of a valid history: a sequence of its operations that shows why it is
// valid, such as a linearization. The history diagram draws only some operations (see
// selection.hpp), and labels each of them with its position in that order.

#include <cstdint>
#include <string>
#include <vector>

#include "tools/analysis/html/selection.hpp"

namespace ordeal::tools {

/// The position of one operation in a witness order.
struct OrderPosition {
  checkers::OperationId id = 0;
  /// The 1-based position as text, e.g. "7". A transaction that reads from a snapshot appears in
  /// the order twice, e.g. as "7r" for its reads and "9w" for its writes.
  std::string label;
  /// True if the operation just before this one in the same order is also in the diagram.
  bool is_predecessor_drawn = false;
  /// The earliest event after which the operation can have taken effect: by then, it and all its
  /// predecessors in the order had been invoked.
  checkers::EventNumber after = 0;
};

/// The part of the witness orders that a diagram shows. A history that is checked key by key has a
/// separate order for each key.
struct DrawnOrder {
  std::vector<OrderPosition> positions;  ///< Grouped by order, and ascending within each order.
  std::uint64_t order_count = 0;         ///< Number of orders with an operation in the diagram.
  /// True if the order gives only the order of commits, so that reads may be stale.
  bool is_commit_order = false;
  /// True if the order lets every operation take effect between its invocation and completion.
  bool respects_real_time = true;
};

/// Returns the positions of the operations in `selection`. The orders come from the checker's
/// report or, if it has none, from the certificate (the evidence for the verdict; see
/// checkers/verify/certificate.hpp). The result has no positions if the history is not valid, if no
/// order is known, or if the certificate has only a causal order or one order per process.
DrawnOrder drawn_order(const CheckedHistory& evaluated, const Selection& selection);

}  // namespace ordeal::tools
