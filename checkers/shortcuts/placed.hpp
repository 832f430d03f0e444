#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "checkers/core/operation.hpp"

namespace ordeal::checkers::shortcuts {

// An operation with its linearization point, `at`. Among operations with the same point, the lower
// `turn` comes first.
struct Placed {
  Placed(std::uint32_t moment, std::uint64_t turn, OperationId operation)
      : at(moment), id(operation), turn_(turn) {}

  std::uint32_t at;
  OperationId id;

  bool operator<(const Placed& other) const {
    return at != other.at ? at < other.at : turn_ < other.turn_;
  }

 private:
  std::uint64_t turn_;
};

// Returns the operation ids in linearization order.
inline std::vector<OperationId> in_order(std::vector<Placed> placed) {
  std::sort(placed.begin(), placed.end());
  std::vector<OperationId> order(placed.size());
  std::ranges::transform(placed, order.begin(), &Placed::id);
  return order;
}

}  // namespace ordeal::checkers::shortcuts
