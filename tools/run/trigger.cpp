#include "tools/run/trigger.hpp"

#include <algorithm>
#include <map>

namespace ordeal::tools {
namespace {

const sim::FaultRecord* find_record(const RunResult& result, const std::string& fault) {
  const auto found = std::ranges::find(result.faults, fault, &sim::FaultRecord::id);
  return found == result.faults.end() || !found->affected_any_node ? nullptr : &*found;
}

std::map<std::string, std::string> roles_at(const RunResult& result,
                                            const sim::FaultRecord& record) {
  std::map<std::string, std::string> roles;
  for (const RoleChange& change : result.roles) {
    if (change.event < record.began_event) roles[change.node] = change.role;
  }
  return roles;
}

std::string missing_fault(const FailureCondition& one, const RunResult& result) {
  const sim::FaultRecord* record = find_record(result, one.name);
  if (record == nullptr) return "fault " + one.name + " affected no node";
  const bool is_gate = record->kind == "hold" || record->kind == "drop";
  if (is_gate && !record->has_acted) return "fault " + one.name + " matched no message";
  if (one.role.empty()) return "";
  const std::map<std::string, std::string> roles = roles_at(result, *record);
  const auto has_role = [&](const auto& holder) {
    return holder.second == one.role && (one.node.empty() || holder.first == one.node);
  };
  if (std::ranges::any_of(roles, has_role)) return "";
  return (one.node.empty() ? "no node was " : one.node + " was not ") + one.role + " when fault " +
         one.name + " began";
}

}  // namespace

bool breaks(const RunResult& result, const std::string& what) {
  if (what == kBrokenRun) return result.verdict == RunVerdict::broken;
  return std::ranges::any_of(result.checks, [&](const CheckResult& check) {
    return check.verdict == RunVerdict::violation && (check.code == what || check.name == what);
  });
}

std::string missing(const FailureCondition& one, const RunResult& result) {
  switch (one.kind) {
    case FailureCondition::Kind::fault:
      return missing_fault(one, result);
    case FailureCondition::Kind::failpoint:
      return result.failpoints.contains(one.name) ? ""
                                                  : "no node reached the failpoint " + one.name;
    case FailureCondition::Kind::property: {
      const auto found = std::ranges::find(result.properties, one.name, &protocols::Property::name);
      const bool has_looks = found != result.properties.end() && found->looks > 0;
      return has_looks ? "" : one.name + " was never satisfied or exercised";
    }
  }
  return "";
}

std::string missing_of_trigger(const Scenario& scenario, const RunResult& result) {
  if (result.failure) return result.failure->message;
  for (const CheckResult& check : result.checks) {
    const bool is_unknown = check.verdict == RunVerdict::inconclusive;
    if (is_unknown && check.name == scenario.guards->breaks) return check.title;
  }
  for (const FailureCondition& one : scenario.guards->reached) {
    if (std::string what = missing(one, result); !what.empty()) return what;
  }
  return "";
}

}  // namespace ordeal::tools
