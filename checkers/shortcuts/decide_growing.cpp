#include <algorithm>
#include <array>
#include <numeric>
#include <vector>

#include "checkers/linearizability/model_spec.hpp"
#include "checkers/linearizability/text_states.hpp"
#include "checkers/linearizability/zones.hpp"
#include "checkers/models/set.hpp"
#include "checkers/shortcuts/linearized_operation.hpp"
#include "checkers/shortcuts/shortcuts.hpp"

namespace ordeal::checkers::shortcuts {
namespace {

// Builds the chain (see zones.hpp) of a list or set whose reads return the whole object. Reads are
// ordered by size, and each add is placed before the first read that contains its element. An add
// that no read observes forms its own chain.
class GrowingChain {
 public:
  GrowingChain(const SearchTask& task, bool is_list)
      : task_(task),
        is_list_(is_list),
        zone_positions_(task.size()),
        seen_by_(task.size(), kNoOperationId) {}

  std::optional<SearchOutcome> decide() {
    std::vector<std::uint64_t> reads;  // (size, position) pairs
    for (std::uint32_t at = 0; at < task_.size(); ++at) {
      const Operation& operation = task_.operation(at);
      if (operation.function == Function::read) {
        reads.push_back(keyed(elements_of(at).size(), at));
        continue;
      }
      if (values_.id_of(operation.input) < adds_.size()) return std::nullopt;  // added twice
      adds_.push_back(at);
      if (task_.participants[at].is_required()) zone_positions_[at].chain = at + 1;
    }
    for (const std::uint32_t add : adds_) {
      const Operation& operation = task_.operation(add);
      const bool is_specified = !is_list_ && operation.is_ok() && !operation.output.is_nil();
      if (is_specified && operation.output != Value::integer(1)) return refuted_by({task_.id(add)});
    }
    std::ranges::sort(reads);
    std::uint32_t before = kNoOperationId;
    for (const std::uint64_t key : reads) {
      const auto read = item_of(key);
      const std::uint32_t other = contradiction(before, read);
      if (other != kNoOperationId) return refuted_by({task_.id(other), task_.id(read)});
      before = read;
    }
    return decide_by_zones(task_, zone_positions_);
  }

 private:
  std::span<const Value> elements_of(std::uint32_t read) const {
    const bool is_list = read != kNoOperationId && task_.operation(read).output.is_list();
    if (!is_list || task_.semantics.values == nullptr) return {};
    return task_.semantics.values->elements_of(task_.operation(read).output);
  }

  // Places `read` and the adds of its new elements. Returns `read` if its result is impossible,
  // `before` if it does not extend the result of `before`, and `kNoOperationId` on success.
  std::uint32_t contradiction(std::uint32_t before, std::uint32_t read) {
    const std::span<const Value> known = elements_of(before);
    const std::span<const Value> all = elements_of(read);
    if (is_list_ && !std::ranges::equal(known, all.first(known.size()))) return before;
    std::size_t old = is_list_ ? known.size() : 0;  // elements shared with `before`
    for (std::size_t at = old; at < all.size(); ++at) {
      const std::uint32_t value = values_.id_of(all[at]);
      if (value >= adds_.size()) return read;
      const std::uint32_t add = adds_[value];
      const std::uint32_t seen_by = std::exchange(seen_by_[add], read);
      if (seen_by == read || (is_list_ && seen_by != kNoOperationId)) return read;  // duplicate
      const auto size = static_cast<std::uint32_t>(is_list_ ? at + 1 : all.size());
      if (seen_by == kNoOperationId)
        zone_positions_[add] = {ZonePosition::kInitialChain, 2 * size, read};
      old += seen_by != kNoOperationId;
    }
    zone_positions_[read] = {ZonePosition::kInitialChain,
                             2 * static_cast<std::uint32_t>(all.size()) + 1};
    return old == known.size() ? kNoOperationId : before;
  }

  const SearchTask& task_;
  bool is_list_;
  ValueIndex values_;
  std::vector<std::uint32_t> adds_;  // by value id; values never added have larger ids
  std::vector<ZonePosition> zone_positions_;
  std::vector<std::uint32_t> seen_by_;  // by add: the longest read so far that contains it
};

// Appends to `placed` the operations on every set element for which invocation order is legal,
// which is the common case. Returns the remaining operations as sorted (element, position) pairs.
std::vector<std::uint64_t> place_by_invocation(const SearchTask& task,
                                               std::vector<LinearizedOperation>& placed) {
  enum class Element : std::uint8_t { outside, inside, not_legal };
  ValueIndex values;
  std::vector<Element> elements;
  std::vector<std::uint64_t> others;
  Set::State state;
  for (std::uint32_t at = 0; at < task.size(); ++at) {
    const Operation& operation = task.operation(at);
    others.push_back(keyed(values.id_of(operation.input), at));
    elements.resize(values.size());
    Element& element = elements[key_of(others.back())];
    if (element == Element::not_legal) continue;
    state.assign(element == Element::inside ? 1 : 0, operation.input);
    const bool is_legal = Set{task.semantics}.step(state, operation);
    element = !is_legal ? Element::not_legal : state.empty() ? Element::outside : Element::inside;
  }
  std::erase_if(others, [&](std::uint64_t both) {
    if (elements[key_of(both)] == Element::not_legal) return false;
    return placed.emplace_back(task.id(item_of(both)), 0, task.id(item_of(both))), true;
  });
  std::ranges::sort(others);
  return others;
}

SearchOutcome decide_by_element(const SearchTask& task) {
  constexpr std::uint64_t kFreeSteps = 64;  // per operation; not charged to the budget
  std::vector<LinearizedOperation> placed;
  const std::vector<std::uint64_t> others = place_by_invocation(task, placed);
  std::uint64_t steps = 0;
  for (auto at = others.begin(); at != others.end();) {
    SearchTask element{task.model, task.operations, task.semantics, task.limits, {}};
    for (const std::uint32_t value = key_of(*at); at != others.end() && key_of(*at) == value;
         ++at) {
      element.participants.push_back(task.participants[item_of(*at)]);
    }
    const std::uint64_t free = kFreeSteps * element.size();
    element.limits.steps_max = std::max(task.limits.steps_max, steps + free) - steps;
    SearchOutcome outcome = search_in_real_time(element);
    outcome.steps = steps += std::max(outcome.steps, free) - free;
    for (const Participant& member : element.participants) {
      if (outcome.verdict != Verdict::invalid) break;
      if (member.invoked < task.operations[outcome.stuck_at].complete_event)
        outcome.suspects.push_back(member.id);
    }
    if (outcome.verdict != Verdict::valid) return outcome;
    OperationId latest = 0;  // linearize each right after the latest invocation so far
    for (const OperationId id : outcome.order)
      placed.emplace_back(latest = std::max(latest, id), placed.size(), id);
  }
  return {.verdict = Verdict::valid, .order = in_order(std::move(placed)), .steps = steps};
}

}  // namespace

std::optional<SearchOutcome> decide_text(const SearchTask& task) {
  const auto states = TextStates::of(task);
  if (!states) return std::nullopt;
  if (!states->impossible().empty())
    return refuted_at(task, states->zone_positions(), states->impossible());
  SearchOutcome outcome = decide_by_zones(task, states->zone_positions());
  if (outcome.verdict == Verdict::valid && !states->has_all_reads()) return std::nullopt;
  return outcome;
}

std::optional<SearchOutcome> decide_append_list(const SearchTask& task) {
  return GrowingChain(task, true).decide();
}

std::optional<SearchOutcome> decide_set(const SearchTask& task) {
  bool reads_entire_set = false;
  bool is_by_element = false;
  for (const Participant& participant : task.participants) {
    const Operation& operation = task.operations[participant.id];
    const bool is_read = operation.function == Function::read;
    if (is_read) (operation.input.is_nil() ? reads_entire_set : is_by_element) = true;
    is_by_element |= operation.function == Function::remove;
  }
  if (!reads_entire_set) return decide_by_element(task);
  return is_by_element ? std::nullopt : GrowingChain(task, false).decide();
}

}  // namespace ordeal::checkers::shortcuts
