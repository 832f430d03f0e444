// Warns about settings and variants that have no effect under the rest of the scenario.
#include <algorithm>

#include "tools/scenario/codes.hpp"
#include "tools/scenario/reading.hpp"

namespace ordeal::tools {
namespace {

// Returns one spelling for equal values: "0ms", "0s" and "0s..0s" all become "0s".
std::string canonical_value(const std::string& text) {
  if (const std::size_t dots = text.find(".."); dots != std::string::npos) {
    const std::string least = canonical_value(text.substr(0, dots));
    const std::string greatest = canonical_value(text.substr(dots + 2));
    return least == greatest ? least : least + ".." + greatest;
  }
  sim::Duration duration{};
  return sim::parse_duration(text, duration) ? sim::duration_text(duration) : text;
}

// Returns every value that a Prerequisite::key can have in any run, on any node.
std::vector<std::string> possible_values(const Scenario& scenario, const std::string& key) {
  if (key == protocols::kNeedsWorkload) return {scenario.workload.kind};
  std::vector<std::string> values;
  if (key == protocols::kNeedsCommand) {
    for (const Step& step : scenario.steps) {
      if (step.kind == StepKind::operate) values.push_back(step.command.name);
    }
    return values;
  }
  if (scenario.drawn_settings.contains(key)) values = scenario.drawn_settings.at(key);
  if (scenario.settings.contains(key)) values.push_back(scenario.settings.at(key));
  for (const NodeVersion& version : scenario.versions) {
    if (version.settings.contains(key)) values.push_back(version.settings.at(key));
  }
  return values;
}

// Returns true if `key` can have one of the `accepted` values; see Prerequisite::values.
bool can_be(const ParseContext& reading, const std::string& key, std::string accepted) {
  if (accepted.empty()) {
    const auto row = std::ranges::find(reading.spec->settings, key, &protocols::SettingSpec::name);
    sim::require(row != reading.spec->settings.end(), "a prerequisite names an existing setting");
    accepted = '!' + row->default_value;
  }
  return std::ranges::any_of(possible_values(reading.scenario, key), [&](const std::string& value) {
    return accepted.starts_with('!') ? canonical_value(value) != canonical_value(accepted.substr(1))
                                     : contains(choices_of(accepted), value);
  });
}

bool is_met(const ParseContext& reading, const protocols::Prerequisite& prerequisite) {
  // Steps can perform operations that the workload does not generate.
  const bool is_scripted =
      prerequisite.key == protocols::kNeedsWorkload && !reading.scenario.steps.empty();
  return is_scripted || can_be(reading, prerequisite.key, prerequisite.values);
}

std::string condition_text(const protocols::Prerequisite& prerequisite) {
  const std::string& values = prerequisite.values;
  const std::string key = '`' + prerequisite.key + '`';
  if (values.empty()) return key + " is changed from its default";
  if (values.starts_with('!')) return key + " is something other than " + values.substr(1);
  std::string choices;
  for (const std::string& choice : choices_of(values)) {
    choices += (choices.empty() ? "" : " or ") + choice;
  }
  return prerequisite.key == protocols::kNeedsCommand
             ? "a step gives the operator command " + choices
             : key + " is " + choices;
}

// `what` is "setting" or "variant".
void check_name(ParseContext& reading, const std::string& what, const std::string& name,
                const Place& place) {
  for (const protocols::Prerequisite& prerequisite : reading.spec->prerequisites) {
    if (!contains(prerequisite.names, name) || is_met(reading, prerequisite)) continue;
    if (what == "setting" && !can_be(reading, name, "")) return;  // it only restates the default
    reading.document.warning(
        codes::kUnmetPrerequisite, place,
        "the " + what + ' ' + name + " has no effect unless " + condition_text(prerequisite),
        "change the scenario accordingly, or remove the " + what);
    return;
  }
}

void check_program(ParseContext& reading, const Value& program) {
  if (const Value* variant = program.find("variant")) {
    check_name(reading, "variant", variant->text, variant->place);
  }
  if (const Value* settings = program.find("settings")) {
    for (const Key& key : settings->keys) check_name(reading, "setting", key.text, key.place);
  }
  if (const Value* versions = program.find("versions")) {
    for (const Value& version : versions->items) check_program(reading, version);
  }
}

// A workload without its prerequisite would give false alarms, so that is an error.
void check_workload(ParseContext& reading, const Value& nodes) {
  if (!reading.scenario.steps.empty()) return;  // a script chooses its own operations
  const std::string name = "workload " + reading.scenario.workload.kind;
  for (const protocols::Prerequisite& prerequisite : reading.spec->prerequisites) {
    if (!contains(prerequisite.names, name) || is_met(reading, prerequisite)) continue;
    reading.document.error(codes::kNotServed, nodes.place,
                           reading.spec->name + " does not serve the " + name + " unless " +
                               condition_text(prerequisite),
                           "change nodes.settings or workload.kind");
  }
}

// Returns true if a fault or step below `value` restarts a node with the named version.
bool restarts_as(const Value& value, const std::string& version) {
  const Value* named = value.is_map() ? value.find("restart_as") : nullptr;
  if (named != nullptr && named->text == version) return true;
  return std::ranges::any_of(value.items,
                             [&](const Value& item) { return restarts_as(item, version); });
}

void check_versions_are_used(ParseContext& reading, const Value& nodes) {
  for (const NodeVersion& version : reading.scenario.versions) {
    if (!version.nodes.empty() || restarts_as(reading.document.root(), version.name)) continue;
    reading.document.warning(
        codes::kUnmetPrerequisite, nodes.find("versions")->place,
        "the version " + version.name + " has no effect: no node runs it",
        "list its `nodes`, or add a crash with `restart_as: " + version.name + '`');
  }
}

void check_outage_bounds(ParseContext& reading) {
  const Scenario& scenario = reading.scenario;
  for (const Check& check : scenario.checks) {
    const bool is_vacuous = (check.served_within &&
                             *check.served_within >= scenario.run_time + scenario.recovery_time) ||
                            (check.outage_at_most && *check.outage_at_most >= scenario.run_time);
    if (!is_vacuous) continue;
    reading.document.warning(codes::kUnmetPrerequisite,
                             reading.document.root().find("check")->place,
                             "the limit on outages has no effect: it is not shorter than the run",
                             "lower the limit, or raise time.run");
  }
}

}  // namespace

void check_prerequisites(ParseContext& reading, const Value& nodes) {
  check_program(reading, nodes);
  check_workload(reading, nodes);
  check_versions_are_used(reading, nodes);
  check_outage_bounds(reading);
}

}  // namespace ordeal::tools
