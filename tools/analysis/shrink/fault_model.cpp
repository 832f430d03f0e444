#include "tools/analysis/shrink/fault_model.hpp"

#include <algorithm>
#include <map>

#include "protocols/api/fuzz_spec.hpp"
#include "tools/analysis/shrink/scenario_tree.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/settings.hpp"
#include "tools/core/support/text.hpp"
#include "tools/core/sweep/fault_family.hpp"

namespace ordeal::tools {
namespace {

constexpr sim::Duration kAnyDuration = sim::Duration::max();

// All partitions are one kind. Other members of a family differ in severity, as `slow` and `hold`
// do.
std::string general_kind(const std::string& kind) {
  return fault_family(kind) == fault_family("partition") ? "partition" : kind;
}

struct ListedFault {
  std::string kind;
  sim::Duration lasts;
  bool targets_only_clients = false;
};

bool targets_only_clients(const Scenario& scenario, const sim::Fault& fault) {
  // Faults of links and messages have one form for nodes and clients.
  if (!contains({"crash", "pause", "isolate", "clock"}, fault.kind())) return false;
  const std::vector<std::string> clients = client_names(scenario);
  bool has_client = false, has_node = false;
  fault.retargeted([&](const sim::Target& target) {
    (target.kind == sim::Target::Kind::node && contains(clients, target.name) ? has_client
                                                                              : has_node) = true;
  });
  return has_client && !has_node;
}

// If a step ends the fault, only the waits before that step count. The time that other steps take
// is unknown.
sim::Duration duration_of(const sim::PlannedFault& fault, const std::vector<Step>& steps) {
  const sim::Duration limit = fault.lasts.value_or(kAnyDuration);
  sim::Time now{}, begin = fault.at.value_or(now);
  for (const Step& step : steps) {
    now = std::max(now, step.at.value_or(now)) + step.duration;
    if (step.kind == StepKind::fault && step.fault.id == fault.id) begin = now;
    if (step.kind == StepKind::end && step.name == fault.id)
      return std::min(limit, std::max(now - begin, sim::Duration::zero()));
  }
  return limit;
}

std::vector<ListedFault> list_faults(const Scenario& scenario) {
  std::vector<ListedFault> faults;
  const auto add_planned = [&](const sim::PlannedFault& planned) {
    faults.push_back({planned.fault->kind(), duration_of(planned, scenario.steps),
                      targets_only_clients(scenario, *planned.fault)});
  };
  const auto add_kinds = [&](const std::vector<std::string>& kinds, sim::Duration lasts) {
    for (const std::string& kind : kinds)
      faults.push_back({kind, lasts == sim::Duration::zero() ? kAnyDuration : lasts});
  };
  std::ranges::for_each(scenario.faults, add_planned);
  for (const Step& step : scenario.steps) {
    if (step.kind == StepKind::fault) add_planned(step.fault);
  }
  for (const sim::RandomFaults& random : scenario.random_faults) {
    add_kinds(random.kinds, random.lasts_max);
    if (random.repeated) add_kinds({random.repeated->kind()}, random.lasts_max);
  }
  if (scenario.each_fault) add_kinds(scenario.each_fault->kinds, scenario.each_fault->lasts);
  return faults;
}

// Returns the faults of `run` that its protocol's FuzzSpec does not declare for its configuration.
std::vector<ListedFault> undeclared_faults(const Scenario& run) {
  const protocols::ProtocolSpec& spec = run.backend->spec();
  std::vector<ListedFault> faults = list_faults(run);
  if (spec.fuzz == nullptr) return faults;
  for (const protocols::FuzzFault& form : spec.fuzz().faults) {
    if (run.nodes.size() < form.nodes_min || !conditions_hold(form.when, run, spec)) continue;
    std::erase_if(faults, [&](const ListedFault& fault) {
      return general_kind(form.kind) == general_kind(fault.kind) &&
             fault.targets_only_clients == form.targets_clients;
    });
  }
  return faults;
}

}  // namespace

void FaultModel::allow_draw(const Scenario& draw) {
  allow_faults_of(draw);
  for (const std::string& key : differing_keys(draw, original_)) drawn_keys_.insert(key);
  latency_max_ = std::max(latency_max_, draw.network.latency.middle());
}

void FaultModel::allow_faults_of(const Scenario& scenario) {
  for (const ListedFault& fault : list_faults(scenario)) {
    sim::Duration& longest = longest_[general_kind(fault.kind)];
    longest = std::max(longest, fault.lasts);
  }
}

std::optional<std::string> FaultModel::find_harsher_fault(const Scenario& run) const {
  for (const ListedFault& fault : undeclared_faults(run)) {
    const std::string kind = general_kind(fault.kind);
    if (!longest_.contains(kind)) return "a fault of the kind " + kind;
    if (fault.lasts > longest_.at(kind)) return "a longer " + kind;
  }
  return std::nullopt;
}

std::optional<std::string> FaultModel::find_harsher_condition(const Scenario& run) const {
  if (auto fault = find_harsher_fault(run)) return fault;
  if (run.backend->spec().fuzz != nullptr) {
    if (undeclared_faults(run).empty()) return std::nullopt;
    if (run.nodes.size() < original_.nodes.size()) return "fewer nodes";
  }
  for (const std::string& key : differing_keys(run, original_)) {
    if (drawn_keys_.contains(key)) continue;
    if (key.starts_with("network.latency") || key == "network.fifo" ||
        key.starts_with("disk.sync") || ('.' + key).find(".settings.") != std::string::npos)
      return "another " + key;
  }
  if (run.network.latency.middle() > latency_max_) return "a larger network.latency";
  return std::nullopt;
}

std::set<std::string> listed_fault_kinds(const Scenario& scenario) {
  std::set<std::string> kinds;
  for (const ListedFault& fault : list_faults(scenario)) kinds.insert(fault.kind);
  return kinds;
}

}  // namespace ordeal::tools
