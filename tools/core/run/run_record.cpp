#include "tools/core/run/run_record.hpp"

#include <algorithm>
#include <array>

#include "sim/trace/trace.hpp"
#include "tools/core/run/crash_codes.hpp"
#include "tools/core/run/failure_sections.hpp"
#include "tools/core/run/node_errors.hpp"
#include "tools/core/run/operation_cells.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

std::int64_t nanoseconds(sim::Time time) { return time.time_since_epoch().count(); }

std::vector<RunRecord::OperationSummary> witness_of(const checkers::History& history,
                                                    const checkers::Report& report) {
  constexpr Style kUnstyled{.color = false, .unicode = false};
  std::vector<RunRecord::OperationSummary> witness;
  for (const checkers::OperationId id : report.witness) {
    const checkers::Operation& operation = history.operation(id);
    const auto [client, invoked, returned, request, result, node] =
        operation_cells(kUnstyled, history, operation);
    const bool indeterminate = operation.is_info() || operation.is_pending();
    witness.push_back(
        {client,
         is_transaction(operation) ? micro_operations_text(kUnstyled, history, operation) : request,
         result, node, operation.invoked_ns, indeterminate ? -1 : operation.completed_ns});
  }
  return witness;
}

RunRecord::CheckSummary line_of(const CheckResult& check, const checkers::History& history) {
  RunRecord::CheckSummary line;
  line.name = check.name;
  line.verdict = check.verdict;
  if (!check.is_about_run) line.evaluation = check.evaluation();
  line.evidence = check.evidence;
  line.code = check.code;
  line.title = check.title;
  line.summary = check.summary;
  if (check.report) {
    line.witness = witness_of(history, *check.report);
    line.reasons = check.report->reasons;
  }
  line.certificate = check.certificate;
  return line;
}

// Makes `failure` the leading failure of `record`.
void add_failure(const sim::Failure& failure, RunRecord& record) {
  record.key = failure_key(failure);
  record.title = failure_title(failure);
  record.line = 0;
  if (crash_code(failure).empty()) return;
  record.crash = {failure.node,  failure.event,  nanoseconds(failure.time), failure.location,
                  failure.stack, failure.output, failure.crash_slice != 0};
}

// Records which of the properties that a sweep requires were reached.
void add_assertions(const RunResult& result, RunRecord& record) {
  for (const protocols::Property& property : result.protocol.properties) {
    if (property.required_in == protocols::RequiredIn::some_run)
      record.coverage[kAssertionsCategory][property.name] = property.checks > 0;
  }
}

}  // namespace

RunRecord record_of(const Scenario& scenario, const RunResult& result) {
  RunRecord record;
  record.scenario = scenario.name;
  record.seed = result.seed;
  record.verdict = result.verdict;
  record.expected = meets_expectation(scenario.expect, result);
  record.regression_status = result.regression_status;
  record.failures = result.failures();
  const CheckResult* leading = result.leading_check();
  if (leading != nullptr && result.verdict != RunVerdict::pass) {
    record.key = leading->key();
    record.title = leading->title;
    record.line = leading->check.location.line;
  }
  if (result.failure && !result.is_failure_known && result.verdict != RunVerdict::violation)
    add_failure(*result.failure, record);
  record.determinism = result.determinism;
  record.digest = result.trace.digest;
  record.events = result.trace.event_count;
  record.simulated_ns = result.simulated.count();
  record.operations = result.clients.operations;
  record.ok = result.clients.operations_ok;
  for (const CheckResult& check : result.checks)
    record.checks.push_back(line_of(check, result.history));
  record.tallies = tallies_of(record.checks);
  for (const sim::FaultRecord& fault : result.faults) {
    record.faults.push_back({fault.id, fault.kind, fault.text, nanoseconds(fault.began),
                             fault.ended ? nanoseconds(*fault.ended) : -1});
    record.faults.back().has_acted = fault.has_acted;
  }
  record.fault_effects = result.fault_effects;
  record.failpoints.assign(result.cluster.failpoints.begin(), result.cluster.failpoints.end());
  add_assertions(result, record);
  record.diagnostics = reported_sections(result);
  record.warnings = result.warnings;
  record.control_overrides = result.choices.control_overrides;
  record.unused_overrides = result.choices.unused_overrides;
  record.bad_overrides = result.choices.bad_overrides;
  return record;
}

void add_model_bounds(const RunResult& result, RunRecord& record) {
  for (std::size_t i = 0; i < result.checks.size() && i < record.checks.size(); ++i) {
    if (!result.checks[i].report) continue;
    record.checks[i].models_violated = result.checks[i].report->models_violated;
    record.checks[i].models_satisfied = result.checks[i].report->models_satisfied;
    record.checks[i].models_undecided = result.checks[i].report->models_undecided;
  }
}

RunRecord record_of_crash(const Scenario& scenario, std::uint64_t seed, const std::string& cause,
                          const std::string& title, std::string_view code) {
  RunRecord record;
  record.scenario = scenario.name;
  record.seed = seed;
  record.verdict = RunVerdict::broken;
  record.expected = false;
  record.died = true;
  record.title = title;
  record.key = {.code = std::string(code), .cause = cause};
  record.failures = {{record.key, record.verdict, title}};
  return record;
}

RunRecord record_without_verdict(const Scenario& scenario, std::uint64_t seed,
                                 const std::string& title, std::string_view code) {
  RunRecord record = record_of_crash(scenario, seed, "", title, code);
  record.verdict = RunVerdict::inconclusive;
  record.failures.clear();
  return record;
}

bool RunRecord::has(const FailureKey& wanted) const {
  return std::ranges::contains(failures, wanted, &RunFailure::key);
}

bool RunRecord::has(const FailurePattern& pattern) const {
  return std::ranges::any_of(failures, [&](const auto& each) { return pattern.matches(each.key); });
}

std::optional<FailurePattern> focus_for(const RunRecord& record, const FailureKey& key) {
  const auto leading = std::ranges::find(record.failures, false, &RunFailure::is_known);
  if (leading != record.failures.end() && leading->key == key) return std::nullopt;
  const FailurePattern pattern = FailurePattern::of(key);
  const auto matches = [&](const RunFailure& each) { return pattern.matches(each.key); };
  return std::ranges::count_if(record.failures, matches) > 1 ? FailurePattern::exactly(key)
                                                             : pattern;
}

bool is_shrinkable(const RunRecord& record) {
  return record.verdict == RunVerdict::violation || record.crash.has_value() ||
         (record.verdict == RunVerdict::broken && is_runtime_error(record.key.code));
}

void merge_coverage(const Coverage& coverage, Coverage& total) {
  for (const auto& [category, items] : coverage) {
    std::map<std::string, bool>& known = total[category];
    for (const auto& [name, is_reached] : items) known[name] |= is_reached;
  }
}

CheckTallies tallies_of(const std::vector<RunRecord::CheckSummary>& checks) {
  CheckTallies tallies;
  for (const RunRecord::CheckSummary& check : checks) {
    if (!check.evaluation) continue;
    CheckTally& tally = tallies[check.name];
    const auto is = [&](Evaluation wanted) { return check.evaluation == wanted; };
    tally.held |= is(Evaluation::held);
    tally.violated |= is(Evaluation::violated);
    tally.not_evaluated |= is(Evaluation::not_evaluated);
    tally.evidence = std::max(tally.evidence, check.evidence);
  }
  return tallies;
}

void merge_tallies(const CheckTallies& tallies, CheckTallies& total) {
  for (const auto& [name, tally] : tallies) {
    CheckTally& sum = total[name];
    sum = {sum.held + tally.held, sum.violated + tally.violated,
           sum.not_evaluated + tally.not_evaluated, sum.evidence + tally.evidence};
  }
}

void add_coverage(const RunRecord& record, RunRecord& total) {
  for (const std::string& failpoint : record.failpoints) {
    if (!std::ranges::contains(total.failpoints, failpoint)) total.failpoints.push_back(failpoint);
  }
  merge_effects(record.fault_effects, total.fault_effects);
  merge_coverage(record.coverage, total.coverage);
  merge_tallies(record.tallies, total.tallies);
}

const char* determinism_text(protocols::Determinism determinism) {
  constexpr std::array kTexts = {"full", "same_machine", "lockstep", "unchecked",
                                 "nondeterministic"};
  return kTexts[static_cast<std::size_t>(determinism)];
}

}  // namespace ordeal::tools
