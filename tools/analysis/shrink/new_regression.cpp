#include "tools/analysis/shrink/new_regression.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "tools/core/run/crash_codes.hpp"
#include "tools/core/run/regression_conditions.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kNeighboursMax = 300;
constexpr std::uint64_t kEventsMax = 10'000'000;  // total over all variations
constexpr std::size_t kFaultsMax = 4;             // with more faults, no single one is essential
// The number of required runs is chosen so that this many would fail if the bug were unchanged. If
// an edit reduces the failure rate to a tenth, the chance of missing the bug is 1 in 7; at a
// quarter, it is below 1 in 100.
constexpr std::uint64_t kFailuresDue = 20;
// There are fewer runs if each takes seconds.
constexpr std::uint64_t kSlowNeighboursMax = 8;
constexpr std::uint64_t kSlowFailuresDue = 5;

// Returns the run's roles, rarest first: the presence of a leader is more informative than that of
// a follower. Returns an empty list if no node ever changed its role.
std::vector<std::string> roles_of(const RunResult& result) {
  std::map<std::string, std::set<std::string>> of_node;
  for (const RoleChange& change : result.cluster.roles)
    of_node[change.holder()].insert(change.role);
  const auto has_several = [](const auto& entry) { return entry.second.size() > 1; };
  if (std::ranges::none_of(of_node, has_several)) return {};
  return rarest_roles_first(result.cluster.roles);
}

// Returns the candidate trigger conditions that held in `result`. For each fault, these are that
// any node or a specific node had a given role when it began, and that it affected a target.
std::vector<FailureCondition> failure_conditions_of(const Scenario& scenario,
                                                    const RunResult& result) {
  std::vector<FailureCondition> all;
  const auto add = [&](FailureCondition condition) {
    if (describe_unmet(condition, result).empty()) all.push_back(std::move(condition));
  };
  std::vector<std::string> nodes = scenario.nodes;
  nodes.insert(nodes.begin(), "");  // any node
  for (const std::string& fault : fault_ids(scenario)) {
    for (const std::string& node : nodes) {
      for (const std::string& role : roles_of(result)) {
        add({FailureCondition::Kind::fault, fault, role, node});
      }
    }
    add({FailureCondition::Kind::fault, fault, "", ""});
  }
  return all;
}

// For each failing and each passing variation of the run, the indices of the conditions that held.
struct Neighbours {
  std::vector<std::set<std::size_t>> failed;
  std::vector<std::set<std::size_t>> passed;
};

Neighbours probe_neighbours(const Scenario& kept,
                            const std::vector<FailureCondition>& failure_conditions,
                            const RunFirstSeed& run) {
  Neighbours neighbours;
  std::uint64_t events = 0;
  const std::uint64_t most = kept.traits().has_slow_runs ? kSlowNeighboursMax : kNeighboursMax;
  for (std::uint64_t k = 1; k <= most && events < kEventsMax; ++k) {
    const Scenario near = regression_variation(kept, k);
    const RunResult result = run(near);
    events += result.trace.event_count;
    if (result.failure && crash_code(*result.failure) == kStallCode) events += kStallEvents;
    const bool fails = result.has(kept.guards->breaks) && has_failed(result);
    if (!fails && !describe_unmet_conditions(near, result).empty()) continue;
    std::set<std::size_t>& had = (fails ? neighbours.failed : neighbours.passed).emplace_back();
    for (std::size_t i = 0; i < failure_conditions.size(); ++i) {
      if (describe_unmet(failure_conditions[i], result).empty()) had.insert(i);
    }
  }
  return neighbours;
}

std::size_t count_with(std::size_t failure_condition,
                       const std::vector<std::set<std::size_t>>& runs) {
  return static_cast<std::size_t>(std::ranges::count_if(
      runs, [&](const std::set<std::size_t>& had) { return had.contains(failure_condition); }));
}

// Returns the condition that held in all failing runs and in the fewest passing runs. Returns
// nullopt if none held in fewer than `fewest` passing runs.
std::optional<std::size_t> most_informative(const Neighbours& neighbours, std::size_t count,
                                            std::size_t fewest) {
  std::optional<std::size_t> best;
  for (std::size_t i = 0; i < count; ++i) {
    const std::size_t passed = count_with(i, neighbours.passed);
    if (passed >= fewest || count_with(i, neighbours.failed) != neighbours.failed.size()) continue;
    fewest = passed;
    best = i;
  }
  return best;
}

// Selects the trigger conditions and removes from `neighbours` the passing runs that do not meet
// them. It first takes the conditions that best separate passing from failing runs, then, if the
// run has few faults, one condition for each remaining fault.
std::vector<FailureCondition> choose(const std::vector<FailureCondition>& all,
                                     Neighbours& neighbours) {
  std::vector<FailureCondition> reached;
  const auto take = [&](std::size_t chosen) {
    reached.push_back(all[chosen]);
    std::erase_if(neighbours.passed, [&](const auto& had) { return !had.contains(chosen); });
  };
  while (const auto informative =
             most_informative(neighbours, all.size(), neighbours.passed.size() * 3 / 4)) {
    take(*informative);
  }
  std::set<std::string> faults;
  for (const FailureCondition& condition : all) faults.insert(condition.name);
  if (faults.size() > kFaultsMax) return reached;
  for (const FailureCondition& condition : reached) faults.erase(condition.name);
  for (std::size_t i = 0; i < all.size(); ++i) {
    const bool is_needed = count_with(i, neighbours.failed) == neighbours.failed.size();
    if (all[i].node.empty() && is_needed && faults.erase(all[i].name) != 0) take(i);
  }
  return reached;
}

// Builds a name such as "raft_stale_read" from the protocol and the failure description up to its
// first colon.
std::string name_of(const std::string& protocol, const std::string& violation) {
  std::string name = protocol;
  bool is_word = false;
  for (const char c : violation.substr(0, violation.find(':'))) {
    const bool was_word = is_word;
    is_word = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    if (is_word && !was_word) name += '_';
    if (is_word) name += c;
  }
  return name;
}

// Returns `run` as a regression whose only check is the violated one. Expected results are removed
// from the script, because they describe the faulty behavior.
Scenario guard_against(const RunResult& failure, const Scenario& run) {
  Scenario out = run;
  out.expect = {};
  std::string system = run.backend->system_name();
  if (system.empty()) system = run.protocol;
  RegressionGuard& guards = out.guards.emplace();
  guards.binaries = run.backend->binary_hashes();
  ExpectedResult any;
  any.is_any = true;
  for (Step& step : out.steps) step.result = any;
  if (failure.verdict == RunVerdict::broken) {
    guards.breaks.name = kBrokenRun;
    out.about = failure.has_crashed() ? failure_title(*failure.failure) : failure.failure->text();
    out.name = name_of(system, out.about);
    return out;
  }
  const CheckResult& broken = *failure.leading_check();
  guards.breaks.name = broken.name;
  out.name = name_of(system, broken.title);
  out.about = broken.property ? broken.title : broken.name + ": " + broken.title;
  out.checks = {broken.check};
  if (run.traits().checks_all_properties) {
    if (!broken.property) out.checks.emplace_back().kind = AllPropertiesCheck{};
  } else if (broken.property) {
    out.checks.front().kind = PropertyCheck{};
    out.checks.front().name = broken.name;
  }
  return out;
}

}  // namespace

std::optional<Scenario> new_regression(const Scenario& run, const RunFirstSeed& run_first) {
  const RunResult failure = run_first(run);
  if (!has_failed(failure)) return std::nullopt;
  Scenario regression = guard_against(failure, run);
  const RunResult result = run_first(regression);
  RegressionGuard& guards = *regression.guards;
  if (!result.has(guards.breaks)) return std::nullopt;
  const std::vector<FailureCondition> failure_conditions =
      failure_conditions_of(regression, result);
  Neighbours neighbours = probe_neighbours(regression, failure_conditions, run_first);
  guards.reached = choose(failure_conditions, neighbours);
  // An assertion that is no longer reached, or no longer exists, has not been shown to hold.
  const std::optional<protocols::Property>& property =
      failure.leading_check() != nullptr ? failure.leading_check()->property : std::nullopt;
  if (property && property->required_in != protocols::RequiredIn::no_run)
    guards.reached.push_back({FailureCondition::Kind::property, property->name, "", ""});
  const std::uint64_t failed = neighbours.failed.size() + 1;
  const std::uint64_t reached = neighbours.passed.size() + failed;
  const std::uint64_t due = run.traits().has_slow_runs ? kSlowFailuresDue : kFailuresDue;
  guards.runs = (due * reached + failed - 1) / failed;
  return regression;
}

}  // namespace ordeal::tools
