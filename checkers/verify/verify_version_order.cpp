#include <algorithm>
#include <map>
#include <set>

#include "checkers/verify/replay_state.hpp"
#include "checkers/verify/verify_isolation.hpp"

namespace ordeal::checkers {
namespace {

// Returns true if `list` contains an element that is not preceded by all its transaction's earlier
// appends to `key`.
bool shows_half(const AccessTable& txns, Value key, std::span<const Value> list) {
  for (auto element = list.begin(); element != list.end(); ++element) {
    const auto writer = txns.writer(key, *element);
    if (!writer || *writer == kNoWriter || !txns.happened(*writer)) continue;
    for (const KeyAccess& write : txns.writes(*writer)) {
      if (write.key != key) continue;
      if (write.value == *element) break;
      if (std::find(list.begin(), element, write.value) == element) return true;
    }
  }
  return false;
}

// Checks `order` against the version order of each list. The longest read of a key (the first, in a
// tie) gives the version order; without its aborted appends, it must be a prefix of the list that
// `order` produces. If another read is incompatible with it, only the relative order of its own
// elements is checked.
MaybeError problem_with_appends(const AccessTable& txns, const std::vector<OperationId>& order) {
  ReplayState full(txns);
  for (const OperationId id : order) {
    for (const KeyAccess& write : txns.writes(id)) full.write(write);
  }
  std::map<Value, std::span<const Value>> longest;
  std::set<Value> are_at_odds;
  for (OperationId id = 0; id < txns.size(); ++id) {
    for (const KeyAccess& read : txns.reads(id)) {
      const auto list = txns.elements(read.value);
      if (txns.has_duplicate_element(read)) return name(id) + " read an element twice";
      auto& known = longest[read.key];
      const auto [end, other] = std::ranges::mismatch(known, list);
      if (end != known.end() && other != list.end()) are_at_odds.insert(read.key);
      if (list.size() > known.size()) known = list;
    }
  }
  for (const auto& entry : longest) {
    const Value key = entry.first;
    const auto list = entry.second;
    if (shows_half(txns, key, list)) return "a list that was read shows another order";
    std::vector<Value> all = full.held(key);
    if (are_at_odds.contains(key)) {
      std::erase_if(all, [&](Value added) { return std::ranges::find(list, added) == list.end(); });
    }
    std::vector<Value> shown;
    for (const Value element : list) {
      const auto counts = [&](OperationId id) { return !txns.never_happened(id); };
      if (std::ranges::count_if(txns.writers(key, element), counts) > 1) {
        return "the writer of an element is ambiguous";
      }
      const auto writer = txns.writer(key, element);
      if (writer && *writer != kNoWriter) shown.push_back(element);
    }
    if (shown.size() > all.size() || !std::equal(shown.begin(), shown.end(), all.begin())) {
      return "a list that was read shows another order";
    }
  }
  return std::nullopt;
}

// Registers: a transaction that read a final version and replaced it comes after its writer.
MaybeError problem_with_replacements(const AccessTable& txns,
                                     const std::vector<OperationId>& order) {
  std::set<OperationId> open(order.begin(), order.end());
  for (const OperationId id : order) {
    open.erase(id);
    for (const KeyAccess& read : txns.external_reads(id)) {
      const auto writer = txns.writer(read.key, read.value);
      if (writer && open.contains(*writer) && txns.writes_key(id, read.key) &&
          txns.last_write(*writer, read.key) == read.value) {
        return name(id) + " precedes a write that it overwrote";
      }
    }
  }
  return std::nullopt;
}

// Checks that `order` includes every transaction that was read from, even if it is indeterminate.
MaybeError problem_with_doubt(const AccessTable& txns, const std::vector<OperationId>& order) {
  const std::set<OperationId> committed(order.begin(), order.end());
  for (OperationId id = 0; id < txns.size(); ++id) {
    for (const KeyAccess& read : txns.reads(id)) {
      const auto list = txns.elements(read.value);
      const std::vector<Value> all = txns.are_lists() ? std::vector<Value>(list.begin(), list.end())
                                                      : std::vector<Value>{read.value};
      for (const Value value : all) {
        const auto writer = txns.writer(read.key, value);
        const bool is_left_out = writer && *writer != kNoWriter && !committed.contains(*writer);
        if (is_left_out) return name(*writer) + " is missing";
      }
    }
  }
  return std::nullopt;
}

}  // namespace

// Read uncommitted (Adya's PL-1) requires an order of the transactions that agrees with the version
// order of each key, as far as reads reveal it. Reads need only observe their transaction's own
// writes.
MaybeError check_version_order(const AccessTable& txns, const ReferenceLevel& level,
                               const std::vector<OperationId>& order) {
  const RequiredOrders kept{level.keeps_processes(txns.sessions_apply_to_all_levels())};
  if (auto problem = check_positions(txns.history(), order, txns.occurrences(1), kept)) {
    return problem;
  }
  if (auto problem = problem_with_doubt(txns, order)) return problem;
  if (auto problem = check_internal_consistency(txns, order, false)) return problem;
  if (txns.are_lists()) return problem_with_appends(txns, order);
  if (!txns.writes_follow_reads()) return std::nullopt;
  return problem_with_replacements(txns, order);
}

}  // namespace ordeal::checkers
