#include "tools/core/run/regression_conditions.hpp"

#include <algorithm>
#include <map>

#include "sim/core/qualified_name.hpp"
#include "sim/faults/registry.hpp"

namespace ordeal::tools {
namespace {

const sim::FaultRecord* find_record(const RunResult& result, const std::string& fault) {
  const auto found = std::ranges::find(result.faults, fault, &sim::FaultRecord::id);
  return found == result.faults.end() || !found->affected_any_node ? nullptr : &*found;
}

// Returns the last role change of each node or component before the fault began.
std::map<std::string, RoleChange> roles_at(const RunResult& result,
                                           const sim::FaultRecord& record) {
  std::map<std::string, RoleChange> roles;
  for (const RoleChange& change : result.cluster.roles) {
    if (change.event < record.began_event) roles[change.holder()] = change;
  }
  return roles;
}

std::string describe_unmet_fault(const FailureCondition& condition, const RunResult& result) {
  const sim::FaultRecord* record = find_record(result, condition.name);
  if (record == nullptr) return "fault " + condition.name + " affected no node";
  const sim::FaultSpec* spec = sim::find_fault(record->kind);
  const bool is_gate = spec != nullptr && spec->idle_reason == sim::IdleReason::no_matching_message;
  if (is_gate && !record->has_acted) return "fault " + condition.name + " matched no message";
  if (condition.role.empty()) return "";
  const std::map<std::string, RoleChange> roles = roles_at(result, *record);
  const auto has_role = [&](const auto& holder) {
    return sim::matches_name(condition.role, holder.second.role) &&
           (condition.node.empty() || holder.second.node == condition.node);
  };
  if (std::ranges::any_of(roles, has_role)) return "";
  return (condition.node.empty() ? "no node was " : condition.node + " was not ") + condition.role +
         " when fault " + condition.name + " began";
}

}  // namespace

bool is_guarded_check(const Scenario& scenario, const CheckResult& check) {
  const FailurePattern& breaks = scenario.guards->breaks;
  return check.name == breaks.name ||
         (!breaks.check.empty() && FailurePattern{.check = breaks.check}.matches(check.key()));
}

std::string describe_unmet(const FailureCondition& condition, const RunResult& result) {
  switch (condition.kind) {
    case FailureCondition::Kind::fault:
      return describe_unmet_fault(condition, result);
    case FailureCondition::Kind::failpoint:
      return std::ranges::any_of(result.cluster.failpoints,
                                 [&](const std::string& reached) {
                                   return sim::matches_name(condition.name, reached);
                                 })
                 ? ""
                 : "no node reached the failpoint " + condition.name;
    case FailureCondition::Kind::property: {
      const auto found =
          std::ranges::find(result.protocol.properties, condition.name, &protocols::Property::name);
      const bool was_checked = found != result.protocol.properties.end() && found->checks > 0;
      return was_checked ? "" : condition.name + " was never satisfied or exercised";
    }
  }
  return "";
}

std::string describe_unmet_conditions(const Scenario& scenario, const RunResult& result) {
  if (result.failure) return result.failure->full_message();
  for (const CheckResult& check : result.checks) {
    if (!is_guarded_check(scenario, check)) continue;
    if (check.evidence == 0 && !check.check.is<AllPropertiesCheck>())
      return check.name + " was never evaluated";
    if (check.verdict == RunVerdict::inconclusive) return check.title;
  }
  const auto has_evidence = [](const CheckResult& check) { return check.evidence > 0; };
  const FailurePattern& breaks = scenario.guards->breaks;
  const bool guards_broken_run =
      breaks.name == kBrokenRun || (breaks.check.empty() && !breaks.cause.empty());
  // This also covers a `breaks` that is an error code, which does not identify a check.
  if (std::ranges::none_of(result.checks, has_evidence) && !guards_broken_run)
    return "no check was evaluated";
  for (const FailureCondition& condition : scenario.guards->reached) {
    if (std::string failure_name = describe_unmet(condition, result); !failure_name.empty())
      return failure_name;
  }
  return "";
}

}  // namespace ordeal::tools
