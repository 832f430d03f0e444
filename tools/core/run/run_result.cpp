// Implements the functions of run.hpp that describe the result of a run.

#include <algorithm>
#include <array>
#include <map>

#include "tools/core/run/crash_codes.hpp"
#include "tools/core/run/regression_conditions.hpp"
#include "tools/core/run/run.hpp"

namespace ordeal::tools {

const char* run_verdict_text(RunVerdict verdict) {
  constexpr std::array kTexts = {"pass", "inconclusive", "broken", "violation"};
  return kTexts[static_cast<std::size_t>(verdict)];
}

const char* evaluation_text(Evaluation evaluation) {
  constexpr std::array kTexts = {"held", "violated", "not evaluated"};
  return kTexts[static_cast<std::size_t>(evaluation)];
}

Evaluation CheckResult::evaluation() const {
  if (verdict == RunVerdict::violation) return Evaluation::violated;
  return verdict == RunVerdict::pass && evidence > 0 ? Evaluation::held : Evaluation::not_evaluated;
}

std::string component_of_role(const std::string& role) {
  const std::size_t dot = role.rfind('.');
  return dot == std::string::npos ? "" : role.substr(0, dot);
}

std::string RoleChange::holder() const { return node + '/' + component_of_role(role); }

std::vector<std::string> rarest_roles_first(const std::vector<RoleChange>& roles) {
  std::map<std::string, std::size_t> taken;
  for (const RoleChange& change : roles) ++taken[change.role];
  std::vector<std::string> names;
  for (const auto& [role, times] : taken) names.push_back(role);
  std::ranges::stable_sort(names, {}, [&](const std::string& role) { return taken[role]; });
  return names;
}

const char* regression_status_text(RegressionStatus regression_status) {
  constexpr std::array kTexts = {"", "fails", "fixed", "stale"};
  return kTexts[static_cast<std::size_t>(regression_status)];
}

const CheckResult* RunResult::leading_check() const {
  for (const RunVerdict wanted :
       {RunVerdict::violation, RunVerdict::broken, RunVerdict::inconclusive}) {
    for (const CheckResult& check : checks) {
      if (check.verdict == wanted) return &check;
    }
  }
  return nullptr;
}

bool RunResult::has_crashed() const {
  return verdict == RunVerdict::broken && failure && !crash_code(*failure).empty();
}

bool meets_expectation(const Expectation& expectation, const RunResult& result) {
  if (expectation.inconclusive) return result.verdict == RunVerdict::inconclusive;
  if (!expectation.violation) return result.verdict == RunVerdict::pass;
  if (result.verdict != RunVerdict::violation) return false;
  return expectation.violation_name.empty() || shows_failure(result, expectation.violation_name);
}

}  // namespace ordeal::tools
