// Declares, parses and prints `check` and `expect`.
#include <algorithm>

#include "checkers/core/codes.hpp"
#include "checkers/history/evidence.hpp"
#include "checkers/options/observations.hpp"
#include "checkers/registry/registry.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/cost.hpp"
#include "tools/core/scenario/former_names.hpp"
#include "tools/core/scenario/load_checks.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/sample.hpp"
#include "tools/core/scenario/settings.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

Strings property_names(const ParseContext& context) {
  return context.spec != nullptr && context.nodes_are_known
             ? declared_properties(context.scenario, *context.spec)
             : Strings();
}

bool has_clients(const ParseContext& context) {
  return context.scenario.clients.count > 0 &&
         (context.spec == nullptr || static_cast<bool>(context.spec->client));
}

KeySet checker_keys(const std::string& name, HistoryCheck& check) {
  const auto names = checkers::find_checker(name)->models();
  const Strings models(names.begin(), names.end());
  return {key("per", as::choice({}, {"key"}),
              "has no effect; earlier versions wrote it into regressions"),
          key("budget", as::count(check.budget, 1, 1'000'000'000'000),
              "the limit on the number of search steps")
              .called("a budget")
              .printed_if(check.budget != 0),
          key("model", as::choice(check.model, models),
              "the model against which the history is checked")
              .called("the model")};
}

void read_checker_options(ParseContext& context, const Fields& fields, const std::string& name) {
  Document& document = context.document;
  const checkers::CheckerSpec& checker = *checkers::find_checker(name);
  if (fields.find("per") != nullptr && fields.read(context, "per")) {
    document.warning(codes::kUnmetPrerequisite, fields.location_of("per"),
                     "`per: key` has no effect",
                     "remove it; a checker splits a history by key whenever its model allows that");
  }
  for (const std::string option : {"model", "budget"}) {
    const Value* value = fields.find(option);
    if (value == nullptr) continue;
    if (!reads_option(checker, "", option)) {
      document.error(codes::kUnknownKey, value->location,
                     '"' + option + "\" has no effect on the checker " + name,
                     "remove it; " + where_option_applies(checker, option));
    } else if (sim::Duration time{}; option == "budget" && sim::parse_duration(value->text, time)) {
      document.error(codes::kBadNumber, value->location, "a budget counts search steps, not time",
                     "a verdict must not depend on the machine: for example budget: 10000000");
    } else {
      fields.read(context, option);
    }
  }
}

KeySet availability_keys(AvailabilityCheck& check) {
  return {
      key("at_least", as::percent(check.at_least_percent),
          "the fraction of the run in which clients are served")
          .printed_if(check.at_least_percent > 0 || !(check.outage_at_most || check.served_within)),
      key("outage_at_most", as::duration(check.outage_at_most), "the longest allowed outage"),
      key("served_within", as::duration(check.served_within),
          "the longest allowed outage while enough nodes are healthy")};
}

// Parses the value of a check other than `cost` and the load checks.
void read_check_options(const Input& in, Check& check) {
  if (check.is<PropertyCheck>()) {
    check.name = read_property(in.context, in.value).value_or("");
  } else if (check.is<AllPropertiesCheck>()) {
    in.error(codes::kWrongShape, "\"invariants\" takes no value: it checks all properties",
             "to check one property, write invariant: NAME");
  } else if (check.is<ProgressCheck>()) {
    in.error(codes::kWrongShape, "\"progress\" takes no value",
             "to limit the length of an outage, use available: {served_within: 2s}");
  } else {
    const Fields fields(in.document, in.value, in.subject, check_option_keys(check));
    if (check.is<HistoryCheck>()) return read_checker_options(in.context, fields, check.name);
    if (!fields.find("outage_at_most") && !fields.find("served_within")) {
      fields.require("at_least", "available: {at_least: 90%}");
    }
    fields.read(in.context);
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

// Adds the checks for the key `name` of `check:` to the scenario. `options` may be null.
void read_named_check(ParseContext& context, const Key& name, const Value* options) {
  Document& document = context.document;
  const auto spec = std::ranges::find(check_table(), name.text, &CheckSpec::name);
  const bool is_checker = spec == check_table().end();
  Check check(name.text, is_checker ? Check::Kind() : spec->kind,
              document.source_location(name.location));
  if (!check.is<PropertyCheck>() && !check.is<AllPropertiesCheck>() && !has_clients(context)) {
    document.error(codes::kNothingToCheck, name.location,
                   "without clients there is no history to check",
                   "give the scenario clients, or check invariants");
  }
  if (options != nullptr) {
    const Input in{context, document, *options, '"' + name.text + '"'};
    if (check.is<CostCheck>()) return read_cost(in, check);
    if (check.load() != nullptr) return read_load_check(in, check);
    read_check_options(in, check);
  } else if (!is_checker && !spec->example.empty()) {
    document.error(codes::kNoValue, name.location, '"' + name.text + "\" needs a value",
                   "for example - " + name.text + ": " + std::string(spec->example));
    return;
  } else if (check.is<CostCheck>()) {
    check = {name.text, CostReport{}};
  } else if (check.is<ProgressCheck>() && context.scenario.recovery_time == sim::Duration::zero()) {
    document.error(codes::kNothingToCheck, name.location,
                   "without a recovery phase there is no progress to check",
                   "remove time.recover, or raise it");
  }
  if (is_checker) check_fit(context, check, name.location);
  context.scenario.checks.push_back(check);
}

// Parses one item of `check:`, which is a name or a map with one key.
void read_check(ParseContext& context, const Value& item) {
  Strings known = spec_names(checkers::checkers());
  for (const CheckSpec& spec : check_table()) known.emplace_back(spec.name);
  const bool is_map = item.is_map() && item.keys.size() == 1;
  const Key name = is_map ? item.keys[0] : Key{item.text, item.location};
  if (!is_map && !item.is_scalar()) {
    context.document.error(codes::kWrongShape, item.location,
                           "a check is a name, or a map with one key",
                           "a check is one of: " + comma_list(known));
  } else if (!contains(known, name.text)) {
    report_unknown(context.document, codes::kUnknownKey, name.location, "unknown check", name.text,
                   known, "a check is one of: " + comma_list(known));
  } else {
    const bool has_options = is_map && item.items[0].kind != Value::Kind::null;
    read_named_check(context, name, has_options ? &item.items[0] : nullptr);
  }
}

// Returns false if the checker cannot check the clients' operations, or if they never observe the
// state, so that it would make every run inconclusive although there are properties to check.
bool is_useful_default(const ParseContext& context, const Check& check) {
  if (!unrecorded_command(context).empty()) return false;
  const checkers::History sample = sample_history(context.scenario);
  const bool only_writes =
      !checkers::has_no_ok_operation(sample) && checkers::observations_of(sample, {}).is_empty();
  if (only_writes && context.spec->properties) return false;
  const std::string rejection = checker_rejection_reason(sample, context.scenario, check);
  if (rejection.empty()) return true;
  const std::string message = "the history is not checked: " + check.name + " does not apply";
  context.document.warning(codes::kUnmetPrerequisite, {}, message, rejection);
  return false;
}

std::string check_text(Check& check) {
  if (check.is<CostReport>()) return "cost";
  if (check.is<PropertyCheck>()) return "invariant: " + check.name;
  const std::string name =
      check.is<HistoryCheck>() ? check.name : std::string(check_spec_of(check).name);
  const std::string options = check_option_keys(check).flow();
  return options == "{}" ? name : name + ": " + options;
}

// Returns a text that duplicates of `check` share. Load checks differ in all but an upper limit.
std::string check_identity(Check check) {
  if (auto* latency = check.get_if<LatencyCheck>()) latency->at_most = {};
  if (auto* amplification = check.get_if<AmplificationCheck>())
    amplification->at_most_hundredths = 0;
  if (auto* recovery = check.get_if<RecoveryTimeCheck>()) recovery->within = {};
  return check.load() ? check_text(check) : std::to_string(check.kind.index()) + ' ' + check.name;
}

void read_checks(const Input& in) {
  const std::vector<Check>& checks = in.context.scenario.checks;
  Strings identities;
  for (const Value& item : list_items(in.document, in.value, "\"check\" is a list of checks",
                                      "for example [linearizable, invariants]")) {
    if (!item.is_reported) read_check(in.context, item);
    for (std::size_t i = identities.size(); i < checks.size(); ++i) {
      const std::string identity = check_identity(checks[i]);
      if (contains(identities, identity) && !checks[i].name.empty()) {
        in.document.error(codes::kDuplicateItem,
                          item.is_map() ? item.keys[0].location : item.location, "duplicate check");
      }
      identities.push_back(identity);
    }
  }
}

void expect_violation(const Input& in) {
  Expectation& expect = in.context.scenario.expect;
  expect.violation = true;
  if (expect.failure.name != kBrokenRun) return;
  in.error(codes::kNoSuchViolation, "a broken run is not a violation",
           "list it under known_failures");
}

KeySet expect_keys(Expectation& expect) {
  return {key("violation", failure_pattern_codec(expect.failure),
              "a code such as LIN001, a checker, a property, or a pattern over a failure's key")
              .required("expect: {violation: LIN001}")
              .then(expect_violation)};
}

Strings verdict_names() { return {"pass", "violation", "inconclusive"}; }

void read_expected_verdict(const Input& in) {
  const std::string& text = in.value.text;
  if (text.starts_with("violation ")) {
    return in.error(codes::kWrongShape, "the expected violation must be given as a map",
                    "write {violation: " + text.substr(text.find_last_of(' ') + 1) + "}");
  }
  const auto verdict = read_choice(in.document, in.value, in.subject, verdict_names());
  in.context.scenario.expect = {verdict == "violation", verdict == "inconclusive", {}};
}

}  // namespace

std::span<const CheckSpec> check_table() {
  static const CheckSpec table[] = {
      {"invariants", AllPropertiesCheck{}, "checks all properties of the protocol"},
      {"progress", ProgressCheck{},
       "checks that updates and reads are served after the faults are healed"},
      {"invariant", PropertyCheck{}, "checks one property of the protocol", "election-safety"},
      {"available", AvailabilityCheck{}, "checks that the clients are served", "{at_least: 90%}"},
      {"cost", CostCheck{}, "limits messages and latency; without a value, only reports them"},
      {"goodput", GoodputCheck{}, "requires a share or a rate of requests to be served in time",
       "{at_least: 90%, within: 200ms}", "SLO001"},
      {"latency", LatencyCheck{}, "limits the time from the arrival of a request to its end",
       "{p99: 200ms}", "SLO002"},
      {"amplification", AmplificationCheck{}, "limits the messages of one type per request",
       "{message: all, at_most: 3}", "SLO003"},
      {"recovery", RecoveryTimeCheck{},
       "limits the time until goodput returns after a fault or a surge",
       "{within: 10s, goodput: 90%}", "SLO004"}};
  return table;
}

const CheckSpec& check_spec_of(const Check& check) {
  const auto index_of = [](const CheckSpec& spec) { return spec.kind.index(); };
  return *std::ranges::find(check_table(), check.kind.index(), index_of);
}

KeySet check_option_keys(Check& check) {
  if (auto* history = check.get_if<HistoryCheck>()) return checker_keys(check.name, *history);
  if (auto* available = check.get_if<AvailabilityCheck>()) return availability_keys(*available);
  if (check.is<CostCheck>()) return cost_keys(check);
  return check.load() != nullptr ? load_check_keys(check) : KeySet();
}

Codec checks_codec(Scenario& scenario) {
  return as::list(Form::check).with(read_checks, [&scenario] {
    Strings lines;
    for (Check& check : scenario.checks) lines.push_back(check_text(check));
    return block_list(lines);
  });
}

void default_checks(ParseContext& context) {
  if (context.spec == nullptr) return;
  const auto chosen =
      default_checker(context.scenario, *context.spec, context.scenario.workload.kind);
  const SourceLocation file{context.document.source().name(), 0, 0};
  const Check check(chosen.checker, HistoryCheck{chosen.model}, file);
  if (has_clients(context) && !check.name.empty() && may_have_results(context.scenario) &&
      (!are_operations_known(context) || is_useful_default(context, check)))
    context.scenario.checks.push_back(check);
  if (context.spec->properties)
    context.scenario.checks.push_back({"invariants", AllPropertiesCheck{}, file});
}

Codec expect_codec(Expectation& expect) {
  Codec codec = as::scalar_or_map(as::choice({}, verdict_names()).with(read_expected_verdict),
                                  as::map(expect, expect_keys));
  codec.print = [&expect]() -> std::string {
    if (expect.inconclusive || !expect.violation)
      return expect.inconclusive ? "inconclusive" : "pass";
    return expect.failure.empty() ? "violation" : expect_keys(expect).flow();
  };
  return codec;
}

std::optional<std::string> read_violation(ParseContext& context, const Value& value,
                                          const std::vector<std::string>& tokens) {
  const auto subject = read_text(context.document, value, "the violation");
  if (!subject || context.spec == nullptr || !context.nodes_are_known) return subject;
  Strings known = spec_names(checkers::checkers());
  for (const checkers::CodeSpec& row : checkers::violation_codes()) known.emplace_back(row.code);
  known.insert(known.end(),
               {"PRP001", "AVL001", "AVL002", "available", "AVL003", "progress", "CST001"});
  for (const CheckSpec& spec : check_table()) {
    if (spec.load_code.empty()) continue;
    known.emplace_back(spec.load_code);
    if (spec.name != "latency") known.emplace_back(spec.name);
  }
  for (const CostFigure& figure : cost_figures()) known.push_back(figure.name());
  const Strings properties = property_names(context);
  known.insert(known.end(), properties.begin(), properties.end());
  known.insert(known.end(), tokens.begin(), tokens.end());
  if (contains(known, *subject) || context.scenario.server_traits().has_dynamic_properties)
    return subject;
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
  if (auto successor = successor_of(context, "properties", *name, known)) {
    // The property may have been merged into another one, or have become an assertion.
    if (successor->name) context.renamed_properties[*name] = *successor->name;
    if (!successor->name) successor = {kAllProperties, true};
    report_successor(context, "property", {*name, value.location}, *successor);
    context.has_unrelated_property |= successor->is_unrelated;
    return successor->name;
  }
  const std::string when =
      context.scenario.randomized_settings.empty() ? "" : "across all combinations of settings, ";
  report_unknown(
      context.document, codes::kNoSuchProperty, value.location,
      context.spec->name + " has no property", *name, known,
      known.empty() ? "it has no properties" : when + "its properties: " + comma_list(known));
  return std::nullopt;
}

}  // namespace ordeal::tools
