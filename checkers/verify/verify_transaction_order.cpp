#include <unordered_map>

#include "checkers/verify/replay_state.hpp"
#include "checkers/verify/verify_isolation.hpp"

namespace ordeal::checkers {
namespace {

// Replays the transactions in `order`. If `has_snapshot_point` is true, a transaction reads at its
// first occurrence (snapshot) and writes at its second (commit), and no other transaction may write
// its keys in between. Prefix consistency, which allows lost updates, drops the last condition.
MaybeError problem_when_played(const AccessTable& txns, const ReferenceLevel& level,
                               const std::vector<OperationId>& order, bool has_snapshot_point) {
  ReplayState state(txns);
  std::vector<bool> has_begun(txns.size());
  // By key: the writer that is currently between its snapshot and its commit.
  std::unordered_map<Value, OperationId, HashOfValue> holders;  // never iterated
  for (const OperationId id : order) {
    const bool begins = !has_begun[id];
    has_begun[id] = true;
    if (begins && !state.explains(id))
      return name(id) + " has a read that the order does not explain";
    const bool ends = !begins || !has_snapshot_point;
    for (const KeyAccess& write : txns.steps(id)) {
      if (!write.writes) continue;
      if (!ends && level.timestamp_rule != ReferenceLevel::TimestampRule::overlapping) {
        const auto [holder, is_free] = holders.emplace(write.key, id);
        if (!is_free && holder->second != id) return name(id) + " overlaps a writer of its keys";
      }
      if (!ends) continue;
      state.write(write);
      holders.erase(write.key);
    }
  }
  return std::nullopt;
}

}  // namespace

MaybeError check_transaction_order(const AccessTable& txns, const ReferenceLevel& level,
                                   const Certificate& certificate) {
  using enum ReferenceLevel::Order;
  if (certificate.orders.size() != 1) return "expected exactly one order";
  const bool has_snapshot_point = certificate.has_snapshots;
  if (has_snapshot_point && level.cycle == ReferenceLevel::Cycle::any) {
    return "the level does not allow separate snapshot and commit points";
  }
  if (level.order == realtime && !txns.history().has_real_time())
    return "the history has no real-time order";
  const RequiredOrders kept{level.keeps_processes(txns.sessions_apply_to_all_levels()),
                            level.order == realtime};
  const auto& order = certificate.orders.front();
  const auto occurrences = txns.occurrences(has_snapshot_point ? 2 : 1);
  if (auto problem = check_positions(txns.history(), order, occurrences, kept)) return problem;
  // If lost updates are allowed, other transactions may append between a transaction's snapshot and
  // its own append. Its later reads would then return a list that never existed.
  if (has_snapshot_point && txns.are_lists()) {
    if (auto problem = check_list_prefixes(txns, order)) return problem;
  }
  return problem_when_played(txns, level, order, has_snapshot_point);
}

}  // namespace ordeal::checkers
