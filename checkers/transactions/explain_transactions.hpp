#pragma once

#include <string>
#include <vector>

#include "checkers/transactions/facts.hpp"

namespace ordeal::checkers {

/// A human-readable explanation of an anomaly. This module is the only place that generates
/// sentences about transactions.
struct Explanation {
  std::vector<TxnId> named;  ///< the transactions introduced as T1, T2, ... in `reasons`
  /// For a cycle, one per step; the last states the contradiction.
  std::vector<std::string> reasons;
  std::vector<ReasonStep> steps;  ///< the steps of all cycles
  std::vector<TxnId> evidence;    ///< other transactions on which the reasons depend
};

/// Returns the explanation of `instance`.
/// REQUIRES: `instance` was derived from `facts`, and `facts` is not ambiguous.
Explanation explain_anomaly(const TransactionFacts& facts, const AnomalyInstance& instance);

/// Returns the error message for a list-append history that appends a value to a key twice.
/// REQUIRES: `table.duplicate_writes()` is not empty.
std::string text_of_duplicate(const TransactionTable& table);

}  // namespace ordeal::checkers
