#include "tools/analysis/shrink/fault_model.hpp"

#include <algorithm>
#include <map>

#include "protocols/api/fuzz_spec.hpp"
#include "tools/analysis/shrink/scenario_tree.hpp"
#include "tools/core/sweep/fault_family.hpp"

namespace ordeal::tools {
namespace {

constexpr sim::Duration kAnyDuration = sim::Duration::max();

// All partitions are one kind. Other members of a family differ in severity, as `slow` and `hold`
// do.
std::string general_kind(const std::string& kind) {
  return fault_family(kind) == fault_family("partition") ? "partition" : kind;
}

// Returns the longest duration of each general_kind() of fault.
std::map<std::string, sim::Duration> longest_faults(const Scenario& scenario) {
  std::map<std::string, sim::Duration> longest;
  const auto add = [&](const std::string& kind, sim::Duration lasts) {
    sim::Duration& known = longest[general_kind(kind)];
    known = std::max(known, lasts == sim::Duration::zero() ? kAnyDuration : lasts);
  };
  for (const sim::PlannedFault& planned : scenario.faults)
    add(planned.fault->kind(), planned.lasts.value_or(kAnyDuration));
  for (const Step& step : scenario.steps) {
    if (step.kind == StepKind::fault)
      add(step.fault.fault->kind(), step.fault.lasts.value_or(kAnyDuration));
  }
  for (const sim::RandomFaults& random : scenario.random_faults) {
    for (const std::string& kind : random.kinds) add(kind, random.lasts_max);
    if (random.repeated) add(random.repeated->kind(), random.lasts_max);
  }
  if (scenario.each_fault) {
    for (const std::string& kind : scenario.each_fault->kinds)
      add(kind, scenario.each_fault->lasts);
  }
  return longest;
}

}  // namespace

std::optional<std::string> find_harsher_fault(const Scenario& run, const Scenario& original) {
  const protocols::ProtocolSpec& spec = original.backend->spec();
  const auto declared =
      spec.fuzz != nullptr ? spec.fuzz().faults : std::vector<protocols::FuzzFault>();
  std::map<std::string, sim::Duration> allowed = longest_faults(original);
  for (const auto& [kind, lasts] : longest_faults(run)) {
    const auto is_alike = [wanted = kind](const protocols::FuzzFault& form) {
      return general_kind(form.kind) == wanted;
    };
    if (std::ranges::any_of(declared, is_alike)) continue;
    if (!allowed.contains(kind)) return "a fault of the kind " + kind;
    if (lasts > allowed[kind]) return "a longer " + kind;
  }
  return std::nullopt;
}

std::optional<std::string> find_harsher_condition(const Scenario& run, const Scenario& original) {
  if (original.traits().runs_processes &&
      (original.drawn || (original.branch.from && original.branch.at)))
    return std::nullopt;
  if (auto fault = find_harsher_fault(run, original)) return fault;
  if (original.backend->spec().fuzz != nullptr) return std::nullopt;
  for (const std::string& key :
       differing_keys(key_texts(tree_of(run)), key_texts(tree_of(original)))) {
    if (key.starts_with("network.latency") || key == "network.fifo" ||
        key.starts_with("disk.sync") || ('.' + key).find(".settings.") != std::string::npos)
      return "another " + key;
  }
  return std::nullopt;
}

}  // namespace ordeal::tools
