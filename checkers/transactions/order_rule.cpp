#include "checkers/transactions/order_rule.hpp"

namespace ordeal::checkers {

EdgeKinds OrderRule::kinds() const {
  const unsigned zero_cost_kinds =
      (sessions ? 0U : bit(EdgeKind::process)) | (realtime ? 0U : bit(EdgeKind::realtime));
  return static_cast<EdgeKinds>(kAllEdges & ~zero_cost_kinds);
}

OrderRule rule_of(Level level, bool sessions) {
  const bool has_snapshots =
      level >= Level::snapshot_isolation && level <= Level::strong_snapshot_isolation;
  const TimestampRule timestamp_rule = observes_overwritten_writes(level) ? TimestampRule::parallel
                                       : level == Level::prefix_consistency ? TimestampRule::prefix
                                       : has_snapshots ? TimestampRule::snapshots
                                                       : TimestampRule::single_point;
  OrderRule rule{timestamp_rule, sessions || requires_process_order(level), needs_real_time(level)};
  if (readers_are_independent(level)) {
    const AnomalySet forbidden = forbidden_by(level, sessions);
    rule.visibility = forbidden.has(Anomaly::fractured_read)       ? VisibilityRule::all_reads
                      : forbidden.has(Anomaly::non_monotonic_read) ? VisibilityRule::earlier_reads
                                                                   : VisibilityRule::unconstrained;
  }
  return rule;
}

Subgraph split_read_write_nodes(const Subgraph& part, const OrderRule& rule) {
  const EdgeKinds kinds = rule.kinds();
  Subgraph split;
  std::vector<Edge> edges;
  for (NodeId node = 0; node < part.graph.size(); ++node) {
    for (const OutEdge out_edge : part.graph.from(node)) {
      if (!out_edge.is_in(kinds)) continue;
      split_edge(node, out_edge, rule.timestamp_rule,
                 [&](const Edge& edge) { edges.push_back(edge); });
    }
    // Adding this edge last makes `topological_order()` put the write as soon after the read as
    // possible.
    edges.push_back({2 * node, OutEdge(2 * node + 1, EdgeKind::gate)});
    split.original.insert(split.original.end(), 2, part.original[node]);
  }
  split.graph = Digraph(2 * part.graph.size(), edges);
  return split;
}

}  // namespace ordeal::checkers
