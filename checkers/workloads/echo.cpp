// Maelstrom's echo workload: every response repeats the payload of its request.

#include "checkers/workloads/workload_check.hpp"

namespace ordeal::checkers {
namespace {

bool is_echo_operation(const History& history, const Operation& operation) {
  return has_function(history, operation, "echo");
}

// Returns the field "echo" if the response is a message body, and otherwise the response itself.
Value payload_of_response(const History& history, Value response) {
  for (const Value field : list_items(history, response)) {
    const auto pair = list_items(history, field);
    if (pair.size() != 2) continue;
    if (is_string_equal(history, pair[0], ":echo") || is_string_equal(history, pair[0], "echo")) {
      return pair[1];
    }
  }
  return response;
}

}  // namespace

Report check_echo(const History& history, const CheckOptions& options) {
  WorkloadCheck check(
      history, options,
      {"echo", "payloads", &is_echo_operation, "this workload has \"echo\"", {kWrongEcho}});
  bool has_response = false;
  for (const OperationId id : check.ids()) {
    const Operation& echo = history.operation(id);
    if (!echo.is_ok()) continue;
    has_response = true;
    const ValuePool& values = history.values();
    const Value payload = payload_of_response(history, echo.output);
    if (values.is_same(echo.input, echo.output) || values.is_same(echo.input, payload)) continue;
    check.found(kWrongEcho, {id},
                {"The request of " + check.process_label(id) + " was " +
                     history.value_text(echo.input) + '.',
                 "The response was " + history.value_text(payload) + '.'});
  }
  return check.finish(has_response ? "" : "no echo succeeded");
}

bool fits_echo(const History& history) { return has_only(history, &is_echo_operation); }

}  // namespace ordeal::checkers
