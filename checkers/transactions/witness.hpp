#pragma once

#include <memory>
#include <vector>

#include "checkers/transactions/examination.hpp"

namespace ordeal::checkers {

// Transactions that show an anomaly by themselves, ascending. `is_minimal`: without any one of them
// they do not, or only by cases where they showed a cycle. It is false if there were too many to
// try.
struct TransactionWitness {
  std::vector<TxnId> transactions;
  bool is_minimal = false;
};

// Leaves out of `suspects` the transactions that the anomaly does not need. The suspects are those
// of a finding with its evidence, or the core of a judgement; they may be unsorted and repeat.
TransactionWitness shrink_to_witness(const TransactionExamination& whole, Level level,
                                     Anomaly anomaly, std::vector<TxnId> suspects,
                                     const CheckOptions& options);

// Adds the finding that a witness has no order to the log, with a proof by cases if it is small or
// CheckOptions::keep_order asks for one. Of lists, the cycles of the cases name the anomaly.
void log_no_order(const TransactionExamination& whole, Level level,
                  const std::vector<TxnId>& witness, const CheckOptions& options, FindingLog& log);

// The certificate of a finding; null if it has none. `evidence`: that of its explanation.
std::shared_ptr<Certificate> certificate_of(const TransactionFacts& facts, const Finding& finding,
                                            std::vector<TxnId> evidence);

}  // namespace ordeal::checkers
