// The client's side of the line protocol; see line_protocol.hpp.

#include <algorithm>
#include <map>
#include <sstream>

#include "tools/core/workload/commands.hpp"
#include "tools/core/workload/line_protocol.hpp"

namespace ordeal::tools {
namespace {

bool parse_micro_operations(std::istream& tokens, protocols::Operation& transaction) {
  using protocols::MicroFunction;
  static const std::map<std::string, MicroFunction> functions = {
      {"r", MicroFunction::read}, {"w", MicroFunction::write}, {"append", MicroFunction::append}};
  for (std::string name, key; tokens >> name;) {
    if (!functions.contains(name) || !(tokens >> key)) return false;
    protocols::MicroOperation& part = transaction.parts.emplace_back();
    part = {functions.at(name), key};
    if (part.function != MicroFunction::read && !(tokens >> part.value)) return false;
  }
  return !transaction.parts.empty();
}

bool parse_bank_request(const std::string& name, std::istream& tokens,
                        protocols::Operation& transaction) {
  using protocols::MicroFunction;
  std::string from, to;
  std::int64_t amount = 0;
  if (name == "transfer" && tokens >> from >> to >> amount) {
    transaction.parts = {{MicroFunction::add, from, -amount}, {MicroFunction::add, to, amount}};
  }
  while (name == "read" && tokens >> from) transaction.parts.push_back({MicroFunction::read, from});
  return !transaction.parts.empty();
}

// Reads one token from line_token(). If it is malformed, sets the stream's fail bit.
protocols::Value next_value(std::istream& tokens) {
  std::string token;
  tokens >> token;
  const protocols::Value value = protocols::Value::parse(token).value_or(protocols::Value());
  if (value.is_nil()) tokens.setstate(std::ios::failbit);
  return value.is_nil() ? protocols::Value(0) : value;
}

bool parse_single_request(const std::string& name, std::istream& tokens,
                          protocols::Operation& operation) {
  const auto table = protocols::function_table();
  const auto spec = std::ranges::find(table, name, &protocols::FunctionSpec::name);
  if (spec == table.end()) return false;
  operation.function = spec->function;
  tokens >> operation.key;
  if (spec->syntax == protocols::OperationSyntax::swap) operation.set_expected(next_value(tokens));
  if (spec->syntax != protocols::OperationSyntax::key ||
      spec->function == protocols::Function::poll) {
    operation.set_value(next_value(tokens));
  }
  return !tokens.fail();
}

std::string bracketed_values(const std::vector<std::int64_t>& values) {
  std::string text;
  for (const std::int64_t value : values) text += (text.empty() ? "" : " ") + std::to_string(value);
  return " [" + text + ']';
}

std::string result_items(const protocols::Operation& operation, const protocols::Outcome& outcome) {
  std::string text;
  for (std::size_t i = 0; i < outcome.parts.size(); ++i) {
    if (operation.parts.empty() || operation.parts[i].function == protocols::MicroFunction::read) {
      text += bracketed_values(outcome.parts[i]);
    }
  }
  if (!operation.parts.empty() || !text.empty()) return text;
  if (!outcome.result.is_nil()) return ' ' + line_token(outcome.result);
  if (outcome.value) return ' ' + std::to_string(*outcome.value);
  if (is_user_command(operation)) return " nil";
  if (operation.function == protocols::Function::read && outcome.values.empty()) return " nil";
  return protocols::function_spec(operation).returns ? bracketed_values(outcome.values) : "";
}

}  // namespace

std::optional<protocols::Operation> parse_request(const std::string& line,
                                                  std::string_view workload) {
  if (workload == "queue" || workload == "lock") return std::nullopt;
  std::istringstream tokens(line);
  std::string name, rest;
  tokens >> name;
  protocols::Operation operation{protocols::Function::transaction, ""};
  const bool is_valid = name == "txn"        ? parse_micro_operations(tokens, operation)
                        : workload == "bank" ? parse_bank_request(name, tokens, operation)
                                             : parse_single_request(name, tokens, operation);
  if (!is_valid || tokens >> rest) return std::nullopt;
  return operation;
}

std::string response_line(const protocols::Operation& operation, const protocols::Outcome& outcome,
                          bool explains_refusal) {
  const bool is_bare = outcome.is_refusal && !explains_refusal && !is_failed_precondition(outcome);
  std::string line = outcome.type == protocols::OutcomeType::ok
                         ? "ok" + result_items(operation, outcome)
                     : outcome.type == protocols::OutcomeType::info ? "unknown " + outcome.error
                     : is_bare                                      ? "fail"
                                                                    : "fail " + outcome.error;
  std::ranges::replace(line, '\n', ' ');
  return outcome.served_by.empty() ? line : line + " @" + outcome.served_by;
}

}  // namespace ordeal::tools
