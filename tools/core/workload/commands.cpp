#include "tools/core/workload/commands.hpp"

#include <algorithm>
#include <functional>
#include <stdexcept>

#include "tools/core/support/parse_integer.hpp"
#include "tools/core/support/text.hpp"
#include "tools/core/workload/key_chooser.hpp"
#include "tools/core/workload/workloads.hpp"

namespace ordeal::tools {
namespace {

constexpr std::string_view kCommandPrefix = "command ";  // Starts each key in Workload::mix.

struct CommandValues {
  std::map<std::string, std::int64_t> named;
  std::function<std::uint64_t(std::uint64_t count)> draw_below;
};

std::string command_placeholder(const std::string& name, const CommandValues& values) {
  if (values.named.contains(name)) return std::to_string(values.named.at(name));
  const std::size_t dots = name.find("..");
  std::uint64_t least = 0, greatest = 0;
  if (dots == std::string::npos || !parse_unsigned(name.substr(0, dots), least) ||
      !parse_unsigned(name.substr(dots + 2), greatest) || least > greatest ||
      greatest - least + 1 == 0) {
    throw std::invalid_argument('{' + name + '}');
  }
  return std::to_string(least + values.draw_below(greatest - least + 1));
}

// Replaces each placeholder by the result of `text_of(name)`.
std::string replace_placeholders(const std::string& pattern, const auto& text_of) {
  std::string line;
  for (std::size_t at = 0; at < pattern.size(); ++at) {
    const std::size_t end =
        pattern[at] != '{'
            ? std::string::npos
            : pattern.find_first_not_of("abcdefghijklmnopqrstuvwxyz_.0123456789", at + 1);
    const std::string name = end == std::string::npos ? "" : pattern.substr(at + 1, end - at - 1);
    const bool is_number = name.find_first_not_of("0123456789") == std::string::npos;
    if (is_number || pattern[end] != '}') {
      line += pattern[at];
      continue;
    }
    const bool is_escaped = line.ends_with('{') && pattern[end + 1] == '}';
    line += is_escaped ? name : text_of(name);
    at = end;
  }
  return line;
}

std::string expand_command(const std::string& pattern, const CommandValues& values) {
  return replace_placeholders(
      pattern, [&](const std::string& name) { return command_placeholder(name, values); });
}

bool is_decimal_digit(char c) { return c >= '0' && c <= '9'; }

// Returns the numbers that `line` has for the placeholders of `pattern`, or nullopt if it does not
// match.
std::optional<std::vector<std::string>> match_command(const std::string& pattern,
                                                      std::string_view line) {
  std::vector<std::string> numbers;
  for (const char c : replace_placeholders(pattern, [](const auto&) { return "\n"; })) {
    const auto end = c == '\n' ? std::ranges::find_if_not(line, is_decimal_digit)
                               : line.begin() + line.starts_with(c);
    if (end == line.begin()) return std::nullopt;
    if (c == '\n') numbers.emplace_back(line.begin(), end);
    line = {end, line.end()};
  }
  return line.empty() ? std::optional(numbers) : std::nullopt;
}

std::vector<std::string> numbered_words(std::string line) {
  std::ranges::replace_if(
      line, [](char c) { return !is_word_character(c, "_"); }, ' ');
  std::vector<std::string> words = split_at(line, ' ');
  std::erase_if(words,
                [](const auto& word) { return word.find_first_of("0123456789") == word.npos; });
  return words;
}

class UserCommands final : public Generator {
 public:
  UserCommands(const Workload& workload, std::size_t clients)
      : patterns_(user_commands(workload)), key_chooser_(workload), clients_(clients) {}

  protocols::Operation next(const RequestContext& context) override {
    sim::require(!patterns_.empty(), "the commands workload has commands");
    sim::Node& node = context.machine;
    const std::string& pattern = patterns_[node.draw_below("function", patterns_.size())];
    const CommandValues values{
        {{"key", static_cast<std::int64_t>(key_chooser_.draw(node)) + 1},
         {"value", unique_value(context.issued + 1, context.index, clients_)},
         {"client", static_cast<std::int64_t>(context.index) + 1}},
        [&node](std::uint64_t count) { return node.draw_below("range", count); }};
    protocols::Operation command = user_command(expand_command(pattern, values));
    command.pattern = pattern;
    return command;
  }

 private:
  std::vector<std::string> patterns_;
  KeyChooser key_chooser_;
  std::size_t clients_;
};

}  // namespace

protocols::Operation user_command(std::string line) {
  return {.function = protocols::Function::other, .key = std::move(line), .name = "command"};
}

bool is_user_command(const protocols::Operation& operation) {
  return operation.function == protocols::Function::other && operation.name == "command";
}

bool mentions_key_of(const std::string& line, const std::string& other) {
  const std::vector<std::string> keys = numbered_words(other);
  return !keys.empty() && std::ranges::contains(numbered_words(line), keys.front());
}

// The workload's pattern cannot serve as the key of a failure, because a shrunk run has none.
std::string shape_of_command(const std::string& command) {
  std::string shape;
  for (auto begin = command.begin(); begin != command.end();) {
    const auto end =
        std::find_if(begin, command.end(), [](char c) { return !is_word_character(c, "_"); });
    const char next = end == command.end() ? '\0' : *end;
    const std::string token(begin, end == begin ? end + 1 : end);
    const bool is_name = (next == '(' || (next == ' ' && begin == command.begin())) &&
                         token.size() >= 2 && token.find_first_of("0123456789") >= 2;
    for (std::size_t i = 0; i < token.size(); ++i) {
      if (is_name || !is_decimal_digit(token[i])) {
        shape += token[i];
      } else if (i == 0 || !is_decimal_digit(token[i - 1])) {
        shape += 'N';
      }
    }
    begin += std::ssize(token);
  }
  return shape;
}

std::string shape_of_pattern(const std::string& pattern) {
  return shape_of_command(replace_placeholders(pattern, [](const auto&) { return "1"; }));
}

std::vector<std::string> placeholders_of(const std::string& pattern) {
  std::vector<std::string> names;
  replace_placeholders(pattern, [&](const std::string& name) { return names.emplace_back(name); });
  return names;
}

std::optional<std::string> rewrite_command(const std::string& line, const std::string& from,
                                           const std::string& to) {
  const std::optional<std::vector<std::string>> numbers = match_command(from, line);
  if (!numbers) return std::nullopt;
  std::size_t index = 0;
  return replace_placeholders(to, [&](const auto&) { return numbers->at(index++); });
}

void add_user_command(Workload& workload, const std::string& pattern) {
  expand_command(pattern, {{{"key", 1}, {"value", 1}, {"client", 1}},
                           [](std::uint64_t count) { return count - 1; }});
  ++workload.mix[std::string(kCommandPrefix) + pattern];
}

std::vector<std::string> user_commands(const Workload& workload) {
  std::vector<std::string> patterns;
  for (const auto& [name, count] : workload.mix) {
    if (!name.starts_with(kCommandPrefix)) continue;
    patterns.insert(patterns.end(), static_cast<std::size_t>(count),
                    name.substr(kCommandPrefix.size()));
  }
  return patterns;
}

WorkloadSpec commands_workload() {
  return {.name = "commands",
          .about = "sends the scenario's own commands to unmodified servers",
          .records = "command",
          .functions = {protocols::Function::other},
          .numbers = {key_count_parameter(3)},
          .mix = {{"command", 100}},
          .make = &make_generator<UserCommands>};
}

}  // namespace ordeal::tools
