// Decides causal consistency and causal convergence by searching for the bad patterns of Bouajjani,
// Enea, Guerraoui and Hamza 2017, using vector clocks.
//   c0: write x=1     c1: read x -> 1, write y=2     c2: read y -> 2, read x -> 0
// The last read of c2 causally depends on the write of x, through c1, but does not observe it, so
// the history is not causally consistent.

#include <algorithm>
#include <tuple>

#include "checkers/core/stop.hpp"
#include "checkers/graphs/components.hpp"
#include "checkers/graphs/session_clocks.hpp"
#include "checkers/sessions/deciders.hpp"
#include "checkers/sessions/forced_order.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::uint32_t kBlock = SessionClocks::kBlock;

std::uint64_t steps_of_clocks(const SessionTable& table) {
  return std::uint64_t{table.size()} * ((table.session_count() + kBlock - 1) / kBlock * kBlock);
}

Chains chains_of(const SessionTable& table) {
  Chains chains{{}, {}, table.session_count()};
  for (NodeId id = 0; id < table.size(); ++id) {
    chains.chain.push_back(table.node(id).session);
    chains.index.push_back(table.node(id).position);
  }
  return chains;
}

// Returns one forced edge per read and session: from the session's latest write of the read's key
// that causally precedes the read, to the read's source. Omits the edge if that write is the source
// or already precedes it.
std::vector<ForcedEdge> forced_edges(const SessionTable& table, SessionClocks& clocks) {
  std::vector<ForcedEdge> forced;
  for (std::uint32_t block = 0; block < table.session_count(); block += kBlock) {
    clocks.compute(block);
    for (NodeId read = 0; read < table.size(); ++read) {
      const SessionNode& node = table.node(read);
      if (node.is_write) continue;
      const std::vector<NodeId>& writes = table.writes_by_key()[node.key];
      auto at = std::lower_bound(writes.begin(), writes.end(), table.begin(block));
      while (at != writes.end() && clocks.covers(*at)) {
        const std::uint32_t session = table.node(*at).session;
        const NodeId unheard = table.begin(session) + clocks.clock_entry(read, session - block);
        const auto beyond = std::lower_bound(at, writes.end(), unheard);
        if (beyond != at && (node.writer == kNoNode || !clocks.precedes(beyond[-1], node.writer))) {
          forced.push_back({beyond[-1], node.writer, read});
        }
        at = std::lower_bound(beyond, writes.end(), table.begin(session + 1));
      }
    }
  }
  return forced;
}

// Returns the edge of the first read that returned the initial value although a write of its key
// precedes it, preferring a write by the reader's own process. Returns null if there is no such
// read.
const ForcedEdge* first_of_initial(const SessionTable& table,
                                   const std::vector<ForcedEdge>& forced) {
  const auto first = std::ranges::min_element(forced, {}, [&](const ForcedEdge& edge) {
    const bool crosses_sessions = table.node(edge.earlier).session != table.node(edge.read).session;
    return std::tuple(edge.later != kNoNode, crosses_sessions, edge.read);
  });
  return first != forced.end() && first->later == kNoNode ? &*first : nullptr;
}

// Returns a forced edge that contradicts the causal order, or null if there is none.
const ForcedEdge* first_overwritten(const SessionTable& table,
                                    const std::vector<ForcedEdge>& forced, SessionClocks& clocks) {
  for (std::uint32_t block = 0; block < table.session_count() && !forced.empty(); block += kBlock) {
    clocks.compute(block);
    for (const ForcedEdge& edge : forced) {
      if (clocks.covers(edge.later) && clocks.precedes(edge.later, edge.earlier)) return &edge;
    }
  }
  return nullptr;
}

// Builds a certificate from `nodes`, a linear extension of the causal order. A cas is listed once,
// at the position of its write; its read comes immediately before that.
Certificate proof_by_causes(const SessionTable& table, const std::vector<NodeId>& nodes) {
  Certificate proof;
  proof.is_causal_order = true;
  std::vector<OperationId>& order = proof.orders.emplace_back();
  for (const NodeId node : nodes) {
    const OperationId id = table.node(node).id;
    if (node + 1 == table.size() || table.node(node + 1).id != id) order.push_back(id);
  }
  return proof;
}

}  // namespace

SessionResult decide_causal(const SessionTable& table, const SessionQuery& query) {
  SessionResult decision{.steps = steps_of_clocks(table)};
  const Digraph causes(table.size(), table.edges());
  const auto order = topological_order(causes);
  if (!order) return {explain_causal_cycle(table, causes)};
  const Chains chains = chains_of(table);
  SessionClocks clocks(causes, *order, chains);
  const std::vector<ForcedEdge> forced = forced_edges(table, clocks);
  const ForcedEdge* wrong = first_of_initial(table, forced);
  if (wrong == nullptr) wrong = first_overwritten(table, forced, clocks);
  if (wrong != nullptr) {
    decision.violation = explain_overwritten_read(table, causes, *wrong);
  } else if (query.options.keep_order) {
    decision.proof = proof_by_causes(table, *order);
  }
  return decision;
}

SessionResult decide_causal_convergence(const SessionTable& table, const SessionQuery& query) {
  SessionResult decision{.steps = steps_of_clocks(table)};
  const std::vector<Edge> edges = table.edges();
  const Digraph causes(table.size(), edges);
  const auto order = topological_order(causes);
  if (!order) return {explain_causal_cycle(table, causes)};
  if (decision.steps > query.options.steps_max || is_stopped()) return {.is_undecided = true};
  const Chains chains = chains_of(table);
  SessionClocks clocks(causes, *order, chains);
  std::vector<ForcedEdge> forced = forced_edges(table, clocks);
  if (const ForcedEdge* initial = first_of_initial(table, forced)) {
    forced = {*initial};
  } else if (const auto common = topological_order(graph_with(table, edges, forced))) {
    if (query.options.keep_order) decision.proof = proof_by_causes(table, *common);
    return decision;
  }
  decision.violation = explain_forced_cycle(
      table, edges, forced, false,
      {query.code, {}, {"In one order of the writes that explains all reads:"}});
  return decision;
}

}  // namespace ordeal::checkers
