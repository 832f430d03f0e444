#pragma once

#include <array>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checkers/options/check_options.hpp"
#include "checkers/transactions/facts.hpp"
#include "checkers/transactions/value_order.hpp"

namespace ordeal::checkers {

/// The result of checking a history against one isolation level.
struct LevelOutcome {
  AnomalyLog log;  ///< all anomalies found, including those that the level allows
  /// True if the anomalies and the order assume that process order applies to every level.
  bool sessions = false;
  Verdict verdict = Verdict::valid;
  /// An order that proves the level. Set if the verdict is valid and either a search was needed or
  /// `CheckOptions::keep_order` is true. A transaction with separate snapshot and commit points
  /// appears twice.
  std::vector<TxnId> order = {};
  /// True if `order` gives only the order of commits, so that reads may be stale.
  bool is_commit_order = false;
  /// The level for which a search found an order: the requested level or a stronger one.
  std::optional<Level> order_found = {};
  /// If the verdict is invalid without a named anomaly: transactions that have no valid order.
  std::vector<TxnId> core = {};
  /// If the verdict is unknown: the budget that ran out, or else (`unclear`) the reason why no
  /// budget would suffice.
  BudgetKind exhausted = BudgetKind::not_exhausted;
  std::string unclear = {};
  std::string unclear_details = {};
};

/// The analysis of a transactional history, reusable for any number of isolation levels.
///
/// The constructor computes everything that all levels need: the `TransactionFacts`, the dependency
/// graph and its cycles. The search for an order of the transactions runs only when a level needs
/// it, and its result is shared by all levels with the same `OrderRule`.
class TransactionAnalysis {
 public:
  /// The semantics and budget in `options` apply to all later calls. For `selected`, see
  /// `analyze_registers()`.
  /// REQUIRES: `history` outlives this object.
  TransactionAnalysis(const History& history, const CheckOptions& options, TxnModel model,
                      const ParentHistory* selected = nullptr);
  TransactionAnalysis(const TransactionAnalysis&) = delete;
  TransactionAnalysis& operator=(const TransactionAnalysis&) = delete;

  const History& history() const { return table_.history(); }
  TxnModel model() const { return table_.model(); }
  /// Returns the reason why the history cannot be checked, or an empty string if it can. If it is
  /// not empty, none of the methods below may be called.
  const std::string& refusal() const { return refusal_; }

  /// `facts()` returns all facts. `certain()` returns those that do not depend on the choice of
  /// sources for ambiguous reads, and `dependencies()` returns their graph.
  const TransactionFacts& facts() const { return *facts_; }
  const TransactionFacts& certain() const { return certain_ ? *certain_ : *facts_; }
  const Subgraph& dependencies() const { return dependencies_; }

  /// Checks the history against `level`. Uses only `keep_order` and the budget from `options`.
  LevelOutcome checked_by(Level level, const CheckOptions& options);
  /// Returns true if process order applies to `level` and to all anomalies that it forbids.
  bool applies_process_order(Level level) const;
  /// Returns true if `level` can be violated without a named anomaly, so that only finding an order
  /// proves it.
  bool needs_search(Level level) const;
  /// Returns the constraints on an order that proves `level` for this history.
  OrderRule rule_for(Level level, bool sessions) const;

 private:
  // The results that depend on whether process order applies to every level.
  struct View {
    bool sessions = false;
    AnomalyLog log;
    // for registers; see `force_version_orders()`
    std::optional<std::vector<TxnId>> commit_order = {};
  };
  struct CachedSearch {
    ValueOrder order;
    std::unique_ptr<ValueOrderSearch> search;  // null once the search has finished
  };

  void find_cycles(std::uint64_t steps_max);
  void try_likely_append_order();
  View& view_of(bool sessions);
  void force_orders(View& view) const;
  bool is_refuted(const View& view, Level level) const;
  LevelOutcome checked_in(View& view, Level level, const CheckOptions& options);
  std::optional<Level> level_with_order(View& view, Level level, const CheckOptions& options);
  const ValueOrder& order_for(const OrderRule& rule, const CheckOptions& options);
  void explain_failed_search(const View& view, Level level, LevelOutcome& check_outcome);
  void sort_for(const View& view, Level level, LevelOutcome& check_outcome) const;
  std::vector<TxnId> sorted(const OrderRule& rule, EdgeKinds kinds) const;

  TransactionTable table_;
  Sessions sessions_;
  bool is_selected_;
  std::string refusal_;
  AnomalyLog log_;  // anomalies common to both views
  std::optional<TransactionFacts> facts_;
  std::optional<TransactionFacts> certain_;  // set only if the facts are ambiguous
  Subgraph dependencies_;
  std::vector<Subgraph> components_;  // cyclic components, with shortcut edges
  bool is_read_skew_undecided_ = false;
  // Some component contains two unobserved appends to the same list.
  bool has_unobserved_pair_ = false;
  std::optional<Level> proved_level_;  // The strongest level known to hold despite such appends.
  std::array<std::optional<View>, 2> views_;
  std::vector<TxnId> likely_;  // computed before the first search
  std::map<OrderRule, CachedSearch> searches_;
};

}  // namespace ordeal::checkers
