// Implements the JepsenEvents methods for the operations of Kafka-style logs.

#include <algorithm>
#include <array>
#include <string>
#include <vector>

#include "checkers/formats/jepsen_events.hpp"
#include "checkers/formats/text.hpp"

namespace ordeal::checkers {
namespace {

// Returns a copy of `list` in which `change` has been applied to each element. Returns any other
// value unchanged.
template <class Change>
Value with_each(const ValueAccessor& accessor, Value list, const Change& change) {
  if (!list.is_list()) return list;
  std::vector<Value> parts;
  for (const Value part : accessor.parts(list)) parts.push_back(change(part));
  return accessor.pool.list(parts);
}

}  // namespace

Value JepsenEvents::log_name(Value key) const {
  if (notation_ == Notation::edn || !key.is_string()) return key;
  const auto number = number_in<std::int64_t>(pool_.text_of(key));
  return number && std::to_string(*number) == pool_.text_of(key) ? Value::integer(*number) : key;
}

// Returns the event's value with log_name() applied to the logs that it assigns, sends to or polls.
Value JepsenEvents::with_log_names(const JepsenEvent& event) const {
  const Value value = event.value.value;
  if (!value.is_list() || event.is_transaction) return value;
  const std::string_view function = event.function ? builder.function_name(*event.function) : "";
  if (function == "assign" || function == "subscribe")
    return with_each(micro_, value, [&](Value key) { return log_name(key); });
  const auto is_log_operation = [&](Value part) {
    const auto items = micro_.parts(part);
    return !items.empty() &&
           (micro_.name_of(items[0]) == "send" || micro_.name_of(items[0]) == "poll");
  };
  if (!std::ranges::all_of(micro_.parts(value), is_log_operation)) return value;
  const auto with_name = [&](Value of_log) {
    const auto pair = micro_.parts(of_log);
    return pair.size() == 2 ? pool_.list(std::array{log_name(pair[0]), pair[1]}) : of_log;
  };
  return with_each(micro_, value, [&](Value part) {
    std::vector<Value> items(micro_.parts(part).begin(), micro_.parts(part).end());
    if (items.size() < 2) return part;
    const bool sends = micro_.name_of(items[0]) == "send";
    items[1] = sends ? log_name(items[1]) : with_each(micro_, items[1], with_name);
    return pool_.list(items);
  });
}

// Appends [rebalanced keys...] to the sends and polls. `log` is a list of {:keys [k ...] ...}.
Value JepsenEvents::with_rebalancing(Value output, Value log) const {
  std::vector<Value> moved = {pool_.string("rebalanced")};
  for (const Value rebalance : micro_.parts(log)) {
    for (const Value key : micro_.parts(micro_.member(rebalance, "keys")))
      moved.push_back(log_name(key));
  }
  std::vector<Value> parts(micro_.parts(output).begin(), micro_.parts(output).end());
  parts.push_back(pool_.list(moved));
  return pool_.list(parts);
}

}  // namespace ordeal::checkers
