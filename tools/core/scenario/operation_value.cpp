// Parses the operations and expected results in script steps: "write x = 2", [read x, append y 3].

#include <algorithm>
#include <sstream>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/support/parse_integer.hpp"
#include "tools/core/support/suggest.hpp"
#include "tools/core/support/text.hpp"
#include "tools/core/workload/commands.hpp"
#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {
namespace {

using protocols::Function;
using protocols::MicroFunction;
using protocols::MicroOperation;
using protocols::Operation;
using protocols::OperationSyntax;
using protocols::OutcomeType;

constexpr const char* kOperations =
    "read x, write x = 1, cas x 1 -> 2, add x 1, delete x, enqueue x 1, dequeue x, acquire x, "
    "release x, generate x, send x 1, poll x, or a transaction: "
    "[read x, write y = 1, append z 2, add x -1]; write a string in double quotes";
constexpr const char* kResults =
    "ok, fail, info or any; a returned value: 2, \"a\", nil, [1, 2]; a specific error: {fail: "
    "REASON}";

bool is_key(const std::string& text) {
  return !text.empty() && has_only_word_characters(text, "_-");
}

// An operation's text, split into function name, key and remaining arguments.
struct OperationTokens {
  std::string function;
  std::string key;
  std::string rest;  // "= 2", "1 -> 2", "2", ""
};

OperationTokens split(const std::string& text) {
  std::istringstream stream(text);
  OperationTokens parsed;
  stream >> parsed.function >> parsed.key >> std::ws;
  std::getline(stream, parsed.rest, '\0');
  parsed.rest.erase(parsed.rest.find_last_not_of(" \t\n") + 1);
  return parsed;
}

// Parses the argument that follows `separator` and a space, or all of `rest` if that is empty.
bool parse_argument(std::string_view rest, std::string_view separator, Operation& operation) {
  if (!separator.empty() && !rest.starts_with(std::string(separator) + ' ')) return false;
  const auto value = protocols::Value::parse(rest.substr(separator.size()));
  if (!value || value->is_nil()) return false;
  operation.set_value(*value);
  return true;
}

// Parses "1 -> 2".
bool parse_swap(std::string_view rest, Operation& operation) {
  const auto expected = protocols::Value::consume(rest);
  if (!expected || expected->is_nil() || !rest.starts_with(' ')) return false;
  operation.set_expected(*expected);
  return parse_argument(rest.substr(rest.find_first_not_of(' ')), "->", operation);
}

// Returns the custom operation names, such as "reserve", from the mixes of all workloads.
std::vector<std::string> protocol_specific_functions() {
  std::vector<std::string> tokens;
  for (const WorkloadSpec& row : workload_table()) {
    const bool is_own = std::ranges::find(row.functions, Function::other) != row.functions.end();
    for (const MixSpec& part : row.mix) {
      const bool is_known =
          std::ranges::find(protocols::function_table(), part.name,
                            &protocols::FunctionSpec::name) != protocols::function_table().end();
      if (is_own && !is_known) tokens.emplace_back(part.name);
    }
  }
  return tokens;
}

bool parse_rest(const std::string& rest, OperationSyntax spelling, Operation& operation) {
  switch (spelling) {
    case OperationSyntax::key:
      return rest.empty();
    case OperationSyntax::assignment:
      return parse_argument(rest, "=", operation);
    case OperationSyntax::swap:
      return parse_swap(rest, operation);
    case OperationSyntax::amount:
      return parse_argument(rest, "", operation);
  }
  return false;
}

bool parse_single(const OperationTokens& parsed, Operation& operation) {
  operation.key = parsed.key;
  const auto table = protocols::function_table();
  const auto row = std::ranges::find(table, parsed.function, &protocols::FunctionSpec::name);
  if (row != table.end()) {
    operation.function = row->function;
    return parse_rest(parsed.rest, row->syntax, operation);
  }
  operation.function = Function::other;
  operation.name = parsed.function;
  return std::ranges::contains(protocol_specific_functions(), parsed.function) &&
         (parsed.rest.empty() || parse_argument(parsed.rest, "", operation));
}

bool parse_part(const OperationTokens& parsed, MicroOperation& part) {
  part.key = parsed.key;
  if (parsed.function == "read") {
    part.function = MicroFunction::read;
    return parsed.rest.empty();
  }
  if (parsed.function == "write") {
    part.function = MicroFunction::write;
    Operation write;
    const bool is_valid = parse_argument(parsed.rest, "=", write);
    part.value = write.value;
    return is_valid && !write.has_text_values();
  }
  part.function = parsed.function == "append" ? MicroFunction::append : MicroFunction::add;
  const bool is_known = parsed.function == "append" || parsed.function == "add";
  return is_known && parse_integer(parsed.rest, part.value);
}

void report_operation(Document& document, const Value& value,
                      const std::vector<std::string>& tokens) {
  const OperationTokens parsed = split(value.text);
  Diagnostic& error = document.error(codes::kBadOperation, value.location,
                                     "\"" + value.text + "\" is not an operation", kOperations);
  const std::string meant = synonym_or_nearest(parsed.function, tokens);
  if (meant != parsed.function) error.suggestion = meant;
}

std::optional<Operation> read_transaction(Document& document, const Value& value) {
  Operation operation;
  operation.function = Function::transaction;
  bool is_valid = true;
  for (const Value& item : value.items) {
    if (!require_scalar(document, item, "a part of a transaction")) {
      is_valid = false;
      continue;
    }
    const OperationTokens parsed = split(item.text);
    MicroOperation part;
    if (is_key(parsed.key) && parse_part(parsed, part)) {
      operation.parts.push_back(part);
      continue;
    }
    is_valid = false;
    if (Operation single; parse_single(parsed, single) && single.has_text_values()) {
      document.error(codes::kBadOperation, item.location,
                     "a transaction supports only integer values", "write an integer");
      continue;
    }
    report_operation(document, item, {"read", "write", "append", "add"});
  }
  if (!is_valid) return std::nullopt;
  return operation;
}

// Converts an expected result. Only a quoted scalar is a string.
std::optional<protocols::Value> expected_value(const Value& value) {
  if (value.kind == Value::Kind::null) return protocols::Value();
  if (value.is_scalar()) {
    return value.is_quoted ? protocols::Value(value.text) : protocols::Value::parse(value.text);
  }
  if (!value.is_list()) return std::nullopt;
  protocols::Value::List list;
  for (const Value& item : value.items) {
    const std::optional<protocols::Value> element = expected_value(item);
    if (!element) return std::nullopt;
    list.push_back(*element);
  }
  return protocols::Value(std::move(list));
}

// Returns the text that observed_value_text() must produce. In a transaction, each read returns a
// list, so a single integer stands for the list of that integer.
std::optional<std::string> expected_text(const Value& value, bool is_transaction) {
  const std::optional<protocols::Value> expected = expected_value(value);
  if (!expected || (is_transaction && !value.is_list())) return std::nullopt;
  if (!is_transaction) return comparable_text(*expected);
  protocols::Value::List reads = *expected->get_if<protocols::Value::List>();
  for (protocols::Value& read : reads) {
    if (read.get_if<std::int64_t>() != nullptr) read = protocols::Value::List(1, read);
  }
  return protocols::Value(std::move(reads)).to_text();
}

bool read_ending(const std::string& word, ExpectedResult& result) {
  result.is_any = word == "any";
  result.type = word == "fail"   ? OutcomeType::fail
                : word == "info" ? OutcomeType::info
                                 : OutcomeType::ok;
  return word == "any" || word == "ok" || word == "fail" || word == "info";
}

}  // namespace

std::vector<std::string> request_classes(const Document& document) {
  const Value* classes = document.root().find("requests");
  if (classes == nullptr) return {"request"};
  std::vector<std::string> names;
  for (const Key& key : classes->keys) names.push_back(key.text);
  return names;
}

std::optional<Operation> read_operation(Document& document, const Value& value) {
  if (value.is_list() && !value.items.empty()) return read_transaction(document, value);
  if (!require_scalar(document, value, "an operation")) return std::nullopt;
  const OperationTokens parsed = split(value.text);
  if (parsed.function == "command" && !parsed.key.empty() && !value.text.contains('\n')) {
    return user_command(value.text.substr(
        value.text.find(parsed.key, value.text.find("command") + parsed.function.size())));
  }
  Operation operation;
  const std::vector<std::string> classes = request_classes(document);
  if (is_key(parsed.key) && parsed.rest.empty() && contains(classes, parsed.function)) {
    return Operation{.function = Function::other, .key = parsed.key, .name = parsed.function};
  }
  if (is_key(parsed.key) && parse_single(parsed, operation)) return operation;
  std::vector<std::string> tokens = protocol_specific_functions();
  for (const protocols::FunctionSpec& row : protocols::function_table())
    tokens.emplace_back(row.name);
  report_operation(document, value, document.root().find("requests") ? classes : tokens);
  return std::nullopt;
}

KeySet result_keys() {
  return {key("ok", Form::any, "the operation returns this value"),
          key("fail", Form::scalar, "the operation fails with this error"),
          key("info", Form::scalar, "the outcome is unknown, with this error")};
}

std::optional<ExpectedResult> read_result(Document& document, const Value& value,
                                          bool is_transaction) {
  ExpectedResult result;
  if (value.is_reported) return std::nullopt;
  if (value.is_scalar() && read_ending(value.text, result)) return result;
  const bool has_ending =
      value.is_map() && value.keys.size() == 1 && result_keys().find(value.keys[0].text) != nullptr;
  if (has_ending && value.keys[0].text != "ok" && value.items[0].is_scalar()) {
    read_ending(value.keys[0].text, result);
    result.error = value.items[0].text;
    return result;
  }
  // {ok: VALUE} is needed for the strings that are also endings, such as "ok".
  const Value* inner = has_ending ? value.find("ok") : nullptr;
  result.value = expected_text(inner != nullptr ? *inner : value, is_transaction);
  if (result.value) return result;
  Diagnostic& error =
      document.error(codes::kBadResult, value.location, "this is not a result", kResults);
  if (value.is_scalar())
    error.suggestion = synonym_or_nearest(value.text, {"ok", "fail", "info", "any"});
  return std::nullopt;
}

}  // namespace ordeal::tools
