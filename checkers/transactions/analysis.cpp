#include "checkers/transactions/analysis.hpp"

#include <algorithm>

#include "checkers/graphs/components.hpp"
#include "checkers/transactions/cycle_search.hpp"
#include "checkers/transactions/dependency_graph.hpp"
#include "checkers/transactions/explain_transactions.hpp"
#include "checkers/transactions/known_writes.hpp"

namespace ordeal::checkers {
namespace {

// The minimum number of search steps per micro-operation; a search makes little progress on less.
constexpr std::uint64_t kFirstSteps = 64;

bool has_unobserved_pair(const TransactionFacts& facts, const Subgraph& component) {
  std::vector<std::uint32_t> keys;
  for (const NodeId txn : component.original) {
    if (txn >= facts.table.size()) break;
    for (const FinalWrite& write : facts.writes[txn]) {
      if (facts.position[write.version] == kNone) keys.push_back(write.key);
    }
  }
  std::ranges::sort(keys);
  return std::ranges::adjacent_find(keys) != keys.end();
}

// Returns the dependencies plus ww edges for a likely order of the unobserved appends to each list:
// by topological order of their components, and within a component by completion time.
Subgraph with_unobserved_in_order(const TransactionFacts& facts, const Subgraph& dependencies,
                                  EdgeKinds kinds) {
  const Components components(dependencies.graph, kinds);
  std::vector<Edge> edges = dependencies.graph.edges(kinds);
  for (std::uint32_t key = 0; key < facts.unobserved.row_count(); ++key) {
    std::vector<TxnId> writers(facts.unobserved[key].begin(), facts.unobserved[key].end());
    std::ranges::stable_sort(writers, {}, [&](TxnId txn) {
      return std::pair(components.count - components.of[txn], facts.table.completed(txn));
    });
    for (std::size_t i = 1; i < writers.size(); ++i) {
      edges.push_back({writers[i - 1], OutEdge(writers[i], EdgeKind::ww)});
    }
  }
  return {Digraph(dependencies.graph.size(), edges), dependencies.original};
}

// Returns true if some indeterminate transaction need not have committed, because its readers may
// have observed other writers, and its process ran further transactions. The search includes such a
// transaction and may therefore miss a valid order.
bool has_doubtful_order(const TransactionFacts& facts, const TransactionFacts& certain) {
  std::vector<bool> is_doubtful(facts.table.history().process_count());
  for (TxnId txn = 0; txn < facts.table.size(); ++txn) {
    const auto process = static_cast<std::size_t>(facts.table.process(txn));
    if (facts.happened[txn] && is_doubtful[process]) return true;
    if (facts.happened[txn] && !certain.happened[txn]) is_doubtful[process] = true;
  }
  return false;
}

// Returns the level for which to search an order. Some levels that allow stale reads are proved
// through a stronger level.
Level searched_for(Level level) {
  if (requires_order(level) || readers_are_independent(level)) return level;
  return level == Level::read_uncommitted ? Level::read_committed
                                          : Level::parallel_snapshot_isolation;
}

}  // namespace

TransactionAnalysis::TransactionAnalysis(const History& history, const CheckOptions& options,
                                         TxnModel model, const ParentHistory* selected)
    : table_(history, model, options.semantics.fail),
      sessions_(options.semantics.sessions),
      is_selected_(selected != nullptr),
      refusal_(table_.refusal()) {
  const bool has_lists = model == TxnModel::list_append;
  if (refusal_.empty() && has_lists && !table_.duplicate_writes().empty()) {
    refusal_ = text_of_duplicate(table_);
  }
  if (!refusal_.empty()) return;
  facts_.emplace(has_lists ? analyze_lists(table_, log_)
                           : analyze_registers(table_, options.semantics, selected, log_));
  if (facts_->is_ambiguous) certain_.emplace(certain_facts(*facts_));
  find_lost_updates(certain(), log_);
  if (!has_lists) assume_orders(certain_ ? *certain_ : *facts_, options.semantics, log_);
  dependencies_ = dependency_graph(certain(), options.semantics.wfr_keys == KeyAssumption::yes);
  find_cycles(options.steps_max);
  if (has_unobserved_pair_) try_likely_append_order();
}

void TransactionAnalysis::find_cycles(std::uint64_t steps_max) {
  components_ = cyclic_parts(dependencies_.graph);
  const bool has_lists = facts_->has_lists();
  if (has_lists && !components_.empty()) gather_writes(*facts_);
  CycleBudget budget{steps_max};
  for (Subgraph& component : components_) {
    has_unobserved_pair_ |= has_lists && has_unobserved_pair(*facts_, component);
    component = with_shortcut_edges(certain(), component);
    classify_cycles(component, table_.size(), budget, log_);
  }
  is_read_skew_undecided_ = budget.is_exhausted;
}

// Tries the likely order of the unobserved appends. It usually works, and then no level needs a
// search.
void TransactionAnalysis::try_likely_append_order() {
  for (const Level level : {Level::strong_snapshot_isolation,
                            Level::strong_session_snapshot_isolation, Level::snapshot_isolation}) {
    if (proved_level_ || is_refuted(view_of(false), level)) continue;
    const OrderRule rule = rule_for(level, false);
    std::vector<TxnId> order = sorted(rule, rule.kinds());
    if (order.empty()) continue;
    proved_level_ = level;
    searches_[rule].order = {Verdict::valid, BudgetKind::not_exhausted, std::move(order)};
  }
}

TransactionAnalysis::View& TransactionAnalysis::view_of(bool sessions) {
  std::optional<View>& view = views_[sessions ? 1 : 0];
  if (view) return *view;
  view = View{sessions, log_};
  for (const Subgraph& component : components_) {
    find_prefix_violation(component, table_.size(), sessions, view->log);
  }
  if (facts_->has_lists() && !components_.empty())
    find_missed_appends(*facts_, components_, view->log);
  return *view;
}

void TransactionAnalysis::force_orders(View& view) const {
  if (view.commit_order || facts_->has_lists()) return;
  view.commit_order = force_version_orders(certain(), dependencies_, view.sessions, view.log);
  std::erase_if(*view.commit_order, [&](TxnId txn) { return !certain().happened[txn]; });
}

bool TransactionAnalysis::applies_process_order(Level level) const {
  return model() == TxnModel::register_ &&
         (sessions_ == Sessions::bind_every_level || requires_process_order(level));
}

bool TransactionAnalysis::needs_search(Level level) const {
  if (!facts_->has_lists()) return requires_order(level) || facts_->is_ambiguous;
  // For lists, the graph lacks only the order of the unobserved appends.
  return (has_unobserved_pair_ && rule_of(level, false).separates_writers()) ||
         (is_read_skew_undecided_ && observes_overwritten_writes(level));
}

OrderRule TransactionAnalysis::rule_for(Level level, bool sessions) const {
  OrderRule rule = rule_of(level, sessions);
  rule.realtime = rule.realtime && history().has_real_time();
  return rule;
}

// In a partial history, garbage reads do not count, because the writer may have been cut off.
bool TransactionAnalysis::is_refuted(const View& view, Level level) const {
  const AnomalySet forbidden = forbidden_by(level, view.sessions);
  return view.log.has_any(history().is_partial() ? forbidden.without(Anomaly::garbage_read)
                                                 : forbidden);
}

// Most register histories have an order that respects process order, and such an order also proves
// levels that do not require it, so it is tried first. Any other result may depend on process
// order, so a level that does not require it is then checked again without it.
LevelOutcome TransactionAnalysis::checked_by(Level level, const CheckOptions& options) {
  if (facts_->has_lists()) return checked_in(view_of(false), level, options);
  LevelOutcome bound = checked_in(view_of(true), level, options);
  if (applies_process_order(level) || bound.verdict == Verdict::valid) return bound;
  return checked_in(view_of(false), level, options);
}

LevelOutcome TransactionAnalysis::checked_in(View& view, Level level, const CheckOptions& options) {
  const bool is_settled =
      proved_level_ && (!needs_search(level) || implies(*proved_level_, level, false));
  const auto found = is_settled            ? proved_level_
                     : needs_search(level) ? level_with_order(view, level, options)
                                           : std::nullopt;
  // An order with snapshots already proves that the forced version orders are acyclic.
  const bool is_commit_order = found && rule_for(*found, view.sessions).allows_stale_reads();
  if (!found || is_commit_order) force_orders(view);
  LevelOutcome check_outcome{view.log, view.sessions};
  check_outcome.order_found = found;
  if (found && implies(*found, level, view.sessions)) {
    check_outcome.order = searches_.at(rule_for(*found, view.sessions)).order.transactions;
    check_outcome.is_commit_order = is_commit_order;
  } else if (!is_refuted(view, level)) {
    if (needs_search(level)) explain_failed_search(view, level, check_outcome);
    if (!needs_search(level) && options.keep_order) sort_for(view, level, check_outcome);
  }
  if (view.log.has_any(forbidden_by(level, view.sessions)))
    check_outcome.verdict = Verdict::invalid;
  return check_outcome;
}

// Returns `level` or a stronger level for which an order exists, or nullopt if none is found. A
// stronger level has a smaller search space, but either search may finish much sooner than the
// other. All are therefore tried with 1% of the step budget, then with more, and finally with the
// full budget.
std::optional<Level> TransactionAnalysis::level_with_order(View& view, Level level,
                                                           const CheckOptions& options) {
  using enum Level;
  const Level wanted = searched_for(level);
  std::vector<Level> ladder = {serializable, snapshot_isolation};
  if (view.sessions) {
    ladder = {strict_serializable, strong_snapshot_isolation, strong_session_serializable,
              strong_session_snapshot_isolation};
  }
  std::erase_if(ladder,
                [&](Level each) { return is_selected_ || !implies(each, wanted, view.sessions); });
  ladder.push_back(wanted);
  for (const std::uint64_t share : {100U, 20U, 4U, 1U}) {
    CheckOptions some = options;
    some.steps_max = std::min(
        options.steps_max, std::max(options.steps_max / share, kFirstSteps * table_.micro_end()));
    Verdict verdict = Verdict::invalid;
    for (const Level each : ladder) {
      if (is_refuted(view, each)) continue;
      verdict = order_for(rule_for(each, view.sessions), some).verdict;
      if (verdict == Verdict::valid) return each;
      if (verdict == Verdict::invalid) force_orders(view);
    }
    if (verdict == Verdict::invalid) break;
    force_orders(view);  // may refute the level much sooner than the search
  }
  return std::nullopt;
}

// Returns the cached search result for `rule`. Resumes a search that ran out of steps if `options`
// allows more.
const ValueOrder& TransactionAnalysis::order_for(const OrderRule& rule,
                                                 const CheckOptions& options) {
  auto& [order, search] = searches_[rule];
  if (order.exhausted != BudgetKind::steps || table_.size() > options.steps_max) return order;
  if (search == nullptr) {
    if (likely_.empty()) likely_ = likely_order(*facts_);
    const std::vector<Edge> versions = version_edges(certain());
    if (is_serial(*facts_, rule, versions, likely_))
      return order = {Verdict::valid, BudgetKind::not_exhausted, likely_};
    search = search_value_order(*facts_, rule, versions, likely_);
  }
  order = search->resume(options);
  if (order.exhausted != BudgetKind::steps) search.reset();
  return order;
}

void TransactionAnalysis::explain_failed_search(const View& view, Level level,
                                                LevelOutcome& check_outcome) {
  const ValueOrder& found = searches_[rule_for(searched_for(level), view.sessions)].order;
  check_outcome.verdict = Verdict::unknown;
  if (found.verdict == Verdict::unknown && !is_refuted(view, searched_for(level))) {
    check_outcome.exhausted = found.exhausted;
  } else if (has_doubtful_order(*facts_, certain())) {
    check_outcome.unclear =
        "values repeat, so it is unknown whether an indeterminate transaction was observed; "
        "with all of those there is no order of the transactions";
  } else if (!requires_order(level)) {
    check_outcome.unclear = "values repeat, so the sources of reads are ambiguous";
    check_outcome.unclear_details =
        "no order of commits was found for " + std::string(spec_of(searched_for(level)).name) +
        ", which does not prove that the history violates " + std::string(spec_of(level).name);
  } else {
    check_outcome.verdict = Verdict::invalid;
    check_outcome.core = found.transactions;
  }
}

// Sets `judgement.order` by topological sorting, which proves the level when the graph contains all
// its constraints. Prefers a serial order as the simplest, and uses a commit order as a last
// resort.
void TransactionAnalysis::sort_for(const View& view, Level level,
                                   LevelOutcome& check_outcome) const {
  OrderRule rule = rule_for(level, view.sessions);
  const OrderRule serial{TimestampRule::single_point, rule.sessions, rule.realtime};
  if (facts_->has_lists()) {
    if (rule.timestamp_rule == TimestampRule::parallel)
      rule.timestamp_rule = TimestampRule::snapshots;
    const bool has_snapshots =
        rule.timestamp_rule == TimestampRule::prefix ||
        (rule.has_snapshot_point() && !is_refuted(view, Level::snapshot_isolation));
    if (!view.log.has_any(forbidden_by(Level::serializable, false))) {
      check_outcome.order = sorted(serial, rule.kinds());
    }
    if (check_outcome.order.empty() && has_snapshots)
      check_outcome.order = sorted(rule, rule.kinds());
    if (!check_outcome.order.empty()) return;
  }
  check_outcome.is_commit_order = true;
  const bool follows_reads = level != Level::read_uncommitted;
  const unsigned kinds =
      bit(EdgeKind::ww) | (follows_reads ? bit(EdgeKind::wr) : 0U) | bit(EdgeKind::process);
  const OrderRule commits{rule.separates_writers() ? TimestampRule::parallel
                                                   : TimestampRule::single_point};
  check_outcome.order = view.commit_order && follows_reads
                            ? *view.commit_order
                            : sorted(commits, static_cast<EdgeKinds>(kinds & rule.kinds()));
}

// Returns the committed transactions in topological order of the edges of `kinds`, or an empty
// vector if these edges form a cycle.
std::vector<TxnId> TransactionAnalysis::sorted(const OrderRule& rule, EdgeKinds kinds) const {
  const Subgraph* graph = &dependencies_;
  Subgraph made;
  if (rule.separates_writers()) {
    graph = &(made = with_unobserved_in_order(*facts_, *graph,
                                              kinds | bit(EdgeKind::rw) | bit(EdgeKind::gate)));
  }
  if (rule.has_snapshot_point()) graph = &(made = split_read_write_nodes(*graph, rule));
  std::vector<TxnId> order;
  for (const NodeId node : topological_order(graph->graph, kinds).value_or(std::vector<NodeId>())) {
    const TxnId txn = graph->original[node];
    if (txn < table_.size() && facts_->happened[txn]) order.push_back(txn);
  }
  return order;
}

}  // namespace ordeal::checkers
