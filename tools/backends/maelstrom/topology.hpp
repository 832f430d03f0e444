#pragma once
// Computes the neighbor map that Maelstrom sends to nodes in its broadcast workload.

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "tools/core/support/json.hpp"

namespace ordeal::tools {

/// The supported shapes: a line, a square grid, trees with a fan-out of 2 to 4, and a complete
/// graph.
inline constexpr std::array<std::string_view, 6> kTopologies = {"line",  "grid",  "tree2",
                                                                "tree3", "tree4", "total"};

/// Returns each node's neighbors, e.g. {"n1": ["n2", "n4"], ...}.
/// REQUIRES: `shape` is listed in `kTopologies`.
Json topology_of(const std::string& shape, const std::vector<std::string>& nodes);

}  // namespace ordeal::tools
