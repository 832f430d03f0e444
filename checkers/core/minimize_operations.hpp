#pragma once

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

#include "checkers/core/operation.hpp"

namespace ordeal::checkers {

/// Minimizes a set of operations by delta debugging: removes halves, then smaller chunks, then
/// single operations, as long as reproduces() stays true. For example, if {1, 2, 3, 4} needs only 2
/// and 3, it tries {3, 4}, {1, 2}, ... and returns {2, 3}.
///
/// Preserves the order of the ids. The result is 1-minimal (no single operation can be removed)
/// unless may_try() returned false and ended the search early. Never calls reproduces() with an
/// empty set.
/// REQUIRES: reproduces(ids) is true.
template <class Reproduces, class MayTry>
std::vector<OperationId> minimize_operations(std::vector<OperationId> ids,
                                             const Reproduces& reproduces, const MayTry& may_try) {
  for (std::size_t chunk = std::max<std::size_t>(ids.size() / 2, 1); chunk > 0;) {
    bool shrunk = false;
    for (std::size_t at = 0; at < ids.size() && may_try();) {
      const std::size_t end = std::min(at + chunk, ids.size());
      std::vector<OperationId> fewer(ids.begin(), ids.begin() + static_cast<std::ptrdiff_t>(at));
      fewer.insert(fewer.end(), ids.begin() + static_cast<std::ptrdiff_t>(end), ids.end());
      if (!fewer.empty() && reproduces(fewer)) {
        ids = std::move(fewer);
        shrunk = true;
      } else {
        at = end;
      }
    }
    if (chunk > 1 || !shrunk) chunk /= 2;
  }
  return ids;
}

}  // namespace ordeal::checkers
