#include "checkers/registry/history_checker.hpp"

#include <utility>

#include "checkers/linearizability/model_spec.hpp"
#include "checkers/options/observations.hpp"
#include "checkers/transactions/check_level.hpp"

namespace ordeal::checkers {

HistoryChecker::HistoryChecker(const History& history, CheckOptions options)
    : history_(history), options_(std::move(options)) {}

Report HistoryChecker::check(const CheckerSpec& checker, const CheckOptions& options) {
  Report report = report_of(checker, options);
  if (report.verdict != Verdict::valid) return report;
  observations_of(history_, options.semantics, !has_users_model(report))
      .withdraw_unsupported_verdict(report);
  return report;
}

Report HistoryChecker::report_of(const CheckerSpec& checker, const CheckOptions& options) {
  if (!checker.level || !history_.is_transactional()) return checker.check(history_, options);
  return check_shared_level(history_, options_, options, *checker.level, transactions_);
}

bool has_users_model(const Report& report) {
  return find_model(report.model) != nullptr && !is_built_in_model(report.model);
}

}  // namespace ordeal::checkers
