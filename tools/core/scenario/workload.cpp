#include <algorithm>
#include <stdexcept>
#include <utility>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/sample.hpp"
#include "tools/core/scenario/text_values.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/workload/commands.hpp"

namespace ordeal::tools {
namespace {

using Strings = std::vector<std::string>;

bool is_unserved(const ParseContext& context, const std::string& part) {
  if (context.spec == nullptr) return false;
  const Strings& unsupported = context.spec->clients.unsupported_functions;
  return std::find(unsupported.begin(), unsupported.end(), part) != unsupported.end();
}

// Returns the workload with its defaults. If the protocol does not support an operation, its share
// of the mix goes to the preceding operation.
Workload make_default_workload(const ParseContext& context, const WorkloadSpec& row) {
  Workload workload = Workload::with_defaults(row.name);
  std::string before;
  for (const MixSpec& part : row.mix) {
    const std::string name(part.name);
    if (!is_unserved(context, name)) {
      before = name;
    } else if (!before.empty()) {
      workload.mix[before] += std::exchange(workload.mix[name], 0);
    }
  }
  return workload;
}

void read_mix(ParseContext& context, const WorkloadSpec& row, const Value& value) {
  Document& document = context.document;
  const KeySet known = ScenarioKeys::mix(row);
  const Fields fields(document, value, "\"mix\"", known);
  if (!fields.is_map()) return;
  int sum = 0;
  bool is_valid = true;
  for (const std::string& name : known.names()) {
    int& percent = context.scenario.workload.mix[name];
    percent = 0;
    const Value* given = fields.find(name);
    if (given == nullptr) continue;
    const std::optional<int> read = read_percent(document, *given);
    is_valid = is_valid && read.has_value();
    percent = read.value_or(0);
    sum += percent;
    if (percent == 0 || !is_unserved(context, name)) continue;
    document.error(codes::kUnsupportedOperation, given->location,
                   context.spec->name + " serves no " + name, "write " + name + ": 0%");
  }
  if (is_valid && sum != 100) {
    document.error(
        codes::kMixSumMismatch, value.location,
        "the percentages of a mix must add up to 100%, not " + std::to_string(sum) + "%");
  }
}

void read_user_commands(ParseContext& context, const Value& value) {
  Document& document = context.document;
  if (!value.is_reported && (!value.is_list() || value.items.empty())) {
    document.error(codes::kWrongShape, value.location, "expected a list that is not empty",
                   "for example [\"SET k{key} {value}\", \"DEL k{key}\"]");
    return;
  }
  for (const Value& item : value.items) {
    if (!require_scalar(document, item, "a command")) continue;
    if (item.text.find('\n') != std::string::npos ||
        item.text.find_first_not_of(' ') == std::string::npos) {
      document.error(codes::kWrongShape, item.location, "a command is one line that is not empty",
                     "to fold a long command, begin it with >-");
      continue;
    }
    try {
      add_user_command(context.scenario.workload, item.text);
    } catch (const std::invalid_argument& error) {
      document.error(codes::kBadName, item.location,
                     std::string("unknown placeholder ") + error.what(),
                     std::string("there are {key}, {value}, {client} and ranges such as {1..9}; "
                                 "for literal braces, write {") +
                         error.what() + '}');
    }
  }
}

void read_final_reads(ParseContext& context, const Fields& fields) {
  const auto token = fields.choice("final_reads");
  if (!token) return;
  context.scenario.workload.final_reads = *token == "none"  ? FinalReads::none
                                          : *token == "one" ? FinalReads::one
                                                            : FinalReads::all;
}

// Looks up the workload kind without reporting errors. The kind is needed first because it
// determines which other keys are valid.
const WorkloadSpec& row_of(const ParseContext& context, const Value& value) {
  const Value* kind = value.is_map() ? value.find("kind") : nullptr;
  const WorkloadSpec* named = kind != nullptr ? find_workload(kind->text) : nullptr;
  return named != nullptr ? *named : *find_workload(context.scenario.workload.kind);
}

// Reports an error if the workload kind is unknown or the protocol does not support it.
void check_kind(ParseContext& context, const Fields& fields, const WorkloadSpec& row) {
  const Value* kind = fields.find("kind");
  Strings known;
  for (const WorkloadSpec& each : workload_table()) known.emplace_back(each.name);
  if (kind != nullptr && !read_choice(context.document, *kind, "the kind of a workload", known)) {
    return;
  }
  if (context.spec == nullptr) return;
  const Strings& served = context.spec->clients.workloads;
  if (std::find(served.begin(), served.end(), row.name) != served.end()) return;
  context.document.error(
      codes::kUnsupportedOperation, kind != nullptr ? kind->location : fields.location_of("kind"),
      context.spec->name + " does not serve the workload " + std::string(row.name),
      served.empty() ? "it has no clients: leave \"workload\" out"
                     : "it serves: " + comma_list(served));
}

}  // namespace

void default_workload(ParseContext& context) {
  if (context.spec == nullptr || context.spec->clients.workloads.empty()) return;
  const WorkloadSpec* row = find_workload(context.spec->clients.workloads.front());
  sim::require(row != nullptr, "a protocol's workloads must be registered");
  context.scenario.workload = make_default_workload(context, *row);
}

void choose_workload_for_steps(ParseContext& context) {
  const Value* given = context.document.root().find("workload");
  const bool is_given = given != nullptr && given->is_map() && given->find("kind") != nullptr;
  if (is_given || context.spec == nullptr || context.document.error_count() != 0) return;
  const Workload first = context.scenario.workload;
  const bool has_text = has_text_values(context.scenario);
  for (const std::string& kind : context.spec->clients.workloads) {
    Workload& workload = context.scenario.workload;
    const WorkloadSpec& row = *find_workload(kind);
    const bool is_supported = std::ranges::all_of(context.scenario.steps, [&](const Step& step) {
      const bool is_operation = step.kind == StepKind::perform || step.kind == StepKind::begin;
      return !is_operation || issues_operation(row, step.operation);
    });
    if (!is_supported || (has_text && !row.accepts_text_values)) continue;
    workload = make_default_workload(context, row);
    workload.operations_max = first.operations_max;
    workload.arrivals = first.arrivals;
    workload.final_reads = first.final_reads;
    workload.values = first.values;
    Check check;
    check.name = default_checker(context);
    if (check.name.empty()) return;
    const checkers::History sample = sample_history(context.scenario);
    if (checker_rejection_reason(sample, context.scenario, check).empty()) return;
  }
  context.scenario.workload = first;
}

void read_workload(ParseContext& context, const Value& value) {
  Document& document = context.document;
  context.has_explicit_workload = true;
  const WorkloadSpec& row = row_of(context, value);
  const Fields fields(document, value, "\"workload\"", ScenarioKeys::workload(row));
  if (!fields.is_map()) return;
  check_kind(context, fields, row);
  Workload& workload = context.scenario.workload;
  workload = make_default_workload(context, row);
  fields.reject_both("rate", "arrivals");
  if (const Value* rate = fields.find("rate")) {
    workload.operations_per_minute = read_rate(document, *rate).value_or(0);
  }
  for (const WorkloadParameterSpec& number : row.numbers) {
    const auto count = fields.count(number.name, std::string(number.about));
    if (count) workload.numbers[std::string(number.name)] = static_cast<std::int64_t>(*count);
  }
  if (const Value* commands = fields.find("commands")) read_user_commands(context, *commands);
  if (const Value* mix = fields.find("mix"); mix && !row.mix.empty()) read_mix(context, row, *mix);
  if (const Value* skew = fields.find("distribution")) read_key_distribution(context, *skew);
  read_final_reads(context, fields);
  if (fields.choice("values") == "text") workload.values = Workload::Values::text;
  if (const auto most = fields.count("operations", "the number of operations")) {
    workload.operations_max = static_cast<std::int64_t>(*most);
  }
}

}  // namespace ordeal::tools
