#include <algorithm>
#include <map>
#include <vector>

#include "checkers/shortcuts/pair_takes.hpp"
#include "checkers/shortcuts/shortcuts.hpp"
#include "checkers/shortcuts/stays.hpp"

namespace ordeal::checkers::shortcuts {
namespace {

// Linearizes values in ascending order. A take is placed at the first moment when the queue holds
// no smaller value, and a put as late as possible, so that each value is in the queue as briefly as
// possible.
class SmallestFirst {
 public:
  // Values still in the queue at `cleared_from` are ignored from then on.
  SmallestFirst(const ContainerOperations& traffic, Moment cleared_from)
      : cover(traffic), cleared_from_(cleared_from) {}

  Cover cover;

  // Places the stays of one value. Returns false if one of the takes cannot be placed.
  // REQUIRES: the value is greater than all values placed so far.
  bool place(std::span<const PresenceInterval> stays) {
    for (const PresenceInterval& stay : stays) {
      const Moment taken_at = cover.first_empty(stay.take);
      if (stay.is_taken() && taken_at > stay.take.last) return false;
      placed_.push_back({std::min(stay.put.last, taken_at), placed_.size(), stay.put.id});
      if (stay.is_taken()) placed_.push_back({taken_at, placed_.size(), stay.take.id});
    }
    for (const PresenceInterval& stay : stays)
      cover.add(stay.put.last, std::min(stay.take.first, cleared_from_));
    return true;
  }

  // Places a take that found the queue empty. Returns false if it cannot be placed.
  // REQUIRES: all values have been placed.
  bool place_empty(const Span& empty) {
    placed_.push_back({cover.first_empty(empty), placed_.size(), empty.id});
    return placed_.back().at <= empty.last;
  }

  SearchOutcome valid() {
    return {.verdict = Verdict::kValid, .order = in_order(std::move(placed_))};
  }

 private:
  Moment cleared_from_;
  std::vector<Placed> placed_;
};

SearchOutcome sort_out(const ContainerOperations& traffic, std::vector<PresenceInterval> stays) {
  std::vector<std::pair<std::int64_t, std::size_t>> by_value;
  for (const PresenceInterval& stay : stays) {
    by_value.emplace_back(traffic.operations[stay.put.id].input.as_integer(), by_value.size());
  }
  std::ranges::sort(by_value);
  std::vector<PresenceInterval> smaller;
  SmallestFirst order(traffic, traffic.never);
  for (const auto& [value, at] : by_value) {
    if (!order.place({&stays[at], 1})) {
      return refuted_by_cover(smaller,
                              {stays[at].put.id, stays[at].take.first, stays[at].take.last});
    }
    smaller.push_back(stays[at]);
  }
  for (const Span& empty : traffic.empties) {
    if (!order.place_empty(empty)) return refuted_by_cover(stays, empty);
  }
  return order.valid();
}

// Decides priority queues with repeated values.
class RepeatedValues {
 public:
  explicit RepeatedValues(const ContainerOperations& traffic) : traffic_(traffic) {
    const auto& all = traffic.operations;
    for (const Span& put : traffic.puts) values_[all[put.id].input].puts.push_back(put);
    for (const Span& take : traffic.takes) values_[all[take.id].output].takes.push_back(take);
  }

  // Tries two assumptions: that indeterminate takes removed nothing, and that they removed the
  // smallest values that no other take returned. Returns nullopt if both fail but another choice
  // for the indeterminate takes, or another pairing, might succeed.
  std::optional<SearchOutcome> decide() {
    const std::span<const Span> in_doubt = traffic_.takes_in_doubt;
    for (const std::span<const Span> eager : {in_doubt.first(0), in_doubt}) {
      for (const PairingStrategy manner :
           {PairingStrategy::kPutSooner, PairingStrategy::kTakeLater}) {
        SearchOutcome outcome = decide_with(eager, manner, traffic_.never);
        if (outcome.verdict == Verdict::kValid || (in_doubt.empty() && !has_guessed_))
          return outcome;
      }
    }
    const Moment cleared_from = in_doubt.empty() ? traffic_.never : in_doubt[0].first;
    SearchOutcome at_best = decide_with({}, PairingStrategy::kGenerous, cleared_from);
    return at_best.verdict == Verdict::kValid ? std::nullopt : std::optional(at_best);
  }

 private:
  struct OfValue {
    std::vector<Span> puts;
    std::vector<Span> takes;
  };

  SearchOutcome decide_with(std::span<const Span> eager, PairingStrategy manner,
                            Moment cleared_from) {
    SmallestFirst order(traffic_, cleared_from);
    std::vector<OperationId> so_far;  // one operation per value; the witness adds the rest
    for (const auto& [value, its] : values_) {
      so_far.push_back((its.puts.empty() ? its.takes : its.puts).front().id);
      Pairs pairs = pair_takes(traffic_, its.puts, its.takes, order.cover, manner);
      has_guessed_ |= pairs.has_guessed;
      for (PresenceInterval& stay : pairs.stays) {
        if (stay.is_taken() || eager.empty()) continue;
        stay = PresenceInterval(stay.put, eager.front());
        eager = eager.subspan(1);
      }
      if (!pairs.has_all_puts || !order.place(pairs.stays)) return refuted_by(so_far);
    }
    for (const Span& empty : traffic_.empties) {
      if (!order.place_empty(empty)) return so_far.push_back(empty.id), refuted_by(so_far);
    }
    return order.valid();
  }

  const ContainerOperations& traffic_;
  std::map<Value, OfValue> values_;
  bool has_guessed_ = false;
};

}  // namespace

std::optional<SearchOutcome> decide_priority_queue(const SearchTask& task) {
  const ContainerOperations traffic(task);
  for (const Span& put : traffic.puts) {
    if (!task.operations[put.id].input.is_integer()) return std::nullopt;
  }
  auto outcome = decide_stays(traffic, &sort_out);
  return outcome ? outcome : RepeatedValues(traffic).decide();
}

}  // namespace ordeal::checkers::shortcuts
