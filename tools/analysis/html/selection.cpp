#include "tools/analysis/html/selection.hpp"

#include <algorithm>
#include <queue>
#include <tuple>

namespace ordeal::tools {
namespace {

using checkers::EventNumber;
using checkers::KeyId;
using checkers::Operation;
using checkers::OperationId;
using Part = DrawnOperation::Part;

class Selector {
 public:
  explicit Selector(const CheckedHistory& evaluated)
      : history_(evaluated.history), report_(evaluated.report) {}

  Selection run() {
    if (report_.witness.empty()) {
      choose_window();
    } else {
      choose_witness();
      choose_neighbours();
    }
    std::ranges::sort(selection_.operations, {}, &DrawnOperation::id);
    count_omitted();
    return std::move(selection_);
  }

 private:
  bool is_in_scope(const Operation& operation) const {
    return !selection_.key || *selection_.key == operation.key;
  }

  // Selects the whole witness or, if it is too large, the impossible operation and the members
  // closest to it.
  void choose_witness() {
    std::vector<OperationId> members = report_.witness;
    if (members.size() > kWitnessDrawnMax) {
      const OperationId culprit = report_.culprit.value_or(members.back());
      const auto distance = [&](OperationId id) {
        return id > culprit ? id - culprit : culprit - id;
      };
      std::ranges::sort(members, {}, [&](OperationId id) { return std::pair(distance(id), id); });
      selection_.of_witness = members.size() - kWitnessDrawnMax;
      members.resize(kWitnessDrawnMax);
      std::ranges::sort(members);
    }
    const KeyId key = history_.operation(members.front()).key;
    const bool is_one_key = std::ranges::all_of(
        members, [&](OperationId id) { return history_.operation(id).key == key; });
    if (is_one_key && history_.key_count() > 1) selection_.key = key;
    for (const OperationId id : members) selection_.operations.push_back({id, Part::witness});
  }

  // A period during which at least one operation of the witness was in progress.
  // `witness_intervals()` returns them disjoint and sorted.
  struct Interval {
    EventNumber begin;
    EventNumber end;
  };
  std::vector<Interval> witness_intervals() const {
    std::vector<Interval> intervals;
    for (const DrawnOperation& drawn : selection_.operations) {
      const Operation& operation = history_.operation(drawn.id);
      if (!intervals.empty() && operation.invoke_event <= intervals.back().end) {
        intervals.back().end = std::max(intervals.back().end, operation.effect_before());
      } else {
        intervals.push_back({operation.invoke_event, operation.effect_before()});
      }
    }
    return intervals;
  }

  // Selects operations concurrent with the witness. Prefers those concurrent with the impossible
  // operation, then those closest to it. Indeterminate operations rank last, because they are
  // concurrent with every later operation.
  void choose_neighbours() {
    if (!history_.has_real_time()) return;
    const std::vector<Interval> intervals = witness_intervals();
    const auto members = selection_.operations;
    const OperationId culprit = report_.culprit.value_or(members.back().id);
    const Operation& last = history_.operation(culprit);
    using Rank = std::tuple<bool, bool, OperationId, OperationId>;
    std::priority_queue<Rank> nearest;
    auto interval = intervals.begin();
    auto member = members.begin();
    for (OperationId id = 0; id < history_.operations().size(); ++id) {
      if (member != members.end() && member->id == id) {
        ++member;
        continue;
      }
      const Operation& operation = history_.operation(id);
      while (interval != intervals.end() && interval->end < operation.invoke_event) ++interval;
      if (interval == intervals.end()) break;
      if (!is_in_scope(operation) || operation.effect_before() < interval->begin) continue;
      const bool is_read = operation.function == checkers::Function::read;
      // An indeterminate read carries no information.
      if (is_read && operation.is_info()) continue;
      const bool meets_last = operation.invoke_event < last.effect_before() &&
                              last.invoke_event < operation.effect_before();
      nearest.emplace(operation.is_info(), !meets_last, id > culprit ? id - culprit : culprit - id,
                      id);
      if (nearest.size() > kNeighboursDrawnMax) nearest.pop();
    }
    for (; !nearest.empty(); nearest.pop()) {
      selection_.operations.push_back({std::get<3>(nearest.top()), Part::neighbour});
    }
  }

  // Restricts the selection to the key whose budget ran out, or else to the key with the most
  // operations. Does nothing if all operations fit.
  void choose_key() {
    if (history_.operations().size() <= kWindowMax || report_.keys.size() < 2) return;
    std::vector<std::uint64_t> counts(history_.key_count());
    for (const Operation& operation : history_.operations()) {
      ++counts[static_cast<std::size_t>(operation.key)];
    }
    std::size_t key = static_cast<std::size_t>(std::ranges::max_element(counts) - counts.begin());
    for (std::size_t i = 0; report_.exhausted && i < counts.size(); ++i) {
      if (history_.key_text(KeyId(i)) == report_.exhausted->key) key = i;
    }
    selection_.key = KeyId(key);
  }

  // Selects up to `kWindowMax` operations around the point of highest concurrency.
  void choose_window() {
    choose_key();
    std::vector<OperationId> ids;
    for (OperationId id = 0; id < history_.operations().size(); ++id) {
      if (is_in_scope(history_.operation(id))) ids.push_back(id);
    }
    std::size_t begin = 0;
    std::size_t end = ids.size();
    if (ids.size() > kWindowMax) {
      const std::size_t busiest = busiest_of(ids);
      begin = std::min(busiest - std::min(busiest, kWindowMax / 2), ids.size() - kWindowMax);
      end = begin + kWindowMax;
    }
    const bool is_unknown = report_.verdict == checkers::Verdict::unknown;
    for (std::size_t i = begin; i < end; ++i) {
      selection_.operations.push_back({ids[i], is_unknown ? Part::undecided : Part::plain});
    }
  }

  // Returns the index in `ids` of the operation at whose invocation concurrency was highest.
  // Indeterminate operations are not counted, because they would stay in progress forever.
  std::size_t busiest_of(const std::vector<OperationId>& ids) const {
    std::priority_queue<EventNumber, std::vector<EventNumber>, std::greater<>> pending;
    std::size_t busiest = 0;
    std::size_t most = 0;
    for (std::size_t i = 0; i < ids.size(); ++i) {
      const Operation& operation = history_.operation(ids[i]);
      while (!pending.empty() && pending.top() < operation.invoke_event) pending.pop();
      if (!operation.is_info()) pending.push(operation.complete_event);
      if (pending.size() <= most) continue;
      most = pending.size();
      busiest = i;
    }
    return busiest;
  }

  void count_omitted() {
    auto& drawn = selection_.operations;
    auto next = drawn.begin();
    std::uint64_t omitted = 0;
    for (OperationId id = 0; id < history_.operations().size(); ++id) {
      if (next != drawn.end() && next->id == id) {
        next->omitted_before = omitted;
        (next == drawn.begin() ? selection_.before : selection_.between) += omitted;
        omitted = 0;
        ++next;
      } else {
        ++(is_in_scope(history_.operation(id)) ? omitted : selection_.other_keys);
      }
    }
    selection_.after = omitted;
  }

  const checkers::History& history_;
  const checkers::Report& report_;
  Selection selection_;
};

}  // namespace

Selection select_operations(const CheckedHistory& evaluated) { return Selector(evaluated).run(); }

}  // namespace ordeal::tools
