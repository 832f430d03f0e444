#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "checkers/check_options.hpp"
#include "checkers/exhaustion.hpp"
#include "checkers/transactions/facts.hpp"
#include "checkers/transactions/moments.hpp"

namespace ordeal::checkers {

// Returns the transactions that happened, in an order that keeps process order and explains most
// reads: each comes as soon as its reads are explained and it overwrites nothing that others still
// have to read. Requires: the facts have their writes.
std::vector<TxnId> likely_order(const TransactionFacts& facts);

struct ValueOrder {
  Verdict verdict = Verdict::kUnknown;
  BudgetKind exhausted = BudgetKind::kSteps;  // why it is unknown
  // If valid: the transactions, each twice if it reads and writes at two moments. If invalid:
  // transactions that have no order, whatever the others did; ascending.
  std::vector<TxnId> transactions = {};
};

//   c0: write x=1, write x=2     c1: write x=1     c2: read x -> 2, read x -> 1
//   c2 read the 1 of c1: only write 1, write 2, read 2, write 1, read 1 explains both reads.
//
// Decides whether the transactions that happened have an order that satisfies a rule, keeps the
// known order of versions and lets every read observe the latest write to its key, or an older one
// where the rule allows it. A read without a source is no constraint. Complete within the budget,
// but that a transaction which reads one value twice is taken to read it from one source.
//
// The search replays a likely order. Where a read observes something else, it adds the constraint
// that is violated (another writer comes before the source or after the read), and OrderSolver
// changes the order. Most histories need few constraints, so the time is nearly linear.
class ValueOrderSearch {
 public:
  virtual ~ValueOrderSearch() = default;
  // Goes on until all calls together have used the steps or the memory of `options`. Requires: no
  // earlier call had a verdict.
  virtual ValueOrder resume(const CheckOptions& options) = 0;
};

// Begins a search from the `likely` order. `versions`: ww edges. Requires: the facts outlive the
// search, and no transaction contradicts itself.
std::unique_ptr<ValueOrderSearch> search_value_order(const TransactionFacts& facts,
                                                     const OrderRule& rule,
                                                     std::span<const Edge> versions,
                                                     const std::vector<TxnId>& likely);

// Whether the likely order needs no search: it is serial and keeps the versions, and real time if
// the rule asks for that.
bool is_serial(const TransactionFacts& facts, const OrderRule& rule, std::span<const Edge> versions,
               const std::vector<TxnId>& likely);

}  // namespace ordeal::checkers
