#include "checkers/transactions/moments.hpp"

namespace ordeal::checkers {

EdgeKinds OrderRule::kinds() const {
  const unsigned free =
      (sessions ? 0U : bit(EdgeKind::kProcess)) | (realtime ? 0U : bit(EdgeKind::kRealtime));
  return static_cast<EdgeKinds>(kAllEdges & ~free);
}

OrderRule rule_of(Level level, bool sessions) {
  const bool has_snapshots =
      level >= Level::kSnapshotIsolation && level <= Level::kStrongSnapshotIsolation;
  const Moments moments = sees_what_it_overwrites(level)       ? Moments::kParallel
                          : level == Level::kPrefixConsistency ? Moments::kPrefix
                          : has_snapshots                      ? Moments::kSnapshots
                                                               : Moments::kOne;
  OrderRule rule{moments, sessions || is_about_sessions(level), needs_real_time(level)};
  if (binds_each_reader_alone(level)) {
    const AnomalySet forbidden = forbidden_by(level, sessions);
    rule.knowledge = forbidden.has(Anomaly::kFracturedRead)      ? VisibilityRule::kAllReads
                     : forbidden.has(Anomaly::kNonMonotonicRead) ? VisibilityRule::kEarlierReads
                                                                 : VisibilityRule::kNothing;
  }
  return rule;
}

Subgraph split_moments(const Subgraph& part, const OrderRule& rule) {
  const EdgeKinds kinds = rule.kinds();
  Subgraph split;
  std::vector<Edge> edges;
  for (NodeId node = 0; node < part.graph.size(); ++node) {
    for (const Arrow arrow : part.graph.from(node)) {
      if (!arrow.is_in(kinds)) continue;
      split_edge(node, arrow, rule.moments, [&](const Edge& edge) { edges.push_back(edge); });
    }
    // Adding this edge last makes `topological_order()` put the write as soon after the read as
    // possible.
    edges.push_back({2 * node, Arrow(2 * node + 1, EdgeKind::kGate)});
    split.original.insert(split.original.end(), 2, part.original[node]);
  }
  split.graph = Digraph(2 * part.graph.size(), edges);
  return split;
}

}  // namespace ordeal::checkers
