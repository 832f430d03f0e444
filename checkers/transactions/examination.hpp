#pragma once

#include <array>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "checkers/check_options.hpp"
#include "checkers/transactions/facts.hpp"
#include "checkers/transactions/value_order.hpp"

namespace ordeal::checkers {

// What is known of a history after one level was asked for.
struct LevelJudgement {
  FindingLog log;         // all anomalies found, also those that the level allows
  bool sessions = false;  // the findings and the order take process order to bind every level
  Verdict verdict = Verdict::kValid;
  // If valid, and it was searched for or CheckOptions::keep_order is set: an order that proves the
  // level. A transaction with two moments is in it twice.
  std::vector<TxnId> order = {};
  bool is_commit_order = false;
  std::optional<Level> order_found = {};  // by a search; the level asked for, or a stronger one
  std::vector<TxnId> core = {};           // if invalid without a named anomaly: these have no order
  // If unknown: the budget that ran out, or else why no budget would bring a verdict.
  BudgetKind exhausted = BudgetKind::kNothing;
  std::string unclear = {};
};

// A history of transactions, analysed once to be checked against any number of levels. It finds at
// once what every level needs: the facts, their dependencies, and the cycles of these. It searches
// for an order of the transactions only when a level needs one, and once for all that need the
// same.
class TransactionExamination {
 public:
  // Requires: the history outlives this. The semantics and the budget of `options` hold for all
  // later calls. `selected`: see examine_registers().
  TransactionExamination(const History& history, const CheckOptions& options, TxnModel model,
                         const SelectedFrom* selected = nullptr);
  TransactionExamination(const TransactionExamination&) = delete;
  TransactionExamination& operator=(const TransactionExamination&) = delete;

  const History& history() const { return table_.history(); }
  TxnModel model() const { return table_.model(); }
  // If not empty: why the history cannot be judged. Nothing below may be called then.
  const std::string& refusal() const { return refusal_; }

  // All facts; and those of them that do not depend on which source a read had, with their graph.
  const TransactionFacts& facts() const { return *facts_; }
  const TransactionFacts& certain() const { return certain_ ? *certain_ : *facts_; }
  const Subgraph& dependencies() const { return dependencies_; }

  // Uses only keep_order and the budget of `options`.
  LevelJudgement judged_by(Level level, const CheckOptions& options);
  // Whether process order binds the level, and all that it forbids.
  bool binds_processes(Level level) const;
  // Whether the level can be violated without a named anomaly, so that only an order proves it.
  bool needs_search(Level level) const;
  // The rule of an order for the level in this history.
  OrderRule rule_for(Level level, bool sessions) const;

 private:
  // What depends on whether process order binds every level.
  struct View {
    bool sessions = false;
    FindingLog log;
    std::optional<std::vector<TxnId>> commit_order = {};  // registers: see force_version_orders()
  };
  struct Sought {
    ValueOrder order;
    std::unique_ptr<ValueOrderSearch> search;  // while it has no verdict
  };

  void find_cycles(std::uint64_t steps_max);
  void settle_unobserved();
  View& view_of(bool sessions);
  void force_orders(View& view) const;
  bool is_refuted(const View& view, Level level) const;
  LevelJudgement judged_in(View& view, Level level, const CheckOptions& options);
  std::optional<Level> level_with_order(View& view, Level level, const CheckOptions& options);
  const ValueOrder& order_for(const OrderRule& rule, const CheckOptions& options);
  void explain_failed_search(const View& view, Level level, LevelJudgement& judgement);
  void sort_for(const View& view, Level level, LevelJudgement& judgement) const;
  std::vector<TxnId> sorted(const OrderRule& rule, EdgeKinds kinds) const;

  TransactionTable table_;
  Sessions sessions_;
  bool is_selected_;
  std::string refusal_;
  FindingLog log_;  // what holds in both views
  std::optional<TransactionFacts> facts_;
  std::optional<TransactionFacts> certain_;  // only if the facts are ambiguous
  Subgraph dependencies_;
  std::vector<Subgraph> components_;  // with cycles, and with long steps
  bool is_read_skew_undecided_ = false;
  bool has_unobserved_pair_ = false;  // two unobserved appends to one list lie in a component
  std::optional<Level> settled_;      // the strongest level that is known to hold all the same
  std::array<std::optional<View>, 2> views_;
  std::vector<TxnId> likely_;  // made when an order is first sought
  std::map<OrderRule, Sought> sought_;
};

}  // namespace ordeal::checkers
