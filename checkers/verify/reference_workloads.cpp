#include "checkers/verify/reference_workloads.hpp"

#include <map>
#include <set>
#include <utility>
#include <vector>

namespace ordeal::checkers {

// No id may be generated twice.
CheckOutcome reference_check_unique_ids(const History& history, const VerdictClaim&) {
  std::set<Value> given;
  return violated_if(std::ranges::any_of(history.operations(), [&](const Operation& operation) {
    return operation.is_ok() && !given.insert(operation.output).second;
  }));
}

// Every response is the request, or a map whose first field "echo" is the request.
CheckOutcome reference_check_echo(const History& history, const VerdictClaim&) {
  const ValuePool& pool = history.values();
  return violated_if(std::ranges::any_of(history.operations(), [&](const Operation& echo) {
    if (!echo.is_ok() || pool.is_same(echo.input, echo.output)) return false;
    for (const Value field : elements_in(history, echo.output)) {
      const auto pair = elements_in(history, field);
      const std::string name = pair.size() == 2 ? pool.plain(pair[0]) : "";
      if (name == "echo" || name == ":echo") return !pool.is_same(echo.input, pair[1]);
    }
    return true;
  }));
}

// At most one insert of each pair may succeed.
CheckOutcome reference_check_write_skew(const History& history, const VerdictClaim&) {
  std::set<std::pair<KeyId, Value>> pairs;
  return violated_if(std::ranges::any_of(history.operations(), [&](const Operation& insert) {
    const auto parts = elements_in(history, insert.input);
    const bool is_named = parts.size() == 2 && parts[1].is_list();
    return insert.is_ok() && !pairs.emplace(insert.key, is_named ? parts[0] : Value()).second;
  }));
}

// All decisions must agree. A commit requires that all votes precede it and that no vote is "no".
CheckOutcome reference_check_atomic_commit(const History& history, const VerdictClaim&) {
  struct Transaction {
    bool aborts = false;
    EventNumber committed = kNever;  // completion of the first commit decision
    EventNumber voted = 0;           // invocation of the last vote
    bool has_no = false;
  };
  std::map<KeyId, Transaction> transactions;
  for (const Operation& operation : history.operations()) {
    Transaction& transaction = transactions[operation.key];
    const auto is_token = [&](Value value, std::string_view token) {
      return value.is_string() && history.values().text_of(value) == token;
    };
    if (is_called(history, operation, "vote")) {
      if (operation.is_fail()) continue;
      transaction.has_no |= is_token(operation.input, "no");
      transaction.voted = std::max(transaction.voted, operation.invoke_event);
    } else if (operation.is_ok() && is_token(operation.output, "commit")) {
      transaction.committed = std::min(transaction.committed, operation.complete_event);
    } else if (operation.is_ok()) {
      transaction.aborts = true;
    }
  }
  return violated_if(std::ranges::any_of(transactions, [&](const auto& entry) {
    const Transaction& transaction = entry.second;
    const bool is_early = history.has_real_time() && transaction.voted > transaction.committed;
    return transaction.committed != kNever &&
           (transaction.aborts || transaction.has_no || is_early);
  }));
}

// For any two reads of the same keys, one must observe every write that the other observes.
CheckOutcome reference_check_long_fork(const History& history, const VerdictClaim&) {
  std::map<std::vector<Value>, std::set<std::vector<bool>>> views;  // by set of keys
  for (const Operation& operation : history.operations()) {
    if (!operation.is_ok()) continue;
    std::map<Value, bool> seen;
    bool reads = true;
    for (const Value part : elements_in(history, operation.output)) {
      const auto items = elements_in(history, part);
      reads = reads && items.size() > 1 && history.values().text_of(items[0]) == "r";
      if (reads) seen[items[1]] = items.size() > 2 && !items[2].is_nil();
    }
    if (!reads || seen.empty()) continue;
    std::vector<Value> keys;
    std::vector<bool> view;
    for (const auto& [key, was_seen] : seen) {
      keys.push_back(key);
      view.push_back(was_seen);
    }
    views[keys].insert(view);
  }
  // The reads are totally ordered by inclusion if no two distinct reads observed the same number of
  // writes, and each includes the next smaller read.
  return violated_if(std::ranges::any_of(views, [](const auto& entry) {
    std::map<std::ptrdiff_t, std::vector<bool>> chain;
    for (const std::vector<bool>& view : entry.second) {
      if (!chain.emplace(std::ranges::count(view, true), view).second) return true;
    }
    const std::vector<bool>* smaller = nullptr;
    for (const auto& [size, view] : chain) {
      for (std::size_t i = 0; smaller != nullptr && i < view.size(); ++i) {
        if ((*smaller)[i] && !view[i]) return true;
      }
      smaller = &view;
    }
    return false;
  }));
}

}  // namespace ordeal::checkers
