#include "tools/core/run/operation_cells.hpp"

#include <charconv>

#include "checkers/history/describe.hpp"

namespace ordeal::tools {
namespace {

std::string ending_cell(const checkers::Operation& operation) {
  if (operation.is_ok()) return "ok";
  return operation.is_info() || operation.is_pending() ? "indeterminate" : "failed";
}

std::string result_cell(const Style& style, const checkers::History& history,
                        const checkers::Operation& operation) {
  if (!checkers::has_returned_value(operation)) return checkers::result_text(history, operation);
  // A set may have thousands of elements.
  return style.right_arrow() + ' ' + checkers::short_text(history, operation.output);
}

}  // namespace

OperationCells operation_headings() {
  return {"client", "invoked", "returned", "operation", "result", "served by"};
}

ClientProcess read_process_name(const std::string& name) {
  const std::size_t prime = name.find('\'');
  if (prime == std::string::npos ||
      name.find_first_not_of("'0123456789", prime) != std::string::npos)
    return {name};
  ClientProcess process{name.substr(0, prime), static_cast<std::int64_t>(name.size() - prime)};
  std::from_chars(name.data() + prime + 1, name.data() + name.size(), process.predecessors);
  return process;
}

std::string client_of(const checkers::History& history, const checkers::Operation& operation) {
  return read_process_name(history.process_text(operation.process)).client;
}

bool is_transaction(const checkers::Operation& operation) {
  return operation.function == checkers::Function::txn;
}

std::string micro_operations_text(const Style& style, const checkers::History& history,
                                  const checkers::Operation& operation) {
  const bool is_known = operation.is_ok() && operation.output.is_list();
  const checkers::Value all = is_known ? operation.output : operation.input;
  if (!all.is_list()) return checkers::operation_text(history, operation);
  std::string text;
  for (const checkers::Value part : history.values().elements_of(all)) {
    if (!part.is_list()) return checkers::operation_text(history, operation);
    std::string words;
    const auto items = history.values().elements_of(part);
    for (std::size_t i = 0; i < items.size(); ++i) {
      const checkers::Value word = items[i];
      const bool is_seen = i >= 2 && history.values().plain(items[0]) == "r";
      if (is_seen && !is_known) break;
      words += is_seen ? " " + style.right_arrow() + ' ' : words.empty() ? "" : " ";
      words += word.is_list() ? checkers::short_text(history, word) : history.values().plain(word);
    }
    text += (text.empty() ? "" : ", ") + words;
  }
  return text;
}

OperationCells operation_cells(const Style& style, const checkers::History& history,
                               const checkers::Operation& operation) {
  const bool indeterminate = operation.is_info() || operation.is_pending();
  const std::string unit = checkers::has_timestamps(history) ? " s" : "";
  return {
      history.process_text(operation.process),
      checkers::invoked_text(history, operation) + unit,
      indeterminate ? style.dash() : checkers::completed_text(history, operation) + unit,
      is_transaction(operation) ? "transaction" : checkers::operation_text(history, operation),
      is_transaction(operation) ? ending_cell(operation) : result_cell(style, history, operation),
      std::string(history.text(operation.served_by))};
}

}  // namespace ordeal::tools
