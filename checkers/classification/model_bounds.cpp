#include "checkers/classification/model_bounds.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <vector>

#include "checkers/core/codes.hpp"
#include "checkers/core/stop.hpp"
#include "checkers/options/observations.hpp"
#include "checkers/transactions/lattice.hpp"
#include "checkers/transactions/transaction_table.hpp"

namespace ordeal::checkers {
namespace {

using Names = std::vector<std::string_view>;

// The isolation levels that a workload anomaly rules out. The history does not show the underlying
// transactions, but the workload defines them: a transfer reads and writes two accounts, and an
// insert first reads that the other row of its pair is absent.
struct Implied {
  std::string_view code;
  std::array<std::string_view, 2> violated;  // "" marks an unused slot
};
constexpr std::array kImplied = {
    // A reader of a consistent state sees each transfer atomically, along with all transfers that
    // its balances depend on. Consistent view also excludes lost updates, so the balances add up.
    Implied{kBankWrongTotal, {"consistent-view", "repeatable-read"}},
    Implied{kWriteSkew, {"serializable", ""}},
    // The read is a single transaction whose snapshot contains a write but misses an earlier write
    // that had already completed.
    Implied{kCausalReverse, {"strong-snapshot-isolation", ""}},
    // Each row is inserted and read in its own transaction, in process order.
    Implied{kSequentialInserts, {"transactional-causal", ""}},
};

bool is_in_lattice(const Report& report) { return find_in_lattice(report.checker) != nullptr; }

class ModelBounds {
 public:
  // Starts with every model that applies to the history undecided. If the report is from a lattice
  // checker and names an object model, only checkers that support that object model are included.
  ModelBounds(const History& history, const Report& report, Sessions sessions)
      : sessions_(sessions == Sessions::bind_every_level &&
                  (is_in_lattice(report) ? report.model == "rw-register"
                                         : txn_model_of(history) == TxnModel::register_)) {
    for (const LatticeSpec& spec : lattice()) {
      const CheckerSpec* checker = find_checker(spec.name);
      if (checker == nullptr || !checker->fits(history)) continue;
      const auto models = checker->models();
      const bool supports_model = std::ranges::find(models, report.model) != models.end();
      if (is_in_lattice(report) && !report.model.empty() && !supports_model) continue;
      statuses_.push_back({spec.name, ModelStatus::undecided});
    }
  }

  // Marks the models that a workload anomaly implies are violated. Used when no model can check the
  // history directly.
  void learn_implied(const Report& report) {
    const auto implied = std::ranges::find(kImplied, report.code, &Implied::code);
    if (implied == kImplied.end()) return;
    for (const LatticeSpec& model : lattice()) {
      if (model.subject == Subject::transactions) {
        statuses_.push_back({model.name, ModelStatus::undecided});
      }
    }
    for (const std::string_view model : implied->violated) {
      if (!model.empty()) violates(model);
    }
  }

  // Applies the report's verdict on its own model, and any other models that it lists as satisfied
  // or violated.
  void learn(const Report& report) {
    if (!report.refusal.empty()) return;
    if (report.verdict == Verdict::valid) satisfies(report.checker);
    if (report.verdict == Verdict::invalid) violates(report.checker);
    for (const std::string& model : report.models_satisfied) satisfies(model);
    for (const std::string& model : report.models_violated) violates(model);
  }

  Names satisfied() const { return strongest_models(all(ModelStatus::satisfied), sessions_); }
  Names violated() const { return weakest_models(all(ModelStatus::violated), sessions_); }
  Names undecided() const { return all(ModelStatus::undecided); }
  bool is_empty() const { return statuses_.empty(); }

 private:
  enum class ModelStatus : char { undecided, satisfied, violated };
  struct ModelEntry {
    std::string_view model;
    ModelStatus status;
  };

  void satisfies(std::string_view model) {
    for (ModelEntry& entry : statuses_) {
      if (model_implies(model, entry.model, sessions_)) entry.status = ModelStatus::satisfied;
    }
  }

  void violates(std::string_view model) {
    for (ModelEntry& entry : statuses_) {
      if (model_implies(entry.model, model, sessions_)) entry.status = ModelStatus::violated;
    }
  }

  Names all(ModelStatus status) const {
    Names names;
    for (const ModelEntry& entry : statuses_) {
      if (entry.status == status) names.push_back(entry.model);
    }
    return names;
  }

  bool sessions_;
  std::vector<ModelEntry> statuses_;  // in lattice order, strongest first
};

std::vector<std::string> strings_of(const Names& names) { return {names.begin(), names.end()}; }

}  // namespace

void find_model_bounds(HistoryChecker& history_checker, const ModelBoundsLimits& limits,
                       Report& report) {
  const History& history = history_checker.history();
  if (!report.refusal.empty()) return;
  if (report.verdict == Verdict::unknown &&
      observations_of(history, history_checker.options().semantics).is_empty())
    return;
  // The models of the lattice would take a semaphore or a rate limiter for a mutex.
  const CheckerSpec* reporter = find_checker(report.checker);
  if (reporter != nullptr && reads_option(*reporter, "", "permits")) return;
  ModelBounds bounds(history, report, history_checker.options().semantics.sessions);
  if (bounds.is_empty()) {
    bounds.learn_implied(report);
    report.models_violated = strings_of(bounds.violated());
    return;
  }
  if (is_in_lattice(report)) bounds.learn(report);
  CheckOptions further = history_checker.options();
  further.model = is_in_lattice(report) ? report.model : std::string();
  further.shrink = false;
  further.keep_order = false;
  further.steps_max = std::min(further.steps_max, limits.steps_max);
  Names requested = {report.checker};
  while (history.operations().size() <= limits.operations_max && !is_stopped()) {
    const Names undecided = bounds.undecided();
    const auto next = std::ranges::find_if(undecided, [&](std::string_view model) {
      return std::ranges::find(requested, model) == requested.end();
    });
    if (next == undecided.end()) break;
    requested.push_back(*next);
    bounds.learn(history_checker.check(*find_checker(*next), further));
  }
  report.models_satisfied = strings_of(bounds.satisfied());
  report.models_violated = strings_of(bounds.violated());
  report.models_undecided = strings_of(bounds.undecided());
}

}  // namespace ordeal::checkers
