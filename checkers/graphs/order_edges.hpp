#pragma once

#include <vector>

#include "checkers/graphs/digraph.hpp"
#include "checkers/history/history.hpp"

namespace ordeal::checkers {

/// Appends process-order edges (`process`, from each operation to the next of its process) and
/// real-time edges (`realtime`) to `edges`. Operations not marked in `happened` get no edges.
/// Returns the total number of nodes.
///
/// Real-time edges pass through a chain of auxiliary nodes that represent points in time and are
/// numbered after the operations. This takes 3 edges per operation instead of a quadratic number.
/// For example, if a and b complete before c and d are invoked, the edges are a -> m, b -> m, m ->
/// c and m -> d for an auxiliary node m.
NodeId add_order_edges(const History& history, const std::vector<bool>& happened,
                       std::vector<Edge>& edges);

}  // namespace ordeal::checkers
