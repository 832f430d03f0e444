#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "checkers/options/check_options.hpp"
#include "checkers/options/exhaustion.hpp"
#include "checkers/transactions/facts.hpp"
#include "checkers/transactions/order_rule.hpp"

namespace ordeal::checkers {

/// Returns the committed transactions in a heuristic order that respects process order and explains
/// most reads. Each transaction is placed as soon as its reads are explained and it overwrites no
/// value that other transactions have yet to read.
/// REQUIRES: `facts.writes` is filled in.
std::vector<TxnId> likely_order(const TransactionFacts& facts);

/// The result of a `ValueOrderSearch`.
struct ValueOrder {
  Verdict verdict = Verdict::unknown;
  BudgetKind exhausted = BudgetKind::steps;  ///< the reason for an unknown verdict
  /// If valid: the order, with each transaction listed twice if it has separate snapshot and commit
  /// points. If invalid: a sorted set of transactions that has no valid order, regardless of the
  /// other transactions.
  std::vector<TxnId> transactions = {};
};

/// Decides whether the committed transactions have an order that satisfies an `OrderRule`, respects
/// the known version order, and lets every read observe the latest write to its key (or an older
/// write, if the rule allows stale reads). A read without a source imposes no constraint. The
/// search is complete within its budget, except that a transaction that reads the same value twice
/// is assumed to read it from the same source.
///   c0: write x=1, write x=2     c1: write x=1     c2: read x -> 2, read x -> 1
/// c2 must have read c1's 1: only write 1, write 2, read 2, write 1, read 1 explains both reads.
///
/// Constraints are generated lazily. The search replays a likely order; when a read is not
/// explained, it adds the violated constraint (another writer must come before the source or after
/// the read), and `OrderSolver` repairs the order. Most histories need few constraints, so the
/// running time is nearly linear.
class ValueOrderSearch {
 public:
  virtual ~ValueOrderSearch() = default;
  /// Continues the search until it has a verdict or exceeds the step or memory budget of `options`,
  /// counted over all calls.
  /// REQUIRES: no earlier call returned a valid or invalid verdict.
  virtual ValueOrder resume(const CheckOptions& options) = 0;
};

/// Creates a search that starts from the `likely` order. `versions` holds the known ww edges.
/// REQUIRES: `facts` outlives the search, and every transaction is internally consistent.
std::unique_ptr<ValueOrderSearch> search_value_order(const TransactionFacts& facts,
                                                     const OrderRule& rule,
                                                     std::span<const Edge> versions,
                                                     const std::vector<TxnId>& likely);

/// Returns true if `likely` is a valid serial order that respects `versions` and, if `rule`
/// requires it, real time. No search is needed in that case.
bool is_serial(const TransactionFacts& facts, const OrderRule& rule, std::span<const Edge> versions,
               const std::vector<TxnId>& likely);

}  // namespace ordeal::checkers
