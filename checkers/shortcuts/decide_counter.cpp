#include <algorithm>
#include <functional>
#include <queue>
#include <vector>

#include "checkers/models/counter.hpp"
#include "checkers/shortcuts/shortcuts.hpp"

namespace ordeal::checkers::shortcuts {
namespace {

// Builds a linearization by scanning completions in order and linearizing only as many adds as each
// completion needs. The count (the number of adds linearized so far) never decreases, so the lowest
// possible count leaves the most options.
class LateAdds {
 public:
  LateAdds(const SearchTask& task, WideInteger step)
      : task_(task),
        reported_(task.size(), kUnreported),
        is_placed_(task.size()),
        add_of_count_(task.size() + 2, kNoOperationId),
        first_read_(task.size() + 2, kNoOperationId),
        next_read_(task.size()) {
    for (std::uint32_t at = 0; at < task.size(); ++at) {
      if (!Counter::reveals_count(task.operation(at))) continue;
      reported_[at] = count_of(Counter::number_after(task.operation(at)), step);
      if (is_add(at)) add_of_count_[reported_[at]] = at;
      has_add_results_ |= is_add(at);
    }
  }

  SearchOutcome decide() {
    for (const std::uint32_t at : task_.by_completion()) {
      const EventNumber now = task_.participants[at].completed;
      while (first_admitted_ < task_.size() && task_.participants[first_admitted_].invoked < now)
        admit(first_admitted_++);
      while (!is_placed_[at]) {
        if (reported_[at] <= count_ || !place_add()) return refuted_until(now);
      }
    }
    return {.verdict = Verdict::valid, .order = std::move(order_)};
  }

 private:
  static constexpr std::uint32_t kUnreported = kNoOperationId;

  bool is_add(std::uint32_t at) const { return Counter::delta_of(task_.operation(at)) != 0; }

  // Returns the number of adds that yields `number`, or an impossibly large count if there is none.
  std::uint32_t count_of(std::optional<WideInteger> number, WideInteger step) const {
    const std::uint32_t too_many = task_.size() + 1;
    if (!number) return too_many;
    const WideInteger added = *number - Counter::number_of(task_.semantics.initial);
    const bool fits = added % step == 0 && added / step >= 0 && added / step <= task_.size();
    return fits ? static_cast<std::uint32_t>(added / step) : too_many;
  }

  void place(std::uint32_t at) {
    is_placed_[at] = true;
    order_.push_back(task_.id(at));
  }

  void admit(std::uint32_t at) {
    if (is_add(at)) {
      if (reported_[at] == kUnreported)
        unreported_adds_.push(keyed(task_.participants[at].completed, at));
    } else if (reported_[at] == kUnreported || reported_[at] == count_) {
      place(at);
    } else {
      next_read_[at] = std::exchange(first_read_[reported_[at]], at);
    }
  }

  // Linearizes the next add and the reads waiting for it. Returns false if no add is available.
  bool place_add() {
    std::uint32_t add = add_of_count_[++count_];
    if (add == kNoOperationId && !unreported_adds_.empty()) {
      add = item_of(unreported_adds_.top());
      unreported_adds_.pop();
    }
    if (add >= first_admitted_) return false;
    place(add);
    for (std::uint32_t read = first_read_[count_]; read != kNoOperationId; read = next_read_[read])
      place(read);
    return true;
  }

  // Returns an invalid outcome. The suspects are the reads completed by `now` and all adds that a
  // read or an add may have counted.
  SearchOutcome refuted_until(EventNumber now) const {
    std::vector<OperationId> suspects;
    for (std::uint32_t at = 0; at < task_.size(); ++at) {
      const bool is_early =
          is_add(at) ? at < first_admitted_ : task_.participants[at].completed <= now;
      if (is_early || (has_add_results_ && is_add(at))) suspects.push_back(task_.id(at));
    }
    return refuted_by(std::move(suspects));
  }

  const SearchTask& task_;
  std::vector<std::uint32_t> reported_;  // by position: the count implied by the result
  bool has_add_results_ = false;
  std::vector<bool> is_placed_;
  std::vector<std::uint32_t> add_of_count_;  // by count: the add whose result implies it
  std::vector<std::uint32_t> first_read_;    // by count: head of the list of waiting reads
  std::vector<std::uint32_t> next_read_;     // by position: next read in that list
  std::priority_queue<std::uint64_t, std::vector<std::uint64_t>, std::greater<>> unreported_adds_;
  std::uint32_t first_admitted_ = 0;
  std::uint32_t count_ = 0;
  std::vector<OperationId> order_;
};

}  // namespace

std::optional<SearchOutcome> decide_counter(const SearchTask& task) {
  WideInteger step = 0;
  for (const Participant& participant : task.participants) {
    const WideInteger delta = Counter::delta_of(task.operations[participant.id]);
    if (delta == 0) continue;
    if (step != 0 && delta != step) return std::nullopt;
    step = delta;
  }
  return LateAdds(task, step == 0 ? 1 : step).decide();
}

}  // namespace ordeal::checkers::shortcuts
