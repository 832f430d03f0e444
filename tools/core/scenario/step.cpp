#include "tools/core/scenario/step.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "sim/core/described.hpp"
#include "sim/faults/registry.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/support/text.hpp"
#include "tools/core/workload/commands.hpp"

namespace ordeal::tools {
namespace {

using protocols::Function;
using protocols::MicroFunction;
using protocols::MicroOperation;
using protocols::Operation;
using protocols::Outcome;
using protocols::OutcomeType;

constexpr std::array kSteps = {
    StepSpec{
        "perform",
        "a client performs an operation and waits for the result, which must be ok or as specified",
        "perform: write x = 1, client: c1, through: n1, result: ok"},
    StepSpec{
        "begin",
        "a client starts an operation once its previous one completes; the script does not wait",
        "at: 300ms, begin: [read x, append y 2], client: c2"},
    StepSpec{"await", "waits for a client's operation or the operator's command to complete",
             "await: c2, result: [[1], nil]"},
    StepSpec{"deliver",
             "waits for a matching held message (see hold) and delivers the nth, or all; completes "
             "when the receiver starts handling it",
             "deliver: Prepare, from: n1, to: n2, nth: 1"},
    StepSpec{"until",
             "waits until a message is sent, held or delivered, a failpoint is reached, or a role "
             "is taken, for the nth time from now",
             "until: {delivered: Prepare, from: n1, to: n2, nth: 2}"},
    StepSpec{"wait", "waits for the given duration", "wait: 100ms"},
    StepSpec{
        "end",
        "ends an active fault: heals links, restarts or resumes nodes, or releases held messages",
        "end: s2"},
    StepSpec{"operator",
             "runs a protocol-specific operator command and waits until it succeeds, or fails as "
             "specified",
             "operator: delete, key: x, through: n1, await: true, result: ok"},
};

std::string part_text(const MicroOperation& part) {
  const std::string text = boost::describe::enum_to_string(part.function, "") + (' ' + part.key);
  if (part.function == MicroFunction::read) return text;
  return text + (part.function == MicroFunction::write ? " = " : " ") + std::to_string(part.value);
}

// Returns `text` as a YAML scalar. Single quotes are used if necessary, because they leave the
// double quotes of strings readable.
std::string scalar_with_strings(const std::string& text) {
  if (has_only_word_characters(text, " \"=>_-./")) return text;
  std::string quoted = "'";
  for (const char c : text) quoted.append(c == '\'' ? 2 : 1, c);
  return quoted + '\'';
}

protocols::Value integer_list(const std::vector<std::int64_t>& numbers) {
  return protocols::Value::List(numbers.begin(), numbers.end());
}

std::string fault_step_keys_text(const sim::PlannedFault& fault, std::string_view duration_key) {
  return (fault_fields_text(*fault.fault, fault.lasts, duration_key) + ", id: " + fault.id)
      .substr(2);
}

// Hashes all that the text of a step other than a fault depends on. The structured bindings fail to
// compile if one of the structures gets a new field.
std::uint64_t step_fields_hash(const Step& step) {
  const auto& [kind, location, at, client, operation, result, until, message, name, node, nth,
               duration, fault, command, is_awaited, cached_text, cached_fields_hash] = step;
  const auto& [type, from, to] = message;
  const auto& [command_name, arguments] = command;
  sim::Hasher hasher;
  const auto add = [&hasher](const auto&... fields) { (sim::add_to_hash(hasher, fields), ...); };
  add(kind, at ? at->time_since_epoch().count() : -1, client, script_operation_text(operation),
      operation.through, result_text(result), until, type, from, to, name, node, nth, duration,
      command_name, arguments, is_awaited);
  return hasher.finish();
}

}  // namespace

std::string SourceLocation::text() const {
  return file + ':' + std::to_string(line) + ':' + std::to_string(column);
}

std::span<const StepSpec> step_table() { return kSteps; }

std::string result_text(const ExpectedResult& result) {
  if (result.is_any) return "any";
  for (const std::string keyword : {"ok", "fail", "info", "any"}) {
    if (result.value == '"' + keyword + '"') return "{ok: " + *result.value + "}";
  }
  if (result.type == OutcomeType::ok) return result.value.value_or("ok");
  const std::string ending = result.type == OutcomeType::fail ? "fail" : "info";
  return result.error ? "{" + ending + ": " + yaml_quoted(*result.error) + "}" : ending;
}

std::string comparable_text(const protocols::Value& value) {
  const auto* list = value.get_if<protocols::Value::List>();
  if (list != nullptr && list->empty()) return "nil";
  const bool is_single = list != nullptr && list->size() == 1 &&
                         list->front().get_if<protocols::Value::List>() == nullptr;
  return (is_single ? list->front() : value).to_text();
}

std::string observed_value_text(const Operation& operation, const Outcome& outcome) {
  if (!outcome.result.is_nil()) return comparable_text(outcome.result);
  protocols::Value::List parts;
  if (operation.function == Function::transaction) {
    for (std::size_t i = 0; i < operation.parts.size(); ++i) {
      if (operation.parts[i].function != MicroFunction::read) continue;
      const bool is_seen = i < outcome.parts.size() && !outcome.parts[i].empty();
      parts.push_back(is_seen ? integer_list(outcome.parts[i]) : protocols::Value());
    }
    return protocols::Value(std::move(parts)).to_text();
  }
  if (!protocols::function_spec(operation).returns) return "ok";
  if (operation.function == Function::poll) {
    for (const auto& message : outcome.parts) parts.push_back(integer_list(message));
    return comparable_text(std::move(parts));
  }
  if (outcome.value && outcome.values.size() <= 1) return std::to_string(*outcome.value);
  return comparable_text(integer_list(outcome.values));
}

bool matches_expected(const ExpectedResult& expected, const Operation& operation,
                      const Outcome& outcome) {
  if (expected.is_any) return true;
  if (expected.type != outcome.type) return false;
  if (expected.error && *expected.error != outcome.error) return false;
  return !expected.value || *expected.value == observed_value_text(operation, outcome);
}

std::string script_operation_text(const Operation& operation) {
  if (is_user_command(operation)) return yaml_quoted(protocols::operation_text(operation));
  if (operation.has_text_values()) return scalar_with_strings(protocols::operation_text(operation));
  if (operation.function != Function::transaction) return protocols::operation_text(operation);
  Strings parts;
  for (const MicroOperation& part : operation.parts) parts.push_back(part_text(part));
  return '[' + joined(parts, ", ") + ']';
}

std::string step_keys_text(const Step& step) {
  if (step.kind == StepKind::fault) return fault_step_keys_text(step.fault, "for");
  return step_keys(for_printing(step)).text();
}

std::string step_text(const Step& step) {
  const bool is_cached =
      step.kind != StepKind::fault && step.cached_fields_hash == step_fields_hash(step);
  return is_cached ? step.cached_text : '{' + step_keys_text(step) + '}';
}

void cache_step_text(Step& step) {
  if (step.kind == StepKind::fault) return;
  step.cached_text = step_text(step);
  step.cached_fields_hash = step_fields_hash(step);
}

std::string hashed_step_text(const Step& step) {
  const sim::FaultSpec* spec =
      step.kind == StepKind::fault ? sim::find_fault(step.fault.fault->kind()) : nullptr;
  if (spec == nullptr || spec->duration_alias.empty()) return step_text(step);
  return '{' + fault_step_keys_text(step.fault, spec->duration_alias) + '}';
}

}  // namespace ordeal::tools
