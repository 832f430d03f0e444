#include "checkers/linearizability/linearizable.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/workers.hpp"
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

// The result of checking one key, before it is added to the report.
struct CheckedKey {
  KeyReport report;
  SearchOutcome outcome;
};

// Checks one key, using a specialized algorithm if one applies and the general search otherwise.
// REQUIRES: options.semantics holds this key's initial value.
CheckedKey check_key(const History& history, const ModelSpec& model, const CheckOptions& options,
                     std::span<const OperationId> ids, std::uint64_t steps_max) {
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
  std::vector<OperationId> order = std::move(outcome->order);
  if (key.verdict == Verdict::valid && options.keep_order) key.order = std::move(order);
  return {std::move(key), std::move(*outcome)};
}

// Checks the keys of a history, several at a time if there are workers. Results are added to the
// report in the order of the keys, so it does not depend on the number of workers.
class KeyChecks {
 public:
  KeyChecks(const History& history, const ModelSpec& model, const CheckOptions& options,
            Report& report)
      : history_(history), model_(model), options_(options), report_(report) {}

  // Makes a quick pass over all keys first, so that a hard key does not delay finding a violation
  // in an easy one. Once the history is known to be invalid, the remaining hard keys are left
  // unknown.
  void run() {
    report_.keys.resize(keys_.size());
    std::vector<std::size_t> hard;
    const bool is_long = history_.operations().size() >= kOperationsToShare;
    const std::size_t group = is_long && worker_count() > 1 ? kKeysPerGroup : 1;
    for (std::size_t first = 0; first < keys_.size(); first += group) {
      std::vector<CheckedKey> checked(std::min(group, keys_.size() - first));
      for_each_in_parallel(checked.size(), [&](std::size_t i) {
        checked[i] = check(first + i, is_brief(first + i) ? kStepsOfFirstLook : options_.steps_max);
      });
      for (std::size_t key = first; key < first + checked.size(); ++key) {
        if (is_brief(key) && checked[key - first].report.verdict == Verdict::unknown) {
          hard.push_back(key);
          report_.keys[key] = std::move(checked[key - first].report);
        } else {
          add(key, std::move(checked[key - first]));
        }
      }
    }
    check_hard_keys(hard);
  }

 private:
  static constexpr std::size_t kOperationsToShare = 2'000;
  static constexpr std::size_t kKeysPerGroup = 4'096;

  void check_hard_keys(std::span<const std::size_t> hard) {
    while (!hard.empty() && report_.verdict != Verdict::invalid) {
      std::vector<CheckedKey> checked(std::min(worker_count(), hard.size()));
      for_each_in_parallel(checked.size(),
                           [&](std::size_t i) { checked[i] = check(hard[i], options_.steps_max); });
      for (std::size_t i = 0; i < checked.size() && report_.verdict != Verdict::invalid; ++i) {
        add(hard[i], std::move(checked[i]));
      }
      hard = hard.subspan(checked.size());
    }
  }

  bool is_brief(std::size_t key) const {
    return keys_.size() > 1 && keys_[key].size() <= kFewOperations &&
           kStepsOfFirstLook < options_.steps_max;
  }

  CheckOptions options_of(std::size_t key) const {
    CheckOptions own = options_;
    own.semantics.initial = own.semantics.initial_of(history_.operation(keys_[key].front()).key);
    return own;
  }

  CheckedKey check(std::size_t key, std::uint64_t steps_max) const {
    return check_key(history_, model_, options_of(key), keys_[key], steps_max);
  }

  void add(std::size_t key, CheckedKey checked) {
    const KeyReport& added = report_.keys[key] = std::move(checked.report);
    if (added.verdict == Verdict::unknown && !report_.exhausted) {
      report_.exhausted = exhaustion_of(checked.outcome.exhausted, options_, added,
                                        advice_for(history_, added, checked.outcome.stuck_at));
    }
    if (added.verdict == Verdict::invalid && report_.verdict != Verdict::invalid) {
      report_.key = added.key;
      report_violation(history_, model_, options_of(key), keys_[key], checked.outcome, report_);
    }
    report_.verdict = worse(report_.verdict, added.verdict);
  }

  const History& history_;
  const ModelSpec& model_;
  const CheckOptions& options_;
  Report& report_;
  const std::vector<std::vector<OperationId>> keys_ = history_.by_key();
};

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
  if (!report.refusal.empty()) return report.verdict = Verdict::unknown, report;
  CheckOptions own = options;
  own.semantics.values = &history.values();
  KeyChecks(history, model, own, report).run();
  std::vector<std::vector<OperationId>> orders;
  for (const KeyReport& key : report.keys) {
    if (options.keep_order) orders.push_back(key.order);
  }
  count_evidence(history, report, options.semantics.failed_cas == FailedCas::value_differed);
  attach_proof(history, model, own, ObjectOrder::real_time, std::move(orders), report);
  return report;
}

Report check_linearizable(const History& history, const CheckOptions& options) {
  const ModelSpec* model =
      options.model.empty() ? first_matching_model(history) : find_model(options.model);
  if (model != nullptr) return check_linearizable(history, options, *model);
  Report report;
  report.checker = "linearizable";
  report.model = options.model;
  report.verdict = Verdict::unknown;
  report.refusal = options.model.empty() ? "no model supports all functions in this history (" +
                                               functions_of(history) + ')'
                                         : "no model is called \"" + options.model + '"';
  report.refusal += "; models:";
  for (const ModelSpec& spec : linearizability_models()) (report.refusal += ' ') += spec.name;
  return report;
}

}  // namespace ordeal::checkers
