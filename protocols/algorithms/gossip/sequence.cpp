#include "protocols/algorithms/gossip/sequence.hpp"

#include <algorithm>
#include <set>

namespace ordeal::protocols::gossip {

std::vector<Dot> in_order(const Value& sequence) {
  std::map<Dot, std::set<std::pair<std::int64_t, Dot>>> children;
  for (const auto& [dot, anchor] : sequence.anchors)
    children[anchor.predecessor].emplace(anchor.rank, dot);
  std::vector<Dot> order;
  for (std::vector<Dot> stack = {Dot{}}; !stack.empty();) {
    const Dot dot = stack.back();
    stack.pop_back();
    const auto element = sequence.elements.find(dot);
    if (element != sequence.elements.end() && !element->second.is_removed) order.push_back(dot);
    for (const auto& [rank, next] : children[dot]) stack.push_back(next);
  }
  return order;
}

// The rank preserves the writer's intention. Ordering by dot alone would also converge, but if n1
// inserted between 1 and 2, where 2 was created by n3, the new element would appear after 2.
Anchor anchor_at(const Value& sequence, std::optional<std::uint64_t> position, const Rules& rules) {
  std::vector<Dot> left = in_order(sequence);
  if (position) left.resize(std::min(*position, left.size()));
  Anchor anchor{left.empty() ? Dot{} : left.back()};
  if (!rules.newest_insert_first) return anchor;
  for (const auto& [dot, seen] : sequence.anchors)
    anchor.rank = std::max(anchor.rank, seen.rank + 1);
  return anchor;
}

}  // namespace ordeal::protocols::gossip
