#include "tools/analysis/fuzz/fuzz_template.hpp"

#include <algorithm>
#include <functional>

#include "checkers/registry/registry.hpp"
#include "sim/faults/operate.hpp"
#include "sim/faults/registry.hpp"
#include "sim/process/host.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/settings.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

using protocols::FuzzFault;
using protocols::FuzzSpec;
using Names = std::vector<std::string>;

// Multiplies a duration or a range of durations by `halves` / 2.
std::string scaled_text(const std::string& text, int halves) {
  if (const std::size_t dots = text.find(".."); dots != std::string::npos) {
    return scaled_text(text.substr(0, dots), halves) + ".." +
           scaled_text(text.substr(dots + 2), halves);
  }
  sim::Duration value{};
  return sim::parse_duration(text, value) ? sim::duration_text(value * halves / 2) : text;
}

// Returns all alternatives of a choice, and values around the default of any other setting.
Names values_to_try(const protocols::SettingSpec& setting) {
  using enum protocols::SettingKind;
  const std::string& usual = setting.default_value;
  if (setting.kind == choice) return setting.choices;
  if (setting.kind == flag) return {"false", "true"};
  if (setting.kind == count) return {usual, usual, usual, "1", "2", "10"};
  return {usual, usual, scaled_text(usual, 1), scaled_text(usual, 4)};
}

Names kinds_named_in(const Scenario& scenario) {
  Names kinds;
  for (const sim::PlannedFault& planned : scenario.faults) kinds.push_back(planned.fault->kind());
  for (const sim::RandomFaults& generator : scenario.random_faults) {
    kinds.insert(kinds.end(), generator.kinds.begin(), generator.kinds.end());
  }
  if (const auto& each = scenario.each_fault) {
    kinds.insert(kinds.end(), each->kinds.begin(), each->kinds.end());
  }
  if (!scenario.network.duplicate.is_never()) kinds.emplace_back("duplicate");
  return kinds;
}

// Keeps the forms of `kinds`, and adds a plain form for each kind that has none.
void select_kinds(const Names& kinds, std::vector<FuzzFault>& faults) {
  std::erase_if(faults, [&](const FuzzFault& form) { return !contains(kinds, form.kind); });
  for (const std::string& kind : kinds) {
    if (!std::ranges::contains(faults, kind, &FuzzFault::kind)) faults.push_back({kind, kind, 2});
  }
}

// Adds what a scenario of unmodified servers declares, and pauses after which their connections
// resume in any order.
void add_server_forms(const Scenario& scenario, bool selects_kinds,
                      std::vector<FuzzFault>& faults) {
  for (FuzzFault form : std::vector(faults)) {
    if (form.name != "pause") continue;
    form.name = "staggered_pause";
    form.choices["stagger"] = "true";
    faults.push_back(form);
  }
  std::erase_if(faults, [](const FuzzFault& form) { return form.kind == sim::kOperateKind; });
  for (const DeclaredNames::Command& command : scenario.backend->declared_names().commands) {
    const std::string name = "operate_" + command.name;
    if (!std::ranges::contains(faults, name, &FuzzFault::name))
      faults.push_back({name, sim::kOperateKind, 8, {{"command", command.name}}});
  }
  if (!scenario.fuzz.damage.empty())
    std::erase_if(faults, [](const FuzzFault& form) { return form.kind == "bit_flip"; });
  for (std::size_t i = 0; i < scenario.fuzz.damage.size(); ++i) {
    faults.push_back({"damage" + std::to_string(i + 1),
                      "bit_flip",
                      5,
                      {{"file", scenario.fuzz.damage[i]}},
                      false,
                      1});
    faults.back().nodes_min = 3;
  }
  if (selects_kinds) return;
  std::erase_if(faults,
                [&](const FuzzFault& form) { return contains(scenario.fuzz.without, form.kind); });
}

// Programs that were not written for Ordeal are assumed to tolerate an asynchronous network, and
// to survive a restart only if they sync files, are servers that write files, or belong to an
// application.
void restrict_to_external_programs(const FuzzTemplate& base, FuzzSpec& fuzz) {
  const bool has_snapshots = base.scenario.server_traits().has_process_snapshots;
  std::erase_if(fuzz.faults, [&](const FuzzFault& form) {
    return form.targets_clients || form.name == "frozen_pause" ||
           (form.name == "lossy_crash" && !has_snapshots);
  });
  if (!base.fault_kinds.empty()) return;
  Names kinds = kinds_named_in(base.scenario);
  // Only the scenario can say which faults leave the responses of a twin unchanged.
  if (base.scenario.server_traits().has_twin) return select_kinds(kinds, fuzz.faults);
  kinds.insert(kinds.end(), {"partition", "isolate", "one_way", "ring", "pause", "hold", "drop",
                             "slow", "loss", "reorder"});
  if (contains(base.observed.failpoints, std::string(sim::process::kBeforeSync.text))) {
    kinds.insert(kinds.end(), {"crash", "kill", "stall"});
  } else if (base.scenario.server_traits().is_application || base.observed.writes_files) {
    kinds.insert(kinds.end(), {"crash", "kill"});
  }
  select_kinds(kinds, fuzz.faults);
}

FuzzSpec derived_spec(const FuzzTemplate& base) {
  const Scenario& scenario = base.scenario;
  FuzzSpec fuzz;
  // One or two nodes are probably not a replicated cluster, which could have any size.
  const std::size_t count = main_nodes(scenario).size();
  fuzz.nodes = count < 3 ? std::vector{count} : std::vector<std::size_t>{count, count, 3, 4, 5};
  fuzz.run_time = scenario.run_time;
  if (scenario.recovery_time > sim::Duration::zero()) fuzz.recovery_time = scenario.recovery_time;
  fuzz.latency_max = 4 * scenario.network.latency.middle();
  if (scenario.traits().runs_processes) {
    restrict_to_external_programs(base, fuzz);
    if (!base.fault_kinds.empty()) select_kinds(base.fault_kinds, fuzz.faults);
    if (scenario.server_traits().is_traced)
      add_server_forms(scenario, !base.fault_kinds.empty(), fuzz.faults);
    if (!scenario.fuzz.workloads.empty()) fuzz.workloads = {{scenario.workload.kind, ""}};
    for (const auto& [kind, checker] : scenario.fuzz.workloads) {
      if (kind != scenario.workload.kind) fuzz.workloads.push_back({kind, checker});
    }
    return fuzz;
  }
  for (const protocols::SettingSpec& setting : base.spec->settings) {
    Names values = values_to_try(setting);
    std::erase_if(values, [&](const std::string& value) { return !setting.accepts(value); });
    if (!values.empty()) fuzz.settings.push_back({setting.name, values});
  }
  for (const protocols::CommandSpec& command : base.spec->admin.commands) {
    const auto needs_text = [](const protocols::CommandArgSpec& arg) {
      return arg.is_required && arg.kind == "text";
    };
    if (command.changes_data || std::ranges::any_of(command.args, needs_text)) continue;
    fuzz.commands.push_back({command.name});
  }
  Names kinds = kinds_named_in(scenario);
  for (const FuzzFault& form : fuzz.faults) kinds.push_back(form.kind);
  select_kinds(kinds, fuzz.faults);
  return fuzz;
}

std::optional<std::string> find_setting_mismatch(const FuzzSpec& fuzz,
                                                 const protocols::ProtocolSpec& spec) {
  protocols::FuzzConditions conditions;
  const auto add_conditions = [&](const auto& entries) {
    for (const auto& entry : entries) {
      conditions.insert(conditions.end(), entry.when.begin(), entry.when.end());
    }
  };
  add_conditions(fuzz.settings);
  add_conditions(fuzz.workloads);
  add_conditions(fuzz.commands);
  add_conditions(fuzz.upgrades);
  add_conditions(fuzz.faults);
  for (const protocols::FuzzCondition& condition : conditions) {
    if (condition.key == protocols::kNeedsWorkload || condition.key == protocols::kNeedsCommand)
      continue;
    if (!std::ranges::contains(spec.settings, condition.key, &protocols::SettingSpec::name)) {
      return "a condition names the unknown setting " + condition.key;
    }
  }
  std::vector<protocols::FuzzSetting> settings = fuzz.settings;
  for (const protocols::FuzzUpgrade& upgrade : fuzz.upgrades) {
    for (const auto* release : {&upgrade.from, &upgrade.to}) {
      for (const auto& [name, value] : *release) settings.push_back({name, {value}});
    }
  }
  for (const protocols::FuzzSetting& setting : settings) {
    const auto known =
        std::ranges::find(spec.settings, setting.name, &protocols::SettingSpec::name);
    if (known == spec.settings.end()) return "there is no setting " + setting.name;
    if (setting.values.empty()) return "the setting " + setting.name + " has no values";
    for (const std::string& value : setting.values) {
      if (!known->accepts(value)) return value + " is not a value of the setting " + setting.name;
    }
  }
  return std::nullopt;
}

// The scenario's checker must stay valid, so the settings that determine the guarantee stay too.
void fix_guarantee(FuzzTemplate& base) {
  if (base.spec->fuzz == nullptr) return;
  const FuzzSpec fuzz = fuzz_spec_of(base);
  for (const Check& check : base.scenario.checks) {
    if (!check.is<HistoryCheck>()) continue;
    const auto is_declared = [&](const protocols::FuzzWorkload& workload) {
      return workload.kind == base.scenario.workload.kind && workload.checker == check.name;
    };
    if (std::ranges::none_of(fuzz.workloads, is_declared))
      base.fixed.emplace_back("nodes.settings");
  }
  for (const protocols::FuzzWorkload& workload : fuzz.workloads) {
    for (const protocols::FuzzCondition& condition : workload.when) {
      base.fixed.push_back(setting_path(condition.key));
    }
  }
}

// Removes the script, whose results hold only under the scenario's own faults.
Names remove_scripted_parts(FuzzTemplate& base) {
  Scenario& scenario = base.scenario;
  Names warnings;
  if (!scenario.steps.empty() && !base.is_fixed("steps")) {
    // The fuzzer cannot invent requests for external programs, so it draws from these.
    const auto is_request = [&](const Step& step) {
      return scenario.traits().has_free_form_commands && step.kind == StepKind::operate;
    };
    const auto is_timing = [](const Step& step) { return step.kind == StepKind::wait; };
    const auto requests = std::ranges::count_if(scenario.steps, is_request);
    const auto waits = std::ranges::count_if(scenario.steps, is_timing);
    if (requests == 0) {
      warnings.emplace_back("fuzzing does not run the scenario's `steps`");
    } else if (requests + waits < std::ssize(scenario.steps)) {
      warnings.emplace_back("of the scenario's `steps`, fuzzing runs only the operator's requests");
    }
    std::erase_if(scenario.steps, std::not_fn(is_request));
    for (Step& step : scenario.steps) step.result.is_any = step.is_awaited = true;
    if (requests != 0) base.fixed.emplace_back("nodes.ids");
  }
  if (scenario.workload.is_script_only() && !base.is_fixed("workload.operations")) {
    scenario.workload.operations_max.reset();
    scenario.workload.final_reads = FinalReads::one;
  }
  return warnings;
}

// A limit on outages, cost or latency is stated for one cluster under one load, so only the faults
// are drawn. Otherwise the fuzzer draws a closed loop with few operations, which is cheap.
void fix_load(FuzzTemplate& base, Names& warnings) {
  Names limits;
  for (const Check& check : base.scenario.checks) {
    if (is_performance_limit(check) && !contains(limits, check.name)) limits.push_back(check.name);
  }
  if (!limits.empty()) {
    base.fixed.insert(base.fixed.end(),
                      {"nodes", "clients", "workload", "network", "disk", "time.run"});
    warnings.push_back("fuzzing draws only faults, and reports any that break the limits of " +
                       enumerated(limits) +
                       "; choose the kinds with --faults, or other checks with --set check=...");
  }
  if (!base.is_fixed("workload.arrivals") && std::exchange(base.scenario.workload.arrivals, {})) {
    warnings.emplace_back(
        "fuzzing replaces `arrivals` by a closed loop; to keep them, give one of their keys with "
        "--set");
  }
}

}  // namespace

Names prepare_for_fuzzing(FuzzTemplate& base, const StatedKeys& stated) {
  Scenario& scenario = base.scenario;
  base.fixed = stated.set_paths;
  Names warnings = remove_scripted_parts(base);
  fix_load(base, warnings);
  scenario.name = scenario.name.substr(0, kNameLengthMax - 5) + "-fuzz";
  scenario.about.clear();
  scenario.expect = {};
  scenario.guards.reset();
  scenario.seeds = {};
  scenario.randomness = sim::Randomness::drawn;
  if (!base.is_fixed("override")) scenario.overrides.clear();
  for (const std::string& name : scenario.stated_settings) base.fixed.push_back(setting_path(name));
  const bool keeps_checks = stated.has_checks && !scenario.checks.empty();
  const bool sets_parameter = std::ranges::any_of(stated.set_paths, [](const std::string& path) {
    return path.starts_with("workload.") && path != "workload.rate";
  });
  const bool offers_workloads = !scenario.fuzz.workloads.empty() && !base.is_fixed("check");
  if (((stated.is_file || keeps_checks) && !offers_workloads) || sets_parameter)
    base.fixed.emplace_back("workload.kind");
  const bool has_twin = scenario.server_traits().has_twin;
  if (has_twin) base.fixed.insert(base.fixed.end(), {"network", "disk", "workload.kind"});
  const bool has_clients = scenario.clients.count > 0;
  if (has_clients && !has_twin && !base.is_fixed("check") && !has_check<ProgressCheck>(scenario) &&
      !(base.is_fixed("time.recover") && scenario.recovery_time == sim::Duration::zero())) {
    scenario.checks.emplace_back("progress", ProgressCheck{});
  }
  if (keeps_checks || offers_workloads) {
    if (has_clients && !has_check<HistoryCheck>(scenario) &&
        !find_workload(scenario.workload.kind)->checkers.empty()) {
      warnings.emplace_back("the scenario's `check` has no checker, so fuzzing checks no history");
    }
    base.fixed.emplace_back("check");
    fix_guarantee(base);
  }
  const Names nodes = main_nodes(scenario);
  if (stated.has_groups || nodes.back() != 'n' + std::to_string(nodes.size())) {
    base.fixed.emplace_back("nodes.ids");
  }
  const std::set<std::string> fixed(base.fixed.begin(), base.fixed.end());
  scenario.drawn = {{fixed.begin(), fixed.end()}, base.fault_kinds, {}};
  if (!scenario.traits().runs_processes) scenario.drawn->settings = scenario.randomized_settings;
  return warnings;
}

bool FuzzTemplate::is_fixed(const std::string& path) const {
  return std::ranges::any_of(fixed, [&](const std::string& other) {
    const auto& [shorter, longer] =
        std::minmax(path, other, [](const auto& a, const auto& b) { return a.size() < b.size(); });
    return longer.starts_with(shorter) &&
           (longer.size() == shorter.size() || longer[shorter.size()] == '.');
  });
}

FuzzSpec fuzz_spec_of(const FuzzTemplate& base) {
  FuzzSpec fuzz = base.spec->fuzz != nullptr ? base.spec->fuzz() : derived_spec(base);
  if (!base.fault_kinds.empty()) select_kinds(base.fault_kinds, fuzz.faults);
  if (!fuzz.workloads.empty()) return fuzz;
  Scenario widest = base.scenario;  // The checker must suit every setting that may be drawn.
  for (const protocols::FuzzSetting& setting : fuzz.settings)
    std::ranges::copy(setting.values, std::back_inserter(widest.randomized_settings[setting.name]));
  for (const std::string& kind : base.spec->clients.workloads) {
    const auto chosen = default_checker(widest, *base.spec, kind);
    fuzz.workloads.push_back({kind, chosen.checker, {}, chosen.model});
  }
  return fuzz;
}

std::optional<std::string> find_mismatch(const FuzzSpec& fuzz,
                                         const protocols::ProtocolSpec& spec) {
  if (fuzz.nodes.empty() || std::ranges::contains(fuzz.nodes, 0U)) {
    return "`nodes` must list positive cluster sizes";
  }
  if (fuzz.run_time <= sim::Duration::zero()) return "`run_time` must be positive";
  for (const protocols::FuzzWorkload& workload : fuzz.workloads) {
    if (!contains(spec.clients.workloads, workload.kind))
      return "it has no workload " + workload.kind;
    if (workload.checker.empty() || checkers::find_checker(workload.checker) != nullptr) continue;
    return "there is no checker " + workload.checker;
  }
  for (const protocols::FuzzCommand& command : fuzz.commands) {
    const auto known =
        std::ranges::find(spec.admin.commands, command.name, &protocols::CommandSpec::name);
    if (known == spec.admin.commands.end()) return "there is no command " + command.name;
    for (const protocols::CommandArgSpec& arg : known->args) {
      const auto values = command.args.find(arg.name);
      const bool has_values = values != command.args.end() && !values->second.empty();
      if (has_values || arg.kind != "text" || !arg.is_required) continue;
      return "the command " + command.name + " needs values for its argument " + arg.name;
    }
  }
  for (const auto& [name, sizes] : fuzz.group_sizes) {
    if (!std::ranges::contains(spec.groups, name, &protocols::NodeGroupSpec::name))
      return "there is no group " + name;
    if (sizes.empty()) return "the group " + name + " has no sizes";
  }
  for (const FuzzFault& form : fuzz.faults) {
    if (sim::find_fault_draw(form.kind) == nullptr) return "there is no fault " + form.kind;
    if (form.weight < 1) return "the weight of the fault " + form.name + " must be positive";
  }
  return find_setting_mismatch(fuzz, spec);
}

}  // namespace ordeal::tools
