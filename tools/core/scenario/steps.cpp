// Parses the script, and checks the order of its steps. step_keys.cpp declares their keys.
#include <algorithm>
#include <map>

#include "sim/faults/registry.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/support/suggest.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Returns the keyword that gives the step's kind, or an empty string after reporting that there is
// none or several.
std::string keyword_of(Document& document, const Value& item) {
  // A command's protocol-specific arguments may have the same names as step keywords.
  if (item.find("operator") != nullptr) return "operator";
  Strings tokens;
  for (const StepSpec& spec : step_table()) tokens.emplace_back(spec.keyword);
  for (const sim::FaultSpec& spec : sim::fault_table()) tokens.emplace_back(spec.kind);
  const std::vector<const Key*> found = item.keys_among(tokens);
  if (found.size() == 1) return found[0]->text;
  if (found.size() > 1) {
    document.error(codes::kExclusiveKeys, found[1]->location,
                   "a step cannot be both " + found[0]->text + " and " + found[1]->text,
                   "write two steps");
    return "";
  }
  const std::string help = "a step has one of: " + comma_list(tokens);
  if (item.keys.empty()) {
    document.error(codes::kMissingKey, item.location, "this step has no action", help);
    return "";
  }
  const auto misspelt = std::find_if(item.keys.begin(), item.keys.end(), [&](const Key& key) {
    return !synonym_or_nearest(key.text, tokens).empty();
  });
  const Key& key = misspelt != item.keys.end() ? *misspelt : item.keys.front();
  report_unknown(document, codes::kUnknownKey, key.location, "unknown key", key.text, tokens, help);
  return "";
}

// Returns the command `name`, or null after reporting that the protocol has none of that name.
const protocols::CommandSpec* find_operator_command(ParseContext& context, const Value& name) {
  const Strings commands = spec_names(context.spec->admin.commands);
  for (const protocols::CommandSpec& command : context.spec->admin.commands) {
    if (command.name == name.text) return &command;
  }
  report_unknown(
      context.document, codes::kNoSuchCommand, name.location,
      context.spec->name + " has no command", name.text, commands,
      commands.empty() ? "it has no commands at all" : "commands: " + comma_list(commands));
  return nullptr;
}

void read_command(ParseContext& context, const Value& item, Step& step) {
  const Value& name = *item.find("operator");
  if (!require_scalar(context.document, name, "a command")) return;
  const protocols::CommandSpec* spec =
      context.spec ? find_operator_command(context, name) : nullptr;
  const bool has_declared_arguments = spec != nullptr && !spec->args.empty();
  const KeySet common = step_keys(step);
  for (const Key& given : item.keys) {  // Without a declaration, any other key is an argument.
    if (!has_declared_arguments && !common.find(given.text)) step.command.args[given.text] = "";
  }
  Fields(context.document, item, "the command " + name.text,
         has_declared_arguments ? command_keys(step, *spec) : step_keys(step))
      .read(context);
  std::erase_if(step.command.args, [](const auto& argument) { return argument.second.empty(); });
}

class StepReader {
 public:
  explicit StepReader(ParseContext& context) : context_(context), document_(context.document) {}

  void read(const Value& item, std::size_t position) {
    const std::string keyword = keyword_of(document_, item);
    if (keyword.empty()) return;
    const auto spec = std::ranges::find(step_table(), keyword, &StepSpec::keyword);
    Step step;
    step.kind = static_cast<StepKind>(spec - step_table().begin());
    step.location = document_.source_location(item.location);
    if (step.kind == StepKind::fault) {
      const auto fault = read_fault_step(context_, item, keyword, position);
      if (!fault) return;
      step.fault = *fault;
    } else if (step.kind == StepKind::operate) {
      read_command(context_, item, step);
      if (!step.is_awaited) pending_[std::string(kOperator)] = {};
    } else {
      read_keys(Fields(document_, item, "the step " + keyword, step_keys(step)), step);
    }
    if (document_.error_count() == 0) cache_step_text(step);
    context_.scenario.steps.push_back(std::move(step));
  }

 private:
  void read_keys(const Fields& fields, Step& step) {
    if (step.kind == StepKind::await) return read_await(fields, step);
    fields.read(context_);
    if (step.kind == StepKind::wait) {
      waited_ += step.duration;
      check_step_is_in_time(context_, *fields.find("wait"), "so far the steps wait for ", waited_);
    }
    if (step.kind != StepKind::perform && step.kind != StepKind::begin) return;
    if (fields.find("client") == nullptr && context_.scenario.clients.count == 0) {
      document_.error(codes::kNoSuchNode, fields.location(), "this scenario has no clients",
                      "clients: {count: 1}");
    }
    if (step.client.empty()) step.client = kFirstClient;
    pending_.erase(step.client);
    if (step.kind == StepKind::begin) pending_[step.client] = step.operation;
  }

  void read_await(const Fields& fields, Step& step) {
    if (!fields.read(context_, "await")) return;
    const auto pending = pending_.find(step.client);
    if (pending == pending_.end()) {
      document_.error(codes::kAwaitMismatch, fields.find("await")->location,
                      step.client + " has no pending operation to await",
                      step.client == kOperator
                          ? "for example {operator: snapshot, await: false}"
                          : "for example {begin: read x, client: " + step.client + "}");
      return;
    }
    step.operation = pending->second;  // It determines the syntax of `result`, but is not kept.
    fields.read(context_);
    step.operation = {};
    pending_.erase(pending);
  }

  ParseContext& context_;
  Document& document_;
  std::map<std::string, protocols::Operation> pending_;  // The operations to await, by client.
  sim::Duration waited_{};                               // The sum of the `wait` steps so far.
};

// Disables generated operations in a scripted scenario, unless the workload specifies `rate`,
// `arrivals`, `operations`, `mix` or `commands`.
void disable_generated_operations(ParseContext& context) {
  const Value* workload = context.document.root().find("workload");
  const auto is_given = [&](const char* key) {
    return workload != nullptr && workload->is_map() && workload->find(key) != nullptr;
  };
  if (context.scenario.workload.arrivals) return;
  if (is_given("rate") || is_given("operations") || is_given("mix") || is_given("commands")) return;
  context.scenario.workload.operations_max = 0;
  if (!is_given("final_reads")) context.scenario.workload.final_reads = FinalReads::none;
}

void read_steps(const Input& in) {
  ParseContext& context = in.context;
  const bool is_empty = !in.value.is_scalar() && !in.value.is_map();
  const auto items =
      list_items(in.document, in.value, is_empty ? "\"steps\" is empty" : "\"steps\" is a list",
                 "for example - {perform: write x = 1, client: c1}");
  if (items.empty()) return;
  StepReader reader(context);
  for (std::size_t i = 0; i < items.size(); ++i) {
    if (items[i].is_map()) {
      reader.read(items[i], i + 1);
    } else if (!items[i].is_reported) {
      in.of_part(items[i]).error(codes::kWrongShape, "a step is a map of keys",
                                 "for example {perform: write x = 1, client: c1}");
    }
  }
  disable_generated_operations(context);
  const bool are_all = context.scenario.workload.is_script_only();
  if (are_all && context.scenario.clients.count > 0) choose_workload_for_steps(context);
}

}  // namespace

Codec steps_codec(Scenario& scenario) {
  return as::list(Form::step).with(read_steps, [&scenario] {
    Strings lines;
    for (const Step& step : scenario.steps) lines.push_back(step_text(step));
    return block_list(lines);
  });
}

}  // namespace ordeal::tools
