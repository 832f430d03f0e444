#include "checkers/verify/replay_state.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace ordeal::checkers {

void ReplayState::write(const KeyAccess& step) {
  std::vector<Value>& all = held(step.key);
  if (!steps_.are_lists()) all.clear();
  all.push_back(step.value);
}

bool ReplayState::explains(OperationId id) const {
  const auto all = steps_.steps(id);
  for (std::size_t at = 0; at < all.size(); ++at) {
    if (!all[at].writes && !explains(all[at], all.first(at))) return false;
  }
  return true;
}

// `before` holds the transaction's earlier steps; its own writes take precedence over the state.
bool ReplayState::explains(const KeyAccess& read, std::span<const KeyAccess> before) const {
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

bool misses_own(const AccessTable& steps, OperationId id) {
  return std::ranges::any_of(steps.reads(id), &KeyAccess::misses_own);
}

// Returns true if a list that the transaction read does not end with all its earlier appends to
// that list.
bool lacks_own_append(const AccessTable& steps, OperationId id) {
  std::map<Value, std::size_t> appended;  // by key
  for (const KeyAccess& step : steps.steps(id)) {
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

bool observe_same_version(const AccessTable& steps, const KeyAccess& left, const KeyAccess& right) {
  if (steps.are_lists()) {
    return std::ranges::equal(steps.external_elements(left), steps.external_elements(right));
  }
  return left.value == right.value || (steps.is_initial(left) && steps.is_initial(right));
}

bool has_non_repeatable_read(const AccessTable& steps, OperationId id) {
  std::map<Value, KeyAccess> known;
  return std::ranges::any_of(steps.external_reads(id), [&](const KeyAccess& read) {
    return !observe_same_version(steps, known.emplace(read.key, read).first->second, read);
  });
}

bool contradicts_itself(const AccessTable& steps, OperationId id) {
  return misses_own(steps, id) || has_non_repeatable_read(steps, id) ||
         (steps.are_lists() && lacks_own_append(steps, id));
}

MaybeError check_internal_consistency(const AccessTable& steps,
                                      const std::vector<OperationId>& order,
                                      bool requires_repeatable_reads) {
  for (const OperationId id : order) {
    if (misses_own(steps, id)) return name(id) + " missed its own write";
    const bool contradicts = requires_repeatable_reads && contradicts_itself(steps, id);
    if (contradicts) return name(id) + " contradicts itself";
  }
  return std::nullopt;
}

MaybeError check_list_prefixes(const AccessTable& steps, const std::vector<OperationId>& order) {
  ReplayState full(steps);
  for (const OperationId id : as_they_write(order)) {
    for (const KeyAccess& write : steps.writes(id)) full.write(write);
  }
  for (const OperationId id : order) {
    for (const KeyAccess& read : steps.reads(id)) {
      const auto list = steps.elements(read.value);
      const std::vector<Value>& all = full.held(read.key);
      if (list.size() > all.size() || !std::equal(list.begin(), list.end(), all.begin())) {
        return name(id) + " read a list that is not a prefix of the final list";
      }
    }
  }
  return std::nullopt;
}

}  // namespace ordeal::checkers
