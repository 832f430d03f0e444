#include <algorithm>
#include <bit>
#include <vector>

#include "checkers/shortcuts/shortcuts.hpp"
#include "checkers/shortcuts/stays.hpp"

namespace ordeal::checkers::shortcuts {
namespace {

// Counts, for each gap, the values that are certainly on the stack. Implemented as a segment tree
// over the differences between adjacent gaps; each node holds the sum and the minimum prefix sum of
// its leaves.
class Depths {
 public:
  Depths(const ContainerOperations& traffic, const std::vector<PresenceInterval>& stays)
      : leaves_(std::bit_ceil(gap_of(traffic.never) + 1)), nodes_(2 * std::size_t{leaves_}) {
    for (const PresenceInterval& stay : stays) {
      change(gap_of(stay.put.last) + 1, 1);
      change(gap_of(stay.take.first), -1);
    }
    for (std::size_t node = leaves_ - 1; node > 0; --node) pull(node);
  }

  void remove(const PresenceInterval& stay) {
    std::size_t a = change(gap_of(stay.put.last) + 1, -1);
    std::size_t b = change(gap_of(stay.take.first), 1);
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
// REQUIRES: every value is certainly on the stack for some interval, and `stays` is sorted by the
// invocation of the puts.
SearchOutcome take_apart(const ContainerOperations& traffic,
                         const std::vector<PresenceInterval>& stays, std::vector<Placed> placed) {
  Depths depths(traffic, stays);
  std::vector<const PresenceInterval*> pending;  // remaining stays whose put has been invoked
  std::size_t next = 0;
  for (std::size_t turn = 0; turn < stays.size(); ++turn) {
    Moment put_at = traffic.never;  // start of the first non-empty interval
    for (const PresenceInterval* stay : pending) put_at = std::min(put_at, stay->put.last);
    for (; next < stays.size() && stays[next].put.first <= put_at; ++next) {
      put_at = std::min(put_at, pending.emplace_back(&stays[next])->put.last);
    }
    const Moment taken_at = 4 * depths.first_empty(gap_of(put_at) + 1) + 1;
    const auto bottom = std::ranges::find_if(pending, [&](const PresenceInterval* stay) {
      return stay->put.last < taken_at && stay->take.last >= taken_at;
    });
    if (bottom == pending.end()) {
      for (; next < stays.size(); ++next) pending.push_back(&stays[next]);
      std::vector<OperationId> suspects;
      for (const PresenceInterval* stay : pending) {
        if (stay->put.last < taken_at) suspects.push_back(stay->put.id);
      }
      return refuted_by(std::move(suspects));
    }
    placed.push_back({put_at, turn, (*bottom)->put.id});
    if ((*bottom)->is_taken())
      placed.push_back({taken_at, stays.size() - turn, (*bottom)->take.id});
    depths.remove(**bottom);
    pending.erase(bottom);
  }
  return {.verdict = Verdict::kValid, .order = in_order(std::move(placed))};
}

SearchOutcome pile_up(const ContainerOperations& traffic, std::vector<PresenceInterval> stays) {
  std::vector<Placed> placed;
  if (auto refuted = place_empties(traffic, stays, placed)) return *refuted;
  placed.reserve(placed.size() + 2 * stays.size());
  // A value that can be pushed and popped at the same moment does not affect other values. It is
  // ordered last among the operations at that moment.
  std::uint64_t turn = stays.size();
  std::erase_if(stays, [&](const PresenceInterval& stay) {
    if (stay.put.last < stay.take.first) return false;
    placed.push_back({stay.take.first, ++turn, stay.put.id});
    placed.push_back({stay.take.first, ++turn, stay.take.id});
    return true;
  });
  return take_apart(traffic, stays, std::move(placed));
}

}  // namespace

std::optional<SearchOutcome> decide_stack(const SearchTask& task) {
  return decide_stays(ContainerOperations(task), &pile_up);
}

}  // namespace ordeal::checkers::shortcuts
