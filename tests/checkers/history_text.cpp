#include "tests/checkers/history_text.hpp"

#include <sstream>
#include <utility>
#include <vector>

#include "tests/checkers/timed_events.hpp"

namespace ordeal::checkers::testing {
namespace {

Value value_of(const std::string& token) {
  return token == "nil" ? Value::nil() : Value::integer(std::stoll(token));
}

void parse_line(const std::string& line, HistoryBuilder& builder, std::vector<Event>& events) {
  std::istringstream tokens(line);
  std::string process;
  std::string function;
  std::string from;
  std::string to;
  std::string outcome;
  if (!(tokens >> process >> function)) return;
  Invocation invocation;
  CompletionEvent conclusion;
  const auto colon = function.find(':');
  invocation.key =
      builder.values().string(colon == std::string::npos ? "x" : function.substr(colon + 1));
  invocation.function = builder.function(function.substr(0, colon));
  invocation.process = conclusion.process = Value::integer(std::stoll(process));
  std::string token;
  tokens >> token;
  const bool takes =
      invocation.function == Function::dequeue || invocation.function == Function::pop;
  if (invocation.function == Function::read || takes) {
    conclusion.output = value_of(token);
  } else if (invocation.function == Function::cas) {
    invocation.expected = value_of(token);
    tokens >> token;
    invocation.input = value_of(token);
  } else {
    invocation.input = value_of(token);
  }
  tokens >> from >> to >> outcome;
  invocation.time_ns = std::stoll(from) * kSecond;
  events.push_back({invocation.time_ns, true, invocation, {}});
  if (to == "-") return;
  conclusion.time_ns = std::stoll(to) * kSecond;
  if (outcome == "fail") conclusion.completion = Completion::fail;
  if (outcome == "info") conclusion.completion = Completion::info;
  if (!outcome.empty() && outcome != "ok") conclusion.output = Value::nil();
  events.push_back({conclusion.time_ns, false, {}, conclusion});
}

}  // namespace

History history_of(const std::string& text) {
  HistoryBuilder builder;
  std::vector<Event> events;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) parse_line(line, builder, events);
  return history_of_events(builder, std::move(events));
}

}  // namespace ordeal::checkers::testing
