#pragma once

#include <string>
#include <vector>

#include "checkers/transactions/facts.hpp"

namespace ordeal::checkers {

// A finding in words. This is the only place that makes sentences about transactions.
struct Explanation {
  std::vector<TxnId> named;  // T1, T2, ... of the reasons, which first introduce them
  std::vector<std::string>
      reasons;                    // a cycle has one for each step, the last with the contradiction
  std::vector<ReasonStep> steps;  // of all cycles
  std::vector<TxnId> evidence;    // other transactions on which the reasons rest
};

// Requires: the finding is of these facts, and they are not ambiguous.
Explanation explain_finding(const TransactionFacts& facts, const Finding& finding);

// Why a history of lists is refused in which a value is appended twice to one key.
std::string text_of_duplicate(const TransactionTable& table);

}  // namespace ordeal::checkers
