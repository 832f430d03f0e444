#include "checkers/linearizability/linearizable.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "checkers/history/describe.hpp"
#include "checkers/history/evidence.hpp"
#include "checkers/linearizability/explain.hpp"
#include "checkers/linearizability/proof.hpp"
#include "checkers/linearizability/shrink_witness.hpp"
#include "checkers/options/exhaustion.hpp"

namespace ordeal::checkers {
namespace {

// Step budget for explaining a witness. A witness found without a search may be too large to
// search, and then gets only a brief explanation.
constexpr std::uint64_t kStepsToExplain = 1'000'000;
// Step budget of the quick first pass over a small key in a multi-key history (a few milliseconds).
constexpr std::uint64_t kStepsOfFirstLook = 20'000;
constexpr std::size_t kFewOperations = 1'000;

void report_violation(const History& history, const ModelSpec& model, const CheckOptions& options,
                      std::span<const OperationId> ids, const SearchOutcome& outcome,
                      Report& report) {
  ObjectViolation violation{ids, outcome.suspects};
  if (violation.suspects.empty()) {
    // No order gets past this completion, so operations invoked after it are irrelevant to the
    // violation.
    const EventNumber end = history.operation(outcome.stuck_at).complete_event;
    for (const OperationId id : ids) {
      if (history.operation(id).invoke_event < end) violation.suspects.push_back(id);
    }
    if (!model.reports_uses) violation.end = end;
  }
  shrink_witness(history, model, options, violation, report);
  const SearchLimits few{std::min(options.steps_max, kStepsToExplain), options.memory_max};
  SearchTask task = model.task(history.operations(), report.witness, options.semantics, few);
  explain_witness({history, std::move(task), report.witness, ids}, report);
}

std::string advice_for(const History& history, const KeyReport& key, OperationId stuck_at) {
  const Operation& reached = history.operation(stuck_at);
  std::string advice = ", or spread the operations over more keys";
  if (key.in_doubt > 0) advice += ", or reduce the indeterminate operations, which slow the search";
  return advice + ". No order that was tried gets past operation " + std::to_string(stuck_at) +
         ", " + subject_text(history, reached) + " (event " + std::to_string(reached.invoke_event) +
         ')';
}

// Checks one key, using a specialized algorithm if one applies and the general search otherwise. If
// `steps_max` is below the budget in `options`, this is a quick first pass, and an unknown verdict
// is not recorded in `report`.
// REQUIRES: options.semantics holds this key's initial value.
KeyReport check_key(const History& history, const ModelSpec& model, const CheckOptions& options,
                    std::span<const OperationId> ids, std::uint64_t steps_max, Report& report) {
  KeyReport key;
  key.key = history.key_text(history.operation(ids.front()).key);
  key.operations = ids.size();
  for (const OperationId id : ids) key.in_doubt += history.operation(id).is_info();
  const SearchLimits limits{steps_max, options.memory_max};
  auto outcome = model.decide(history.operations(), ids, options.semantics, limits);
  key.method = !outcome ? "search" : outcome->pattern.empty() ? "decided" : "pattern";
  if (!outcome) outcome = model.search(history.operations(), ids, options.semantics, limits);
  key.verdict = outcome->verdict;
  key.steps = outcome->steps;
  key.configurations = outcome->configurations;
  if (key.verdict == Verdict::kValid && options.keep_order) key.order = std::move(outcome->order);
  if (key.verdict == Verdict::kUnknown && steps_max < options.steps_max) return key;
  if (key.verdict == Verdict::kUnknown && !report.exhausted) {
    report.exhausted = exhaustion_of(outcome->exhausted, options, key,
                                     advice_for(history, key, outcome->stuck_at));
  }
  if (key.verdict == Verdict::kInvalid && report.verdict != Verdict::kInvalid) {
    report.key = key.key;
    report_violation(history, model, options, ids, *outcome, report);
  }
  report.verdict = worse(report.verdict, key.verdict);
  return key;
}

// Makes a quick pass over all keys first, so that a hard key does not delay finding a violation in
// an easy one. Once the history is known to be invalid, the remaining hard keys are left unknown.
void check_keys(const History& history, const ModelSpec& model, CheckOptions options,
                Report& report) {
  const Semantics semantics = options.semantics;
  const auto all = history.by_key();
  const auto check = [&](std::size_t key, std::uint64_t steps_max) {
    options.semantics.initial = semantics.initial_of(history.operation(all[key].front()).key);
    return check_key(history, model, options, all[key], steps_max, report);
  };
  std::vector<std::size_t> hard;
  for (std::size_t key = 0; key < all.size(); ++key) {
    const bool is_brief = all.size() > 1 && all[key].size() <= kFewOperations &&
                          kStepsOfFirstLook < options.steps_max;
    report.keys.push_back(check(key, is_brief ? kStepsOfFirstLook : options.steps_max));
    if (is_brief && report.keys.back().verdict == Verdict::kUnknown) hard.push_back(key);
  }
  for (const std::size_t key : hard) {
    if (report.verdict != Verdict::kInvalid) report.keys[key] = check(key, options.steps_max);
  }
}

// Returns the history's function names in order of first appearance, e.g. "add, pop".
std::string functions_of(const History& history) {
  std::vector<Function> seen;
  std::string names;
  for (const Operation& operation : history.operations()) {
    if (std::ranges::find(seen, operation.function) != seen.end()) continue;
    seen.push_back(operation.function);
    names += (names.empty() ? "" : ", ") + std::string(history.function_name(operation.function));
  }
  return names;
}

}  // namespace

Report check_linearizable(const History& history, const CheckOptions& options,
                          const ModelSpec& model) {
  Report report;
  report.checker = "linearizable";
  report.model = model.name;
  report.switches = switches_of(options.semantics, history);
  report.refusal = history.has_real_time()
                       ? refusal_of(model, history)
                       : "the history has no real-time order (it records only each process's "
                         "order), and linearizability requires it";
  if (!report.refusal.empty()) return report.verdict = Verdict::kUnknown, report;
  CheckOptions own = options;
  own.semantics.values = &history.values();
  check_keys(history, model, own, report);
  std::vector<std::vector<OperationId>> orders;
  for (const KeyReport& key : report.keys) {
    if (options.keep_order) orders.push_back(key.order);
  }
  count_evidence(history, report, options.semantics.failed_cas == FailedCas::kValueDiffered);
  attach_proof(history, model, own, ObjectOrder::kRealTime, std::move(orders), report);
  return report;
}

Report check_linearizable(const History& history, const CheckOptions& options) {
  const ModelSpec* model =
      options.model.empty() ? first_matching_model(history) : find_model(options.model);
  if (model != nullptr) return check_linearizable(history, options, *model);
  Report report;
  report.checker = "linearizable";
  report.model = options.model;
  report.verdict = Verdict::kUnknown;
  report.refusal = options.model.empty() ? "no model supports all functions in this history (" +
                                               functions_of(history) + ')'
                                         : "no model is called \"" + options.model + '"';
  report.refusal += "; models:";
  for (const ModelSpec& row : linearizability_models()) (report.refusal += ' ') += row.name;
  return report;
}

}  // namespace ordeal::checkers
