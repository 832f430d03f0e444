#pragma once

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"
#include "checkers/options/check_options.hpp"
#include "checkers/transactions/analysis.hpp"
#include "checkers/transactions/levels.hpp"

namespace ordeal::checkers {

// Checks a transactional history against one isolation level. `options.model` is `list-append`,
// `rw-register`, or empty to infer the model from the history's writes.
//
// The report lists every anomaly found, including those that `level` allows, as well as the
// strongest satisfied and weakest violated levels. If the history cannot be checked, the verdict is
// unknown and `refusal` gives the reason.
Report check_level(const History& history, const CheckOptions& options, Level level);
// Like the overload above, but reuses an existing analysis. Use it to check several levels.
Report check_level(TransactionAnalysis& analysis, const CheckOptions& options, Level level);

// Like the first overload, with the level as a template argument.
template <Level level>
Report check_level(const History& history, const CheckOptions& options) {
  return check_level(history, options, level);
}

}  // namespace ordeal::checkers
