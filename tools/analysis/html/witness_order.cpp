#include "tools/analysis/html/witness_order.hpp"

#include <algorithm>
#include <span>

namespace ordeal::tools {
namespace {

using checkers::OperationId;

// Returns the report's per-key orders or, if it has none, the certificate's orders.
std::vector<std::span<const OperationId>> known_orders(const CheckedHistory& evaluated) {
  std::vector<std::span<const OperationId>> orders;
  for (const checkers::KeyReport& key : evaluated.report.keys) {
    if (!key.order.empty()) orders.emplace_back(key.order);
  }
  if (!orders.empty() || evaluated.certification == nullptr) return orders;
  const checkers::Certificate& certificate = evaluated.certification->certificate;
  // Skip these orders: in a causal order, a read need not observe the latest preceding write.
  if (certificate.is_by_process || certificate.is_causal_order) return orders;
  for (const auto& order : certificate.orders) orders.emplace_back(order);
  return orders;
}

}  // namespace

DrawnOrder drawn_order(const CheckedHistory& evaluated, const Selection& selection) {
  DrawnOrder drawn;
  if (evaluated.report.verdict != checkers::Verdict::valid) return drawn;
  const auto orders = known_orders(evaluated);
  drawn.respects_real_time = evaluated.history.has_real_time();
  bool has_snapshots = false;
  if (evaluated.certification != nullptr) {
    has_snapshots = evaluated.certification->certificate.has_snapshots;
    drawn.is_commit_order = evaluated.certification->certificate.is_commit_order;
  }
  std::vector<bool> is_drawn(evaluated.history.operations().size());
  for (const DrawnOperation& selected : selection.operations) is_drawn[selected.id] = true;
  for (const auto order : orders) {
    const auto first = drawn.positions.size();
    std::vector<OperationId> seen;  // Drawn operations, in order of first appearance.
    checkers::EventNumber after = 0;
    for (std::size_t i = 0; i < order.size(); ++i) {
      const OperationId id = order[i];
      const checkers::Operation& operation = evaluated.history.operation(id);
      after = std::max(after, operation.invoke_event);
      if (!is_drawn[id]) continue;
      if (after >= operation.effect_before()) drawn.respects_real_time = false;
      OrderPosition position{id, std::to_string(i + 1), i > 0 && is_drawn[order[i - 1]], after};
      if (has_snapshots) {
        const bool is_second = std::ranges::find(seen, id) != seen.end();
        position.label += is_second ? "w" : "r";
        if (!is_second) seen.push_back(id);
      }
      drawn.positions.push_back(std::move(position));
    }
    if (drawn.positions.size() != first) ++drawn.order_count;
  }
  return drawn;
}

}  // namespace ordeal::tools
