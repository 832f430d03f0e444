// Implements the functions of run.hpp that describe the result of a run.

#include <algorithm>
#include <array>
#include <map>

#include "checkers/core/codes.hpp"
#include "tools/core/run/crash_codes.hpp"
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
  if (verdict == RunVerdict::violation || is_known) return Evaluation::violated;
  return verdict == RunVerdict::pass && evidence > 0 ? Evaluation::held : Evaluation::not_evaluated;
}

FailureKey CheckResult::key() const {
  if (!property || !property->is_violated()) return {code, name};
  const protocols::ViolationKey violation = property->first_violation().key;
  return {code, name, violation.subject, violation.cause, violation.site};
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
  constexpr std::array kTexts = {"", "fails", "fixed", "not reproduced", "stale"};
  return kTexts[static_cast<std::size_t>(regression_status)];
}

Window window_of(const RunResult& result, const CheckResult& check) {
  Window window{sim::Time{}, sim::Time{} + result.simulated};
  const auto at = [](std::int64_t ns) { return sim::Time{sim::Duration(ns)}; };
  if (check.property && check.property->is_violated())
    return {check.property->first_violation().at, check.property->first_violation().at};
  if (check.outage) return {check.outage->began, check.outage->ended};
  if (!check.report || check.report->witness.empty()) return window;
  window.begin = at(result.history.operation(check.report->witness.front()).invoked_ns);
  // A lost element was enqueued before the fault that lost it, and no later operation shows the
  // loss.
  if (check.report->culprit && check.code != checkers::kQueueLostElement) {
    const checkers::Operation& culprit = result.history.operation(*check.report->culprit);
    window.end = at(culprit.is_pending() ? culprit.invoked_ns : culprit.completed_ns);
  }
  return window;
}

std::vector<RunFailure> RunResult::failures() const {
  std::vector<RunFailure> all;
  // If the run deviated from its script, the check results say nothing about the scripted case.
  const bool left_script =
      failure && failure->kind == sim::FailureKind::script && !is_failure_known;
  for (const CheckResult& check : checks) {
    if (left_script || (check.verdict < RunVerdict::broken && !check.is_known)) continue;
    if (std::ranges::contains(all, check.key(), &RunFailure::key)) continue;
    all.push_back({check.key(), check.is_known ? RunVerdict::violation : check.verdict, check.title,
                   window_of(*this, check).end.time_since_epoch().count(),
                   check.check.location.line, check.is_known});
  }
  if (failure && (failure->kind != sim::FailureKind::spin || is_failure_known)) {
    all.push_back({failure_key(*failure), RunVerdict::broken, failure_title(*failure),
                   failure->time.time_since_epoch().count(), 0, is_failure_known});
  }
  for (const sim::Failure& exit : known_exits) {
    if (std::ranges::contains(all, failure_key(exit), &RunFailure::key)) continue;
    all.push_back({failure_key(exit), RunVerdict::broken, failure_title(exit),
                   exit.time.time_since_epoch().count(), 0, true});
  }
  for (const RunFailure& known : replaced_failures) {
    if (!std::ranges::contains(all, known.key, &RunFailure::key)) all.push_back(known);
  }
  return all;
}

bool RunResult::has(const FailureKey& key) const {
  return std::ranges::contains(failures(), key, &RunFailure::key);
}

bool RunResult::has(const FailurePattern& pattern) const {
  return std::ranges::any_of(failures(),
                             [&](const auto& each) { return pattern.matches(each.key); });
}

const CheckResult* RunResult::leading_check() const {
  for (const CheckResult& check : checks) {
    if (check.verdict == RunVerdict::violation && focus.matches(check.key())) return &check;
  }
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
  return result.has(expectation.failure);
}

}  // namespace ordeal::tools
