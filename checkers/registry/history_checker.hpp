#pragma once

#include <memory>

#include "checkers/registry/registry.hpp"

namespace ordeal::checkers {

class TransactionAnalysis;

/// Runs several checkers on one history, and computes the analysis shared by the isolation levels
/// only once. Each report equals the one that the checker would produce alone, with the one
/// exception described at check().
class HistoryChecker {
 public:
  /// REQUIRES: `history` outlives this object.
  HistoryChecker(const History& history, CheckOptions options);

  const History& history() const { return history_; }
  const CheckOptions& options() const { return options_; }

  /// Runs `checker` and returns its report. A valid verdict becomes unknown if no operation
  /// observed the state, or if the final reads failed; see options/observations.hpp.
  Report check(const CheckerSpec& checker) { return check(checker, options_); }
  /// As above, with different options. The shared analysis keeps the budget given to the
  /// constructor, so a larger budget here does not extend it.
  /// REQUIRES: `options` has the same semantics as options().
  Report check(const CheckerSpec& checker, const CheckOptions& options);

 private:
  Report report_of(const CheckerSpec& checker, const CheckOptions& options);

  const History& history_;
  CheckOptions options_;
  std::shared_ptr<TransactionAnalysis> transactions_;
};

/// Returns true if `report` is about a model that is not built in.
bool has_users_model(const Report& report);

}  // namespace ordeal::checkers
