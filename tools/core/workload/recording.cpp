#include "tools/core/workload/recording.hpp"

#include <array>
#include <vector>

namespace ordeal::tools {
namespace {

using protocols::Function;
using protocols::MicroFunction;
using protocols::MicroOperation;
using protocols::Operation;
using protocols::Outcome;
using protocols::OutcomeType;

std::string_view micro_function_name(MicroFunction function) {
  constexpr std::array kTexts = {"r", "w", "append", "add"};
  return kTexts[static_cast<std::size_t>(function)];
}

// Checkers treat a delete as a write of nil.
checkers::Function recorded_function(checkers::HistoryBuilder& history,
                                     const Operation& operation) {
  if (operation.function == Function::transaction) return checkers::Function::txn;
  if (operation.function == Function::remove) return checkers::Function::write;
  return history.function(protocols::function_spec(operation).name);
}

checkers::Value read_result(checkers::HistoryBuilder& history, const Outcome& outcome,
                            std::size_t part, Reads reads) {
  if (part >= outcome.parts.size() || outcome.parts[part].empty()) return checkers::Value::nil();
  const std::vector<std::int64_t>& seen = outcome.parts[part];
  const bool is_list = reads == Reads::lists || seen.size() > 1;
  return is_list ? list_of_integers(history, seen) : checkers::Value::integer(seen.front());
}

// Returns the list of micro-operations. `outcome` is null when recording the invocation.
checkers::Value recorded_parts(checkers::HistoryBuilder& history, const Operation& transaction,
                               const Outcome* outcome, Reads reads) {
  checkers::ValuePool& values = history.values();
  std::vector<checkers::Value> parts;
  for (std::size_t i = 0; i < transaction.parts.size(); ++i) {
    const MicroOperation& part = transaction.parts[i];
    checkers::Value last = checkers::Value::integer(part.value);
    if (part.function == MicroFunction::read) {
      last = outcome != nullptr ? read_result(history, *outcome, i, reads) : checkers::Value::nil();
    }
    const std::array<checkers::Value, 3> triple = {
        values.string(micro_function_name(part.function)), values.string(part.key), last};
    parts.push_back(values.list(triple));
  }
  return values.list(parts);
}

std::string elements_text(const std::vector<std::int64_t>& numbers) {
  std::string text = "[";
  for (const std::int64_t number : numbers) {
    if (text.size() > 1) text += ", ";
    text += std::to_string(number);
  }
  return text + "]";
}

}  // namespace

checkers::Value recorded_value(checkers::HistoryBuilder& history, const protocols::Value& value) {
  if (const auto* integer = value.get_if<std::int64_t>()) return checkers::Value::integer(*integer);
  if (const auto* text = value.get_if<std::string>()) return history.values().string(*text);
  if (const auto* list = value.get_if<protocols::Value::List>()) {
    std::vector<checkers::Value> elements;
    for (const protocols::Value& each : *list) elements.push_back(recorded_value(history, each));
    return history.values().list(elements);
  }
  return value.is_nil() ? checkers::Value::nil() : history.values().string(value.to_text());
}

checkers::Value list_of_integers(checkers::HistoryBuilder& history,
                                 const std::vector<std::int64_t>& numbers) {
  std::vector<checkers::Value> elements;
  elements.reserve(numbers.size());
  for (const std::int64_t number : numbers) elements.push_back(checkers::Value::integer(number));
  return history.values().list(elements);
}

checkers::Invocation recorded_invocation(checkers::HistoryBuilder& history,
                                         const Operation& operation) {
  checkers::Invocation invocation;
  invocation.function = recorded_function(history, operation);
  if (operation.function == Function::transaction) {
    invocation.input = recorded_parts(history, operation, nullptr, Reads::values);
    return invocation;
  }
  invocation.key = history.values().string(operation.key);
  if (protocols::function_spec(operation).syntax != protocols::OperationSyntax::key) {
    invocation.input = recorded_value(history, operation.any_value());
  }
  if (operation.function == Function::cas) {
    invocation.expected = recorded_value(history, operation.any_expected());
  }
  return invocation;
}

checkers::Value recorded_output(checkers::HistoryBuilder& history, const Operation& operation,
                                const Outcome& outcome, Reads reads) {
  if (outcome.type != OutcomeType::ok) return checkers::Value::nil();
  if (!outcome.result.is_nil()) {
    const checkers::Value result = recorded_value(history, outcome.result);
    const bool needs_list = operation.function == Function::read && reads == Reads::lists;
    return needs_list && !result.is_list() ? history.values().list({&result, 1}) : result;
  }
  if (operation.function == Function::transaction) {
    return recorded_parts(history, operation, &outcome, reads);
  }
  if (operation.function == Function::read && reads == Reads::lists) {
    return list_of_integers(history, outcome.values);
  }
  if (outcome.value) return checkers::Value::integer(*outcome.value);
  return outcome.values.empty() ? checkers::Value::nil()
                                : list_of_integers(history, outcome.values);
}

checkers::Completion recorded_completion(OutcomeType type) {
  switch (type) {
    case OutcomeType::ok:
      return checkers::Completion::ok;
    case OutcomeType::fail:
      return checkers::Completion::fail;
    case OutcomeType::info:
      return checkers::Completion::info;
  }
  return checkers::Completion::info;
}

std::string format_request(const Operation& operation) {
  if (operation.function != Function::transaction) return protocols::operation_text(operation);
  std::string text = "txn [";
  for (const MicroOperation& part : operation.parts) {
    if (&part != &operation.parts.front()) text += ", ";
    text.append(micro_function_name(part.function)).append(" ").append(part.key);
    if (part.function != MicroFunction::read) text.append(" ").append(std::to_string(part.value));
  }
  return text + "]";
}

std::string outcome_text(const Outcome& outcome) {
  if (outcome.type == OutcomeType::fail) return "fail: " + outcome.error;
  if (outcome.type == OutcomeType::info) return "info: " + outcome.error;
  if (!outcome.result.is_nil()) return "ok -> " + outcome.result.to_text();
  if (!outcome.parts.empty()) {
    std::string text;
    for (const std::vector<std::int64_t>& seen : outcome.parts) {
      text.append(text.empty() ? "" : ", ").append(elements_text(seen));
    }
    return "ok -> [" + text + "]";
  }
  // Print all sibling values. A single `value` is printed as a scalar, even if `values` repeats it.
  if (outcome.values.size() > 1 || (!outcome.value && !outcome.values.empty())) {
    return "ok -> " + elements_text(outcome.values);
  }
  return outcome.value ? "ok -> " + std::to_string(*outcome.value) : "ok";
}

}  // namespace ordeal::tools
