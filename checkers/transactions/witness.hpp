#pragma once

#include <memory>
#include <vector>

#include "checkers/transactions/analysis.hpp"

namespace ordeal::checkers {

/// A sorted set of transactions that exhibits an anomaly on its own. `is_minimal` is true if, after
/// removing any one of them, the rest no longer exhibit it, or do so only by case analysis instead
/// of by a cycle. It is false if there were too many subsets to try.
struct TransactionWitness {
  std::vector<TxnId> transactions;
  bool is_minimal = false;
};

/// Returns a witness for `anomaly` by removing unneeded transactions from `suspects`. The suspects
/// are the transactions and evidence of an `AnomalyInstance`, or the `core` of a `LevelOutcome`;
/// they may be unsorted and contain duplicates.
TransactionWitness shrink_to_witness(const TransactionAnalysis& full, Level level, Anomaly anomaly,
                                     std::vector<TxnId> suspects, const CheckOptions& options);

/// Logs that `witness` has no valid order. Includes a proof by cases if the witness is small or
/// `CheckOptions::keep_order` is set. For lists, the anomaly is named after the cycles in the
/// cases.
void log_no_order(const TransactionAnalysis& full, Level level, const std::vector<TxnId>& witness,
                  const CheckOptions& options, AnomalyLog& log);

/// Returns a certificate for `instance`, or null if there is none. `evidence` comes from the
/// `Explanation` of the anomaly.
std::shared_ptr<Certificate> certificate_of(const TransactionFacts& facts,
                                            const AnomalyInstance& instance,
                                            std::vector<TxnId> evidence);

}  // namespace ordeal::checkers
