#include <algorithm>

#include "checkers/core/codes.hpp"
#include "checkers/registry/registry.hpp"
#include "tools/scenario/codes.hpp"
#include "tools/scenario/reading.hpp"
#include "tools/scenario/sample.hpp"
#include "tools/scenario/values.hpp"

namespace ordeal::tools {
namespace {

using Words = std::vector<std::string>;

Words checker_names() {
  Words names;
  for (const checkers::CheckerSpec& row : checkers::checkers()) names.emplace_back(row.name);
  return names;
}

// Returns the names of the protocol's properties under `settings`. They are only available by
// constructing the properties, so this builds a world that is never run.
Words property_names(const ParseContext& reading, const protocols::Settings& settings) {
  Words names;
  if (reading.spec == nullptr || !reading.spec->properties || !reading.nodes_are_known)
    return names;
  sim::World world{sim::WorldOptions{}};
  protocols::Cluster cluster{world, {}, reading.scenario.variant, settings};
  for (const std::string& node : reading.scenario.nodes) {
    cluster.nodes.push_back(world.add_node(node).id());
  }
  const auto properties = reading.spec->properties(cluster);
  if (!properties) return names;
  for (const protocols::Property& property : properties->all()) names.push_back(property.name);
  return names;
}

// Returns the properties that exist for every value of each randomly chosen setting. A check on any
// other property would be skipped in some runs and silently pass.
Words property_names(const ParseContext& reading) {
  Words names = property_names(reading, reading.scenario.settings);
  for (const auto& [setting, values] : reading.scenario.drawn_settings) {
    protocols::Settings settings = reading.scenario.settings;
    for (const std::string& value : values) {
      settings[setting] = value;
      const Words claimed = property_names(reading, settings);
      std::erase_if(names, [&](const std::string& name) { return !contains(claimed, name); });
    }
  }
  return names;
}

bool has_clients(const ParseContext& reading) {
  return reading.scenario.clients.count > 0 &&
         (reading.spec == nullptr || static_cast<bool>(reading.spec->client));
}

void read_checker(ParseContext& reading, const std::string& name, const Value* options,
                  Check& check) {
  check.kind = Check::Kind::checker;
  check.name = name;
  if (options == nullptr) return;
  Document& document = reading.document;
  const Fields fields(document, *options, "\"" + name + "\"", {"per", "budget", "model"});
  if (const Value* per = fields.find("per")) read_choice(document, *per, "\"per\"", {"key"});
  const checkers::CheckerSpec& checker = *checkers::find_checker(name);
  const auto find_option = [&](const std::string& option) -> const Value* {
    const Value* value = fields.find(option);
    if (value == nullptr || reads_option(checker, "", option)) return value;
    document.error(codes::kUnknownKey, value->place,
                   '"' + option + "\" has no effect on the checker " + name,
                   "remove it; " + where_option_applies(checker, option));
    return nullptr;
  };
  if (const Value* model = find_option("model")) {
    Words models;
    for (const std::string_view known : checker.models()) {
      models.emplace_back(known);
    }
    check.model = read_choice(document, *model, "the model", models).value_or("");
  }
  const Value* budget = find_option("budget");
  if (budget == nullptr) return;
  sim::Duration ignored{};
  if (budget->is_scalar() && sim::parse_duration(budget->text, ignored)) {
    document.error(codes::kBadNumber, budget->place, "a budget counts search steps, not time",
                   "a verdict must not depend on the machine: for example budget: 10000000");
    return;
  }
  check.budget = read_count(document, *budget, "a budget", 1, 1'000'000'000'000).value_or(0);
}

void read_invariant(ParseContext& reading, const Value& value, Check& check) {
  check.kind = Check::Kind::property;
  check.name = read_property(reading, value).value_or("");
}

void read_available(ParseContext& reading, const Value& value, Check& check) {
  check.kind = Check::Kind::available;
  check.name = "available";
  const Fields fields(reading.document, value, "\"available\"",
                      {"at_least", "outage_at_most", "served_within"});
  const Value* most = fields.find("outage_at_most");
  if (most != nullptr) check.outage_at_most = read_duration(reading.document, *most);
  const Value* within = fields.find("served_within");
  if (within != nullptr) check.served_within = read_duration(reading.document, *within);
  const bool is_enough = most != nullptr || within != nullptr;
  const Value* least =
      is_enough ? fields.find("at_least") : fields.need("at_least", "available: {at_least: 90%}");
  if (least != nullptr) check.at_least_percent = read_percent(reading.document, *least).value_or(0);
}

// Returns the name of an operator command that modifies data after clients may have written it, or
// an empty string if there is none. Such changes do not appear in the history.
std::string unseen_change(const ParseContext& reading) {
  bool has_written = !reading.scenario.workload.is_only_steps();
  for (const Step& step : reading.scenario.steps) {
    const bool asks = step.kind == StepKind::perform || step.kind == StepKind::begin;
    if (asks && step.operation.function != protocols::Function::read) has_written = true;
    if (step.kind != StepKind::operate || !has_written) continue;
    for (const protocols::CommandSpec& row : reading.spec->commands) {
      if (row.changes_data && row.name == step.command.name) return row.name;
    }
  }
  return "";
}

// Returns true if the scenario has clients and has been parsed without errors so far, so that all
// client operations are known.
bool is_whole(const ParseContext& reading) {
  return reading.spec != nullptr && reading.nodes_are_known && has_clients(reading) &&
         reading.document.error_count() == 0;
}

// Reports an error if the checker does not support the clients' operations.
void check_fit(ParseContext& reading, const Check& check, const Place& place) {
  if (!is_whole(reading)) return;
  const std::string change = unseen_change(reading);
  if (!change.empty()) {
    reading.document.error(codes::kCannotCheck, place,
                           check.name + " cannot check client operations after the operator's " +
                               change + ": the history does not record that command",
                           "check invariants");
    return;
  }
  const checkers::History sample = sample_history(reading.scenario);
  const std::string why_not = why_not_checked(sample, reading.scenario, check);
  if (why_not.empty()) return;
  const bool are_steps = reading.scenario.workload.is_only_steps();
  reading.document.error(codes::kCannotCheck, place,
                         check.name + " cannot check " +
                             (are_steps ? "the operations in the steps"
                                        : "the workload " + reading.scenario.workload.kind) +
                             ": " + why_not,
                         "compatible checkers: " + listed(checkers_for(sample, reading.scenario)));
}

// Parses one item of `check:`, which is a name or a map with one key. Returns false after reporting
// an error.
bool read_check(ParseContext& reading, const Value& item, Check& check) {
  Document& document = reading.document;
  const Words checkers = checker_names();
  Words known = checkers;
  known.insert(known.end(), {"invariants", "invariant", "available"});
  if (item.is_reported) return false;
  const bool is_map = item.is_map() && item.keys.size() == 1;
  if (!is_map && !item.is_scalar()) {
    document.error(codes::kWrongShape, item.place, "a check is a name, or a map with one key",
                   "a check is one of: " + listed(known));
    return false;
  }
  const std::string& name = is_map ? item.keys[0].text : item.text;
  const Place place = is_map ? item.keys[0].place : item.place;
  const Value* options = is_map ? &item.items[0] : nullptr;
  if (options != nullptr && options->kind == Value::Kind::null) options = nullptr;
  check.place = document.source_place(place);
  const bool is_checker = std::find(checkers.begin(), checkers.end(), name) != checkers.end();
  if (is_checker) {
    read_checker(reading, name, options, check);
  } else if (name == "invariants") {
    check.kind = Check::Kind::properties;
    check.name = name;
    if (options != nullptr) {
      document.error(codes::kWrongShape, options->place,
                     "\"invariants\" takes no value: it checks all properties",
                     "to check one property, write invariant: NAME");
    }
  } else if ((name == "invariant" || name == "available") && options == nullptr) {
    document.error(codes::kNoValue, place, "\"" + name + "\" needs a value",
                   name == "invariant" ? "for example - invariant: election-safety"
                                       : "for example - available: {at_least: 90%}");
    return false;
  } else if (name == "invariant") {
    read_invariant(reading, *options, check);
  } else if (name == "available") {
    read_available(reading, *options, check);
  } else {
    report_unknown(document, codes::kUnknownKey, place, "unknown check", name, known,
                   "a check is one of: " + listed(known));
    return false;
  }
  if ((is_checker || name == "available") && !has_clients(reading)) {
    document.error(codes::kNothingToCheck, place, "without clients there is no history to check",
                   "give the scenario clients, or check invariants");
  }
  if (is_checker) check_fit(reading, check, place);
  return true;
}

bool are_same(const Check& a, const Check& b) { return a.kind == b.kind && a.name == b.name; }

}  // namespace

void read_checks(ParseContext& reading, const Value& value) {
  if (value.is_reported) return;
  if (!value.is_list() || value.items.empty()) {
    reading.document.error(
        value.is_map() || value.is_scalar() ? codes::kWrongShape : codes::kNoValue, value.place,
        "\"check\" is a list of checks", "for example [linearizable, invariants]");
    return;
  }
  std::vector<Check>& checks = reading.scenario.checks;
  for (const Value& item : value.items) {
    Check check;
    if (!read_check(reading, item, check)) continue;
    const bool is_second = std::any_of(checks.begin(), checks.end(),
                                       [&](const Check& other) { return are_same(check, other); });
    if (is_second && !check.name.empty()) {
      reading.document.error(codes::kTwice, item.is_map() ? item.keys[0].place : item.place,
                             "duplicate check");
      continue;
    }
    checks.push_back(std::move(check));
  }
}

std::string default_checker(const ParseContext& reading) {
  const std::string& kind = reading.scenario.workload.kind;
  if (reading.spec->checkers.contains(kind)) return reading.spec->checkers.at(kind);
  const auto fitting = find_workload(kind)->checkers;
  return fitting.empty() ? "" : std::string(fitting.front());
}

void default_checks(ParseContext& reading) {
  if (reading.spec == nullptr) return;
  const std::string checker = default_checker(reading);
  const SourcePlace file{reading.document.source().name(), 0, 0};
  if (has_clients(reading) && !checker.empty()) {
    Check check;
    check.kind = Check::Kind::checker;
    check.name = checker;
    check.place = file;
    const bool is_checker_name =
        !is_whole(reading) ||
        (unseen_change(reading).empty() &&
         why_not_checked(sample_history(reading.scenario), reading.scenario, check).empty());
    if (is_checker_name) reading.scenario.checks.push_back(check);
  }
  if (reading.spec->properties) {
    Check check;
    check.kind = Check::Kind::properties;
    check.name = "invariants";
    check.place = file;
    reading.scenario.checks.push_back(check);
  }
}

void read_expect(ParseContext& reading, const Value& value) {
  Document& document = reading.document;
  Expectation& expect = reading.scenario.expect;
  const std::string help = "write pass, violation, {violation: LIN001} or inconclusive";
  if (!value.is_map()) {
    if (value.is_scalar() && value.text.starts_with("violation ")) {
      const std::string what = value.text.substr(value.text.find_last_of(' ') + 1);
      document.error(codes::kWrongShape, value.place,
                     "the expected violation must be given as a map",
                     "write {violation: " + what + "}");
      return;
    }
    const auto word =
        read_choice(document, value, "\"expect\"", {"pass", "violation", "inconclusive"});
    expect.violation = word == "violation";
    expect.inconclusive = word == "inconclusive";
    return;
  }
  const Fields fields(document, value, "\"expect\"", {"violation"});
  const Value* violation = fields.need("violation", "expect: {violation: LIN001}");
  if (violation == nullptr) return;
  const auto what = read_violation(reading, *violation, {});
  if (what) expect = {.violation = true, .what = *what};
}

std::optional<std::string> read_violation(ParseContext& reading, const Value& value,
                                          const std::vector<std::string>& words) {
  const auto what = read_text(reading.document, value, "the violation");
  if (!what || reading.spec == nullptr || !reading.nodes_are_known) return what;
  Words known = checker_names();
  for (const checkers::CodeSpec& row : checkers::violation_codes()) known.emplace_back(row.code);
  known.insert(known.end(), {"PRP001", "AVL001", "AVL002", "available"});
  const Words properties = property_names(reading);
  known.insert(known.end(), properties.begin(), properties.end());
  known.insert(known.end(), words.begin(), words.end());
  if (contains(known, *what)) return what;
  report_unknown(reading.document, codes::kNoSuchVerdict, value.place, "unknown violation", *what,
                 known, "write a code such as LIN001, or a checker's or a property's name");
  return std::nullopt;
}

std::optional<std::string> read_property(ParseContext& reading, const Value& value) {
  const auto name = read_text(reading.document, value, "the name of a property");
  if (!name || reading.spec == nullptr || !reading.nodes_are_known) return name;
  const Words known = property_names(reading);
  if (contains(known, *name)) return name;
  const std::string when =
      reading.scenario.drawn_settings.empty() ? "" : "across all combinations of settings, ";
  report_unknown(
      reading.document, codes::kNoSuchProperty, value.place,
      reading.spec->name + " has no property", *name, known,
      known.empty() ? "it has no properties" : when + "its properties: " + listed(known));
  return std::nullopt;
}

}  // namespace ordeal::tools
