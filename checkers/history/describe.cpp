#include "checkers/history/describe.hpp"

namespace ordeal::checkers {

std::string seconds_text(std::int64_t nanoseconds) {
  const std::int64_t milliseconds = nanoseconds / 1'000'000;
  std::string decimals = std::to_string(milliseconds % 1000);
  decimals.insert(0, 3 - decimals.size(), '0');
  return std::to_string(milliseconds / 1000) + '.' + decimals;
}

bool has_timestamps(const History& history) {
  constexpr std::int64_t kMillisecond = 1'000'000;
  if (!history.has_times()) return false;
  const std::int64_t first = history.operations().front().invoked_ns;
  const std::int64_t last = history.operations().back().invoked_ns;
  return last >= kMillisecond && (last == first || last - first >= kMillisecond);
}

std::string invoked_text(const History& history, const Operation& operation) {
  return has_timestamps(history) ? seconds_text(operation.invoked_ns)
                                 : "event " + std::to_string(operation.invoke_event);
}

std::string completed_text(const History& history, const Operation& operation) {
  return has_timestamps(history) ? seconds_text(operation.completed_ns)
                                 : "event " + std::to_string(operation.complete_event);
}

std::string operation_text(const History& history, const Operation& operation) {
  std::string text(history.function_name(operation.function));
  const std::string key = history.key_text(operation.key);
  if (!key.empty()) text += ' ' + key;
  if (operation.function == Function::cas) {
    text += ' ' + history.value_text(operation.expected) + " -> ";
    return text + history.value_text(operation.input);
  }
  if (operation.function == Function::write)
    return text + " = " + history.value_text(operation.input);
  if (!operation.input.is_nil()) text += ' ' + history.value_text(operation.input);
  return text;
}

std::string transaction_text(const History& history, const Operation& operation) {
  const bool is_specified = operation.is_ok() && operation.output.is_list();
  std::string text;
  for (const Value part :
       history.values().elements_of(is_specified ? operation.output : operation.input)) {
    const auto items = history.values().elements_of(part);
    if (items.size() < 2) continue;
    const bool reads = history.values().plain(items[0]).starts_with('r');
    text += (text.empty() ? "" : ", ") + history.values().plain(items[0]) + ' ' +
            history.values().plain(items[1]);
    if (items.size() == 2 || (reads && !is_specified)) continue;
    text += (reads ? " -> " : " ") + short_text(history, items[2]);
  }
  return text;
}

std::string subject_text(const History& history, const Operation& operation) {
  const std::string process = history.process_text(operation.process);
  if (operation.function != Function::read) {
    return operation_text(history, operation) + " by " + process;
  }
  const std::string key = history.key_text(operation.key);
  return "the read" + (key.empty() ? std::string() : " of " + key) + " by " + process;
}

bool has_returned_value(const Operation& operation) {
  return !operation.is_fail() && !operation.is_info() &&
         (operation.function == Function::read || !operation.output.is_nil());
}

std::string result_text(const History& history, const Operation& operation) {
  if (operation.is_fail()) return "failed";
  if (operation.is_info()) return "unknown";
  return has_returned_value(operation) ? "-> " + history.value_text(operation.output) : "ok";
}

std::string short_text(const History& history, Value value) {
  constexpr std::size_t kFirst = 4;
  constexpr std::size_t kLast = 16;
  constexpr std::size_t kShort = 40;  // lists up to this length are shown in full
  const std::size_t size = value.is_list() ? history.values().elements_of(value).size() : 0;
  if (size <= kShort) return history.value_text(value);
  const auto elements = history.values().elements_of(value);
  std::string text = "[";
  for (std::size_t i = 0; i < kFirst; ++i) text += history.value_text(elements[i]) + ' ';
  text += "...";
  for (std::size_t i = size - kLast; i < size; ++i) text += ' ' + history.value_text(elements[i]);
  return text + "] of " + std::to_string(size) + " elements";
}

std::string count_text(std::uint64_t count, const std::string& noun) {
  return std::to_string(count) + ' ' + noun + (count == 1 ? "" : "s");
}

}  // namespace ordeal::checkers
