#include "tools/analysis/shrink/simplify.hpp"

#include <algorithm>
#include <map>

#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/analysis/shrink/rounding.hpp"
#include "tools/core/scenario/topology.hpp"

namespace ordeal::tools {
namespace {

using Names = std::vector<std::string>;

bool names_one_of(const std::string& name, const Names& names) {
  return std::ranges::contains(names, name);
}

// `names` are machines, zones or racks, or DomainSpec::key for all domains of that kind.
bool names_one_of(const sim::Fault& fault, const Names& names) {
  bool is_named = false;
  fault.retargeted([&](const sim::Target& target) {
    is_named |= target.kind == sim::Target::Kind::node && names_one_of(target.name, names);
    for (const DomainSpec& domain : kDomainSpecs) {
      const std::string& name = target.*domain.of_target;
      is_named |= !name.empty() && (names_one_of(name, names) || names_one_of(domain.key, names));
    }
  });
  return is_named;
}

bool names_one_of(const sim::PlannedFault& planned, const Names& names) {
  return names_one_of(*planned.fault, names);
}

bool names_one_of(const Step& step, const Names& names) {
  if (step.kind == StepKind::fault) return names_one_of(step.fault, names);
  Names own = {step.client, step.node, step.operation.through, step.message.from, step.message.to};
  for (const auto& [name, value] : step.command.args) own.push_back(value);
  return std::ranges::find_first_of(own, names) != own.end();
}

// Renumbers written values as 1, 2, 3 and strings as "v1", "v2", in order of appearance. The
// amounts of adds are unchanged.
void count_values(std::vector<Step>& steps) {
  std::map<std::int64_t, std::int64_t> renamed;
  const auto rename = [&](std::int64_t& value) {
    value = renamed.try_emplace(value, static_cast<std::int64_t>(renamed.size()) + 1).first->second;
  };
  std::map<std::string, std::string> renamed_texts;
  const auto rename_text = [&](protocols::Value& value) {
    const std::string next = text_value(std::ssize(renamed_texts) + 1);
    if (const auto* text = value.get_if<std::string>())
      value = renamed_texts.try_emplace(*text, next).first->second;
  };
  using protocols::Function;
  using protocols::MicroFunction;
  for (Step& step : steps) {
    protocols::Operation& operation = step.operation;
    rename_text(operation.expected_argument);
    rename_text(operation.argument);
    if (operation.function == Function::cas && operation.expected_argument.is_nil())
      rename(operation.expected);
    const bool is_amount = operation.function == Function::add;
    if (operation.value != 0 && !is_amount) rename(operation.value);
    for (protocols::MicroOperation& part : operation.parts) {
      const bool writes =
          part.function == MicroFunction::write || part.function == MicroFunction::append;
      if (writes) rename(part.value);
    }
  }
}

// Renames the clients c1, c2, ... in order of first use.
void count_clients(std::vector<Step>& steps) {
  std::map<std::string, std::string> renamed;
  for (Step& step : steps) {
    if (!step.client.starts_with('c')) continue;
    const std::string next = "c" + std::to_string(renamed.size() + 1);
    step.client = renamed.try_emplace(step.client, next).first->second;
  }
}

Names texts_of(const std::vector<Step>& steps) {
  Names texts;
  for (const Step& step : steps) texts.push_back(step_text(step));
  return texts;
}

Names last_client(const Scenario& scenario) {
  return {"c" + std::to_string(scenario.clients.count)};
}

bool is_used(const Scenario& scenario, const Names& names) {
  const auto is_named = [&](const auto& item) { return names_one_of(item, names); };
  return std::ranges::any_of(scenario.steps, is_named) ||
         std::ranges::any_of(scenario.faults, is_named);
}

// Returns the groups that have nodes, or a single one if the scenario has no groups.
std::vector<ProtocolGroup> groups_of(const Scenario& scenario) {
  std::vector<ProtocolGroup> groups = scenario.groups;
  std::erase_if(groups, [](const ProtocolGroup& group) { return group.nodes.empty(); });
  if (groups.empty()) groups.push_back({"", "", scenario.nodes});
  return groups;
}

// Removes the parts of the scenario that refer to one of the `gone` names.
void remove_references(Scenario& scenario, const Names& gone) {
  const auto is_gone = [&](const std::string& name) { return std::ranges::contains(gone, name); };
  std::erase_if(scenario.faults, [&](const sim::PlannedFault& planned) {
    return names_one_of(planned, gone) || (planned.trigger && is_gone(planned.trigger->node));
  });
  std::erase_if(scenario.random_faults, [&](const sim::RandomFaults& random) {
    return (random.repeated && names_one_of(*random.repeated, gone)) ||
           (!random.among.empty() && std::ranges::all_of(random.among, is_gone));
  });
  for (sim::RandomFaults& random : scenario.random_faults) std::erase_if(random.among, is_gone);
  std::erase_if(scenario.steps, [&](const auto& step) { return names_one_of(step, gone); });
  for (NodeVersion& version : scenario.versions) std::erase_if(version.nodes, is_gone);
  std::erase_if(scenario.clocks, [&](const auto& clock) { return is_gone(clock.node); });
}

// Removes the nodes `gone`. Returns false if the protocol rejects the remaining cluster.
bool remove_nodes(Scenario& scenario, const protocols::ProtocolSpec& spec, Names gone) {
  const auto is_gone = [&](const std::string& name) { return std::ranges::contains(gone, name); };
  std::erase_if(scenario.nodes, is_gone);
  for (ProtocolGroup& group : scenario.groups) std::erase_if(group.nodes, is_gone);
  for (const std::string& node : Names(gone)) {
    for (const DomainSpec& domain : kDomainSpecs) {
      const std::string name = domain_of(scenario, domain, node);
      if (name.empty() || domain_members(scenario, domain, false).contains(name)) continue;
      gone.push_back(name);
    }
    scenario.placements.erase(node);
  }
  remove_references(scenario, gone);
  return has_valid_settings(scenario, spec);
}

// Returns true if a fault or the network depends on zones or racks.
bool uses_placements(const Scenario& scenario) {
  const Names keys = {kZone.key, kRack.key};
  const auto targets_domains = [&](const sim::RandomFaults& random) {
    return random.unit != sim::RandomFaults::Unit::node ||
           (random.repeated && names_one_of(*random.repeated, keys));
  };
  return !scenario.network.zone_latencies.empty() || is_used(scenario, keys) ||
         std::ranges::any_of(scenario.random_faults, targets_domains);
}

class ScenarioSimplifier {
 public:
  ScenarioSimplifier(const Scenario& scenario, const protocols::ProtocolSpec& spec)
      : scenario_(scenario), spec_(spec) {}

  std::vector<Scenario> all() {
    make_shorter();
    make_cluster_smaller();
    reset_environment();
    make_workload_usual();
    rename(&count_values);
    rename(&count_clients);
    return std::move(found_);
  }

 private:
  // Adds a copy of the scenario modified by `change`, unless `change` returns false.
  template <class Change>
  void add(const Change& change) {
    Scenario& changed = found_.emplace_back(scenario_);
    if (!change(changed)) found_.pop_back();
  }
  template <class Member, class Value>
  void set(Member member, const Value& value) {
    add([&](Scenario& changed) { return !(std::exchange(changed.*member, value) == value); });
  }

  void make_shorter() {
    if (scenario_.recovery_time != sim::Duration{}) {
      add([](Scenario& changed) { return set_recovery_time(changed, {}), true; });
    }
    add([](Scenario& changed) {
      const bool is_long = changed.run_time > std::chrono::seconds(1);
      changed.run_time /= 2;
      return is_long && is_in_order(changed);
    });
    for (std::size_t i = 0; i < scenario_.faults.size(); ++i) {
      add([i](Scenario& changed) {
        return std::exchange(changed.faults[i].lasts, {}).has_value();
      });
    }
  }

  void make_cluster_smaller() {
    for (const ProtocolGroup& group : groups_of(scenario_)) {
      if (group.nodes.size() == 1) continue;
      add([&](Scenario& changed) { return remove_nodes(changed, spec_, {group.nodes.back()}); });
    }
    if (!scenario_.placements.empty() && !uses_placements(scenario_)) {
      add([](Scenario& changed) { return changed.placements.clear(), true; });
    }
    if (scenario_.clients.count > 1 && !is_used(scenario_, last_client(scenario_))) {
      add([](Scenario& changed) { return --changed.clients.count, true; });
    }
  }

  void reset_environment() {
    sim::NetworkOptions usual;
    usual.fifo = scenario_.network.fifo;
    usual.in_flight = scenario_.network.in_flight;
    set(&Scenario::network, usual);
    set(&Scenario::disk, sim::DiskOptions{.semantics = scenario_.disk.semantics});
    add([](Scenario& changed) { return !std::exchange(changed.clocks, {}).empty(); });
  }

  // If all operations come from the script, most workload parameters are irrelevant.
  void make_workload_usual() {
    if (!scenario_.workload.is_script_only()) {
      add([](Scenario& changed) { return changed.workload.operations_max = 0, true; });
      return;
    }
    Workload usual = Workload::with_defaults(scenario_.workload.kind);
    usual.operations_max = 0;
    usual.mix = scenario_.workload.mix;
    usual.final_reads = scenario_.workload.final_reads;
    set(&Scenario::workload, usual);
    add([](Scenario& changed) {
      return std::exchange(changed.workload.final_reads, FinalReads::none) != FinalReads::none;
    });
  }

  void rename(void (*names)(std::vector<Step>&)) {
    add([&](Scenario& changed) {
      names(changed.steps);
      return texts_of(changed.steps) != texts_of(scenario_.steps);
    });
  }

  const Scenario& scenario_;
  const protocols::ProtocolSpec& spec_;
  std::vector<Scenario> found_;
};

}  // namespace

bool has_valid_settings(const Scenario& scenario, const protocols::ProtocolSpec& spec) {
  const auto may_run = [&](protocols::Settings own) {
    own.insert(scenario.settings.begin(), scenario.settings.end());
    return !spec.validate_settings ||
           spec.validate_settings(own, main_nodes(scenario).size()).empty();
  };
  return may_run({}) && std::ranges::all_of(scenario.versions, may_run, &NodeVersion::settings);
}

Scenario with_at_most_nodes(Scenario scenario, const protocols::ProtocolSpec& spec,
                            std::size_t count) {
  for (const ProtocolGroup& group : groups_of(scenario)) {
    std::size_t left = scenario.groups.empty() ? scenario.nodes.size()
                                               : nodes_of_kind(scenario, group.kind).size();
    Names gone;
    for (auto node = group.nodes.rbegin(); node + 1 != group.nodes.rend() && left > count; --left) {
      gone.push_back(*node++);
    }
    Scenario smaller = scenario;
    if (!gone.empty() && remove_nodes(smaller, spec, gone)) scenario = std::move(smaller);
  }
  return scenario;
}

std::vector<Scenario> simplifications(const Scenario& scenario,
                                      const protocols::ProtocolSpec& spec) {
  return ScenarioSimplifier(scenario, spec).all();
}

}  // namespace ordeal::tools
