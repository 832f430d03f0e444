#include "checkers/verify/plain_state.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace ordeal::checkers {

void PlainState::write(const PlainStep& step) {
  std::vector<Value>& all = held(step.key);
  if (!steps_.are_lists()) all.clear();
  all.push_back(step.value);
}

bool PlainState::explains(OperationId id) const {
  const auto all = steps_.steps(id);
  for (std::size_t at = 0; at < all.size(); ++at) {
    if (!all[at].writes && !explains(all[at], all.first(at))) return false;
  }
  return true;
}

// `before` holds the transaction's earlier steps; its own writes take precedence over the state.
bool PlainState::explains(const PlainStep& read, std::span<const PlainStep> before) const {
  auto list = steps_.elements(read.value);
  for (std::size_t i = before.size(); i-- > 0;) {
    if (!before[i].writes || before[i].key != read.key) continue;
    if (!steps_.are_lists()) return before[i].value == read.value;
    if (list.empty() || list.back() != before[i].value) return false;
    list = list.first(list.size() - 1);
  }
  const auto held = held_.find(read.key);
  const bool is_initial = held == held_.end() || held->second.empty();
  if (steps_.are_lists()) return is_initial ? list.empty() : std::ranges::equal(held->second, list);
  if (!is_initial) return read.value == held->second.back();
  return read.value.is_nil() || read.value == steps_.initial_of(read.key);
}

namespace {

bool misses_own(const PlainSteps& steps, OperationId id) {
  return std::ranges::any_of(steps.reads(id), &PlainStep::misses_own);
}

// Returns true if a list that the transaction read does not end with all its earlier appends to
// that list.
bool lacks_own_append(const PlainSteps& steps, OperationId id) {
  std::map<Value, std::size_t> appended;  // by key
  for (const PlainStep& step : steps.steps(id)) {
    if (step.writes) ++appended[step.key];
    if (!step.writes && step.own < appended[step.key]) return true;
  }
  return false;
}

// Returns `order` with only the last occurrence of each transaction, which is its commit.
std::vector<OperationId> as_they_write(const std::vector<OperationId>& order) {
  std::vector<OperationId> latest_first;
  std::set<OperationId> met;
  for (auto id = order.rbegin(); id != order.rend(); ++id) {
    if (met.insert(*id).second) latest_first.push_back(*id);
  }
  return {latest_first.rbegin(), latest_first.rend()};
}

}  // namespace

bool show_the_same(const PlainSteps& steps, const PlainStep& one, const PlainStep& other) {
  if (steps.are_lists()) {
    return std::ranges::equal(steps.elements_of_others(one), steps.elements_of_others(other));
  }
  return one.value == other.value || (steps.is_initial(one) && steps.is_initial(other));
}

bool reads_two_ways(const PlainSteps& steps, OperationId id) {
  std::map<Value, PlainStep> known;
  return std::ranges::any_of(steps.reads_of_others(id), [&](const PlainStep& read) {
    return !show_the_same(steps, known.emplace(read.key, read).first->second, read);
  });
}

bool contradicts_itself(const PlainSteps& steps, OperationId id) {
  return misses_own(steps, id) || reads_two_ways(steps, id) ||
         (steps.are_lists() && lacks_own_append(steps, id));
}

Problem problem_with_contradictions(const PlainSteps& steps, const std::vector<OperationId>& order,
                                    bool is_one_way_asked) {
  for (const OperationId id : order) {
    if (misses_own(steps, id)) return name(id) + " missed what it wrote itself";
    const bool contradicts = is_one_way_asked && contradicts_itself(steps, id);
    if (contradicts) return name(id) + " contradicts itself";
  }
  return std::nullopt;
}

Problem problem_with_lists(const PlainSteps& steps, const std::vector<OperationId>& order) {
  PlainState whole(steps);
  for (const OperationId id : as_they_write(order)) {
    for (const PlainStep& write : steps.writes(id)) whole.write(write);
  }
  for (const OperationId id : order) {
    for (const PlainStep& read : steps.reads(id)) {
      const auto list = steps.elements(read.value);
      const std::vector<Value>& all = whole.held(read.key);
      if (list.size() > all.size() || !std::equal(list.begin(), list.end(), all.begin())) {
        return name(id) + " read a list that is no beginning of its key's";
      }
    }
  }
  return std::nullopt;
}

}  // namespace ordeal::checkers
