#include "tools/core/workload/line_protocol.hpp"

#include <algorithm>
#include <charconv>
#include <optional>
#include <span>
#include <sstream>
#include <vector>

#include "tools/core/workload/commands.hpp"

namespace ordeal::tools {
namespace {

using protocols::Outcome;

constexpr std::string_view kPrecondition = "precondition";
constexpr std::string_view kBetween = " \t,";

// One item of a response: a value, a list, or nil.
struct ResultItem {
  std::vector<std::int64_t> values;
  bool is_list = false;
};

bool is_nil_token(std::string_view token) {
  return token == "nil" || token == "null" || token == "None";
}

// Parses items such as "17 nil [1, 2]". Accepts the list syntax of common languages: [1 2], (1, 2)
// or {1,2}. Returns nullopt if `text` is malformed.
std::optional<std::vector<ResultItem>> parse_reported(std::string_view text) {
  std::vector<ResultItem> results;
  bool in_list = false;
  while (true) {
    text.remove_prefix(std::min(text.find_first_not_of(kBetween), text.size()));
    if (text.empty()) break;
    const bool opens = std::string_view("[({").find(text[0]) != std::string_view::npos;
    const bool closes = std::string_view("])}").find(text[0]) != std::string_view::npos;
    if (opens || closes) {
      if (opens == in_list) return std::nullopt;
      in_list = opens;
      if (opens) results.push_back({{}, true});
      text.remove_prefix(1);
      continue;
    }
    const std::string_view word = text.substr(0, text.find_first_of(" \t,[](){}"));
    text.remove_prefix(word.size());
    const bool is_nothing = is_nil_token(word);
    if (!in_list) results.emplace_back();
    if (is_nothing && !in_list) continue;
    std::int64_t value = 0;
    const auto [end, error] = std::from_chars(word.data(), word.data() + word.size(), value);
    if (error != std::errc() || end != word.data() + word.size()) return std::nullopt;
    results.back().values.push_back(value);
  }
  if (in_list) return std::nullopt;
  return results;
}

bool sees_something(checkers::Function function) {
  constexpr checkers::Function kBlind[] = {
      checkers::Function::write, checkers::Function::cas,     checkers::Function::append,
      checkers::Function::add,   checkers::Function::enqueue, checkers::Function::release};
  return std::ranges::find(kBlind, function) == std::end(kBlind);
}

// Stores the parsed items in `outcome`. A transaction has one item per read. Other operations have
// a single item, except that a set's elements may appear without brackets. Returns false if the
// items do not match the operation.
bool take_reported(const protocols::Operation& operation, std::vector<ResultItem> results,
                   Outcome& outcome) {
  if (operation.function == protocols::Function::transaction) {
    std::size_t next = 0;
    for (const protocols::MicroOperation& part : operation.parts) {
      outcome.parts.emplace_back();
      if (part.function != protocols::MicroFunction::read) continue;
      if (next == results.size()) return false;
      outcome.parts.back() = std::move(results[next++].values);
    }
    return next == results.size();
  }
  const bool is_bare = std::ranges::none_of(results, &ResultItem::is_list);
  if (results.empty() || (results.size() > 1 && !is_bare)) return false;
  for (const ResultItem& each : results) {
    outcome.values.insert(outcome.values.end(), each.values.begin(), each.values.end());
  }
  if (results.size() == 1 && is_bare && !outcome.values.empty()) outcome.value = outcome.values[0];
  return true;
}

// Pairs of an offset and a value. Brackets may group them in any way.
bool take_messages(std::string text, Outcome& outcome) {
  const auto is_bracket = [](char c) {
    return std::string_view("[](){}").find(c) != std::string_view::npos;
  };
  std::ranges::replace_if(text, is_bracket, ' ');
  const auto items = parse_reported(text);
  if (!items) return false;
  if (items->size() == 1) return items->front().values.empty();  // nil
  for (std::size_t i = 0; i + 1 < items->size(); i += 2) {
    const ResultItem &offset = (*items)[i], &value = (*items)[i + 1];
    if (offset.values.empty() || value.values.empty()) return false;
    outcome.parts.push_back({offset.values[0], value.values[0]});
  }
  return items->size() % 2 == 0;
}

bool take_id(std::string_view text, Outcome& outcome) {
  text.remove_prefix(text.find_first_not_of(kBetween));
  text = text.substr(0, text.find_last_not_of(kBetween) + 1);
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error == std::errc() && end == text.data() + text.size() && std::to_string(number) == text) {
    outcome.value = number;
  } else {
    outcome.error = text;
  }
  return !is_nil_token(text) && text.find_first_of(kBetween) == std::string_view::npos;
}

bool is_of_watch_workload(const protocols::Operation& operation) {
  return operation.function == protocols::Function::other && !is_user_command(operation) &&
         (operation.name == "put" || operation.name == "del" || operation.name == "watch");
}

// Parses events [REVISION KEY VALUE] and progress notifications [REVISION].
bool take_events(std::string_view text, Outcome& outcome) {
  protocols::Value::List events;
  for (std::size_t begin = 0; (begin = text.find_first_not_of(kBetween)) != text.npos;) {
    const std::size_t end = text.find(']');
    if (text[begin] != '[' || end == text.npos) return false;
    std::vector<std::string> words;
    std::istringstream fields{std::string(text.substr(begin + 1, end - begin - 1))};
    for (std::string word; fields >> word;) words.push_back(word);
    text.remove_prefix(end + 1);
    if (words.empty()) continue;
    const auto numbers = parse_reported(words[0] + ' ' + words.back());
    if (!numbers || numbers->size() != 2 || numbers->front().values.size() != 1) return false;
    protocols::Value::List event = {numbers->front().values[0]};
    if (words.size() == 3) {
      const std::vector<std::int64_t>& value = numbers->back().values;
      event.insert(event.end(), {words[1], value.empty() ? protocols::Value() : value[0]});
    }
    if (event.size() != words.size()) return false;
    events.emplace_back(std::move(event));
  }
  outcome.result = std::move(events);
  return true;
}

// Parses the text after `ok`. Returns false if it is not a result of the operation.
bool take_result(const protocols::Operation& operation, checkers::Function function,
                 std::string_view text, Outcome& outcome) {
  const bool is_bare = text.find_first_not_of(kBetween) == std::string_view::npos;
  if (is_of_watch_workload(operation) && operation.name == "watch")
    return take_events(text, outcome);
  if (!sees_something(function) || is_bank_transfer(operation) || is_user_command(operation))
    return true;
  if (is_bare && (function == checkers::Function::acquire ||
                  operation.function == protocols::Function::send)) {
    return true;
  }
  if (operation.function == protocols::Function::poll) {
    return !is_bare && take_messages(std::string(text), outcome);
  }
  if (operation.function == protocols::Function::generate)
    return !is_bare && take_id(text, outcome);
  auto items = parse_reported(text);
  if (!items) return false;
  if (function == checkers::Function::read && !operation.parts.empty() && items->size() == 1) {
    const std::vector<std::int64_t> balances = std::move(items->front().values);  // as one list
    items->clear();
    for (const std::int64_t balance : balances) items->push_back({{balance}});
  }
  return take_reported(operation, std::move(*items), outcome);
}

// The arguments of operations of logs and banks, which the history does not show in full. Empty
// for other operations.
std::string own_arguments(const protocols::Operation& operation, checkers::Function function) {
  if (operation.function == protocols::Function::send ||
      operation.function == protocols::Function::poll) {
    return ' ' + operation.key + ' ' + std::to_string(operation.value);
  }
  std::string text;
  if (function == checkers::Function::txn) return text;
  for (const protocols::MicroOperation& part : operation.parts) text += ' ' + part.key;
  if (is_bank_transfer(operation)) text += ' ' + std::to_string(operation.parts.back().value);
  return text;
}

std::string clipped_response(std::string_view line) { return std::string(line.substr(0, 80)); }

}  // namespace

std::string line_token(const protocols::Value& value) {
  std::string token;
  if (const auto* list = value.get_if<protocols::Value::List>()) {
    for (const protocols::Value& each : *list)
      token += (token.empty() ? "" : ",") + line_token(each);
    return '[' + token + ']';
  }
  for (const char c : value.to_text()) token += c == ' ' ? "\\x20" : std::string(1, c);
  return token;
}

std::string request_line(checkers::HistoryBuilder& history, const checkers::Invocation& invocation,
                         const protocols::Operation& operation) {
  if (is_user_command(operation)) return operation.key;
  if (is_of_watch_workload(operation)) {
    return operation.name + ' ' + operation.key +
           (operation.name == "del" ? "" : ' ' + std::to_string(operation.value));
  }
  const checkers::ValuePool& values = history.values();
  std::string line(history.function_name(invocation.function));
  const std::string arguments = own_arguments(operation, invocation.function);
  if (!arguments.empty()) return line + arguments;
  const auto add = [&](checkers::Value value) {
    if (!value.is_nil()) line += ' ' + values.plain(value);
  };
  add(invocation.key);
  if (operation.has_text_values()) {
    if (!invocation.expected.is_nil()) line += ' ' + line_token(operation.any_expected());
    return line + ' ' + line_token(operation.any_value());
  }
  add(invocation.expected);
  if (!invocation.input.is_list()) {
    add(invocation.input);
    return line;
  }
  for (const checkers::Value part : values.elements_of(invocation.input)) {
    std::ranges::for_each(part.is_list() ? values.elements_of(part) : std::span(&part, 1), add);
  }
  return line;
}

Outcome parse_response(const protocols::Operation& operation, checkers::Function function,
                       std::string_view line, bool has_text_values) {
  Outcome outcome = Outcome::ok();
  std::string_view rest = line;
  if (const std::size_t at = rest.rfind(" @"); at != std::string_view::npos) {
    outcome.served_by = rest.substr(at + 2);
    rest = rest.substr(0, at);
  }
  const std::string_view word = rest.substr(0, rest.find_first_of(kBetween));
  rest.remove_prefix(word.size());
  if (word == "fail") {
    outcome.type = protocols::OutcomeType::fail;
    outcome.is_refusal = function == checkers::Function::cas || is_bank_transfer(operation);
    outcome.error = rest.substr(std::min(rest.find_first_not_of(kBetween), rest.size()));
    outcome.is_refusal |=
        operation.function == protocols::Function::acquire && outcome.error.empty();
    outcome.is_refusal |= is_failed_precondition(outcome);
    constexpr std::string_view kCompacted = "compacted ";
    if (is_of_watch_workload(operation) && outcome.error.starts_with(kCompacted)) {
      const auto oldest = parse_reported(std::string_view(outcome.error).substr(kCompacted.size()));
      outcome.is_refusal = oldest && take_reported(operation, *oldest, outcome);
    }
    return outcome;
  }
  if (word == "ok" && has_text_values && operation.function == protocols::Function::read) {
    if (const auto value = protocols::Value::parse(rest)) {
      Outcome read = Outcome::ok_with(*value);
      read.served_by = outcome.served_by;
      return read;
    }
  }
  if (word == "ok" && take_result(operation, function, rest, outcome)) return outcome;
  return Outcome::in_doubt(clipped_response(line));
}

bool is_bank_transfer(const protocols::Operation& operation) {
  return !operation.parts.empty() && operation.parts[0].function == protocols::MicroFunction::add;
}

bool is_read_only(const protocols::Operation& operation) {
  if (operation.function != protocols::Function::transaction) {
    return operation.function == protocols::Function::read ||
           operation.function == protocols::Function::poll;
  }
  return std::ranges::all_of(operation.parts, [](const protocols::MicroOperation& part) {
    return part.function == protocols::MicroFunction::read;
  });
}

Outcome failed_precondition(const std::string& reason) {
  return Outcome::refused(std::string(kPrecondition) + ": " + reason);
}

bool is_failed_precondition(const Outcome& outcome) {
  return outcome.error.starts_with(kPrecondition);
}

}  // namespace ordeal::tools
