#include <algorithm>
#include <bit>
#include <vector>

#include "checkers/shortcuts/presence_intervals.hpp"
#include "checkers/shortcuts/shortcuts.hpp"

namespace ordeal::checkers::shortcuts {
namespace {

// Counts, for each gap, the values that are certainly on the stack. Implemented as a segment tree
// over the differences between adjacent gaps; each node holds the sum and the minimum prefix sum of
// its leaves.
class Depths {
 public:
  Depths(const ContainerOperations& container, const std::vector<PresenceInterval>& presences)
      : leaves_(std::bit_ceil(gap_of(container.never) + 1)), nodes_(2 * std::size_t{leaves_}) {
    for (const PresenceInterval& presence : presences) {
      change(gap_of(presence.put.last) + 1, 1);
      change(gap_of(presence.take.first), -1);
    }
    for (std::size_t node = leaves_ - 1; node > 0; --node) pull(node);
  }

  void remove(const PresenceInterval& presence) {
    std::size_t a = change(gap_of(presence.put.last) + 1, -1);
    std::size_t b = change(gap_of(presence.take.first), 1);
    while ((a /= 2) > 0) {
      pull(a);
      if ((b /= 2) != a) pull(b);
    }
  }

  // Returns the first gap at or after `gap` whose depth is zero.
  // REQUIRES: the depth of the gap before `gap` is zero.
  std::uint32_t first_empty(std::uint32_t gap) const {
    std::size_t node = leaves_ + gap;
    std::int32_t depth = 0;  // depth before `node`
    for (; depth + nodes_[node].least > 0; node >>= std::countr_zero(node))
      depth += nodes_[node++].sum;
    while (node < leaves_) {
      node *= 2;
      if (depth + nodes_[node].least > 0) depth += nodes_[node++].sum;
    }
    return static_cast<std::uint32_t>(node - leaves_);
  }

 private:
  struct Node {
    std::int32_t sum = 0;
    std::int32_t least = 0;
  };

  std::size_t change(std::uint32_t gap, std::int32_t by) {
    Node& leaf = nodes_[leaves_ + gap];
    leaf.least = leaf.sum += by;
    return leaves_ + gap;
  }

  void pull(std::size_t node) {
    const Node left = nodes_[2 * node];
    const Node right = nodes_[2 * node + 1];
    nodes_[node] = {left.sum + right.sum, std::min(left.least, left.sum + right.least)};
  }

  std::uint32_t leaves_;
  std::vector<Node> nodes_;
};

// Linearizes the stays by removing bottom-of-stack values from left to right, each before the
// values above it.
// REQUIRES: every value is certainly on the stack for some interval, and `presences` is sorted by
// the invocation of the puts.
SearchOutcome take_apart(const ContainerOperations& container,
                         const std::vector<PresenceInterval>& presences,
                         std::vector<LinearizedOperation> placed) {
  Depths depths(container, presences);
  std::vector<const PresenceInterval*> pending;  // remaining stays whose put has been invoked
  std::size_t next = 0;
  for (std::size_t turn = 0; turn < presences.size(); ++turn) {
    LinearizationPoint put_at = container.never;  // start of the first non-empty interval
    for (const PresenceInterval* presence : pending) put_at = std::min(put_at, presence->put.last);
    for (; next < presences.size() && presences[next].put.first <= put_at; ++next) {
      put_at = std::min(put_at, pending.emplace_back(&presences[next])->put.last);
    }
    const LinearizationPoint taken_at = 4 * depths.first_empty(gap_of(put_at) + 1) + 1;
    const auto bottom = std::ranges::find_if(pending, [&](const PresenceInterval* presence) {
      return presence->put.last < taken_at && presence->take.last >= taken_at;
    });
    if (bottom == pending.end()) {
      for (; next < presences.size(); ++next) pending.push_back(&presences[next]);
      std::vector<OperationId> suspects;
      for (const PresenceInterval* presence : pending) {
        if (presence->put.last < taken_at) suspects.push_back(presence->put.id);
      }
      return refuted_by(std::move(suspects));
    }
    placed.push_back({put_at, turn, (*bottom)->put.id});
    if ((*bottom)->is_taken())
      placed.push_back({taken_at, presences.size() - turn, (*bottom)->take.id});
    depths.remove(**bottom);
    pending.erase(bottom);
  }
  return {.verdict = Verdict::valid, .order = in_order(std::move(placed))};
}

SearchOutcome pile_up(const ContainerOperations& container,
                      std::vector<PresenceInterval> presences) {
  std::vector<LinearizedOperation> placed;
  if (auto refuted = place_empties(container, presences, placed)) return *refuted;
  placed.reserve(placed.size() + 2 * presences.size());
  // A value that can be pushed and popped at the same point does not affect other values. It is
  // ordered last among the operations at that point.
  std::uint64_t turn = presences.size();
  std::erase_if(presences, [&](const PresenceInterval& presence) {
    if (presence.put.last < presence.take.first) return false;
    placed.push_back({presence.take.first, ++turn, presence.put.id});
    placed.push_back({presence.take.first, ++turn, presence.take.id});
    return true;
  });
  return take_apart(container, presences, std::move(placed));
}

}  // namespace

std::optional<SearchOutcome> decide_stack(const SearchTask& task) {
  return decide_by_presence_intervals(ContainerOperations(task), &pile_up);
}

}  // namespace ordeal::checkers::shortcuts
