#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "checkers/history/occurrence.hpp"
#include "checkers/sessions/session_table.hpp"

namespace ordeal::checkers {

/// A ww dependency implied by a read: the write `earlier` precedes `read`, which observed the write
/// `later`, so every order that explains the read puts `earlier` before `later`. If `later` is
/// `kNoNode` (the initial value), no order explains the read.
///   c0: write x=1, write x=2     c1: read x -> 2, read x -> 1
/// The write of 2 precedes the read of 1, so it must precede the write of 1. Together with process
/// order, this forms a cycle.
struct ForcedEdge {
  NodeId earlier = kNoNode;
  NodeId later = kNoNode;
  NodeId read = kNoNode;
};

/// Returns the graph of `edges` plus the `forced` edges as ww edges.
/// REQUIRES: no forced edge leads to the initial value.
Digraph graph_with(const SessionTable& table, std::vector<Edge> edges,
                   std::span<const ForcedEdge> forced);

/// Returns an explanation of a cycle in the causal order `causes`.
/// REQUIRES: `causes` has a cycle.
Occurrence explain_causal_cycle(const SessionTable& table, const Digraph& causes);

/// Returns an explanation of a read whose source was overwritten in the read's causal past.
/// REQUIRES: `edge.later` causally precedes `edge.earlier`, or is the initial value.
Occurrence explain_overwritten_read(const SessionTable& table, const Digraph& causes,
                                    const ForcedEdge& edge);

/// Returns `opening`, extended with an explanation of why no order respects both `edges` and
/// `forced`. If `is_nested` is true, the path that justifies a forced edge (from its write to its
/// read) may use earlier forced edges.
/// REQUIRES: either the last forced edge, and no other, leads to the initial value, or the edges
/// form a cycle.
Occurrence explain_forced_cycle(const SessionTable& table, const std::vector<Edge>& edges,
                                std::span<const ForcedEdge> forced, bool is_nested,
                                Occurrence opening);

}  // namespace ordeal::checkers
