#include <map>
#include <set>

#include "checkers/verify/reference_workloads.hpp"

namespace ordeal::checkers {

// A read that observes a write must also observe all writes that completed before that write began.
CheckOutcome reference_check_causal_reverse(const History& history, const VerdictClaim&) {
  struct Writes {
    std::map<Value, EventNumber> begun;
    std::map<EventNumber, Value> over;
  };
  std::map<KeyId, Writes> keys;
  for (const Operation& write : history.operations()) {
    if (!is_called(history, write, "write")) continue;
    auto& begun = keys[write.key].begun;
    if (write.is_fail() && begun.contains(write.input)) continue;
    begun[write.input] = write.invoke_event;
    if (write.is_ok()) keys[write.key].over[write.complete_event] = write.input;
  }
  return violated_if(std::ranges::any_of(history.operations(), [&](const Operation& read) {
    if (!read.is_ok() || !is_called(history, read, "read") || !history.has_real_time())
      return false;
    const Writes& writes = keys[read.key];
    const auto output = elements_in(history, read.output);
    const std::set<Value> seen(output.begin(), output.end());
    EventNumber latest = 0;
    for (const Value value : seen) {
      const auto begun = writes.begun.find(value);
      if (begun != writes.begun.end()) latest = std::max(latest, begun->second);
    }
    return std::any_of(writes.over.begin(), writes.over.lower_bound(latest),
                       [&](const auto& row) { return !seen.contains(row.second); });
  }));
}

// A read queries the rows from last to first, so after it has found one row, no further row may be
// missing.
CheckOutcome reference_check_sequential_inserts(const History& history, const VerdictClaim&) {
  return violated_if(std::ranges::any_of(history.operations(), [&](const Operation& read) {
    if (!read.is_ok() || !is_called(history, read, "read")) return false;
    bool is_there = false;
    for (const Value part : elements_in(history, read.output)) {
      for (const Value row : elements_in(history, part)) {
        if (is_there && row.is_nil()) return true;
        is_there = !row.is_nil();
      }
    }
    return false;
  }));
}

}  // namespace ordeal::checkers
