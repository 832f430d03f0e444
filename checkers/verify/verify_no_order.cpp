#include <algorithm>
#include <map>
#include <set>

#include "checkers/verify/replay_state.hpp"
#include "checkers/verify/verify_isolation.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::size_t kOrdersMax = 500'000;

// Tries all orders of a small set of register transactions that a level allows. Each transaction
// occupies either one point, or a snapshot at which it reads and a later commit at which its writes
// take effect.
class TransactionOrderSearch {
 public:
  TransactionOrderSearch(const AccessTable& txns, const ReferenceLevel& level,
                         const std::vector<OperationId>& part)
      : txns_(txns),
        has_snapshot_point_(level.requires_order() &&
                            level.timestamp_rule != ReferenceLevel::TimestampRule::single_point),
        may_overlap_(level.timestamp_rule == ReferenceLevel::TimestampRule::overlapping),
        kept_{level.keeps_processes(txns.sessions_apply_to_all_levels()),
              level.order == ReferenceLevel::Order::realtime} {
    for (const OperationId id : part) {
      Member member{id, {}, {}};
      for (const KeyAccess& read : txns.external_reads(id)) {
        if (is_informative_result(id, read, part)) member.reads.push_back(read);
      }
      for (const KeyAccess& write : txns.writes(id)) member.writes[write.key] = write.value;
      members_.push_back(std::move(member));
      is_contradictory_ |= level.requires_order() && contradicts_itself(txns, id);
    }
    stages_.assign(members_.size(), Stage::waits);
  }

  bool has_order() {
    if (is_contradictory_) return false;
    const bool is_over = std::ranges::all_of(members_, [&](const Member& member) {
      return !txns_.operation(member.id).is_ok() || stage_of(member) == Stage::is_over;
    });
    if (is_over) return true;
    if (tries_ >= kOrdersMax || !dead_.insert({stages_, state_}).second) return false;
    ++tries_;
    for (const Member& member : members_) {
      Stage& stage = stage_of(member);
      const Stage before = stage;
      const bool may_go_on =
          before == Stage::has_begun || (before == Stage::waits && may_begin(member));
      if (!may_go_on) continue;
      const auto held = state_;
      const bool ends = before == Stage::has_begun || !has_snapshot_point_;
      if (ends) {
        for (const auto& [key, value] : member.writes) state_[key] = value;
      }
      stage = ends ? Stage::is_over : Stage::has_begun;
      if (has_order()) return true;
      stage = before;
      state_ = held;
    }
    return false;
  }

  bool were_all_tried() const { return tries_ < kOrdersMax; }

 private:
  enum class Stage : char { waits, has_begun, is_over };
  struct Member {
    OperationId id;
    std::vector<KeyAccess> reads;
    std::map<Value, Value> writes;  // final write to each key
  };

  // Returns true if `read` constrains the order, i.e. no transaction outside `part` can have
  // committed its value.
  bool is_informative_result(OperationId reader, const KeyAccess& read,
                             const std::vector<OperationId>& part) const {
    return std::ranges::all_of(txns_.writers(read.key, read.value), [&](OperationId writer) {
      const auto writes = txns_.writes(writer);
      const auto last = std::find_if(writes.rbegin(), writes.rend(),
                                     [&](const KeyAccess& write) { return write.key == read.key; });
      const bool left_it = last->value == read.value && !txns_.never_happened(writer);
      return !left_it || writer == reader || std::ranges::binary_search(part, writer);
    });
  }

  Stage& stage_of(const Member& member) {
    return stages_[static_cast<std::size_t>(&member - members_.data())];
  }

  bool may_begin(const Member& member) {
    const Operation& operation = txns_.operation(member.id);
    for (const Member& other : members_) {
      const Operation& earlier = txns_.operation(other.id);
      const bool is_same_process = kept_.of_processes && earlier.process == operation.process;
      const bool is_first = (is_same_process && other.id < member.id) ||
                            (kept_.of_real_time && earlier.complete_event < operation.invoke_event);
      if (earlier.is_ok() && is_first && stage_of(other) != Stage::is_over) return false;
      // An indeterminate transaction may be omitted, but cannot overlap or follow the next
      // transaction of its process.
      const bool is_beside = other.id < member.id && stage_of(other) == Stage::has_begun;
      const bool is_behind = other.id > member.id && stage_of(other) != Stage::waits;
      if (is_same_process && (is_beside || is_behind)) return false;
      const bool overlap = !may_overlap_ && stage_of(other) == Stage::has_begun &&
                           std::ranges::any_of(member.writes, [&](const auto& write) {
                             return other.writes.contains(write.first);
                           });
      if (overlap) return false;
    }
    return std::ranges::all_of(member.reads, [&](const KeyAccess& read) {
      const auto at = state_.find(read.key);
      if (at != state_.end()) return at->second == read.value;
      return read.value.is_nil() || read.value == txns_.initial_of(read.key);
    });
  }

  const AccessTable& txns_;
  bool has_snapshot_point_;
  bool may_overlap_;
  RequiredOrders kept_;
  std::vector<Member> members_;
  bool is_contradictory_ = false;  // some member is internally inconsistent
  std::vector<Stage> stages_;
  std::map<Value, Value> state_;  // only the keys written so far
  std::set<std::pair<std::vector<Stage>, std::map<Value, Value>>> dead_;
  std::size_t tries_ = 0;
};

}  // namespace

Verification verify_no_order(const AccessTable& txns, const ReferenceLevel& level,
                             const std::vector<OperationId>& part) {
  if (auto problem = check_members(txns.history(), part)) return refused(*problem);
  // A value that was never committed cannot be read, even if the level does not require an order.
  const bool needs_order =
      level.requires_order() || (part.size() == 1 && level.forbids(ReferenceLevel::dirty));
  if (level.cycle == ReferenceLevel::Cycle::single_anti_dependency && !needs_order) {
    return not_verified("orders are not enumerated for parallel snapshot isolation");
  }
  if (!needs_order || txns.are_lists()) return refused("the level does not require an order");
  TransactionOrderSearch few(txns, level, part);
  if (few.has_order()) return refused("the subhistory has a legal order");
  return few.were_all_tried() ? verified_unless(std::nullopt)
                              : not_verified("the subhistory has too many orders to enumerate");
}

}  // namespace ordeal::checkers
