#pragma once

#include <memory>

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"
#include "checkers/options/check_options.hpp"
#include "checkers/transactions/levels.hpp"

namespace ordeal::checkers {

/// Checks a transactional history against one isolation level. `options.model` is `list-append`,
/// `rw-register`, or empty to infer the model from the history's writes.
///
/// The report lists every anomaly found, including those that `level` allows, as well as the
/// strongest satisfied and weakest violated levels. If the history cannot be checked, the verdict
/// is unknown and `refusal` gives the reason.
Report check_level(const History& history, const CheckOptions& options, Level level);

class TransactionAnalysis;

/// Like check_level(), for checking several levels of one history. Keeps the analysis in `shared`,
/// and reuses it as long as the model is the same. The analysis gets the budget of `first_options`.
Report check_shared_level(const History& history, const CheckOptions& first_options,
                          const CheckOptions& options, Level level,
                          std::shared_ptr<TransactionAnalysis>& shared);

}  // namespace ordeal::checkers
