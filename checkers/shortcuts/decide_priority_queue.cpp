#include <algorithm>
#include <map>
#include <vector>

#include "checkers/shortcuts/pair_takes.hpp"
#include "checkers/shortcuts/presence_intervals.hpp"
#include "checkers/shortcuts/shortcuts.hpp"

namespace ordeal::checkers::shortcuts {
namespace {

// Linearizes values in ascending order. A take is placed at the first point when the queue holds
// no smaller value, and a put as late as possible, so that each value is in the queue as briefly as
// possible.
class SmallestFirst {
 public:
  // Values still in the queue at `cleared_from` are ignored from then on.
  SmallestFirst(const ContainerOperations& container, LinearizationPoint cleared_from)
      : cover(container), cleared_from_(cleared_from) {}

  CoveredGaps cover;

  // Places the stays of one value. Returns false if one of the takes cannot be placed.
  // REQUIRES: the value is greater than all values placed so far.
  bool place(std::span<const PresenceInterval> presences) {
    for (const PresenceInterval& presence : presences) {
      const LinearizationPoint taken_at = cover.first_empty(presence.take);
      if (presence.is_taken() && taken_at > presence.take.last) return false;
      placed_.push_back({std::min(presence.put.last, taken_at), placed_.size(), presence.put.id});
      if (presence.is_taken()) placed_.push_back({taken_at, placed_.size(), presence.take.id});
    }
    for (const PresenceInterval& presence : presences)
      cover.add(presence.put.last, std::min(presence.take.first, cleared_from_));
    return true;
  }

  // Places a take that found the queue empty. Returns false if it cannot be placed.
  // REQUIRES: all values have been placed.
  bool place_empty(const PointInterval& empty) {
    placed_.push_back({cover.first_empty(empty), placed_.size(), empty.id});
    return placed_.back().at <= empty.last;
  }

  SearchOutcome valid() {
    return {.verdict = Verdict::valid, .order = in_order(std::move(placed_))};
  }

 private:
  LinearizationPoint cleared_from_;
  std::vector<LinearizedOperation> placed_;
};

SearchOutcome sort_out(const ContainerOperations& container,
                       std::vector<PresenceInterval> presences) {
  std::vector<std::pair<std::int64_t, std::size_t>> by_value;
  for (const PresenceInterval& presence : presences) {
    by_value.emplace_back(container.operations[presence.put.id].input.as_integer(),
                          by_value.size());
  }
  std::ranges::sort(by_value);
  std::vector<PresenceInterval> smaller;
  SmallestFirst order(container, container.never);
  for (const auto& [value, at] : by_value) {
    if (!order.place({&presences[at], 1})) {
      return refuted_by_cover(
          smaller, {presences[at].put.id, presences[at].take.first, presences[at].take.last});
    }
    smaller.push_back(presences[at]);
  }
  for (const PointInterval& empty : container.empties) {
    if (!order.place_empty(empty)) return refuted_by_cover(presences, empty);
  }
  return order.valid();
}

// Decides priority queues with repeated values.
class RepeatedValues {
 public:
  explicit RepeatedValues(const ContainerOperations& container) : container_(container) {
    const auto& all = container.operations;
    for (const PointInterval& put : container.puts) values_[all[put.id].input].puts.push_back(put);
    for (const PointInterval& take : container.takes)
      values_[all[take.id].output].takes.push_back(take);
  }

  // Tries two assumptions: that indeterminate takes removed nothing, and that they removed the
  // smallest values that no other take returned. Returns nullopt if both fail but another choice
  // for the indeterminate takes, or another pairing, might succeed.
  std::optional<SearchOutcome> decide() {
    const std::span<const PointInterval> in_doubt = container_.takes_in_doubt;
    for (const std::span<const PointInterval> eager : {in_doubt.first(0), in_doubt}) {
      for (const PairingStrategy strategy :
           {PairingStrategy::put_sooner, PairingStrategy::take_later}) {
        SearchOutcome outcome = decide_with(eager, strategy, container_.never);
        if (outcome.verdict == Verdict::valid || (in_doubt.empty() && !has_guessed_))
          return outcome;
      }
    }
    const LinearizationPoint cleared_from = in_doubt.empty() ? container_.never : in_doubt[0].first;
    SearchOutcome at_best = decide_with({}, PairingStrategy::relaxed, cleared_from);
    return at_best.verdict == Verdict::valid ? std::nullopt : std::optional(at_best);
  }

 private:
  struct OfValue {
    std::vector<PointInterval> puts;
    std::vector<PointInterval> takes;
  };

  SearchOutcome decide_with(std::span<const PointInterval> eager, PairingStrategy strategy,
                            LinearizationPoint cleared_from) {
    SmallestFirst order(container_, cleared_from);
    std::vector<OperationId> so_far;  // one operation per value; the witness adds the rest
    for (const auto& [value, its] : values_) {
      so_far.push_back((its.puts.empty() ? its.takes : its.puts).front().id);
      Pairs pairs = pair_takes(container_, its.puts, its.takes, order.cover, strategy);
      has_guessed_ |= pairs.has_guessed;
      for (PresenceInterval& presence : pairs.presences) {
        if (presence.is_taken() || eager.empty()) continue;
        presence = PresenceInterval(presence.put, eager.front());
        eager = eager.subspan(1);
      }
      if (!pairs.has_all_puts || !order.place(pairs.presences)) return refuted_by(so_far);
    }
    for (const PointInterval& empty : container_.empties) {
      if (!order.place_empty(empty)) return so_far.push_back(empty.id), refuted_by(so_far);
    }
    return order.valid();
  }

  const ContainerOperations& container_;
  std::map<Value, OfValue> values_;
  bool has_guessed_ = false;
};

}  // namespace

std::optional<SearchOutcome> decide_priority_queue(const SearchTask& task) {
  const ContainerOperations container(task);
  for (const PointInterval& put : container.puts) {
    if (!task.operations[put.id].input.is_integer()) return std::nullopt;
  }
  auto outcome = decide_by_presence_intervals(container, &sort_out);
  return outcome ? outcome : RepeatedValues(container).decide();
}

}  // namespace ordeal::checkers::shortcuts
