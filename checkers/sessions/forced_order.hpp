#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checkers/occurrence.hpp"
#include "checkers/sessions/session_table.hpp"

namespace ordeal::checkers {

//   c0: write x=1, write x=2     c1: read x -> 2, read x -> 1
//   The write of 2 precedes the read of 1, which forces it before the write of 1: a cycle.
//
// A write (`earlier`) precedes a read that observed another write (`later`). Every order that
// explains the read has them in this order. No order does if `later` is kNoNode, the initial value.
struct ForcedEdge {
  NodeId earlier = kNoNode;
  NodeId later = kNoNode;
  NodeId read = kNoNode;
};

// The graph of these edges and the forced ones. Requires: no forced edge is of the initial value.
Digraph graph_with(const SessionTable& table, std::vector<Edge> edges,
                   std::span<const ForcedEdge> forced);

// Explains a cycle of the causal order. Requires: there is one.
Occurrence tell_causal_cycle(const SessionTable& table, const Digraph& causes);

// Explains a read whose source was overwritten in its causal past. Requires: `later` precedes
// `earlier` in the causal order, or is the initial value.
Occurrence tell_overwritten_read(const SessionTable& table, const Digraph& causes,
                                 const ForcedEdge& edge);

// Explains why no order keeps `edges` and the forced edges, by adding to `opening`. With
// `is_nested`, the path from a write to the read that forces it may use the forced edges before it.
// Requires: the last forced edge is of the initial value and no other is, or there is a cycle.
Occurrence tell_forced_cycle(const SessionTable& table, const std::vector<Edge>& edges,
                             std::span<const ForcedEdge> forced, bool is_nested,
                             Occurrence opening);

}  // namespace ordeal::checkers
