#pragma once

#include <cstdint>
#include <memory>

#include "checkers/registry.hpp"

namespace ordeal::checkers {

enum class TxnModel : std::uint8_t;
class TransactionExamination;

// Judges one history by several checkers, and computes only once what levels of isolation share.
// Each report is the one that the checker gives alone, but for one rule: see ask().
class Judge {
 public:
  // Requires: the history outlives it.
  Judge(const History& history, CheckOptions options);
  ~Judge();

  const History& history() const { return history_; }
  const CheckOptions& options() const { return options_; }

  // If no operation succeeded, the verdict is unknown: such a history is valid by every definition,
  // and proves nothing.
  Report ask(const CheckerRow& checker) { return ask(checker, options_); }
  // With other options. Requires: the same semantics. Shared results keep the budget of the judge,
  // so a larger one finds nothing more there.
  Report ask(const CheckerRow& checker, const CheckOptions& options);

  // The history as transactions of this model. The reference is valid until another model is asked
  // for. Requires: all operations are transactions.
  TransactionExamination& transactions(TxnModel model);

 private:
  Report report_of(const CheckerRow& checker, const CheckOptions& options);

  const History& history_;
  CheckOptions options_;
  std::unique_ptr<TransactionExamination> transactions_;
};

}  // namespace ordeal::checkers
