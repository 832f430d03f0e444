#include "checkers/transactions/check_level.hpp"

#include <algorithm>

#include "checkers/core/codes.hpp"
#include "checkers/history/evidence.hpp"
#include "checkers/transactions/analysis.hpp"
#include "checkers/transactions/explain_transactions.hpp"
#include "checkers/transactions/lattice.hpp"
#include "checkers/transactions/witness.hpp"

namespace ordeal::checkers {
namespace {

template <class Quality>
std::vector<std::string_view> levels_with(const Quality& quality) {
  std::vector<std::string_view> names;
  for (const LevelSpec& spec : levels()) {
    if (quality(spec.level)) names.push_back(spec.name);
  }
  return names;
}

class LevelCheck {
 public:
  LevelCheck(TransactionAnalysis& analysis, const CheckOptions& options, Level level,
             Report& report)
      : examination_(analysis),
        history_(analysis.history()),
        options_(options),
        level_(level),
        sessions_(analysis.applies_process_order(Level::read_uncommitted)),
        check_outcome_(analysis.checked_by(level, options)),
        report_(report) {}

  void run() {
    report_.verdict = check_outcome_.verdict;
    if (!check_outcome_.core.empty()) {
      witness_ =
          shrink_to_witness(examination_, level_, Anomaly::no_order, check_outcome_.core, options_);
      log_no_order(examination_, level_, witness_.transactions, options_, check_outcome_.log);
    }
    record_switches();
    report_whole_history();
    const AnomalyInstance* worst =
        report_.verdict == Verdict::invalid ? &instance_to_explain() : nullptr;
    for (const AnomalyInstance& instance : check_outcome_.log.instances()) {
      const Explanation explained = explain_anomaly(examination_.certain(), instance);
      list_anomaly(instance, explained);
      if (&instance == worst) report_violation(instance, explained);
    }
    report_models();
    if (options_.keep_order && report_.verdict == Verdict::valid) prove_order();
  }

 private:
  // Returns true if `level` needs real-time order and the history has none. Such a level can still
  // be refuted, by an anomaly that weaker levels also forbid, but it cannot be confirmed.
  bool lacks_real_time(Level level) const {
    return !history_.has_real_time() && needs_real_time(level);
  }

  // Returns the anomalies found that `level` forbids. Anomalies that may depend on process order
  // are excluded if the level does not require process order.
  AnomalySet violations_of(Level level) const {
    using enum Anomaly;
    const bool is_bound = examination_.applies_process_order(level);
    AnomalySet forbidden = forbidden_by(level, is_bound);
    if (implies(level, level_, sessions_)) forbidden = forbidden | no_order;
    for (const Anomaly rests_on_it :
         {fractured_read, non_monotonic_read, causality_violation, prefix_violation}) {
      if (check_outcome_.sessions && !is_bound) forbidden = forbidden.without(rests_on_it);
    }
    return forbidden & check_outcome_.log.found();
  }

  bool is_satisfied(Level level) const {
    const bool sessions = check_outcome_.sessions;
    const bool is_unseen = examination_.applies_process_order(level) && !sessions;
    if (is_unseen || lacks_real_time(level) || !violations_of(level).empty()) return false;
    if (check_outcome_.log.has_any(forbidden_by(level, sessions))) return false;
    return !examination_.needs_search(level) ||
           (check_outcome_.order_found && implies(*check_outcome_.order_found, level, sessions));
  }

  void report_models() {
    const auto violated = levels_with([&](Level level) { return !violations_of(level).empty(); });
    for (const auto name : weakest_models(violated, sessions_))
      report_.models_violated.emplace_back(name);
    if (report_.verdict == Verdict::unknown) return;
    const auto satisfied = levels_with([&](Level level) { return is_satisfied(level); });
    for (const auto name : strongest_models(satisfied, sessions_))
      report_.models_satisfied.emplace_back(name);
  }

  void record_switches() {
    const bool never = options_.semantics.fail == FailMeaning::never_happened;
    report_.switches = {
        {"initial", initial_text(options_.semantics, history_)},
        {"fail", never ? "never-happened" : "in-doubt"},
        {"in-doubt", "happened-if-seen"},
        {"sessions", sessions_ ? "bind-every-level" : "bind-causal-and-session-levels"}};
    if (examination_.model() != TxnModel::register_) return;
    std::ranges::move(key_switches_of(options_.semantics), std::back_inserter(report_.switches));
  }

  // Reports the history as a single object, with the evidence for the verdict. Sets the verdict to
  // unknown if the absence of anomalies proves nothing.
  void report_whole_history() {
    std::array<std::uint64_t, 3> counts{};
    for (const Operation& operation : history_.operations()) {
      ++counts[static_cast<std::size_t>(operation.completion)];
    }
    report_.evidence = {{"txn ok", counts[0]}, {"txn fail", counts[1]}, {"txn info", counts[2]}};
    std::string doubt = check_outcome_.unclear, details = check_outcome_.unclear_details;
    if (counts[0] == 0) {
      doubt = "no transaction succeeded";
      details = "there is nothing to check";
    }
    if (doubt.empty() && lacks_real_time(level_)) {
      doubt = "the history has no real-time order (it records only each process's order), and " +
              report_.checker + " requires it; strong-session-serializable does not";
    }
    if (report_.verdict != Verdict::invalid && !doubt.empty()) {
      report_.verdict = Verdict::unknown;
      report_.warnings.push_back(Warning::of(kTooLittleEvidence, doubt, details));
    }
    report_.keys.push_back(whole_history_report(history_, report_, "dependencies"));
    if (report_.verdict != Verdict::unknown || !doubt.empty()) return;
    report_.exhausted =
        exhaustion_of(check_outcome_.exhausted, options_, report_.keys.front(),
                      ": a valid order of the transactions was neither found nor ruled out");
  }

  void list_anomaly(const AnomalyInstance& instance, const Explanation& explained) {
    const AnomalySpec& spec = spec_of(instance.anomaly);
    report_.anomalies.push_back(
        {.name = std::string(spec.name),
         .code = std::string(spec.code),
         .title = std::string(title_of(spec.code)),
         .count = check_outcome_.log.count(instance.anomaly),
         .is_forbidden = violations_of(level_).has(instance.anomaly),
         .operations = explained.named.empty() ? instance.transactions : explained.named,
         .reasons = explained.reasons,
         .steps = explained.steps});
  }

  // Returns the forbidden anomaly with the fewest transactions. In a partial history, a garbage
  // read is chosen last, because its writer may simply have been cut off.
  const AnomalyInstance& instance_to_explain() const {
    const AnomalySet violations = violations_of(level_);
    return *std::ranges::min_element(
        check_outcome_.log.instances(), {}, [&](const AnomalyInstance& instance) {
          const bool may_be_cut =
              history_.is_partial() && instance.anomaly == Anomaly::garbage_read;
          return std::tuple(!violations.has(instance.anomaly), may_be_cut,
                            instance.transactions.size());
        });
  }

  void report_violation(const AnomalyInstance& instance, const Explanation& explained) {
    const AnomalySpec& spec = spec_of(instance.anomaly);
    report_.set_anomaly(spec.code);
    report_.named = explained.named;
    report_.reasons = explained.reasons;
    report_.steps = explained.steps;
    if (instance.anomaly != Anomaly::no_order) {
      const auto forbidding =
          levels_with([&](Level level) { return violations_of(level).has(instance.anomaly); });
      std::string names;
      for (const auto name : weakest_models(forbidding, sessions_)) {
        names += (names.empty() ? "" : ", ") + std::string(name);
      }
      report_.reasons.push_back(std::string(spec.name) + " is forbidden by " + names +
                                " and everything stronger");
    }
    if (check_outcome_.core.empty()) {
      std::vector<TxnId> suspects = instance.transactions;
      suspects.insert(suspects.end(), explained.evidence.begin(), explained.evidence.end());
      witness_ = shrink_to_witness(examination_, level_, instance.anomaly, suspects, options_);
    }
    report_.witness = witness_.transactions;
    report_.witness_is_minimal = witness_.is_minimal;
    const bool is_member =
        std::ranges::binary_search(report_.witness, instance.transactions.front());
    report_.culprit = is_member ? instance.transactions.front() : report_.witness.front();
    if (options_.keep_order)
      report_.proof = certificate_of(examination_.facts(), instance, explained.evidence);
  }

  // Attaches the order as a certificate. Attaches none if only a commit order is known, reads are
  // ambiguous, and one reader's sources constrain other readers: the commit order does not
  // determine those sources.
  void prove_order() {
    const TransactionFacts& facts = examination_.facts();
    const bool hides_sources =
        check_outcome_.is_commit_order && facts.is_ambiguous &&
        !readers_are_independent(check_outcome_.order_found.value_or(level_));
    if (check_outcome_.order.empty() || hides_sources) return;
    auto proof = std::make_shared<Certificate>();
    proof->has_snapshots =
        std::ssize(check_outcome_.order) > std::ranges::count(facts.happened, true);
    proof->is_commit_order = check_outcome_.is_commit_order;
    proof->orders.push_back(std::move(check_outcome_.order));
    report_.proof = std::move(proof);
  }

  TransactionAnalysis& examination_;
  const History& history_;
  const CheckOptions& options_;
  Level level_;
  bool sessions_;  // process order applies to every level
  LevelOutcome check_outcome_;
  TransactionWitness witness_;
  Report& report_;
};

Report refusal_of(Level level, std::string_view model, std::string why) {
  Report report;
  report.checker = spec_of(level).name;
  report.model = model;
  report.verdict = Verdict::unknown;
  report.refusal = std::move(why);
  return report;
}

Report check_analyzed_level(TransactionAnalysis& analysis, const CheckOptions& options,
                            Level level) {
  Report report = refusal_of(level, name_of(analysis.model()), analysis.refusal());
  if (report.refusal.empty()) LevelCheck(analysis, options, level, report).run();
  return report;
}

}  // namespace

Report check_level(const History& history, const CheckOptions& options, Level level) {
  if (!history.operations().empty() && !history.is_transactional()) {
    return refusal_of(level, options.model, "not every operation is a transaction");
  }
  const auto model = options.model.empty() ? txn_model_of(history) : txn_model_named(options.model);
  if (!model) {
    return refusal_of(
        level, options.model,
        "no model is called \"" + options.model + "\"; models: list-append rw-register");
  }
  TransactionAnalysis analysis(history, options, *model);
  return check_analyzed_level(analysis, options, level);
}

Report check_shared_level(const History& history, const CheckOptions& first_options,
                          const CheckOptions& options, Level level,
                          std::shared_ptr<TransactionAnalysis>& shared) {
  const auto model = options.model.empty() ? txn_model_of(history) : txn_model_named(options.model);
  if (!model) return check_level(history, options, level);
  if (!shared || shared->model() != *model) {
    shared = std::make_shared<TransactionAnalysis>(history, first_options, *model);
  }
  return check_analyzed_level(*shared, options, level);
}

}  // namespace ordeal::checkers
