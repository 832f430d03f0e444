#include <algorithm>
#include <vector>

#include "checkers/shortcuts/shortcuts.hpp"
#include "checkers/shortcuts/stays.hpp"

namespace ordeal::checkers::shortcuts {
namespace {

// The real-time order of all puts, or of all takes: x precedes y if x ends before y begins.
class Precedence {
 public:
  Precedence(const std::vector<PresenceInterval>& stays, Span PresenceInterval::*operation) {
    for (std::uint64_t at = 0; at < stays.size(); ++at) {
      by_first_.push_back(keyed((stays[at].*operation).first, at));
      by_last_.push_back(keyed((stays[at].*operation).last, at));
    }
    std::ranges::sort(by_first_);
    std::ranges::sort(by_last_);
  }

  // Calls `release` once for each stay that no remaining stay precedes. Returns the remaining stay
  // whose operation ends first.
  template <class Release>
  std::uint32_t release(const std::vector<bool>& is_gone, const Release& release) {
    while (is_gone[item_of(by_last_[ended_])]) ++ended_;
    while (begun_ < by_first_.size() && key_of(by_first_[begun_]) <= key_of(by_last_[ended_])) {
      release(item_of(by_first_[begun_++]));
    }
    return item_of(by_last_[ended_]);
  }

 private:
  std::vector<std::uint64_t> by_first_;  // (moment, stay index) pairs
  std::vector<std::uint64_t> by_last_;
  std::size_t begun_ = 0;
  std::size_t ended_ = 0;
};

// Narrows each stay so that it lies entirely before or entirely after each moment at which the
// queue is empty, choosing "after" if both are possible.
// REQUIRES: `empties` is sorted by moment.
void keep_apart(std::vector<PresenceInterval>& stays, const std::vector<Placed>& empties) {
  for (PresenceInterval& stay : stays) {
    const auto next = std::ranges::upper_bound(empties, stay.put.last, {}, &Placed::at);
    if (next != empties.begin()) {
      stay.put.first = std::max(stay.put.first, std::prev(next)->at + 1);
      stay.take.first = std::max(stay.take.first, stay.put.first);
    }
    if (next != empties.end()) stay.take.last = std::min(stay.take.last, next->at - 1);
  }
}

// Finds an order of the values that respects the real-time order of both puts and takes, or two
// values for which these orders conflict.
SearchOutcome line_up(const ContainerOperations& traffic, std::vector<PresenceInterval> stays) {
  std::vector<Placed> placed;
  if (auto refuted = place_empties(traffic, stays, placed)) return *refuted;
  keep_apart(stays, placed);
  Precedence puts(stays, &PresenceInterval::put);
  Precedence takes(stays, &PresenceInterval::take);
  std::vector<bool> is_gone(stays.size());
  std::vector<std::uint8_t> released(stays.size());
  std::vector<std::uint32_t> ready;
  const auto release = [&](std::uint32_t stay) {
    if (++released[stay] == 2) ready.push_back(stay);
  };
  Moment put_at = 0;
  Moment taken_at = 0;
  placed.reserve(placed.size() + 2 * stays.size());
  for (std::size_t turn = 0; turn < stays.size(); ++turn) {
    const std::uint32_t first_put = puts.release(is_gone, release);
    const std::uint32_t first_taken = takes.release(is_gone, release);
    if (ready.empty()) return refuted_by({stays[first_put].put.id, stays[first_taken].put.id});
    const PresenceInterval& stay = stays[ready.back()];
    is_gone[ready.back()] = true;
    ready.pop_back();
    put_at = std::max(put_at, stay.put.first);
    taken_at = std::max(taken_at, stay.take.first);
    placed.push_back({put_at, 2 * turn, stay.put.id});
    if (stay.is_taken()) placed.push_back({taken_at, 2 * turn + 1, stay.take.id});
  }
  return {.verdict = Verdict::kValid, .order = in_order(std::move(placed))};
}

}  // namespace

std::optional<SearchOutcome> decide_queue(const SearchTask& task) {
  return decide_stays(ContainerOperations(task), &line_up);
}

}  // namespace ordeal::checkers::shortcuts
