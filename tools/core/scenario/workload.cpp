#include <algorithm>
#include <stdexcept>
#include <utility>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/scenario/sample.hpp"
#include "tools/core/scenario/settings.hpp"
#include "tools/core/scenario/text_values.hpp"
#include "tools/core/support/text.hpp"
#include "tools/core/workload/commands.hpp"
#include "tools/core/workload/key_chooser.hpp"

namespace ordeal::tools {
namespace {

bool is_unserved(const ParseContext& context, const std::string& part) {
  return context.spec != nullptr && contains(context.spec->clients.unsupported_functions, part);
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

KeySet mix_keys(Workload& workload) {
  KeySet keys;
  for (const MixSpec& part : find_workload(workload.kind)->mix) {
    keys.add(key(part.name, as::percent(workload.mix.at(std::string(part.name))),
                 "the fraction of this operation"));
  }
  return keys;
}

void read_mix(ParseContext& context, const Fields& fields) {
  std::map<std::string, int>& mix = context.scenario.workload.mix;
  for (auto& part : mix) part.second = 0;
  const bool is_valid = fields.read(context);
  int sum = 0;
  for (const auto& [name, percent] : mix) {
    sum += percent;
    if (percent == 0 || !is_unserved(context, name)) continue;
    context.document.error(codes::kUnsupportedOperation, fields.find(name)->location,
                           context.spec->name + " serves no " + name, "write " + name + ": 0%");
  }
  if (is_valid && sum != 100) {
    context.document.error(
        codes::kMixSumMismatch, fields.location(),
        "the percentages of a mix must add up to 100%, not " + std::to_string(sum) + "%");
  }
}

void read_user_commands(const Input& in) {
  Document& document = in.document;
  for (const Value& item : list_items(document, in.value, "expected a list that is not empty",
                                      "for example [\"SET k{key} {value}\", \"DEL k{key}\"]")) {
    if (!require_scalar(document, item, "a command")) continue;
    if (item.text.contains('\n') || item.text.find_first_not_of(' ') == std::string::npos) {
      document.error(codes::kWrongShape, item.location, "a command is one line that is not empty",
                     "to fold a long command, begin it with >-");
      continue;
    }
    try {
      add_user_command(in.context.scenario.workload, item.text);
    } catch (const std::invalid_argument& error) {
      document.error(codes::kBadName, item.location,
                     std::string("unknown placeholder ") + error.what(),
                     std::string("there are {key}, {value}, {client} and ranges such as {1..9}; "
                                 "for literal braces, write {") +
                         error.what() + '}');
    }
  }
}

Codec user_commands_codec(Workload& workload) {
  return as::list(Form::text).with(read_user_commands, [&workload] {
    Strings commands = user_commands(workload);
    for (std::string& command : commands) command = yaml_quoted(command);
    return block_list(commands);
  });
}

KeySet workload_option_keys(Workload& workload, const WorkloadSpec& spec) {
  KeySet keys = {key("operations", as::count(workload.operations_max, 0, 1'000'000'000),
                     "the number of operations of all clients")
                     .called("the number of operations"),
                 key("final_reads", as::enumerator(workload.final_reads, {"none", "one", "all"}),
                     "the clients that read all data after the faults are healed"),
                 key("distribution", key_distribution_codec(workload.key_distribution),
                     "the popularity of keys")
                     .printed_if(has_skewed_keys(workload))};
  if (spec.accepts_text_values) {
    keys.add(key("values", as::enumerator(workload.values, {"integer", "text"}),
                 "the type of the written values")
                 .printed_if(workload.values == Workload::Values::text));
  }
  return keys;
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
  const Strings known = spec_names(workload_table());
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
    const auto chosen = default_checker(context.scenario, *context.spec, workload.kind);
    const Check check(chosen.checker, HistoryCheck{chosen.model});
    if (check.name.empty()) return;
    const checkers::History sample = sample_history(context.scenario);
    if (checker_rejection_reason(sample, context.scenario, check).empty()) return;
  }
  context.scenario.workload = first;
}

KeySet workload_keys(Workload& workload) {
  const WorkloadSpec& spec = *find_workload(workload.kind);
  KeySet keys = {
      key("kind", {Form::text, {}, [&workload] { return workload.kind; }}, "the workload")
          .by_default("the protocol's first one"),
      key("rate", as::rate(workload.operations_per_minute),
          "the mean rate of operations per client")
          .printed_if(!workload.arrivals),
      key("arrivals", as::optional(workload.arrivals, arrivals_codec),
          "open-loop load: requests arrive whether or not earlier ones have finished")};
  for (const WorkloadParameterSpec& number : spec.numbers) {
    const Codec count = as::count(workload.numbers.at(std::string(number.name)),
                                  static_cast<std::uint64_t>(number.least),
                                  static_cast<std::uint64_t>(number.greatest));
    keys.add(key(number.name, count, number.about).called(number.about));
  }
  if (spec.name == kCommandsWorkload) {
    keys.add(key("commands", user_commands_codec(workload), "the requests to draw from"));
  } else if (!spec.mix.empty()) {
    keys.add(key("mix", as::map(workload, mix_keys, read_mix),
                 "the fraction of each operation; the sum is 100%"));
  }
  keys.add_all(workload_option_keys(workload, spec));
  keys.set_print_order({"distribution", "mix", "values", "commands", "final_reads", "operations"});
  return keys;
}

void read_workload(const Input& in) {
  ParseContext& context = in.context;
  const WorkloadSpec& row = row_of(context, in.value);
  context.scenario.workload = make_default_workload(context, row);
  const Fields fields(in.document, in.value, in.subject, workload_keys(context.scenario.workload));
  if (!fields.is_map()) return;
  check_kind(context, fields, row);
  fields.reject_both("rate", "arrivals");
  fields.read(context, "operations");  // The validation of `arrivals` needs it.
  fields.read(context);
}

}  // namespace ordeal::tools
