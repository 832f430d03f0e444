#include "tools/backends/cluster/served_scenario.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "checkers/core/codes.hpp"
#include "sim/faults/registry.hpp"
#include "tools/core/run/check_availability.hpp"
#include "tools/core/run/evidence.hpp"
#include "tools/core/scenario/load_checks.hpp"
#include "tools/core/scenario/topology.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

using protocols::runtime::ClusterConfig;
using protocols::runtime::Peer;
using sim::real::SetupError;

// Faults that are signals, and those that cut links.
constexpr std::array kRealFaults = {"crash",     "kill",    "shutdown", "pause",
                                    "partition", "isolate", "one_way",  "ring"};

bool is_real_fault(const std::string& kind) {
  return std::ranges::any_of(kRealFaults, [&](const char* real) {
    return kind == real || kind == sim::find_fault(real)->alias;
  });
}

// Removes the other faults and returns their kinds. Sets `kept` to the kinds that remain.
std::set<std::string> remove_simulated_faults(Scenario& scenario, std::set<std::string>& kept) {
  std::set<std::string> removed;
  const auto removes = [&](const std::string& kind) {
    (is_real_fault(kind) ? kept : removed).insert(kind);
    return !is_real_fault(kind);
  };
  std::erase_if(scenario.faults, [&](const auto& each) { return removes(each.fault->kind()); });
  for (sim::RandomFaults& generator : scenario.random_faults) {
    std::erase_if(generator.kinds, removes);
    generator.uses_triggers = false;  // The messages and failpoints of servers are not visible.
  }
  std::erase_if(scenario.random_faults, [&](const sim::RandomFaults& generator) {
    return generator.repeated ? removes(generator.repeated->kind()) : generator.kinds.empty();
  });
  return removed;
}

// REQUIRES: only the checks that satisfy needs_only_clients() remain.
bool expects_removed_check(const Scenario& scenario) {
  const FailurePattern& expected = scenario.expect.failure;
  const std::string& name = !expected.name.empty()    ? expected.name
                            : !expected.check.empty() ? expected.check
                                                      : expected.code;
  const auto can_report_it = [&](const Check& check) {
    if (name == check.name) return true;
    if (check.is<AvailabilityCheck>()) return name == kOutageCode || name == kLivenessCode;
    if (check.is<ProgressCheck>()) return name == kNoProgressCode;
    if (check.load() != nullptr)
      return name == check_spec_of(check).load_code || check.name.starts_with(name);
    return std::ranges::contains(checkers::violation_codes(), name, &checkers::CodeSpec::code);
  };
  return !name.empty() && std::ranges::none_of(scenario.checks, can_report_it);
}

SetupError only_simulated(const Scenario& scenario, const std::string& reason) {
  return {sim::real::kOnlySimulated, scenario.location.file + ": " + reason};
}

}  // namespace

ClusterConfig cluster_config_of(const Scenario& scenario, const std::string& name) {
  const std::string reason(scenario.traits().simulation_only_reason);
  if (!reason.empty()) throw only_simulated(scenario, reason);
  ClusterConfig config{{}, scenario.variant, scenario.settings};
  config.stack_size = std::max(config.stack_size, scenario.stack_size);
  for (const std::string& node : scenario.nodes) {
    Peer& peer = config.peers.emplace_back(
        Peer{node, {}, {}, domain_of(scenario, kZone, node), domain_of(scenario, kRack, node)});
    for (const ProtocolGroup& group : scenario.groups) {
      if (std::ranges::contains(group.nodes, node)) peer.group = group.kind;
    }
  }
  for (const NodeVersion& version : scenario.versions) {
    if (!std::ranges::contains(version.nodes, name)) continue;
    config.variant = version.variant.value_or(config.variant);
    for (const auto& [setting, value] : version.settings) config.settings[setting] = value;
  }
  return config;
}

void read_addresses(const std::string& path, const protocols::ProtocolSpec& spec,
                    ClusterConfig& config) {
  const auto check = [&](bool holds, const std::string& problem) {
    if (!holds) throw SetupError(sim::real::kBadPeersFile, path + ": " + problem);
  };
  for (const Peer& listed : protocols::runtime::read_peers(path, spec)) {
    const auto peer = std::ranges::find(config.peers, listed.name, &Peer::name);
    check(peer != config.peers.end(), "the scenario has no node " + listed.name +
                                          "; remove that line, or change nodes.count with --set");
    peer->address = listed.address;
    for (const auto attribute : {&Peer::group, &Peer::zone, &Peer::rack}) {
      check((listed.*attribute).empty() || listed.*attribute == (*peer).*attribute,
            "the scenario does not put " + listed.name + " in " + listed.*attribute);
    }
  }
  for (const Peer& peer : config.peers) {
    check(peer.address.port != 0, "no line gives the address of " + peer.name +
                                      "; add one, or change nodes.count with --set");
  }
}

std::vector<protocols::Warning> restrict_to_real_processes(Scenario& scenario) {
  if (!scenario.steps.empty() || scenario.each_fault) {
    throw only_simulated(scenario,
                         "`steps` and `each` control the order of events, which only a simulation "
                         "can do; use a workload with timed or random faults");
  }
  if (scenario.clients.count > static_cast<int>(protocols::runtime::kClientsMax))
    throw only_simulated(scenario, "a real cluster has at most 1,000 clients");
  std::vector<protocols::Warning> warnings;
  const auto warn_if = [&](bool holds, const std::string& text) {
    if (holds) warnings.push_back({kNotAppliedCode, text});
  };
  std::set<std::string> kept;
  const std::set<std::string> removed = remove_simulated_faults(scenario, kept);
  warn_if(!removed.empty(), "these faults need the simulator and were left out: " +
                                enumerated({removed.begin(), removed.end()}));
  warn_if(kept.contains("crash"), "`crash` was kill -9, which loses no unsynced writes");
  warn_if(kept.contains("pause"), "`pause` was SIGSTOP, which stops no clocks");
  sim::NetworkOptions ideal;
  ideal.fifo = scenario.network.fifo;
  warn_if(
      scenario.network != ideal || scenario.disk != sim::DiskOptions{} || !scenario.clocks.empty(),
      "`network`, `disk` and `clocks` were ignored; they are those of this machine");
  scenario.network = {};
  scenario.network.latency = sim::Distribution::constant({});
  scenario.network.fifo = true;
  scenario.clocks.clear();
  warn_if(std::erase_if(scenario.checks, std::not_fn(needs_only_clients)) > 0,
          "properties and message counts were not checked, because they look inside the nodes");
  if (expects_removed_check(scenario)) {
    throw only_simulated(scenario, "it expects a violation of " + scenario.expect.failure.text() +
                                       ", which only the simulator checks; to look for any other "
                                       "violation, add --set expect=violation");
  }
  if (scenario.checks.empty() || scenario.clients.count == 0) {
    throw only_simulated(scenario,
                         "properties cannot see inside real processes; add clients, and a history "
                         "checker or `available` under `check`");
  }
  return warnings;
}

void account_for_omissions(const Scenario& requested, const Scenario& restricted,
                           RunResult& result) {
  const auto has_faults = [](const Scenario& scenario) {
    return !scenario.faults.empty() || !scenario.random_faults.empty();
  };
  if (has_faults(requested) && !has_faults(restricted) &&
      missing_fault_reason(requested, false, false)) {
    add_inconclusive_reason(kNoFaultCode, "none of the requested faults can act on real processes",
                            result);
  }
  for (const Check& check : requested.checks) {
    if (needs_only_clients(check) || check.is<CostReport>()) continue;
    CheckResult& omitted = result.checks.emplace_back();
    omitted.check = check;
    omitted.name = check.name;
    if (check.is<AllPropertiesCheck>()) continue;
    omitted.verdict = RunVerdict::inconclusive;
    omitted.code = kNotEvaluatedCode;
    omitted.title = "only the simulator can check it; remove it with --set check=...";
    result.verdict = std::max(result.verdict, omitted.verdict);
  }
}

bool cannot_pass(const Scenario& requested, const Scenario& restricted) {
  RunResult result;
  account_for_omissions(requested, restricted, result);
  return result.verdict != RunVerdict::pass;
}

}  // namespace ordeal::tools
