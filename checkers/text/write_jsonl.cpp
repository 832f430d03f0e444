#include "checkers/text/write_jsonl.hpp"

#include <array>
#include <span>

#include "checkers/text/event_order.hpp"
#include "checkers/text/json_text.hpp"

namespace ordeal::checkers {
namespace {

void add_json_list(std::string& out, const ValuePool& pool, std::span<const Value> elements) {
  out += '[';
  for (const Value& element : elements) {
    if (&element != elements.data()) out += ',';
    add_json_value(out, pool, element);
  }
  out += ']';
}

}  // namespace

void add_event_line(std::string& out, const History& history, const Operation& operation,
                    bool is_completion) {
  const ValuePool& pool = history.values();
  out += "{\"index\":";
  out += std::to_string(is_completion ? operation.complete_event : operation.invoke_event);
  out += ",\"time\":";
  out += std::to_string(is_completion ? operation.completed_ns : operation.invoked_ns);
  add_json_value(out += ",\"process\":", pool, history.process_value(operation.process));
  add_json_text(out += ",\"type\":",
                is_completion ? completion_name(operation.completion) : "invoke");
  add_json_text(out += ",\"f\":", history.function_name(operation.function));
  const Value key = history.key_value(operation.key);
  if (!key.is_nil()) add_json_value(out += ",\"key\":", pool, key);
  out += ",\"value\":";
  if (operation.function == Function::cas) {
    add_json_list(out, pool, std::array{operation.expected, operation.input});
  } else {
    const bool is_result = is_completion && operation.function != Function::write;
    add_json_value(out, pool, is_result ? operation.output : operation.input);
  }
  if (is_completion && operation.error != TextId::none) {
    add_json_text(out += ",\"error\":", history.text(operation.error));
  }
  // The node is written with the completion, or with the invocation if the operation is pending.
  if ((is_completion || operation.is_pending()) && operation.served_by != TextId::none) {
    add_json_text(out += ",\"node\":", history.text(operation.served_by));
  }
  if (!is_completion && operation.is_final) out += ",\"final\":true";
  out += "}\n";
}

void add_json_value(std::string& out, const ValuePool& pool, Value value) {
  if (value.is_list()) return add_json_list(out, pool, pool.elements_of(value));
  if (value.is_string()) return add_json_text(out, pool.text_of(value));
  out += value.is_nil() ? "null" : std::to_string(value.as_integer());
}

void write_jsonl(const History& history, std::ostream& output, const std::string& more_header) {
  output << R"({"format":"sim-history","version":1,"operations":)" << history.operations().size();
  if (history.is_partial()) output << ",\"partial\":true";
  if (!history.has_real_time()) output << ",\"real_time\":false";
  if (!more_header.empty()) output << ',' << more_header;
  output << "}\n";
  std::string line;
  for (const HistoryEvent& event : events_in_order(history)) {
    line.clear();
    add_event_line(line, history, history.operation(event.operation), event.is_completion);
    output << line;
  }
}

}  // namespace ordeal::checkers
