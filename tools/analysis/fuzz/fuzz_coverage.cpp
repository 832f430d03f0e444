// Determines and describes what the runs of `sim fuzz` have drawn and exercised.

#include <algorithm>

#include "sim/core/qualified_name.hpp"
#include "sim/faults/fault_text.hpp"
#include "sim/faults/operate.hpp"
#include "sim/faults/registry.hpp"
#include "tools/analysis/fuzz/fuzzer.hpp"
#include "tools/core/run/program_coverage.hpp"
#include "tools/core/scenario/fields.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/session/fuzzing.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/shell_quote.hpp"
#include "tools/core/support/style.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr const char* kCommandsCategory = "commands";
constexpr const char* kFailpointsCategory = "failpoints";
constexpr const char* kFaultsCategory = "faults";
constexpr const char* kPropertiesCategory = "properties";
constexpr const char* kSettingsCategory = "settings";

// Describes the cluster, settings and workload of a drawn scenario, for the report of its run.
protocols::Diagnostic drawn_configuration(const Scenario& scenario,
                                          const protocols::ProtocolSpec& spec) {
  protocols::Diagnostic drawn{"Drawn configuration", {}};
  std::string cluster = counted(scenario.nodes.size(), "node");
  std::vector<std::string> sizes;
  for (const ProtocolGroup& group : scenario.groups) {
    sizes.push_back(group.name + ": " + std::to_string(group.nodes.size()));
  }
  if (sizes.size() > 1) cluster += " (" + comma_list(sizes) + ')';
  if (scenario.clients.count != 0) {
    cluster += ", " + counted(static_cast<std::uint64_t>(scenario.clients.count), "client") +
               ", workload " + scenario.workload.kind;
  }
  drawn.lines.push_back(cluster + ", latency " + sim::distribution_text(scenario.network.latency));
  std::vector<std::string> changed;
  for (const protocols::SettingSpec& setting : spec.settings) {
    const auto value = scenario.settings.find(setting.name);
    if (value == scenario.settings.end() || value->second == setting.default_value) continue;
    changed.push_back(setting.name + ": " + value->second);
  }
  if (!changed.empty()) drawn.lines.push_back("settings " + comma_list(changed));
  return drawn;
}

// If the last discovery is recent, a longer search is likely to reach more.
std::string program_coverage_text(const Coverage& coverage, std::uint64_t last_discovery) {
  std::vector<std::string> counts;
  if (const auto functions = coverage.find(kFunctionsCategory); functions != coverage.end()) {
    std::map<std::string, std::uint64_t> programs;
    for (const auto& [name, is_reached] : functions->second)
      ++programs[name.substr(0, name.find(' '))];
    for (const auto& [program, count] : programs)
      counts.push_back(counted(count, "function") + " of " + program);
  }
  if (const auto patterns = coverage.find(kLogPatternsCategory); patterns != coverage.end())
    counts.push_back(counted(patterns->second.size(), "log pattern"));
  if (counts.empty()) return {};
  return hanging("  reached ",
                 enumerated(counts) + "; the last new one in run " + grouped(last_discovery));
}

}  // namespace

Scenario drawn_scenario(const Fuzzer& fuzzer, std::uint64_t seed) {
  return fuzzer.draw(seed).scenario;
}

bool varies_faults(const Fuzzer& fuzzer) { return !fuzzer.base().is_fixed("faults"); }

void describe_draw(const ValidatedScenario& drawn, bool lists_decisions, RunResult& result) {
  if (drawn.draws_faults()) {
    std::erase_if(result.warnings,
                  [](const auto& warning) { return warning.code == kNoEffectCode; });
  }
  if (result.verdict != RunVerdict::pass) {
    result.protocol.diagnostics.push_back(drawn_configuration(drawn.scenario, *drawn.spec));
  }
  if (!lists_decisions) return;
  const auto decisions = drawn.fuzzer->draw(result.seed, true).decisions;
  result.choices.decisions.insert(result.choices.decisions.begin(), decisions.begin(),
                                  decisions.end());
}

std::string fuzzer_flags(const Fuzzer& fuzzer, sim::Overrides& overrides) {
  overrides.insert(fuzzer.overrides().begin(), fuzzer.overrides().end());
  const std::string kinds = joined(fuzzer.base().fault_kinds, ",");
  return kinds.empty() ? "" : " --faults " + shell_quote(kinds);
}

Coverage reachable_by(const Fuzzer& fuzzer) {
  const FuzzTemplate& base = fuzzer.base();
  Coverage coverage;
  for (const auto* failpoints : {&base.spec->vocabulary.failpoints, &base.observed.failpoints}) {
    for (const std::string& name : *failpoints) coverage[kFailpointsCategory][name] = false;
  }
  for (const auto& [name, values] : fuzzer.varied_settings()) {
    for (const std::string& value : values) coverage[kSettingsCategory][name + '=' + value] = false;
  }
  if (base.is_fixed("faults")) return coverage;
  for (const protocols::FuzzFault& form : fuzzer.fuzz_spec().faults) {
    if (form.targets_clients && base.scenario.clients.count == 0) continue;
    if (sim::find_fault(form.kind) != nullptr) coverage[kFaultsCategory][form.kind] = false;
  }
  return coverage;
}

Coverage reached_in(const Fuzzer& fuzzer, const Scenario& scenario, const RunResult& result) {
  Coverage coverage;
  for (const std::string& name : result.cluster.failpoints) {
    // A failpoint is covered if any component reaches it.
    const bool may_be_qualified = static_cast<bool>(fuzzer.base().spec->vocabulary.components);
    coverage[kFailpointsCategory][may_be_qualified ? std::string(sim::unqualified(name)) : name] =
        true;
  }
  for (const auto& [name, values] : fuzzer.varied_settings()) {
    coverage[kSettingsCategory][name + '=' + scenario.settings.at(name)] = true;
  }
  add_log_patterns(result, coverage);
  for (const sim::FaultRecord& fault : result.faults) {
    if (fault.has_acted) coverage[kFaultsCategory][fault.kind] = true;
    if (fault.kind != sim::kOperateKind) continue;
    const auto planned = std::ranges::find(scenario.faults, fault.id, &sim::PlannedFault::id);
    if (planned == scenario.faults.end()) continue;
    for (const auto& [key, value] : planned->fault->fields()) {
      if (key == "command") coverage[kCommandsCategory][value] |= fault.has_acted;
    }
  }
  for (const protocols::Property& property : result.protocol.properties) {
    if (property.kind != protocols::PropertyKind::sometimes) continue;
    coverage[kPropertiesCategory][property.name] = property.checks != 0;
  }
  return coverage;
}

std::string coverage_text(const Fuzzer& fuzzer, const Coverage& coverage,
                          std::uint64_t last_discovery) {
  std::vector<std::string> counts;
  std::string gaps;
  for (const auto& [category, noun, gap] :
       {std::tuple(kFailpointsCategory, "failpoint", "failpoints never reached"),
        {kPropertiesCategory, "`sometimes` condition", "`sometimes` properties never true"},
        {kSettingsCategory, "setting value", "settings never used"},
        {kCommandsCategory, "command", "commands that never succeeded"},
        {kFaultsCategory, "fault kind", "faults that never took effect"}}) {
    const auto items = coverage.find(category);
    if (items == coverage.end()) continue;
    std::vector<std::string> missing;
    for (const auto& [name, is_reached] : items->second) {
      if (!is_reached) missing.push_back(name);
    }
    const std::size_t all = items->second.size();
    counts.push_back(grouped(all - missing.size()) + " of " + counted(all, noun));
    if (!missing.empty()) gaps += hanging("  " + std::string(gap) + ": ", comma_list(missing));
  }
  const FuzzTemplate& base = fuzzer.base();
  const bool is_external = base.scenario.traits().runs_processes;
  const RandomizedSettings varied = fuzzer.varied_settings();
  std::vector<std::string> constant;
  for (const protocols::SettingSpec& setting : base.spec->settings) {
    if (!varied.contains(setting.name) && !is_external) constant.push_back(setting.name);
  }
  if (!constant.empty()) gaps += hanging("  settings not varied: ", comma_list(constant));
  const auto& faults = fuzzer.fuzz_spec().faults;
  if (is_external && base.fault_kinds.empty() && !contains(base.scenario.fuzz.without, "crash") &&
      !base.is_fixed("faults") &&
      !std::ranges::contains(faults, "crash", &protocols::FuzzFault::kind)) {
    const std::string reason = base.scenario.server_traits().has_twin
                                   ? "a twin gets only the faults that are named"
                                   : "the programs sync no files";
    gaps += hanging("  ", "no crashes were drawn, because " + reason +
                              "; name `crash` in the scenario or in --faults to add them");
  }
  return (counts.empty() ? "" : hanging("  covered ", comma_list(counts))) +
         program_coverage_text(coverage, last_discovery) + gaps;
}

}  // namespace ordeal::tools
