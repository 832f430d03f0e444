// Declares the keys of each kind of step, except the faults. step_fields_hash() in step.cpp must
// cover every value that a key prints, or an edited step keeps its old text and trace digest.
#include <algorithm>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"

namespace ordeal::tools {
namespace {

// Returns the key that identifies the kind of `step`.
KeySpec keyword_key(const Step& step, Codec codec) {
  const StepSpec& spec = step_table()[static_cast<std::size_t>(step.kind)];
  return key(spec.keyword, std::move(codec), spec.about);
}

// Reports an error unless a workload of the protocol supports `operation`.
void check_is_served(const Input& in, const protocols::Operation& operation) {
  const protocols::ProtocolSpec* spec = in.context.spec;
  if (spec == nullptr || !in.context.nodes_are_known) return;
  const bool is_transaction = operation.function == protocols::Function::transaction;
  const std::string token =
      is_transaction ? "transaction" : std::string(protocols::function_spec(operation).name);
  const bool is_supported =
      std::ranges::any_of(spec->clients.workloads, [&](const std::string& kind) {
        const WorkloadSpec* workload = find_workload(kind);
        return workload != nullptr &&
               (is_transaction ? !workload->parts.empty() : issues_operation(*workload, operation));
      });
  if (is_supported && !contains(spec->clients.unsupported_functions, token)) return;
  const Workload& chosen = in.context.scenario.workload;
  if (chosen.kind == kRequestWorkload && chosen.mix.contains(token)) return;
  in.error(codes::kUnsupportedOperation,
           spec->name + " serves no " + token + ": none of its workloads uses that operation",
           spec->clients.workloads.empty()
               ? "it has no clients"
               : "it serves the workloads " + comma_list(spec->clients.workloads));
}

Codec operation_codec(protocols::Operation& operation) {
  const auto read = [&operation](const Input& in) {
    const auto parsed = read_operation(in.document, in.value);
    if (parsed) check_is_served(in, operation = *parsed);
  };
  return as::any_of({Form::text, as::list(Form::text)}).with(read, [&operation] {
    return script_operation_text(operation);
  });
}

Codec step_client_codec(Step& step) {
  const auto read = [&step](const Input& in) {
    if (!require_scalar(in.document, in.value, "a client")) return;
    step.client = in.value.text;
    if (step.kind == StepKind::await && step.client == kOperator) return;
    const Strings clients = in.context.client_names();
    if (contains(clients, step.client)) return;
    in.error(codes::kNoSuchNode, "there is no client \"" + step.client + '"',
             clients.empty() ? "clients: {count: 1}" : "clients: " + comma_list(clients));
  };
  return {Form::text, read, [&step] { return step.client; }};
}

bool awaits_command(const Step& step) {
  return step.kind == StepKind::operate ||
         (step.kind == StepKind::await && step.client == kOperator);
}

void read_step_result(const Input& in, Step& step) {
  if (!step.is_awaited) {
    return in.error(codes::kAwaitMismatch, "the result of a command that is not awaited",
                    "it belongs to the step that awaits it: {await: operator, result: fail}");
  }
  const bool is_transaction = step.operation.function == protocols::Function::transaction;
  step.result = read_result(in.document, in.value, is_transaction).value_or(ExpectedResult{});
  const bool is_info = step.result.type == protocols::OutcomeType::info;
  if (!awaits_command(step) || (!step.result.value && !is_info)) return;
  in.error(codes::kBadResult, "this is not a valid command result",
           "ok, fail or any; a specific error: {fail: REASON}");
}

KeySpec step_result_key(Step& step) {
  const auto print = [&step] {
    const std::string text = result_text(step.result);
    return awaits_command(step) && text == "ok" ? "" : text;
  };
  return key("result",
             {Form::result, [&step](const Input& in) { read_step_result(in, step); }, print},
             "the expected result: ok, fail, info, any, a value, or {fail: REASON}");
}

KeySet operation_step_keys(Step& step) {
  const auto is_in_time = [&step](const Input& in) {
    check_step_is_in_time(in.context, in.value, "this step begins after ",
                          step.at->time_since_epoch());
  };
  KeySet keys = {
      keyword_key(step, operation_codec(step.operation)),
      key("at", as::duration(step.at), "the earliest time of this step").then(is_in_time),
      key("client", step_client_codec(step), "the client").by_default("c1"),
      key("through", as::node(step.operation.through, false),
          "the node to which the client sends the request")};
  if (step.kind == StepKind::perform) keys.add(step_result_key(step));
  keys.set_print_order({"at", "perform", "begin"});
  return keys;
}

// Returns the keys of all events. They begin in the order of UntilKind.
KeySet until_keys(Step& step) {
  auto& [type, from, to] = step.message;
  KeySet keys = event_keys({type, from, to, step.name, step.node, false});
  keys.add(
      key("nth", as::position(step.nth, false), "the occurrence of the event, counting from now"));
  return keys;
}

// Returns the keys for the event `step.until`.
KeySet until_event_keys(Step& step) {
  const KeySet all = until_keys(step);
  const std::string& event = all.keys()[static_cast<std::size_t>(step.until)].name;
  if (step.until == UntilKind::role) return all.only({event, "node"});
  if (step.until == UntilKind::failpoint) return all.only({event, "node", "nth"});
  return all.only({event, "from", "to", "nth"});
}

Codec until_codec(Step& step) {
  const auto read = [&step](const Input& in) {
    const KeySet all = until_keys(step);
    for (std::size_t i = 0; i <= static_cast<std::size_t>(UntilKind::role); ++i) {
      const std::string& event = all.keys()[i].name;
      if (in.value.find(event) == nullptr) continue;
      step.until = static_cast<UntilKind>(i);
      Fields(in.document, in.value, "the step until " + event, until_event_keys(step))
          .read(in.context);
      return;
    }
    Fields(in.document, in.value, "the step until", all)
        .require("held", "{until: {held: Prepare, from: n1, to: n2}}");
  };
  return as::map(step, until_keys).with(read, [&step] { return until_event_keys(step).flow(); });
}

KeySet deliver_keys(Step& step) {
  KeySet keys = {keyword_key(step, as::reference(step.message.type, read_message_type))};
  keys.add_all(until_keys(step).only({"from", "to"}));
  keys.add(key("nth", as::position(step.nth, true),
               "the position among the matching held messages, or all"));
  return keys;
}

std::optional<std::string> read_earlier_fault(ParseContext& context, const Value& value) {
  if (!require_scalar(context.document, value, "the id of a fault")) return std::nullopt;
  Strings ids = fault_ids(context.scenario);
  if (contains(ids, value.text)) return value.text;
  // The message lists the steps first.
  std::rotate(ids.begin(), ids.begin() + std::ssize(context.scenario.faults), ids.end());
  report_unknown(
      context.document, codes::kNoSuchFault, value.location, "there is no fault", value.text, ids,
      ids.empty() ? "no step before this one is a fault" : "faults so far: " + comma_list(ids));
  return std::nullopt;
}

KeySpec command_argument_key(const protocols::CommandArgSpec& argument, const std::string& example,
                             std::string& value) {
  const Strings choices = choices_of(argument.kind);
  Codec codec = choices.size() > 1        ? as::choice(value, choices)
                : argument.kind == "node" ? as::node(value, false)
                                          : as::text(value);
  return key(argument.name, as::quoted(std::move(codec)),
             "an argument of the command; for example " + example)
      .called(choices.size() > 1 ? "" : '"' + argument.name + "\" of a command")
      .required(example, argument.is_required);
}

}  // namespace

void check_step_is_in_time(ParseContext& context, const Value& value, const std::string& subject,
                           sim::Duration time) {
  const sim::Duration run = context.scenario.run_time;
  if (time < run) return;
  context.document.error(
      codes::kAfterTheEnd, value.location,
      subject + sim::duration_text(time) + ", and the run ends after " + sim::duration_text(run),
      "time: {run: " + sim::duration_text(2 * time) + "}");
}

KeySet command_keys(Step& step, const protocols::CommandSpec& spec) {
  KeySet keys = {keyword_key(step, as::text(step.command.name))};
  for (const protocols::CommandArgSpec& argument : spec.args) {
    keys.add(command_argument_key(argument, spec.example, step.command.args[argument.name]));
  }
  keys.add(key("await", as::boolean(step.is_awaited), "whether the script waits for the command"));
  keys.add(step_result_key(step));
  return keys;
}

KeySet step_keys(Step& step) {
  switch (step.kind) {
    case StepKind::perform:
    case StepKind::begin:
      return operation_step_keys(step);
    case StepKind::await:
      return {keyword_key(step, step_client_codec(step)), step_result_key(step)};
    case StepKind::deliver:
      return deliver_keys(step);
    case StepKind::until:
      return {keyword_key(step, until_codec(step))};
    case StepKind::wait:
      return {keyword_key(step, as::duration(step.duration, sim::Duration{1}))};
    case StepKind::end:
      return {keyword_key(step, as::reference(step.name, read_earlier_fault))};
    default:  // A command, with the arguments that it has.
      protocols::CommandSpec spec;
      for (const auto& argument : step.command.args) spec.args.push_back({argument.first});
      return command_keys(step, spec);
  }
}

}  // namespace ordeal::tools
