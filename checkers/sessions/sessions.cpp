#include "checkers/sessions/sessions.hpp"

#include <algorithm>
#include <memory>

#include "checkers/core/codes.hpp"
#include "checkers/core/minimize_operations.hpp"
#include "checkers/core/stop.hpp"
#include "checkers/graphs/components.hpp"
#include "checkers/history/evidence.hpp"
#include "checkers/linearizability/linearizable.hpp"
#include "checkers/linearizability/model_spec.hpp"
#include "checkers/sessions/forced_order.hpp"
#include "checkers/sessions/sequential_objects.hpp"
#include "checkers/sessions/source_search.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::uint64_t kSmallerPartsMax = 2000;    // limit on attempts to shrink a witness
constexpr std::uint64_t kStepsPerPart = 2'000'000;  // a longer attempt counts as failed
constexpr std::uint64_t kStepsOfAllParts = 100'000'000;
constexpr std::uint64_t kMemoryPerPart = std::uint64_t{1} << 26;

SessionQuery query_for(SessionModel model) {
  using enum SessionModel;
  const SessionQuery all[] = {
      {read_your_writes, "read-your-writes", kMissedOwnWrite, &decide_guarantee},
      {monotonic_reads, "monotonic-reads", kReadWentBack, &decide_guarantee},
      {monotonic_writes, "monotonic-writes", kWritesReordered, &decide_guarantee},
      {writes_follow_reads, "writes-follow-reads", kCauseMissed, &decide_guarantee},
      {causal, "causal", kOverwrittenRead, &decide_causal},
      {causal_convergence, "causal-convergence", kConvergenceViolation, &decide_causal_convergence},
      {causal_memory, "causal-memory", kCausalMemoryViolation, &decide_reader_orders, true},
      {pram, "pram", kPramViolation, &decide_reader_orders, true},
      {sequential, "sequential-consistency", kNotSequential, &decide_sequential, true}};
  return *std::ranges::find(all, model, &SessionQuery::model);
}

// Returns a valid outcome if a linearization is found, and nullopt otherwise. A linearization
// yields sources that satisfy every session model.
std::optional<SourceOutcome> outcome_in_real_time(const SessionSources& sources,
                                                  CheckOptions options) {
  constexpr std::uint64_t kLongLook = 16;  // steps per operation if values repeat
  // An indeterminate failed operation could take effect after the next operation of its process,
  // which none of these models allows.
  options.semantics.fail = FailMeaning::never_happened;
  auto order = find_linearization(sources.history(), options, *find_model("cas-register"),
                                  sources.are_ambiguous() ? kLongLook : 1);
  if (!order) return std::nullopt;
  SourceOutcome outcome;
  if (options.keep_order) outcome.decision.proof.emplace().orders.push_back(std::move(*order));
  return outcome;
}

// Decides the model. Looks for a linearization first if the source search is expensive, and
// otherwise only after the source search has exhausted its budget.
SourceOutcome outcome_of(const SessionSources& sources, const SessionQuery& query) {
  const bool is_hard = query.is_hard || sources.are_ambiguous();
  if (auto found = is_hard ? outcome_in_real_time(sources, query.options) : std::nullopt) {
    return std::move(*found);
  }
  if (is_stopped()) return {BudgetKind::time};
  SourceOutcome outcome = search_sources(sources, sources.all_members(), query);
  if (is_hard || outcome.exhausted == BudgetKind::not_exhausted || is_stopped()) return outcome;
  return outcome_in_real_time(sources, query.options).value_or(outcome);
}

// Shrinks the unsatisfiable core of a violation and writes its explanation to `report`.
void report_core(const SessionSources& sources, SessionQuery query, SourceOutcome outcome,
                 Report& report) {
  const bool shrinks = query.options.shrink;
  query.options.steps_max = kStepsPerPart;
  query.options.memory_max = kMemoryPerPart;
  query.options.keep_order = query.options.shrink = query.needs_explanation = false;
  std::uint64_t tries = 0;
  std::uint64_t steps = 0;
  const auto is_wrong = [&](const std::vector<OperationId>& ids) {
    const SourceOutcome of_part = search_sources(sources, sources.part(ids), query);
    ++tries;
    steps += of_part.steps;
    return of_part.decision.violation.has_value();
  };
  const auto may_try = [&] {
    return shrinks && tries < kSmallerPartsMax && steps < kStepsOfAllParts && !is_stopped();
  };
  const std::vector<OperationId> ids = minimize_operations(outcome.core, is_wrong, may_try);
  query.needs_explanation = true;
  const auto explained = explain_source_cases(sources, sources.part(ids), query);
  report.witness_is_minimal = explained && may_try();
  Occurrence violation = explained.value_or(*outcome.decision.violation);
  if (!explained && sources.are_ambiguous()) {
    violation.reasons.insert(violation.reasons.begin(),
                             "Several writes could be the source of these reads, and every choice "
                             "leads to a violation. In the most plausible case:");
    violation.steps.clear();
    violation.operations.insert(violation.operations.end(), ids.begin(), ids.end());
  }
  report_occurrence(sources.history(), violation, report);
}

// Returns a certificate that consists of the witness without its failed operations, which serve
// only the explanation.
Certificate proof_by_witness(const History& history, const Report& report) {
  Certificate proof;
  proof.part = report.witness;
  std::erase_if(proof.part, [&](OperationId id) { return history.operation(id).is_fail(); });
  return proof;
}

// Returns true if some failed cas counts as evidence that its register held a different value.
bool has_informative_failure(const History& history, const Semantics& semantics) {
  const ModelSpec& model = *find_model("cas-register");
  return std::ranges::any_of(history.operations(), [&](const Operation& operation) {
    return operation.is_fail() && model.part(operation, semantics) == Participation::required;
  });
}

}  // namespace

Report check_sessions(const History& history, const CheckOptions& options, SessionModel model) {
  const SessionSources sources(history, options.semantics);
  const bool uses_registers =
      sources.refusal().empty() &&
      (options.model.empty() || options.model == "register" || options.model == "cas-register");
  if (model == SessionModel::sequential && (!uses_registers || sources.are_ambiguous())) {
    return check_sequential_objects(history, options);
  }
  SessionQuery query = query_for(model);
  query.options = options;
  query.options.semantics.failed_cas = FailedCas::no_information;  // no wr source
  Report report;
  report.checker = query.checker;
  report.model = "register";
  report.refusal = sources.refusal();
  if (!report.refusal.empty()) {
    report.verdict = Verdict::unknown;
    return report;
  }
  report.switches = switches_of(query.options.semantics, history);
  count_evidence(history, report);
  SourceOutcome outcome = outcome_of(sources, query);
  // A violation found without the failed cas operations remains a violation with them. Any other
  // result requires a state-space search that includes them.
  if (model == SessionModel::sequential && !outcome.decision.violation &&
      has_informative_failure(history, options.semantics)) {
    return check_sequential_objects(history, options);
  }
  std::optional<Certificate> proof = std::move(outcome.decision.proof);
  if (outcome.exhausted != BudgetKind::not_exhausted) {
    report.verdict = Verdict::unknown;
    report.exhausted =
        exhaustion_of(outcome.exhausted, options, whole_history_report(history, report, ""),
                      ", or have fewer processes");
  } else if (outcome.decision.violation) {
    report_core(sources, query, std::move(outcome), report);
    if (options.keep_order) proof = proof_by_witness(history, report);
  }
  if (proof) report.proof = std::make_shared<const Certificate>(std::move(*proof));
  report.keys.push_back(whole_history_report(history, report, "sessions"));
  return report;
}

bool fits_sessions(const History& history) {
  const auto is_read = [](const Operation& operation) {
    return operation.function == Function::read;
  };
  const auto fits = [&](const Operation& operation) {
    return is_read(operation) || operation.function == Function::write ||
           operation.function == Function::cas;
  };
  return std::ranges::all_of(history.operations(), fits) &&
         !std::ranges::all_of(history.operations(), is_read);
}

// Merges the per-key linearizations with process order. The union is acyclic because all of them
// respect real time (linearizability is local; Herlihy and Wing 1990), unless an operation took
// effect after the next operation of its process.
std::optional<std::vector<OperationId>> find_linearization(const History& history,
                                                           CheckOptions options,
                                                           const ModelSpec& model,
                                                           std::uint64_t steps_each) {
  if (!history.has_real_time()) return std::nullopt;
  options.shrink = false;
  // An indeterminate failed operation may violate process order, which only the order reveals.
  options.keep_order |= options.semantics.fail == FailMeaning::in_doubt;
  options.steps_max = std::min(options.steps_max, steps_each * history.operations().size());
  const Report report = check_linearizable(history, options, model);
  if (report.verdict != Verdict::valid) return std::nullopt;
  if (!options.keep_order) return std::vector<OperationId>();
  const auto count = static_cast<NodeId>(history.operations().size());
  std::vector<bool> is_there(count);
  std::vector<Edge> edges;
  const auto chain = [&](OperationId& latest, OperationId id) {
    if (latest != kNoNode) edges.push_back({latest, OutEdge(id, EdgeKind::process)});
    is_there[latest = id] = true;
  };
  for (const KeyReport& key : report.keys) {
    OperationId latest = kNoNode;
    for (const OperationId id : key.order) chain(latest, id);
  }
  std::vector<OperationId> latest(history.process_count(), kNoNode);
  for (OperationId id = 0; id < count; ++id) {
    if (is_there[id]) chain(latest[static_cast<std::size_t>(history.operation(id).process)], id);
  }
  auto order = topological_order(Digraph(count, edges));
  if (order) std::erase_if(*order, [&](OperationId id) { return !is_there[id]; });
  return order;
}

}  // namespace ordeal::checkers
