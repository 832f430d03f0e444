#include <algorithm>

#include "checkers/core/codes.hpp"
#include "checkers/history/evidence.hpp"
#include "checkers/options/observations.hpp"
#include "checkers/registry/registry.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/cost.hpp"
#include "tools/core/scenario/load_checks.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/sample.hpp"
#include "tools/core/scenario/values.hpp"

namespace ordeal::tools {
namespace {

using Strings = std::vector<std::string>;

Strings checker_names() {
  Strings names;
  for (const checkers::CheckerSpec& row : checkers::checkers()) names.emplace_back(row.name);
  return names;
}

// Returns the names of the protocol's properties under `settings`. They are only available by
// constructing the properties, so this builds a world that is never run.
Strings property_names(const ParseContext& context, const protocols::Settings& settings) {
  Strings names;
  if (context.spec == nullptr || !context.spec->properties || !context.nodes_are_known)
    return names;
  sim::World world{sim::WorldOptions{}};
  protocols::Cluster cluster{world, {}, context.scenario.variant, settings};
  for (const std::string& node : context.scenario.nodes) world.add_node(node);
  configure_cluster(context.scenario, cluster);
  const auto properties = context.spec->properties(cluster);
  if (!properties) return names;
  for (const protocols::Property& property : properties->all()) names.push_back(property.name);
  return names;
}

// Returns the properties that exist for every value of each randomly chosen setting. A check on any
// other property would be skipped in some runs and silently pass.
Strings property_names(const ParseContext& context) {
  Strings names = property_names(context, context.scenario.settings);
  for (const auto& [setting, values] : context.scenario.randomized_settings) {
    protocols::Settings settings = context.scenario.settings;
    for (const std::string& value : values) {
      settings[setting] = value;
      const Strings declared = property_names(context, settings);
      std::erase_if(names, [&](const std::string& name) { return !contains(declared, name); });
    }
  }
  return names;
}

bool has_clients(const ParseContext& context) {
  return context.scenario.clients.count > 0 &&
         (context.spec == nullptr || static_cast<bool>(context.spec->client));
}

void read_checker(ParseContext& context, const std::string& name, const Value* options,
                  Check& check) {
  check.kind = Check::Kind::checker;
  check.name = name;
  if (options == nullptr) return;
  Document& document = context.document;
  const checkers::CheckerSpec& checker = *checkers::find_checker(name);
  const Fields fields(document, *options, "\"" + name + "\"", ScenarioKeys::checker(checker));
  if (fields.choice("per")) {
    document.warning(codes::kUnmetPrerequisite, fields.location_of("per"),
                     "`per: key` has no effect",
                     "remove it; a checker splits a history by key whenever its model allows that");
  }
  const auto find_option = [&](const std::string& option) -> const Value* {
    const Value* value = fields.find(option);
    if (value == nullptr || reads_option(checker, "", option)) return value;
    document.error(codes::kUnknownKey, value->location,
                   '"' + option + "\" has no effect on the checker " + name,
                   "remove it; " + where_option_applies(checker, option));
    return nullptr;
  };
  if (find_option("model")) check.model = fields.choice("model", "the model").value_or("");
  const Value* budget = find_option("budget");
  if (budget == nullptr) return;
  sim::Duration ignored{};
  if (budget->is_scalar() && sim::parse_duration(budget->text, ignored)) {
    document.error(codes::kBadNumber, budget->location, "a budget counts search steps, not time",
                   "a verdict must not depend on the machine: for example budget: 10000000");
    return;
  }
  check.budget = fields.count("budget", "a budget").value_or(0);
}

void read_invariant(ParseContext& context, const Value& value, Check& check) {
  check.kind = Check::Kind::property;
  check.name = read_property(context, value).value_or("");
}

void read_available(ParseContext& context, const Value& value, Check& check) {
  check.kind = Check::Kind::available;
  check.name = "available";
  const Fields fields(context.document, value, "\"available\"", ScenarioKeys::available());
  const Value* most = fields.find("outage_at_most");
  if (most != nullptr) check.outage_at_most = read_duration(context.document, *most);
  const Value* within = fields.find("served_within");
  if (within != nullptr) check.served_within = read_duration(context.document, *within);
  const bool is_enough = most != nullptr || within != nullptr;
  const Value* minimum = is_enough ? fields.find("at_least")
                                   : fields.require("at_least", "available: {at_least: 90%}");
  if (minimum != nullptr)
    check.at_least_percent = read_percent(context.document, *minimum).value_or(0);
}

void read_progress(ParseContext& context, const Value* options, const YamlLocation& location,
                   Check& check) {
  check.kind = Check::Kind::progress;
  check.name = "progress";
  if (options != nullptr) {
    context.document.error(codes::kWrongShape, options->location, "\"progress\" takes no value",
                           "to limit the length of an outage, use available: {served_within: 2s}");
  } else if (context.scenario.recovery_time == sim::Duration::zero()) {
    context.document.error(codes::kNothingToCheck, location,
                           "without a recovery phase there is no progress to check",
                           "remove time.recover, or raise it");
  }
}

// Returns true if some operation may succeed, so that a checker has something to check.
bool may_have_results(const Scenario& scenario) {
  const auto may_succeed = [](const Step& step) {
    const bool is_ok = step.result.is_any || step.result.type == protocols::OutcomeType::ok;
    return step.kind == StepKind::begin || (step.kind == StepKind::perform && is_ok);
  };
  return !scenario.workload.is_script_only() || scenario.workload.final_reads != FinalReads::none ||
         std::ranges::any_of(scenario.steps, may_succeed);
}

// Returns the name of an operator command that modifies data after clients may have written it, or
// an empty string if there is none. Such changes do not appear in the history.
std::string unrecorded_command(const ParseContext& context) {
  bool has_written = !context.scenario.workload.is_script_only();
  for (const Step& step : context.scenario.steps) {
    const bool is_operation = step.kind == StepKind::perform || step.kind == StepKind::begin;
    if (is_operation && step.operation.function != protocols::Function::read) has_written = true;
    if (step.kind != StepKind::operate || !has_written) continue;
    if (changes_client_data(context.scenario, *context.spec, step.command))
      return step.command.name;
  }
  return "";
}

// Returns true if the scenario has clients and has been parsed without errors so far, so that all
// client operations are known.
bool are_operations_known(const ParseContext& context) {
  return context.spec != nullptr && context.nodes_are_known && has_clients(context) &&
         context.document.error_count() == 0;
}

// Reports an error if the checker does not support the clients' operations.
void check_fit(ParseContext& context, const Check& check, const YamlLocation& location) {
  if (!are_operations_known(context)) return;
  const std::string change = unrecorded_command(context);
  if (!change.empty()) {
    context.document.error(codes::kCannotCheck, location,
                           check.name + " cannot check client operations after the operator's " +
                               change + ": the history does not record that command",
                           "check invariants");
    return;
  }
  const checkers::History sample = sample_history(context.scenario);
  const std::string rejection = checker_rejection_reason(sample, context.scenario, check);
  if (rejection.empty()) return;
  const bool are_steps = context.scenario.workload.is_script_only();
  context.document.error(
      codes::kCannotCheck, location,
      check.name + " cannot check " +
          (are_steps ? "the operations in the steps"
                     : "the workload " + context.scenario.workload.kind) +
          ": " + rejection,
      "compatible checkers: " + comma_list(compatible_checkers(sample, context.scenario)));
}

// Parses one item of `check:`, which is a name or a map with one key. Returns its checks, or none
// after reporting an error.
std::vector<Check> read_check(ParseContext& context, const Value& item) {
  Document& document = context.document;
  const Strings checkers = checker_names();
  const Strings known = ScenarioKeys::checks().names();
  if (item.is_reported) return {};
  const bool is_map = item.is_map() && item.keys.size() == 1;
  if (!is_map && !item.is_scalar()) {
    document.error(codes::kWrongShape, item.location, "a check is a name, or a map with one key",
                   "a check is one of: " + comma_list(known));
    return {};
  }
  const std::string& name = is_map ? item.keys[0].text : item.text;
  const YamlLocation location = is_map ? item.keys[0].location : item.location;
  const Value* options = is_map ? &item.items[0] : nullptr;
  if (options != nullptr && options->kind == Value::Kind::null) options = nullptr;
  if (!contains(known, name)) {
    report_unknown(document, codes::kUnknownKey, location, "unknown check", name, known,
                   "a check is one of: " + comma_list(known));
    return {};
  }
  Check check;
  check.location = document.source_location(location);
  const bool is_checker = std::find(checkers.begin(), checkers.end(), name) != checkers.end();
  const LoadCheckSpec* load = find_load_check(name);
  if (name != "invariant" && name != "invariants" && !has_clients(context)) {
    document.error(codes::kNothingToCheck, location, "without clients there is no history to check",
                   "give the scenario clients, or check invariants");
  }
  if (name == "cost") return read_cost(context, options);
  if (load != nullptr) return read_load_check(context, *load, options, location);
  if (is_checker) {
    read_checker(context, name, options, check);
  } else if (name == "invariants") {
    check.kind = Check::Kind::properties;
    check.name = name;
    if (options != nullptr) {
      document.error(codes::kWrongShape, options->location,
                     "\"invariants\" takes no value: it checks all properties",
                     "to check one property, write invariant: NAME");
    }
  } else if (name == "progress") {
    read_progress(context, options, location, check);
  } else if ((name == "invariant" || name == "available") && options == nullptr) {
    document.error(codes::kNoValue, location, "\"" + name + "\" needs a value",
                   name == "invariant" ? "for example - invariant: election-safety"
                                       : "for example - available: {at_least: 90%}");
    return {};
  } else if (name == "invariant") {
    read_invariant(context, *options, check);
  } else if (name == "available") {
    read_available(context, *options, check);
  }
  if (is_checker) check_fit(context, check, location);
  return {check};
}

// Returns false if the checker cannot check the clients' operations, or if they never observe the
// state, so that it would make every run inconclusive although there are properties to check.
bool is_useful_default(const ParseContext& context, const Check& check) {
  if (!unrecorded_command(context).empty()) return false;
  const checkers::History sample = sample_history(context.scenario);
  const bool only_writes =
      !checkers::has_no_ok_operation(sample) && checkers::observations_of(sample, {}).is_empty();
  return !(only_writes && context.spec->properties) &&
         checker_rejection_reason(sample, context.scenario, check).empty();
}

bool are_same(const Check& a, const Check& b) {
  return a.kind == b.kind && a.name == b.name && a.load == b.load;
}

}  // namespace

void read_checks(ParseContext& context, const Value& value) {
  if (value.is_reported) return;
  if (!value.is_list() || value.items.empty()) {
    context.document.error(
        value.is_map() || value.is_scalar() ? codes::kWrongShape : codes::kNoValue, value.location,
        "\"check\" is a list of checks", "for example [linearizable, invariants]");
    return;
  }
  std::vector<Check>& checks = context.scenario.checks;
  for (const Value& item : value.items) {
    for (Check& check : read_check(context, item)) {
      const auto is_same = [&](const Check& other) { return are_same(check, other); };
      if (std::ranges::any_of(checks, is_same) && !check.name.empty()) {
        context.document.error(codes::kDuplicateItem,
                               item.is_map() ? item.keys[0].location : item.location,
                               "duplicate check");
        continue;
      }
      checks.push_back(std::move(check));
    }
  }
}

std::string default_checker(const ParseContext& context) {
  const std::string& kind = context.scenario.workload.kind;
  if (context.spec->clients.checkers.contains(kind)) return context.spec->clients.checkers.at(kind);
  const auto fitting = find_workload(kind)->checkers;
  return fitting.empty() ? "" : std::string(fitting.front());
}

void default_checks(ParseContext& context) {
  if (context.spec == nullptr) return;
  const std::string checker = default_checker(context);
  const SourceLocation file{context.document.source().name(), 0, 0};
  if (has_clients(context) && !checker.empty() && may_have_results(context.scenario)) {
    Check check;
    check.kind = Check::Kind::checker;
    check.name = checker;
    check.location = file;
    if (!are_operations_known(context) || is_useful_default(context, check))
      context.scenario.checks.push_back(check);
  }
  if (context.spec->properties) {
    Check check;
    check.kind = Check::Kind::properties;
    check.name = "invariants";
    check.location = file;
    context.scenario.checks.push_back(check);
  }
}

void read_expect(ParseContext& context, const Value& value) {
  Document& document = context.document;
  Expectation& expect = context.scenario.expect;
  const std::string help = "write pass, violation, {violation: LIN001} or inconclusive";
  if (!value.is_map()) {
    if (value.is_scalar() && value.text.starts_with("violation ")) {
      const std::string subject = value.text.substr(value.text.find_last_of(' ') + 1);
      document.error(codes::kWrongShape, value.location,
                     "the expected violation must be given as a map",
                     "write {violation: " + subject + "}");
      return;
    }
    const auto token =
        read_choice(document, value, "\"expect\"", ScenarioKeys::expected_verdicts());
    expect.violation = token == "violation";
    expect.inconclusive = token == "inconclusive";
    return;
  }
  const Fields fields(document, value, "\"expect\"", ScenarioKeys::expect());
  const Value* violation = fields.require("violation", "expect: {violation: LIN001}");
  if (violation == nullptr) return;
  const auto subject = read_violation(context, *violation, {});
  if (subject) expect = {.violation = true, .violation_name = *subject};
}

std::optional<std::string> read_violation(ParseContext& context, const Value& value,
                                          const std::vector<std::string>& tokens) {
  const auto subject = read_text(context.document, value, "the violation");
  if (!subject || context.spec == nullptr || !context.nodes_are_known) return subject;
  Strings known = checker_names();
  for (const checkers::CodeSpec& row : checkers::violation_codes()) known.emplace_back(row.code);
  known.insert(known.end(),
               {"PRP001", "AVL001", "AVL002", "available", "AVL003", "progress", "CST001"});
  for (const LoadCheckSpec& spec : load_check_table()) {
    known.emplace_back(spec.code);
    if (spec.figure != LoadLimit::Figure::latency) known.emplace_back(spec.name);
  }
  for (const CostFigure& figure : cost_figures()) known.push_back(figure.name());
  const Strings properties = property_names(context);
  known.insert(known.end(), properties.begin(), properties.end());
  known.insert(known.end(), tokens.begin(), tokens.end());
  if (contains(known, *subject)) return subject;
  report_unknown(context.document, codes::kNoSuchViolation, value.location, "unknown violation",
                 *subject, known,
                 "write a code such as LIN001, or a checker's or a property's name");
  return std::nullopt;
}

std::optional<std::string> read_property(ParseContext& context, const Value& value) {
  const auto name = read_text(context.document, value, "the name of a property");
  if (!name || context.spec == nullptr || !context.nodes_are_known) return name;
  const Strings known = property_names(context);
  if (contains(known, *name)) return name;
  const std::string when =
      context.scenario.randomized_settings.empty() ? "" : "across all combinations of settings, ";
  report_unknown(
      context.document, codes::kNoSuchProperty, value.location,
      context.spec->name + " has no property", *name, known,
      known.empty() ? "it has no properties" : when + "its properties: " + comma_list(known));
  return std::nullopt;
}

}  // namespace ordeal::tools
