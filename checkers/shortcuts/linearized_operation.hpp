#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "checkers/core/operation.hpp"

namespace ordeal::checkers::shortcuts {

/// An operation with its linearization point, `at`. Among operations with the same point, the lower
/// `turn` comes first.
struct LinearizedOperation {
  LinearizedOperation(std::uint32_t point, std::uint64_t turn, OperationId operation)
      : at(point), id(operation), turn_(turn) {}

  std::uint32_t at;
  OperationId id;

  bool operator<(const LinearizedOperation& other) const {
    return at != other.at ? at < other.at : turn_ < other.turn_;
  }

 private:
  std::uint64_t turn_;
};

/// Returns the operation ids in linearization order.
inline std::vector<OperationId> in_order(std::vector<LinearizedOperation> placed) {
  std::sort(placed.begin(), placed.end());
  std::vector<OperationId> order(placed.size());
  std::ranges::transform(placed, order.begin(), &LinearizedOperation::id);
  return order;
}

}  // namespace ordeal::checkers::shortcuts
