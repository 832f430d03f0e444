#include <algorithm>
#include <vector>

#include "checkers/shortcuts/presence_intervals.hpp"
#include "checkers/shortcuts/shortcuts.hpp"

namespace ordeal::checkers::shortcuts {
namespace {

// The real-time order of all puts, or of all takes: x precedes y if x ends before y begins.
class Precedence {
 public:
  Precedence(const std::vector<PresenceInterval>& presences,
             PointInterval PresenceInterval::*operation) {
    for (std::uint64_t at = 0; at < presences.size(); ++at) {
      by_first_.push_back(keyed((presences[at].*operation).first, at));
      by_last_.push_back(keyed((presences[at].*operation).last, at));
    }
    std::ranges::sort(by_first_);
    std::ranges::sort(by_last_);
  }

  // Calls `release` once for each presence interval that no remaining stay precedes. Returns the
  // remaining stay whose operation ends first.
  template <class Release>
  std::uint32_t release(const std::vector<bool>& is_gone, const Release& release) {
    while (is_gone[item_of(by_last_[ended_])]) ++ended_;
    while (begun_ < by_first_.size() && key_of(by_first_[begun_]) <= key_of(by_last_[ended_])) {
      release(item_of(by_first_[begun_++]));
    }
    return item_of(by_last_[ended_]);
  }

 private:
  std::vector<std::uint64_t> by_first_;  // (point, presence index) pairs
  std::vector<std::uint64_t> by_last_;
  std::size_t begun_ = 0;
  std::size_t ended_ = 0;
};

// Narrows each presence interval so that it lies entirely before or entirely after each point at
// which the queue is empty, choosing "after" if both are possible. REQUIRES: `empties` is sorted by
// point.
void keep_apart(std::vector<PresenceInterval>& presences,
                const std::vector<LinearizedOperation>& empties) {
  for (PresenceInterval& presence : presences) {
    const auto next =
        std::ranges::upper_bound(empties, presence.put.last, {}, &LinearizedOperation::at);
    if (next != empties.begin()) {
      presence.put.first = std::max(presence.put.first, std::prev(next)->at + 1);
      presence.take.first = std::max(presence.take.first, presence.put.first);
    }
    if (next != empties.end()) presence.take.last = std::min(presence.take.last, next->at - 1);
  }
}

// Finds an order of the values that respects the real-time order of both puts and takes, or two
// values for which these orders conflict.
SearchOutcome line_up(const ContainerOperations& container,
                      std::vector<PresenceInterval> presences) {
  std::vector<LinearizedOperation> placed;
  if (auto refuted = place_empties(container, presences, placed)) return *refuted;
  keep_apart(presences, placed);
  Precedence puts(presences, &PresenceInterval::put);
  Precedence takes(presences, &PresenceInterval::take);
  std::vector<bool> is_gone(presences.size());
  std::vector<std::uint8_t> released(presences.size());
  std::vector<std::uint32_t> ready;
  const auto release = [&](std::uint32_t presence) {
    if (++released[presence] == 2) ready.push_back(presence);
  };
  LinearizationPoint put_at = 0;
  LinearizationPoint taken_at = 0;
  placed.reserve(placed.size() + 2 * presences.size());
  for (std::size_t turn = 0; turn < presences.size(); ++turn) {
    const std::uint32_t first_put = puts.release(is_gone, release);
    const std::uint32_t first_taken = takes.release(is_gone, release);
    if (ready.empty())
      return refuted_by({presences[first_put].put.id, presences[first_taken].put.id});
    const PresenceInterval& presence = presences[ready.back()];
    is_gone[ready.back()] = true;
    ready.pop_back();
    put_at = std::max(put_at, presence.put.first);
    taken_at = std::max(taken_at, presence.take.first);
    placed.push_back({put_at, 2 * turn, presence.put.id});
    if (presence.is_taken()) placed.push_back({taken_at, 2 * turn + 1, presence.take.id});
  }
  return {.verdict = Verdict::valid, .order = in_order(std::move(placed))};
}

}  // namespace

std::optional<SearchOutcome> decide_queue(const SearchTask& task) {
  return decide_by_presence_intervals(ContainerOperations(task), &line_up);
}

}  // namespace ordeal::checkers::shortcuts
