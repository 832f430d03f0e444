#pragma once

#include <vector>

#include "checkers/graphs/digraph.hpp"
#include "checkers/history/history.hpp"

namespace ordeal::checkers {

//   a and b are over, then c and d begin: a -> m, b -> m, m -> c, m -> d, for a moment m.
//
// Adds process order (kProcess, from each operation to the next one of its process) and real-time
// order (kRealtime). The latter goes through a chain of auxiliary nodes behind the operations,
// which stand for moments: 3 edges an operation instead of a quadratic number. Operations that did
// not happen get no edges. Returns the number of nodes.
NodeId add_order_edges(const History& history, const std::vector<bool>& happened,
                       std::vector<Edge>& edges);

}  // namespace ordeal::checkers
