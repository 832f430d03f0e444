#include "checkers/sessions/forced_order.hpp"

#include <algorithm>

#include "checkers/core/codes.hpp"
#include "checkers/graphs/components.hpp"
#include "checkers/graphs/shortest_path.hpp"

namespace ordeal::checkers {
namespace {

using Path = std::vector<PathStep>;

// Merges consecutive process-order steps of `path` into a single step.
Path merged(const Path& path) {
  Path steps;
  for (const PathStep& step : path) {
    const bool has_next =
        step.kind == EdgeKind::process && !steps.empty() && steps.back().kind == step.kind;
    has_next ? void(steps.back().to = step.to) : steps.push_back(step);
  }
  return steps;
}

Path path_between(const Digraph& graph, NodeId from, NodeId to) {
  return merged(shortest_path(graph, from, to, {}));
}

// Returns a short cycle. Process order is acyclic, so every cycle contains a wr or ww edge.
Path short_cycle(const Digraph& graph) {
  const EdgeKinds others = bit(EdgeKind::wr) | bit(EdgeKind::ww);
  return merged(shortest_cycle(graph, edges_on_cycles(graph, kAllEdges, others), {}));
}

// Appends `reason`, the dependency that it describes and the dependency's two operations to
// `explained`.
void report_step(const SessionTable& table, NodeId from, NodeId to, Dependency kind,
                 Sentence reason, Occurrence& explained) {
  const DependencyStep step = {table.node(from).id, table.node(to).id, kind};
  const std::string key = table.history().key_text(KeyId{table.node(to).key});
  explained.steps.push_back(
      {explained.reasons.size(), step, kind == Dependency::process ? "" : key});
  explained.reasons.push_back(std::move(reason));
  explained.operations.insert(explained.operations.end(), {step.from, step.to});
}

// Appends the explanation of one step of the causal order. Skips the step from the read of a cas to
// its own write.
void explain_cause(const SessionTable& table, const PathStep& step, Occurrence& explained) {
  const auto [from, to, kind] = step;
  if (kind == EdgeKind::wr) {
    report_step(table, from, to, Dependency::wr, table.opening(to) + " saw " + table.ending(from),
                explained);
  } else if (table.node(from).id != table.node(to).id) {
    report_step(table, from, to, Dependency::process,
                "After " + table.inside(from) + " its process went on with " + table.ending(to),
                explained);
  }
}

// Returns the shortest contradictory prefix of `forced`. Each nested edge is guaranteed a path to
// its read only while the graph is acyclic.
std::span<const ForcedEdge> first_contradiction(const SessionTable& table,
                                                const std::vector<Edge>& edges,
                                                std::span<const ForcedEdge> forced) {
  const auto last = std::ranges::partition_point(forced, [&](const ForcedEdge& edge) {
    const auto before = forced.first(static_cast<std::size_t>(&edge - forced.data()));
    return topological_order(graph_with(table, edges, before)).has_value();
  });
  return {forced.begin(), last};
}

}  // namespace

Digraph graph_with(const SessionTable& table, std::vector<Edge> edges,
                   std::span<const ForcedEdge> forced) {
  for (const ForcedEdge& edge : forced) {
    edges.push_back({edge.earlier, OutEdge(edge.later, EdgeKind::ww)});
  }
  return {table.size(), edges};
}

Occurrence explain_causal_cycle(const SessionTable& table, const Digraph& causes) {
  Occurrence explained{kCausalCycle, {}};
  for (const PathStep& step : short_cycle(causes)) explain_cause(table, step, explained);
  explained.reasons.emplace_back("So each of these comes before itself.");
  return explained;
}

Occurrence explain_overwritten_read(const SessionTable& table, const Digraph& causes,
                                    const ForcedEdge& edge) {
  const bool is_initial = edge.later == kNoNode;
  Occurrence explained{is_initial ? kInitialAfterWrite : kOverwrittenRead,
                       {table.node(edge.read).id}};
  for (const Path& path : {is_initial ? Path() : path_between(causes, edge.later, edge.earlier),
                           path_between(causes, edge.earlier, edge.read)}) {
    for (const PathStep& step : path) explain_cause(table, step, explained);
  }
  report_step(table, edge.read, edge.earlier, Dependency::rw,
              "So " + table.inside(edge.read) + " depends on " + table.inside(edge.earlier) +
                  (is_initial ? " and saw the initial value."
                              : ", which overwrote its source, " + table.ending(edge.later)),
              explained);
  return explained;
}

Occurrence explain_forced_cycle(const SessionTable& table, const std::vector<Edge>& edges,
                                std::span<const ForcedEdge> forced, bool is_nested,
                                Occurrence opening) {
  if (is_nested) forced = first_contradiction(table, edges, forced);
  const auto path_to_read = [&](const ForcedEdge* edge) {
    const auto before = std::span(forced.data(), is_nested ? edge : forced.data());
    return path_between(graph_with(table, edges, before), edge->earlier, edge->read);
  };
  Occurrence explained = std::move(opening);
  std::vector<const ForcedEdge*> used;
  const auto explain_forced = [&](const PathStep& step) {
    const ForcedEdge* edge = &*std::ranges::find_if(forced, [&](const ForcedEdge& other) {
      return other.earlier == step.from && other.later == step.to;
    });
    if (std::ranges::find(used, edge) != used.end()) return;
    used.push_back(edge);
    report_step(table, step.from, step.to, Dependency::ww,
                table.opening(step.from) + " had to come before " + table.inside(step.to) +
                    ", because " + table.inside(edge->read) +
                    " came after the former and saw the latter.",
                explained);
  };
  const ForcedEdge* initial =
      !forced.empty() && forced.back().later == kNoNode ? &forced.back() : nullptr;
  for (const PathStep& step :
       initial ? path_to_read(initial) : short_cycle(graph_with(table, edges, forced))) {
    step.kind == EdgeKind::ww ? explain_forced(step) : explain_cause(table, step, explained);
  }
  // Without a read of the initial value, the culprit is the last read that forces an edge.
  NodeId culprit = initial ? initial->read : kNoNode;
  for (std::size_t i = 0; i < used.size(); ++i) {
    if (!initial && (culprit == kNoNode || table.node(used[i]->read).id > table.node(culprit).id)) {
      culprit = used[i]->read;
    }
    for (const PathStep& step : path_to_read(used[i])) {
      explained.operations.push_back(table.node(step.to).id);
      if (step.kind == EdgeKind::ww) explain_forced(step);
    }
  }
  if (culprit != kNoNode)
    explained.operations.insert(explained.operations.begin(), table.node(culprit).id);
  if (initial) {
    report_step(table, initial->read, initial->earlier, Dependency::rw,
                table.opening(initial->read) + " came after a write of its key all the same.",
                explained);
  } else {
    explained.reasons.emplace_back(
        "With the reads-from order, that is a cycle: no order of the writes fits.");
  }
  return explained;
}

}  // namespace ordeal::checkers
