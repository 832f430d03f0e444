#include <algorithm>
#include <map>
#include <set>

#include "checkers/verify/replay_state.hpp"
#include "checkers/verify/verify_isolation.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::size_t kUnplaced = ~std::size_t{0};
constexpr std::size_t kStepsMax = 50'000'000;

// Checks a commit order for parallel snapshot isolation (Cerone, Bernardi and Gotsman 2015). A
// transaction depends, transitively, on the transactions that it reads from or overwrites and, if
// process order applies, on its predecessor in its process. It must miss no write of any of them.
class ParallelOrder {
 public:
  ParallelOrder(const AccessTable& txns, const ReferenceLevel& level)
      : txns_(txns),
        is_bound_(level.keeps_processes(txns.sessions_apply_to_all_levels())),
        position_(txns.size(), kUnplaced) {}

  Verification verify(const std::vector<OperationId>& order) {
    MaybeError problem = check_positions(txns_.history(), order, txns_.occurrences(1), {is_bound_});
    for (std::size_t i = 0; i < order.size() && !problem; ++i) {
      position_[order[i]] = i;
      problem = commit(order[i]);
      if (steps_ > kStepsMax) {
        return not_verified("the order is too long to compute visibility");
      }
    }
    if (!problem && txns_.are_lists()) problem = check_list_prefixes(txns_, order);
    if (!problem) problem = check_internal_consistency(txns_, order, true);
    return verified_unless(problem);
  }

 private:
  MaybeError commit(OperationId id) {
    std::vector<OperationId>& known = known_[id];
    std::vector<OperationId> missed;  // the first overwriter of each version read
    for (const KeyAccess& read : txns_.external_reads(id)) {
      const auto sources = txns_.sources(read);
      if (!sources) return "the source of a read by " + name(id) + " is ambiguous";
      for (const OperationId writer : *sources) {
        const bool has_committed = writer != id && position_[writer] != kUnplaced;
        if (!has_committed) return name(id) + " precedes a write that it read";
      }
      // Later writers of the key depend on the first overwriter, so checking that one suffices.
      const auto& all = writers_[read.key];
      const std::size_t first = sources->empty() ? 0 : position_[sources->back()] + 1;
      const auto next = std::ranges::lower_bound(
          all, first, {}, [&](OperationId writer) { return position_[writer]; });
      if (next != all.end()) missed.push_back(*next);
      if (!sources->empty()) known.push_back(sources->back());
    }
    for (const KeyAccess& write : txns_.writes(id)) {
      std::vector<OperationId>& all = writers_[write.key];
      if (!all.empty() && all.back() != id) known.push_back(all.back());
      all.push_back(id);
    }
    OperationId& latest = latest_.emplace(txns_.process_of(id), id).first->second;
    if (is_bound_ && latest != id) known.push_back(latest);
    latest = id;
    for (const OperationId missed_writer : missed) {
      if (knows(id, missed_writer)) return name(id) + " missed a write that it depends on";
    }
    return std::nullopt;
  }

  bool knows(OperationId id, OperationId other) {
    std::vector<OperationId> open = {id};
    std::set<OperationId> met;
    while (!open.empty() && ++steps_ <= kStepsMax) {
      const OperationId next = open.back();
      open.pop_back();
      if (next == other) return true;
      for (const OperationId earlier : known_[next]) {
        if (position_[earlier] >= position_[other] && met.insert(earlier).second)
          open.push_back(earlier);
      }
    }
    return false;
  }

  const AccessTable& txns_;
  bool is_bound_;
  std::vector<std::size_t> position_;                      // index in the commit order
  std::map<OperationId, std::vector<OperationId>> known_;  // direct dependencies
  std::map<Value, std::vector<OperationId>> writers_;      // by key, in commit order
  std::map<std::size_t, OperationId> latest_;              // by process
  std::size_t steps_ = 0;                                  // dependencies followed
};

}  // namespace

Verification verify_parallel_order(const AccessTable& txns, const ReferenceLevel& level,
                                   const std::vector<OperationId>& order) {
  return ParallelOrder(txns, level).verify(order);
}

}  // namespace ordeal::checkers
