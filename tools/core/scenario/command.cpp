// Parses `operator` steps, which run an administrative command with protocol-specific arguments.

#include <algorithm>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/values.hpp"

namespace ordeal::tools {
namespace {

using protocols::CommandArgSpec;
using protocols::CommandSpec;
using Strings = std::vector<std::string>;

// Returns the command's descriptor, or null after reporting that the protocol has no such command.
const CommandSpec* find_row(ParseContext& context, const Value& name) {
  Strings commands;
  for (const CommandSpec& row : context.spec->admin.commands) {
    commands.push_back(row.name);
    if (row.name == name.text) return &row;
  }
  report_unknown(
      context.document, codes::kNoSuchCommand, name.location,
      context.spec->name + " has no command", name.text, commands,
      commands.empty() ? "it has no commands at all" : "commands: " + comma_list(commands));
  return nullptr;
}

std::optional<std::string> read_argument(ParseContext& context, const Value& value,
                                         const CommandArgSpec& token) {
  if (token.kind == "node") return read_node_name(context, value, false);
  if (token.kind.find('|') != std::string::npos) {
    return read_choice(context.document, value, "\"" + token.name + "\"", choices_of(token.kind));
  }
  return read_text(context.document, value, "\"" + token.name + "\" of a command");
}

// Copies the arguments of a command that declares none, checking only that they are scalars.
bool read_undeclared_arguments(Document& document, const Value& item, protocols::Command& command) {
  const KeySet common = ScenarioKeys::step("operator");
  bool is_valid = true;
  for (std::size_t i = 0; i < item.keys.size(); ++i) {
    const std::string& token = item.keys[i].text;
    if (common.find(token) != nullptr) continue;
    is_valid =
        require_scalar(document, item.items[i], "\"" + token + "\" of a command") && is_valid;
    command.args[token] = item.items[i].text;
  }
  return is_valid;
}

bool read_declared_arguments(ParseContext& context, const Value& item, const CommandSpec& row,
                             protocols::Command& command) {
  const std::size_t errors = context.document.error_count();
  const Fields fields(context.document, item, "the command " + row.name,
                      ScenarioKeys::command(row));
  for (const CommandArgSpec& token : row.args) {
    const Value* value =
        token.is_required ? fields.require(token.name, row.example) : fields.find(token.name);
    if (value == nullptr) continue;
    if (const auto text = read_argument(context, *value, token)) command.args[token.name] = *text;
  }
  return context.document.error_count() == errors;
}

}  // namespace

bool read_command(ParseContext& context, const Value& item, Step& step) {
  Document& document = context.document;
  const Value& name = *item.find("operator");
  if (!require_scalar(document, name, "a command")) return false;
  step.command.name = name.text;
  const CommandSpec* row = context.spec == nullptr ? nullptr : find_row(context, name);
  bool is_valid = context.spec == nullptr || row != nullptr;
  if (row == nullptr || row->args.empty()) {
    is_valid = read_undeclared_arguments(document, item, step.command) && is_valid;
  } else {
    is_valid = read_declared_arguments(context, item, *row, step.command);
  }
  if (const Value* await = item.find("await")) {
    const auto flag = read_bool(document, *await, "\"await\"");
    step.is_awaited = flag.value_or(true);
    is_valid = is_valid && flag.has_value();
  }
  const Value* result = item.find("result");
  if (result != nullptr && !step.is_awaited) {
    document.error(codes::kAwaitMismatch, result->location,
                   "the result of a command that is not awaited",
                   "it belongs to the step that awaits it: {await: operator, result: fail}");
    return false;
  }
  return read_command_result(context, result, step) && is_valid;
}

bool read_command_result(ParseContext& context, const Value* value, Step& step) {
  if (value == nullptr) return true;
  const auto result = read_result(context.document, *value, false);
  if (!result) return false;
  step.result = *result;
  if (!result->value && result->type != protocols::OutcomeType::info) return true;
  context.document.error(codes::kBadResult, value->location, "this is not a valid command result",
                         "ok, fail or any; a specific error: {fail: REASON}");
  return false;
}

}  // namespace ordeal::tools
