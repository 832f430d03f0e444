#include "checkers/sessions/sequential_objects.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <string>
#include <utility>
#include <vector>

#include "checkers/core/codes.hpp"
#include "checkers/history/describe.hpp"
#include "checkers/history/evidence.hpp"
#include "checkers/history/occurrence.hpp"
#include "checkers/linearizability/linearizable.hpp"
#include "checkers/linearizability/proof.hpp"
#include "checkers/linearizability/shrink_witness.hpp"
#include "checkers/options/exhaustion.hpp"
#include "checkers/sessions/sessions.hpp"

namespace ordeal::checkers {
namespace {

class SequentialObjects {
 public:
  SequentialObjects(const History& history, CheckOptions options, const ModelSpec& model,
                    Report& report)
      : history_(history),
        options_(std::move(options)),
        model_(model),
        report_(report),
        all_(history.operations().size()) {
    options_.semantics.values = &history.values();
    std::iota(all_.begin(), all_.end(), OperationId{0});
  }

  // Fills in the report. Tries a linearization first, because real-time order greatly reduces the
  // search space; then checks small sub-histories, each object, and finally all objects together.
  void evaluate() {
    KeyReport full = whole_history_report(history_, report_, "search");
    auto order = find_linearization(history_, options_, model_, kStepsEach);
    if (!order && !finds_small_part()) order = search_all(full);
    full.verdict = report_.verdict;
    report_.keys.push_back(std::move(full));
    attach_proof(history_, model_, options_, ObjectOrder::process, {order.value_or(Ids())},
                 report_);
  }

 private:
  using Ids = std::vector<OperationId>;

  static constexpr std::uint64_t kStepsEach = 200;        // per operation, for the linearization
  static constexpr std::uint64_t kStepsPerTry = 200'000;  // per small sub-history
  static constexpr std::uint64_t kFewSteps = 16;          // per operation of a small sub-history
  static constexpr std::size_t kSmallMax = 1'000;         // operations in a small sub-history
  // Longer histories skip most of the search for small sub-histories.
  static constexpr std::size_t kUnitsMax = 10'000;
  static constexpr std::size_t kDescribedMax = 12;  // operations listed in one sentence

  SearchOutcome search(std::span<const OperationId> ids, std::uint64_t steps_max) const {
    return model_.search_sequential(history_.operations(), ids, options_.semantics,
                                    {std::min(steps_max, options_.steps_max), options_.memory_max});
  }

  // Searches small sub-histories for a violation. Reports it and returns true if one is found. The
  // candidates are the witness of non-linearizability, the operations of one process on one object,
  // the operations on one value, and the operations on one object. This finds many violations even
  // when another object is too hard to search.
  bool finds_small_part() {
    const WitnessClosure closure(history_, model_, options_.semantics, all_, ObjectOrder::process);
    // Each attempt gets a few steps per operation. Attempts that may run longer also draw on one
    // shared budget.
    const auto fails_within = [&](std::span<const OperationId> members, std::uint64_t& steps_left) {
      const Ids part = closure.closed(closure.units_of(members));
      if (part.empty() || part.size() > kSmallMax) return false;
      const std::uint64_t allowed = std::max<std::uint64_t>(steps_left, kFewSteps * part.size());
      const SearchOutcome outcome = search(part, std::min(allowed, kStepsPerTry));
      steps_left -= std::min(steps_left, outcome.steps);
      if (outcome.verdict != Verdict::invalid) return false;
      return report_violation(part), true;
    };
    std::uint64_t shared = options_.steps_max;
    std::uint64_t none = 0;
    const auto fails = [&](std::span<const OperationId> ids) { return fails_within(ids, shared); };
    const auto fails_soon = [&](const Ids& ids) { return fails_within(ids, none); };
    const auto fails_alone = [&](OperationId id) { return fails({&id, 1}); };
    CheckOptions quick = options_;
    quick.steps_max = std::min(quick.steps_max, kStepsPerTry);
    quick.keep_order = false;
    if (fails(check_linearizable(history_, quick, model_).witness)) return true;
    if (all_.size() > kUnitsMax) return false;
    if (model_.reports_uses && (std::ranges::any_of(by_process_and_key(), fails_soon) ||
                                std::ranges::any_of(closure.units_of(all_), fails_alone))) {
      return true;
    }
    return std::ranges::any_of(history_.by_key(), fails);
  }

  // Returns the operations grouped by process and key.
  std::vector<Ids> by_process_and_key() const {
    std::map<std::pair<ProcessId, KeyId>, std::size_t> group_indices;
    std::vector<Ids> groups;
    for (const OperationId id : all_) {
      const Operation& operation = history_.operation(id);
      const auto [position, is_new] =
          group_indices.try_emplace({operation.process, operation.key}, groups.size());
      if (is_new) groups.emplace_back();
      groups[position->second].push_back(id);
    }
    return groups;
  }

  // Searches each object, then all objects together. Returns the order of all operations if the
  // verdict is valid.
  Ids search_all(KeyReport& full) {
    std::vector<Ids> parts = history_.by_key();
    if (parts.size() > 1) parts.push_back(all_);
    SearchOutcome outcome{.verdict = Verdict::valid};
    for (const Ids& ids : parts) {
      // Once single objects have exhausted the budget, the remaining objects share a second budget.
      const bool is_used_up = full.steps >= options_.steps_max;
      outcome = search(
          ids, options_.steps_max / (is_used_up && &ids != &parts.back() ? parts.size() : 1));
      full.steps += outcome.steps;
      full.configurations += outcome.configurations;
      if (outcome.verdict == Verdict::invalid) return report_violation(ids), Ids();
    }
    report_.verdict = outcome.verdict;
    if (outcome.verdict == Verdict::unknown) {
      report_.exhausted =
          exhaustion_of(outcome.exhausted, options_, full, ", or have fewer processes");
    }
    return outcome.order;
  }

  // Shrinks `suspects` to a witness and reports its longest legal order, along with each process's
  // next operation, which cannot extend that order.
  void report_violation(const Ids& suspects) {
    shrink_witness(history_, model_, options_, {suspects, suspects, ObjectOrder::process}, report_);
    report_.verdict = Verdict::invalid;
    report_.set_anomaly(kNotSequential);
    const Ids order = search(report_.witness, options_.steps_max).order;
    add_reason(report_, order.empty() ? "No operation can be the first."
                                      : "One order that gets furthest: " + list_of(order) + '.');
    std::vector<bool> is_specified(history_.process_count());
    for (const OperationId id : report_.witness) {
      const Operation& operation = history_.operation(id);
      const auto process = static_cast<std::size_t>(operation.process);
      if (model_.part(operation, options_.semantics) != Participation::required) continue;
      if (is_specified[process] || std::ranges::count(order, id) > 0) continue;
      is_specified[process] = true;
      if (!report_.culprit) report_.culprit = id;
      add_reason(report_, list_of({&id, 1}) + ", the next of its process, does not fit there.");
    }
    report_.reasons.emplace_back(
        "Every other order that respects process order was tried; none explains all of them.");
    if (!report_.culprit) report_.culprit = report_.witness.back();
    report_.key = history_.key_text(history_.operation(*report_.culprit).key);
  }

  Sentence list_of(std::span<const OperationId> ids) const {
    Sentence text = ids.size() > kDescribedMax ? "..." : "";
    for (const OperationId id : ids.last(std::min(ids.size(), kDescribedMax))) {
      const Operation& operation = history_.operation(id);
      if (!text.text.empty()) text += ", ";
      text += Sentence(operation_text(history_, operation), id);
      if (operation.is_ok() && !operation.output.is_nil())
        text += ' ' + result_text(history_, operation);
      text += " by " + history_.process_text(operation.process);
    }
    return text;
  }

  const History& history_;
  CheckOptions options_;
  const ModelSpec& model_;
  Report& report_;
  Ids all_;
};

}  // namespace

Report check_sequential_objects(const History& history, const CheckOptions& options,
                                const ModelSpec* model) {
  if (model == nullptr) {
    model = options.model.empty() ? first_matching_model(history) : find_model(options.model);
  }
  Report report;
  report.checker = "sequential-consistency";
  report.model = model != nullptr ? model->name : options.model;
  report.refusal = model != nullptr ? refusal_of(*model, history)
                                    : "no model supports all functions in this history";
  if (!report.refusal.empty()) return report.verdict = Verdict::unknown, report;
  report.switches = switches_of(options.semantics, history);
  count_evidence(history, report, options.semantics.failed_cas == FailedCas::value_differed);
  SequentialObjects(history, options, *model, report).evaluate();
  return report;
}

}  // namespace ordeal::checkers
