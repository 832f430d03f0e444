#include "checkers/shortcuts/stays.hpp"

#include <utility>

#include "checkers/models/container.hpp"

namespace ordeal::checkers::shortcuts {
namespace {

// Selects which of the otherwise untaken values are assigned to the indeterminate takes. `kAll` is
// a relaxation that assumes one indeterminate take per value, each as early as the first.
enum class Doubt : std::uint8_t { kFirstPut, kSmallest, kLastPut, kAll };

std::vector<PresenceInterval> with_takes_in_doubt(const ContainerOperations& traffic,
                                                  std::vector<PresenceInterval> stays,
                                                  Doubt doubt) {
  std::vector<PresenceInterval*> left;
  for (PresenceInterval& stay : stays) {
    if (!stay.is_taken()) left.push_back(&stay);
  }
  std::sort(left.begin(), left.end(), [&](const PresenceInterval* a, const PresenceInterval* b) {
    const auto key = [&](const PresenceInterval* stay) {
      const Value value = traffic.operations[stay->put.id].input;
      return std::pair(doubt == Doubt::kSmallest ? value : Value::nil(), stay->put.last);
    };
    return doubt == Doubt::kLastPut ? key(b) < key(a) : key(a) < key(b);
  });
  if (doubt != Doubt::kAll) left.resize(std::min(left.size(), traffic.takes_in_doubt.size()));
  for (std::size_t at = 0; at < left.size(); ++at) {
    *left[at] =
        PresenceInterval(left[at]->put, traffic.takes_in_doubt[doubt == Doubt::kAll ? 0 : at]);
  }
  return stays;
}

// Fills `stays` by matching puts and takes by value. Returns a take that is impossible on its own,
// or an empty vector if there is none. Returns nullopt if the values do not determine the pairs.
std::optional<std::vector<OperationId>> pair_up(const ContainerOperations& traffic,
                                                std::vector<PresenceInterval>& stays) {
  std::vector<OperationId> impossible;
  ValueIndex values;
  std::vector<const Span*> take_of;  // by value id; values never taken have larger ids
  for (const Span& take : traffic.takes) {
    const bool is_new = values.id_of(traffic.operations[take.id].output) == take_of.size();
    is_new ? take_of.push_back(&take) : void(impossible = {take.id});
  }
  std::vector<bool> is_put(take_of.size());
  stays.reserve(traffic.puts.size());
  for (const Span& put : traffic.puts) {
    if (traffic.operations[put.id].input.is_nil()) return std::nullopt;
    const std::uint32_t value = values.id_of(traffic.operations[put.id].input);
    if (value >= take_of.size()) {
      if (put.last != traffic.never) stays.emplace_back(put, traffic.no_take);
      continue;
    }
    if (is_put[value]) return std::nullopt;
    is_put[value] = true;
    if (take_of[value]->last < put.first) impossible = {take_of[value]->id};
    stays.emplace_back(put, *take_of[value]);
  }
  for (std::size_t value = 0; value < take_of.size(); ++value) {
    if (!is_put[value]) impossible = {take_of[value]->id};
  }
  return impossible;
}

}  // namespace

ContainerOperations::ContainerOperations(const SearchTask& task) : operations(task.operations) {
  const std::vector<std::uint32_t> by_completion = task.by_completion();
  never = 4 * static_cast<Moment>(task.size() + by_completion.size()) + 1;
  no_take = {kNoOperationId, never, never};
  std::vector<Span> spans(task.size());
  for (std::uint32_t begun = 0, ended = 0; begun + ended < gap_of(never);) {
    const Moment event = 4 * (begun + ended);
    const bool ends = ended < by_completion.size() &&
                      (begun == task.size() || task.participants[by_completion[ended]].completed <
                                                   task.participants[begun].invoked);
    if (ends) {
      spans[by_completion[ended++]].last = event - 1;
    } else {
      spans[begun] = {task.id(begun), event + 1, never};
      ++begun;
    }
  }
  for (const Span& span : spans) {
    const Operation& operation = operations[span.id];
    auto& of_take = span.last == never          ? takes_in_doubt
                    : operation.output.is_nil() ? empties
                                                : takes;
    (Queue::is_put(operation) ? puts : of_take).push_back(span);
  }
}

SearchOutcome refuted_by_cover(std::span<const PresenceInterval> stays, const Span& span) {
  std::vector<const PresenceInterval*> inside;
  for (const PresenceInterval& stay : stays) {
    if (stay.take.first > span.first && stay.put.last < span.last) inside.push_back(&stay);
  }
  std::ranges::sort(inside, {}, [](const PresenceInterval* stay) { return stay->put.last; });
  std::vector<OperationId> suspects = {span.id};
  auto next = inside.begin();
  for (Moment covered = span.first + 1; covered <= span.last && next != inside.end();) {
    const PresenceInterval* longest = *next++;  // among the stays that cover this moment
    for (; next != inside.end() && (*next)->put.last < covered; ++next) {
      if ((*next)->take.first > longest->take.first) longest = *next;
    }
    suspects.push_back(longest->put.id);
    covered = longest->take.first + 1;
  }
  return refuted_by(std::move(suspects));
}

std::optional<SearchOutcome> place_empties(const ContainerOperations& traffic,
                                           std::span<const PresenceInterval> stays,
                                           std::vector<Placed>& placed) {
  if (traffic.empties.empty()) return std::nullopt;
  Cover cover(traffic);
  for (const PresenceInterval& stay : stays) cover.add(stay.put.last, stay.take.first);
  for (const Span& empty : traffic.empties) {
    placed.push_back({cover.first_empty(empty), empty.id, empty.id});
    if (placed.back().at > empty.last) return refuted_by_cover(stays, empty);
  }
  return std::nullopt;
}

std::optional<SearchOutcome> decide_stays(const ContainerOperations& traffic,
                                          SearchOutcome (*decide)(const ContainerOperations&,
                                                                  std::vector<PresenceInterval>)) {
  std::vector<PresenceInterval> stays;
  const auto impossible = pair_up(traffic, stays);
  if (!impossible) return std::nullopt;
  if (!impossible->empty()) return refuted_by(*impossible);
  if (traffic.takes_in_doubt.empty()) return decide(traffic, std::move(stays));
  for (const Doubt doubt : {Doubt::kFirstPut, Doubt::kSmallest, Doubt::kLastPut, Doubt::kAll}) {
    SearchOutcome outcome = decide(traffic, with_takes_in_doubt(traffic, stays, doubt));
    if ((outcome.verdict == Verdict::kValid) != (doubt == Doubt::kAll)) return outcome;
  }
  return std::nullopt;
}

}  // namespace ordeal::checkers::shortcuts
