// Parses `operator` steps, which run an administrative command with protocol-specific arguments.

#include <algorithm>

#include "tools/scenario/codes.hpp"
#include "tools/scenario/reading.hpp"
#include "tools/scenario/values.hpp"

namespace ordeal::tools {
namespace {

using protocols::CommandArgSpec;
using protocols::CommandSpec;
using Words = std::vector<std::string>;

// Returns the command's descriptor, or null after reporting that the protocol has no such command.
const CommandSpec* find_row(ParseContext& reading, const Value& name) {
  Words commands;
  for (const CommandSpec& row : reading.spec->commands) {
    commands.push_back(row.name);
    if (row.name == name.text) return &row;
  }
  report_unknown(reading.document, codes::kNoSuchCommand, name.place,
                 reading.spec->name + " has no command", name.text, commands,
                 commands.empty() ? "it has no commands at all" : "commands: " + listed(commands));
  return nullptr;
}

std::optional<std::string> read_word(ParseContext& reading, const Value& value,
                                     const CommandArgSpec& word) {
  if (word.kind == "node") return read_machine(reading, value, false);
  if (word.kind.find('|') != std::string::npos) {
    return read_choice(reading.document, value, "\"" + word.name + "\"", choices_of(word.kind));
  }
  return read_text(reading.document, value, "\"" + word.name + "\" of a command");
}

// Copies the arguments of a command that declares none, checking only that they are scalars.
bool read_unlisted_words(Document& document, const Value& item, protocols::Command& command) {
  bool is_good = true;
  for (std::size_t i = 0; i < item.keys.size(); ++i) {
    const std::string& word = item.keys[i].text;
    if (word == "operator" || word == "await" || word == "result") continue;
    is_good = is_word(document, item.items[i], "\"" + word + "\" of a command") && is_good;
    command.words[word] = item.items[i].text;
  }
  return is_good;
}

bool read_listed_words(ParseContext& reading, const Value& item, const CommandSpec& row,
                       protocols::Command& command) {
  Words known = {"operator"};
  for (const CommandArgSpec& word : row.words) known.push_back(word.name);
  known.insert(known.end(), {"await", "result"});
  const std::size_t errors = reading.document.error_count();
  const Fields fields(reading.document, item, "the command " + row.name, known);
  for (const CommandArgSpec& word : row.words) {
    const Value* value =
        word.is_needed ? fields.need(word.name, row.example) : fields.find(word.name);
    if (value == nullptr) continue;
    if (const auto text = read_word(reading, *value, word)) command.words[word.name] = *text;
  }
  return reading.document.error_count() == errors;
}

}  // namespace

bool read_command(ParseContext& reading, const Value& item, Step& step) {
  Document& document = reading.document;
  const Value& name = *item.find("operator");
  if (!is_word(document, name, "a command")) return false;
  step.command.name = name.text;
  const CommandSpec* row = reading.spec == nullptr ? nullptr : find_row(reading, name);
  bool is_good = reading.spec == nullptr || row != nullptr;
  if (row == nullptr || row->words.empty()) {
    is_good = read_unlisted_words(document, item, step.command) && is_good;
  } else {
    is_good = read_listed_words(reading, item, *row, step.command);
  }
  if (const Value* await = item.find("await")) {
    const auto flag = read_flag(document, *await, "\"await\"");
    step.is_awaited = flag.value_or(true);
    is_good = is_good && flag.has_value();
  }
  const Value* result = item.find("result");
  if (result != nullptr && !step.is_awaited) {
    document.error(codes::kNotInTurn, result->place, "the result of a command that is not awaited",
                   "it belongs to the step that awaits it: {await: operator, result: fail}");
    return false;
  }
  return read_command_result(reading, result, step) && is_good;
}

bool read_command_result(ParseContext& reading, const Value* value, Step& step) {
  if (value == nullptr) return true;
  const auto result = read_result(reading.document, *value, false);
  if (!result) return false;
  step.result = *result;
  if (!result->seen && result->ending != protocols::Ending::info) return true;
  reading.document.error(codes::kBadResult, value->place, "this is not a valid command result",
                         "ok, fail or any; a specific error: {fail: REASON}");
  return false;
}

}  // namespace ordeal::tools
