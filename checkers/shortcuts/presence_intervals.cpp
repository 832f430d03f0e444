#include "checkers/shortcuts/presence_intervals.hpp"

#include <utility>

#include "checkers/models/container.hpp"

namespace ordeal::checkers::shortcuts {
namespace {

// Selects which of the otherwise untaken values are assigned to the indeterminate takes. `kAll` is
// a relaxation that assumes one indeterminate take per value, each as early as the first.
enum class Doubt : std::uint8_t { first_put, smallest, last_put, all };

std::vector<PresenceInterval> with_takes_in_doubt(const ContainerOperations& container,
                                                  std::vector<PresenceInterval> presences,
                                                  Doubt doubt) {
  std::vector<PresenceInterval*> left;
  for (PresenceInterval& presence : presences) {
    if (!presence.is_taken()) left.push_back(&presence);
  }
  std::sort(left.begin(), left.end(), [&](const PresenceInterval* a, const PresenceInterval* b) {
    const auto key = [&](const PresenceInterval* presence) {
      const Value value = container.operations[presence->put.id].input;
      return std::pair(doubt == Doubt::smallest ? value : Value::nil(), presence->put.last);
    };
    return doubt == Doubt::last_put ? key(b) < key(a) : key(a) < key(b);
  });
  if (doubt != Doubt::all) left.resize(std::min(left.size(), container.takes_in_doubt.size()));
  for (std::size_t at = 0; at < left.size(); ++at) {
    *left[at] =
        PresenceInterval(left[at]->put, container.takes_in_doubt[doubt == Doubt::all ? 0 : at]);
  }
  return presences;
}

// Fills `presences` by matching puts and takes by value. Returns a take that is impossible on its
// own, or an empty vector if there is none. Returns nullopt if the values do not determine the
// pairs.
std::optional<std::vector<OperationId>> pair_up(const ContainerOperations& container,
                                                std::vector<PresenceInterval>& presences) {
  std::vector<OperationId> impossible;
  ValueIndex values;
  std::vector<const PointInterval*> take_of;  // by value id; values never taken have larger ids
  for (const PointInterval& take : container.takes) {
    const bool is_new = values.id_of(container.operations[take.id].output) == take_of.size();
    is_new ? take_of.push_back(&take) : void(impossible = {take.id});
  }
  std::vector<bool> is_put(take_of.size());
  presences.reserve(container.puts.size());
  for (const PointInterval& put : container.puts) {
    if (container.operations[put.id].input.is_nil()) return std::nullopt;
    const std::uint32_t value = values.id_of(container.operations[put.id].input);
    if (value >= take_of.size()) {
      if (put.last != container.never) presences.emplace_back(put, container.no_take);
      continue;
    }
    if (is_put[value]) return std::nullopt;
    is_put[value] = true;
    if (take_of[value]->last < put.first) impossible = {take_of[value]->id};
    presences.emplace_back(put, *take_of[value]);
  }
  for (std::size_t value = 0; value < take_of.size(); ++value) {
    if (!is_put[value]) impossible = {take_of[value]->id};
  }
  return impossible;
}

}  // namespace

ContainerOperations::ContainerOperations(const SearchTask& task) : operations(task.operations) {
  const std::vector<std::uint32_t> by_completion = task.by_completion();
  never = 4 * static_cast<LinearizationPoint>(task.size() + by_completion.size()) + 1;
  no_take = {kNoOperationId, never, never};
  std::vector<PointInterval> spans(task.size());
  for (std::uint32_t begun = 0, ended = 0; begun + ended < gap_of(never);) {
    const LinearizationPoint event = 4 * (begun + ended);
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
  for (const PointInterval& span : spans) {
    const Operation& operation = operations[span.id];
    auto& of_take = span.last == never          ? takes_in_doubt
                    : operation.output.is_nil() ? empties
                                                : takes;
    (Queue::is_put(operation) ? puts : of_take).push_back(span);
  }
}

SearchOutcome refuted_by_cover(std::span<const PresenceInterval> presences,
                               const PointInterval& span) {
  std::vector<const PresenceInterval*> inside;
  for (const PresenceInterval& presence : presences) {
    if (presence.take.first > span.first && presence.put.last < span.last)
      inside.push_back(&presence);
  }
  std::ranges::sort(inside, {},
                    [](const PresenceInterval* presence) { return presence->put.last; });
  std::vector<OperationId> suspects = {span.id};
  auto next = inside.begin();
  for (LinearizationPoint covered = span.first + 1; covered <= span.last && next != inside.end();) {
    const PresenceInterval* longest =
        *next++;  // among the presence intervals that cover this point
    for (; next != inside.end() && (*next)->put.last < covered; ++next) {
      if ((*next)->take.first > longest->take.first) longest = *next;
    }
    suspects.push_back(longest->put.id);
    covered = longest->take.first + 1;
  }
  return refuted_by(std::move(suspects));
}

std::optional<SearchOutcome> place_empties(const ContainerOperations& container,
                                           std::span<const PresenceInterval> presences,
                                           std::vector<LinearizedOperation>& placed) {
  if (container.empties.empty()) return std::nullopt;
  CoveredGaps cover(container);
  for (const PresenceInterval& presence : presences)
    cover.add(presence.put.last, presence.take.first);
  for (const PointInterval& empty : container.empties) {
    placed.push_back({cover.first_empty(empty), empty.id, empty.id});
    if (placed.back().at > empty.last) return refuted_by_cover(presences, empty);
  }
  return std::nullopt;
}

std::optional<SearchOutcome> decide_by_presence_intervals(
    const ContainerOperations& container,
    SearchOutcome (*decide)(const ContainerOperations&, std::vector<PresenceInterval>)) {
  std::vector<PresenceInterval> presences;
  const auto impossible = pair_up(container, presences);
  if (!impossible) return std::nullopt;
  if (!impossible->empty()) return refuted_by(*impossible);
  if (container.takes_in_doubt.empty()) return decide(container, std::move(presences));
  for (const Doubt doubt : {Doubt::first_put, Doubt::smallest, Doubt::last_put, Doubt::all}) {
    SearchOutcome outcome = decide(container, with_takes_in_doubt(container, presences, doubt));
    if ((outcome.verdict == Verdict::valid) != (doubt == Doubt::all)) return outcome;
  }
  return std::nullopt;
}

}  // namespace ordeal::checkers::shortcuts
