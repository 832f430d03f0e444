#include "tools/core/scenario/print.hpp"

#include <algorithm>
#include <string_view>

#include "sim/faults/fault_text.hpp"
#include "tools/core/scenario/arrivals.hpp"
#include "tools/core/scenario/cost.hpp"
#include "tools/core/scenario/fields.hpp"
#include "tools/core/scenario/load_checks.hpp"
#include "tools/core/scenario/topology.hpp"
#include "tools/core/workload/commands.hpp"
#include "tools/core/workload/key_chooser.hpp"

namespace ordeal::tools {
namespace {

using sim::distribution_text;
using sim::duration_text;
using sim::percent_text;

std::string flag_text(bool flag) { return flag ? "true" : "false"; }

std::string final_reads_text(FinalReads final_reads) {
  switch (final_reads) {
    case FinalReads::none:
      return "none";
    case FinalReads::one:
      return "one";
    case FinalReads::all:
      return "all";
  }
  return "";
}

// Omits the zones that have lost their last machine, for example by shrinking.
std::string zone_latency_lines(const Scenario& scenario) {
  const auto zones = domain_members(scenario, kZone, true);
  std::string text;
  for (const sim::ZoneLatency& pair : scenario.network.zone_latencies) {
    if (!zones.contains(pair.first) || !zones.contains(pair.second)) continue;
    text += "    - {zones: " + sim::names_text({pair.first, pair.second}) +
            ", latency: " + distribution_text(pair.latency) + "}\n";
  }
  return text.empty() ? text : "  between_zones:\n" + text;
}

std::string key_distribution_text(const KeyDistribution& distribution) {
  if (distribution.kind == KeyDistribution::Kind::hotspot) {
    return "{hotspot: {keys: " + std::to_string(distribution.hot_keys) +
           ", share: " + std::to_string(distribution.hot_percent) + "%}}";
  }
  return "{zipf: " + std::to_string(distribution.exponent_milli / 1000) + '.' +
         std::to_string(1000 + distribution.exponent_milli % 1000).substr(1) + '}';
}

std::string among_key(const sim::RandomFaults& random) {
  for (const DomainSpec& domain : kDomainSpecs) {
    if (random.unit == domain.unit) return std::string(", among: ") + domain.plural;
  }
  return random.among.empty() ? "" : ", among: " + sim::names_text(random.among);
}

std::string environment_sections(const Scenario& scenario) {
  const sim::NetworkOptions& network = scenario.network;
  const bool are_lost = network.in_flight == sim::InFlightAtCut::lost;
  std::string text = "clients: {count: " + std::to_string(scenario.clients.count) +
                     scenario.backend->clients_text(scenario) +
                     placement_keys(scenario, client_names(scenario), ", ") + "}\n";
  text += "network:\n  latency: " + distribution_text(network.latency) +
          "\n  loss: " + percent_text(network.loss) +
          "\n  duplicate: " + percent_text(network.duplicate) +
          "\n  reorder: " + percent_text(network.reorder) +
          "\n  reorder_by: " + distribution_text(network.reorder_by) +
          "\n  fifo: " + flag_text(network.fifo) +
          "\n  in_flight: " + (are_lost ? "lost" : "arrives") + "\n" + zone_latency_lines(scenario);
  text += "disk: {sync: " + distribution_text(scenario.disk.sync_latency);
  if (const auto semantics = scenario.disk.semantics) {
    text += *semantics == sim::DiskSemantics::ext4 ? ", semantics: ext4" : ", semantics: posix";
  }
  text += "}\n";
  if (!scenario.clocks.empty()) text += "clocks:\n";
  for (const Scenario::ClockSetting& clock : scenario.clocks) {
    text += "  - {node: " + clock.node + ", drift: " + std::to_string(clock.drift_ppm) +
            "ppm, offset: " + duration_text(clock.wall_offset) + "}\n";
  }
  return text;
}

std::string workload_section(const Scenario& scenario) {
  if (scenario.clients.count == 0) return "";
  const Workload& workload = scenario.workload;
  const WorkloadSpec& row = *find_workload(workload.kind);
  std::string text = "workload:\n  kind: " + workload.kind + '\n';
  const std::int64_t rate = workload.operations_per_minute;
  text += workload.arrivals ? arrivals_text(*workload.arrivals)
                            : "  rate: " + (rate == 0 ? "unlimited" : per_minute_text(rate)) + '\n';
  for (const WorkloadParameterSpec& number : row.numbers) {
    const std::string name(number.name);
    text += "  " + name + ": " + std::to_string(workload.number(name)) + "\n";
  }
  if (has_skewed_keys(workload)) {
    text += "  distribution: " + key_distribution_text(workload.key_distribution) + '\n';
  }
  std::string mix;
  for (const MixSpec& part : row.mix) {
    const std::string name(part.name);
    mix += (mix.empty() ? "" : ", ") + name + ": " + std::to_string(workload.percent(name)) + "%";
  }
  if (workload.kind != kCommandsWorkload && !mix.empty()) text += "  mix: {" + mix + "}\n";
  if (workload.values == Workload::Values::text) text += "  values: text\n";
  const std::vector<std::string> commands = user_commands(workload);
  if (!commands.empty()) text += "  commands:\n";
  for (const std::string& command : commands) text += "    - " + yaml_quoted(command) + '\n';
  text += "  final_reads: " + final_reads_text(workload.final_reads) + "\n";
  if (workload.operations_max) {
    text += "  operations: " + std::to_string(*workload.operations_max) + "\n";
  }
  return text;
}

// Formats the value of `at`: "13s" or {failpoint: "voted", node: n1, count: 1, after: 3s, within:
// 500ms}.
std::string beginning_text(const sim::PlannedFault& planned) {
  const std::string at = planned.at ? duration_text(planned.at->time_since_epoch()) : "";
  if (!planned.trigger) return at;
  std::string text = "{";
  for (const auto& [key, value] : sim::trigger_fields(*planned.trigger)) {
    text += key + ": " + (text.size() == 1 ? yaml_quoted(value) : value) + ", ";
  }
  return text + "count: " + std::to_string(planned.trigger->count) +
         (planned.at ? ", after: " + at : "") +
         (planned.trigger_timeout ? ", within: " + duration_text(*planned.trigger_timeout) : "") +
         "}";
}

// Formats the kind-specific keys, e.g. ", crash: n1, disk: random, for: 2s".
std::string fault_keys(const sim::Fault& fault, std::optional<sim::Duration> lasts) {
  std::string text;
  for (const auto& [key, value] : fault.fields()) text += ", " + key + ": " + value;
  return lasts ? text + ", for: " + duration_text(*lasts) : text;
}

std::string random_text(const sim::RandomFaults& random) {
  const std::string when = "{id: " + random.id + ", every: " + duration_text(random.every_min) +
                           ".." + duration_text(random.every_max);
  std::optional<sim::Duration> lasts;
  if (random.lasts_min > sim::Duration::zero()) lasts = random.lasts_min;
  if (random.repeated) return when + fault_keys(*random.repeated, lasts) + "}";
  return when + (random.first ? ", first: " + duration_text(*random.first) : "") +
         ", random: " + sim::names_text(random.kinds) + among_key(random) +
         ", for: " + duration_text(random.lasts_min) + ".." + duration_text(random.lasts_max) +
         ", max_down: " + (random.minority_down ? "minority" : "all") +
         (random.uses_triggers ? ", timing: triggers}" : "}");
}

std::string each_text(const sim::FaultEnumeration& each) {
  return "{id: " + each.id + ", each: " + sim::names_text(each.kinds) +
         ", times: " + std::to_string(each.times) + ", pairs: " + (each.pairs ? "true" : "false") +
         ", for: " + duration_text(each.lasts) + "}";
}

std::string faults_section(const Scenario& scenario) {
  if (scenario.faults.empty() && scenario.random_faults.empty() && !scenario.each_fault) return "";
  std::string text = "faults:\n";
  for (const sim::PlannedFault& planned : scenario.faults) {
    text += "  - " + fault_text(planned) + "\n";
  }
  for (const sim::RandomFaults& random : scenario.random_faults) {
    text += "  - " + random_text(random) + "\n";
  }
  if (scenario.each_fault) text += "  - " + each_text(*scenario.each_fault) + "\n";
  return text;
}

std::string available_text(const Check& check) {
  std::string text;
  const auto add = [&text](const std::string& requirement) {
    text += (text.empty() ? "" : ", ") + requirement;
  };
  const bool is_timed = check.outage_at_most || check.served_within;
  if (check.at_least_percent > 0 || !is_timed) {
    add("at_least: " + std::to_string(check.at_least_percent) + "%");
  }
  if (check.outage_at_most) add("outage_at_most: " + duration_text(*check.outage_at_most));
  if (check.served_within) add("served_within: " + duration_text(*check.served_within));
  return "available: {" + text + "}";
}

std::string check_text(const Check& check) {
  switch (check.kind) {
    case Check::Kind::properties:
      return "invariants";
    case Check::Kind::property:
      return "invariant: " + check.name;
    case Check::Kind::available:
      return available_text(check);
    case Check::Kind::progress:
      return "progress";
    case Check::Kind::cost:
      return cost_text(check);
    case Check::Kind::load:
      return load_check_text(check);
    case Check::Kind::cost_report:
      return "cost";
    case Check::Kind::checker:
      break;
  }
  std::string options = check.budget == 0 ? "" : "budget: " + std::to_string(check.budget);
  if (!check.model.empty()) options += (options.empty() ? "model: " : ", model: ") + check.model;
  return options.empty() ? check.name : check.name + ": {" + options + "}";
}

std::string steps_section(const Scenario& scenario) {
  std::string text = scenario.steps.empty() ? "" : "steps:\n";
  for (const Step& step : scenario.steps) text += "  - " + step_text(step) + "\n";
  return text;
}

std::string guards_section(const Scenario& scenario) {
  if (!scenario.guards) return "";
  const RegressionGuard& guards = *scenario.guards;
  std::string text = "guards:\n  breaks: " + guards.breaks + "\n";
  if (!guards.reached.empty()) text += "  reached:\n";
  for (const FailureCondition& one : guards.reached)
    text += "    - " + failure_condition_text(one) + "\n";
  text += "  runs: " + std::to_string(guards.runs) + "\n";
  if (!guards.binaries.empty()) text += "  binaries:\n";
  for (const auto& [name, hash] : guards.binaries) {
    text += "    " + yaml_quoted(name) + ": " + yaml_quoted(hash) + "\n";
  }
  return text;
}

}  // namespace

std::string failure_condition_text(const FailureCondition& one) {
  switch (one.kind) {
    case FailureCondition::Kind::fault:
      return "{fault: " + one.name + (one.role.empty() ? "" : ", role: " + one.role) +
             (one.node.empty() ? "" : ", node: " + one.node) + "}";
    case FailureCondition::Kind::failpoint:
      return "{failpoint: " + yaml_quoted(one.name) + "}";
    case FailureCondition::Kind::property:
      return "{property: " + one.name + "}";
  }
  return "";
}

std::string fault_text(const sim::PlannedFault& planned) {
  return "{id: " + planned.id + ", at: " + beginning_text(planned) +
         fault_keys(*planned.fault, planned.lasts) + "}";
}

std::string resolved_text(const Scenario& scenario) {
  std::string text = "sim: 1\nscenario: " + scenario.name + "\n";
  if (!scenario.about.empty()) text += "about: " + yaml_quoted(scenario.about) + "\n";
  text += scenario.backend->nodes_text(scenario) + environment_sections(scenario) +
          workload_section(scenario);
  text += "time: {run: " + duration_text(scenario.run_time) +
          ", recover: " + duration_text(scenario.recovery_time);
  const sim::Duration longest = longest_recovery(scenario);
  text += (longest == scenario.recovery_time ? "" : ".." + duration_text(longest)) + "}\n";
  text += faults_section(scenario) + steps_section(scenario);
  if (!scenario.checks.empty()) text += "check:\n";
  for (const Check& check : scenario.checks) text += "  - " + check_text(check) + "\n";
  const Expectation& expect = scenario.expect;
  text += "expect: ";
  text += expect.inconclusive             ? "inconclusive"
          : !expect.violation             ? "pass"
          : expect.violation_name.empty() ? "violation"
                                          : "{violation: " + expect.violation_name + "}";
  text += "\n" + guards_section(scenario);
  text += "seeds: " + std::to_string(scenario.seeds.first) + ".." +
          std::to_string(scenario.seeds.last) + "\n";
  if (scenario.randomness == sim::Randomness::none) text += "randomness: none\n";
  if (!scenario.overrides.empty()) text += "override:\n";
  for (const auto& [name, value] : scenario.overrides) {
    text += "  " + yaml_quoted(name) + ": " + yaml_quoted(value) + "\n";
  }
  text += "limits: {events: " + std::to_string(scenario.limits.events_max) +
          ", events_per_instant: " + std::to_string(scenario.limits.events_per_instant_max) +
          ", stack: " + std::to_string(scenario.stack_size) + "B}\n";
  return text;
}

}  // namespace ordeal::tools
