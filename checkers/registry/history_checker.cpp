#include "checkers/registry/history_checker.hpp"

#include <utility>

#include "checkers/linearizability/model_spec.hpp"
#include "checkers/options/observations.hpp"
#include "checkers/transactions/check_level.hpp"
#include "checkers/verify/verify.hpp"

namespace ordeal::checkers {

HistoryChecker::HistoryChecker(const History& history, CheckOptions options)
    : history_(history), options_(std::move(options)) {}

HistoryChecker::~HistoryChecker() = default;

Report HistoryChecker::check(const CheckerSpec& checker, const CheckOptions& options) {
  Report report = report_of(checker, options);
  if (report.verdict != Verdict::kValid) return report;
  const bool is_model_known =
      find_model(report.model) == nullptr || has_reference_model(history_, report.model);
  observations_of(history_, options.semantics, is_model_known).withdraw_unsupported_verdict(report);
  return report;
}

Report HistoryChecker::report_of(const CheckerSpec& checker, const CheckOptions& options) {
  if (!checker.level || !history_.is_transactional()) return checker.check(history_, options);
  const auto model =
      options.model.empty() ? txn_model_of(history_) : txn_model_named(options.model);
  if (!model) return checker.check(history_, options);
  return check_level(transactions(*model), options, *checker.level);
}

TransactionAnalysis& HistoryChecker::transactions(TxnModel model) {
  if (!transactions_ || transactions_->model() != model) {
    transactions_ = std::make_unique<TransactionAnalysis>(history_, options_, model);
  }
  return *transactions_;
}

}  // namespace ordeal::checkers
