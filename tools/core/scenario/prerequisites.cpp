// Warns about settings and variants that have no effect under the rest of the scenario.
#include <algorithm>
#include <span>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/settings.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// Returns one spelling for equal values: "0ms", "0s" and "0s..0s" all become "0s".
std::string canonical_value(const std::string& text) {
  if (const std::size_t dots = text.find(".."); dots != std::string::npos) {
    const std::string minimum = canonical_value(text.substr(0, dots));
    const std::string maximum = canonical_value(text.substr(dots + 2));
    return minimum == maximum ? minimum : minimum + ".." + maximum;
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
  if (scenario.randomized_settings.contains(key)) values = scenario.randomized_settings.at(key);
  if (scenario.settings.contains(key)) values.push_back(scenario.settings.at(key));
  for (const NodeVersion& version : scenario.versions) {
    if (version.settings.contains(key)) values.push_back(version.settings.at(key));
  }
  return values;
}

bool is_met(const ParseContext& context, const protocols::Prerequisite& prerequisite) {
  // Steps can perform operations that the workload does not generate.
  const bool is_scripted =
      prerequisite.key == protocols::kNeedsWorkload && !context.scenario.steps.empty();
  return is_scripted ||
         can_be(context.scenario, *context.spec, prerequisite.key, prerequisite.values);
}

bool can_all_be_met(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                    std::span<const protocols::Prerequisite> prerequisites) {
  return std::ranges::all_of(prerequisites, [&](const protocols::Prerequisite& needed) {
    return can_be(scenario, spec, needed.key, needed.values);
  });
}

std::string condition_text(const protocols::Prerequisite& prerequisite) {
  const std::string& values = prerequisite.values;
  const std::string key = '`' + prerequisite.key + '`';
  if (values.empty()) return key + " is changed from its default";
  if (values.starts_with('!')) return key + " is something other than " + values.substr(1);
  const std::string choices = joined(choices_of(values), " or ");
  return prerequisite.key == protocols::kNeedsCommand
             ? "a step gives the operator command " + choices
             : key + " is " + choices;
}

// `subject` is "setting" or "variant".
void check_name(ParseContext& context, const std::string& subject, const std::string& name,
                const YamlLocation& location) {
  for (const protocols::Prerequisite& prerequisite : prerequisites_of(*context.spec, name)) {
    if (is_met(context, prerequisite)) continue;
    if (subject == "setting" && !can_be(context.scenario, *context.spec, name, ""))
      return;  // it only restates the default
    context.document.warning(
        codes::kUnmetPrerequisite, location,
        "the " + subject + ' ' + name + " has no effect unless " + condition_text(prerequisite),
        "change the scenario accordingly, or remove the " + subject);
    return;
  }
}

void check_program(ParseContext& context, const Value& program) {
  if (const Value* variant = program.find("variant")) {
    check_name(context, "variant", variant->text, variant->location);
  }
  if (const Value* settings = program.find("settings")) {
    for (const Key& key : settings->keys) check_name(context, "setting", key.text, key.location);
  }
  if (const Value* versions = program.find("versions")) {
    for (const Value& version : versions->items) check_program(context, version);
  }
}

// A workload without its prerequisite would give false alarms, so that is an error.
void check_workload(ParseContext& context, const Value& nodes, const std::string& kind) {
  const std::string name = "workload " + kind;
  for (const protocols::Prerequisite& prerequisite : prerequisites_of(*context.spec, name)) {
    if (is_met(context, prerequisite)) continue;
    context.document.error(codes::kUnsupportedOperation, nodes.location,
                           context.spec->name + " does not serve the " + name + " unless " +
                               condition_text(prerequisite),
                           "change nodes.settings or workload.kind");
  }
}

// A script chooses its own operations, but a checker reads them as those of some workload.
void check_scripted_workload(ParseContext& context, const Value& nodes, const Check& check) {
  const protocols::ProtocolSpec& spec = *context.spec;
  std::optional<std::string> unserved;
  for (const std::string& kind : spec.clients.workloads) {
    const auto* workload = find_workload(kind);
    if (workload == nullptr ||
        (!std::ranges::contains(workload->checkers, check.name) &&
         default_checker(context.scenario, spec, kind).checker != check.name))
      continue;
    if (are_prerequisites_met(context.scenario, spec, "workload " + kind)) return;
    unserved = kind;
  }
  if (unserved) check_workload(context, nodes, *unserved);
}

// Returns true if a fault or step below `value` restarts a node with the named version.
bool restarts_as(const Value& value, const std::string& version) {
  const Value* named = value.is_map() ? value.find("restart_as") : nullptr;
  if (named != nullptr && named->text == version) return true;
  return std::ranges::any_of(value.items,
                             [&](const Value& item) { return restarts_as(item, version); });
}

void check_versions_are_used(ParseContext& context, const Value& nodes) {
  const Value* versions = nodes.find("versions");  // null if each group has its own
  for (const NodeVersion& version : context.scenario.versions) {
    if (!version.nodes.empty() || restarts_as(context.document.root(), version.name)) continue;
    context.document.warning(
        codes::kUnmetPrerequisite, versions != nullptr ? versions->location : nodes.location,
        "the version " + version.name + " has no effect: no node runs it",
        "list its `nodes`, or add a crash with `restart_as: " + version.name + '`');
  }
}

void check_outage_bounds(ParseContext& context) {
  const Scenario& scenario = context.scenario;
  for (const Check& check : scenario.checks) {
    const auto* limits = check.get_if<AvailabilityCheck>();
    const bool is_vacuous =
        limits != nullptr &&
        (limits->served_within >= scenario.run_time + longest_recovery(scenario) ||
         limits->outage_at_most >= scenario.run_time);
    if (!is_vacuous) continue;
    context.document.warning(codes::kUnmetPrerequisite,
                             context.document.root().find("check")->location,
                             "the limit on outages has no effect: it is not shorter than the run",
                             "lower the limit, or raise time.run");
  }
}

}  // namespace

bool can_be(const Scenario& scenario, const protocols::ProtocolSpec& spec, const std::string& key,
            std::string accepted) {
  if (accepted.empty()) {
    const auto row = std::ranges::find(spec.settings, key, &protocols::SettingSpec::name);
    sim::require(row != spec.settings.end(), "a prerequisite names an existing setting");
    accepted = '!' + row->default_value;
  }
  return std::ranges::any_of(possible_values(scenario, key), [&](const std::string& value) {
    return accepted.starts_with('!') ? canonical_value(value) != canonical_value(accepted.substr(1))
                                     : contains(choices_of(accepted), value);
  });
}

bool are_prerequisites_met(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                           const std::string& name) {
  return can_all_be_met(scenario, spec, prerequisites_of(spec, name));
}

protocols::DefaultChecker default_checker(const Scenario& scenario,
                                          const protocols::ProtocolSpec& spec,
                                          const std::string& workload) {
  for (const protocols::DefaultChecker& entry : spec.clients.checkers) {
    if (entry.workload == workload && can_all_be_met(scenario, spec, entry.when)) return entry;
  }
  const auto& fitting = find_workload(workload)->checkers;
  return {workload, fitting.empty() ? "" : std::string(fitting.front())};
}

void check_prerequisites(ParseContext& context, const Value& nodes) {
  check_program(context, nodes);
  if (context.scenario.workload.is_script_only()) {
    for (const Check& check : context.scenario.checks)
      check_scripted_workload(context, nodes, check);
  } else {
    check_workload(context, nodes, context.scenario.workload.kind);
  }
  check_versions_are_used(context, nodes);
  check_outage_bounds(context);
}

}  // namespace ordeal::tools
