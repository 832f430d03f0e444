#include <algorithm>
#include <tuple>

#include "checkers/core/stop.hpp"
#include "checkers/graphs/components.hpp"
#include "checkers/transactions/cycle_search.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::size_t kBatch = 64;

// Computes reachability for 64 anti-dependencies at a time, using one bit for each.
class SkewSearch {
 public:
  SkewSearch(const Digraph& graph, EdgeKinds kinds)
      : graph_(graph),
        kinds_(kinds),
        components_(graph, kinds),
        order_(components_.in_order()),
        reached_(components_.count, 0) {}

  // Appends the anti-dependencies of `reader` that may lie on a cycle. Follows gate nodes through
  // to the writers, because the return path must end at the reader itself.
  void add_candidates(NodeId reader, std::vector<PathStep>& candidates) const {
    for (std::vector<NodeId> open = {reader}; !open.empty();) {
      const NodeId node = open.back();
      open.pop_back();
      for (const OutEdge out_edge : graph_.from(node)) {
        if (out_edge.kind() == EdgeKind::gate) open.push_back(out_edge.to());
        if (out_edge.kind() != EdgeKind::rw || rank(out_edge.to()) > rank(reader)) continue;
        candidates.push_back({reader, out_edge.to(), EdgeKind::rw});
      }
    }
  }

  // Returns the index of the node's component in topological order.
  std::uint32_t rank(NodeId node) const { return components_.count - 1 - components_.of[node]; }

  // Returns the anti-dependencies in `batch` whose writer reaches their reader.
  // REQUIRES: `batch` is sorted by the rank of its writers.
  std::vector<PathStep> skews_of(std::span<const PathStep> batch, std::uint64_t& steps_left) {
    std::uint32_t last = 0;
    for (std::size_t i = 0; i < batch.size(); ++i) {
      reached_[rank(batch[i].to)] |= std::uint64_t{1} << i;
      last = std::max(last, rank(batch[i].from));
    }
    const std::uint32_t first = rank(batch.front().to);
    auto node = std::ranges::partition_point(order_, [&](NodeId n) { return rank(n) < first; });
    for (; node != order_.end() && rank(*node) <= last; ++node) {
      const std::uint64_t mask = reached_[rank(*node)];
      if (mask == 0) continue;
      for (const OutEdge out_edge : graph_.from(*node)) {
        if (out_edge.is_in(kinds_) && rank(out_edge.to()) <= last)
          reached_[rank(out_edge.to())] |= mask;
      }
      steps_left -= std::min<std::uint64_t>(steps_left, graph_.from(*node).size());
    }
    std::vector<PathStep> skews;
    for (std::size_t i = 0; i < batch.size(); ++i) {
      if ((reached_[rank(batch[i].from)] >> i & 1) != 0) skews.push_back(batch[i]);
    }
    std::fill(reached_.begin() + first, reached_.begin() + last + 1, 0);
    return skews;
  }

 private:
  const Digraph& graph_;
  EdgeKinds kinds_;
  Components components_;
  std::vector<NodeId> order_;
  std::vector<std::uint64_t> reached_;  // by rank: mask of candidates whose writer reaches it
};

}  // namespace

std::vector<PathStep> find_read_skews(const Subgraph& component, std::uint32_t txn_count,
                                      EdgeKinds kinds, CycleBudget& budget) {
  SkewSearch search(component.graph, kinds);
  std::vector<PathStep> candidates;
  for (NodeId reader = 0; reader < component.graph.size(); ++reader) {
    if (component.original[reader] < txn_count) search.add_candidates(reader, candidates);
  }
  std::ranges::sort(candidates, {}, [&](const PathStep& step) {
    return std::tuple(search.rank(step.to), step.from, step.to);
  });
  std::vector<PathStep> skews;
  for (std::span<const PathStep> rest = candidates; !rest.empty() && skews.empty();) {
    if (budget.steps_left == 0 || is_stopped()) {
      budget.is_exhausted = true;
      break;
    }
    const std::size_t size = std::min(kBatch, rest.size());
    skews = search.skews_of(rest.first(size), budget.steps_left);
    rest = rest.subspan(size);
  }
  return skews;
}

}  // namespace ordeal::checkers
