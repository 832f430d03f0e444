#pragma once
// Extracts the order that explains a valid history, such as a linearization, restricted to the
// drawn operations.

#include <cstdint>
#include <string>
#include <vector>

#include "tools/report/html/selection.hpp"

namespace ordeal::tools {

/// The position of one operation in the order.
struct OrderPosition {
  checkers::OperationId id = 0;
  /// "7", or "7r" and "9w" for the read and write points of a transaction that appears twice.
  std::string number;
  bool follows = false;  ///< The previous position in the same order is also drawn.
  /// The earliest event after which the operation can have taken effect: by then, it and all its
  /// predecessors in the order had been invoked.
  checkers::EventNumber after = 0;
};

struct DrawnOrder {
  std::vector<OrderPosition> places;  ///< Grouped by order, then by position.
  std::uint64_t orders = 0;           ///< Number of orders drawn, one per key.
  std::uint64_t size = 0;             ///< Total length of those orders.
  bool is_commit_order = false;
  /// Every operation can take effect between its invocation and completion.
  bool respects_real_time = true;
};

/// Returns the positions of the drawn operations. The result is empty if no order is known or if
/// the certificate has a separate order for each process.
DrawnOrder drawn_order(const CheckedHistory& evaluated, const Selection& selection);

}  // namespace ordeal::tools
