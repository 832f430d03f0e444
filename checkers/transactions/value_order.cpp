#include "checkers/transactions/value_order.hpp"

#include <algorithm>
#include <optional>
#include <unordered_map>
#include <utility>

#include "checkers/core/stop.hpp"
#include "checkers/graphs/order_solver.hpp"
#include "checkers/transactions/replayed_keys.hpp"
#include "checkers/transactions/stale_reads.hpp"

namespace ordeal::checkers {
namespace {

using Literal = OrderSolver::Literal;

// Each transaction has either one solver node, or a read node and a write node. These are followed
// by one node per key, which is ordered before all writers of the key.
class LazySearch final : public ValueOrderSearch {
 public:
  LazySearch(const TransactionFacts& facts, const OrderRule& rule, std::span<const Edge> versions,
             const std::vector<TxnId>& likely)
      : facts_(facts),
        table_(facts.table),
        rule_(rule),
        is_parallel_(rule.timestamp_rule == TimestampRule::parallel),
        timestamp_rule_(rule.has_snapshot_point() ? 2 : 1),
        solver_(line_of(likely)),
        keys_(table_.key_count()) {
    if (rule.visibility != VisibilityRule::by_timestamps) stale_.emplace(facts, rule, solver_);
    begin(versions);
  }

  ValueOrder resume(const CheckOptions& options) override {
    while (!solver_.is_contradictory()) {
      if (solver_.bytes() > options.memory_max) return {Verdict::unknown, BudgetKind::memory};
      const std::uint64_t steps = solver_.steps() + played_ + (stale_ ? stale_->steps() : 0);
      if (is_stopped() || steps > options.steps_max) return {};
      stale_ ? repair_stale_reads() : repair_reads();
      if (is_right_)
        return {Verdict::valid, BudgetKind::not_exhausted, transactions_of(solver_.order())};
    }
    std::vector<TxnId> core = transactions_of(solver_.core());
    core.erase(std::unique(core.begin(), core.end()), core.end());
    return {Verdict::invalid, BudgetKind::not_exhausted, std::move(core)};
  }

 private:
  static constexpr Literal kNothing = ~Literal{0};
  static constexpr std::uint64_t kWholeRounds = 4;
  static constexpr std::uint32_t kWindow = 500;  // places of the line

  NodeId reading(TxnId txn) const { return timestamp_rule_ * txn; }
  NodeId writing(TxnId txn) const { return timestamp_rule_ * txn + timestamp_rule_ - 1; }
  // Returns the node of `txn` before which earlier writers of its keys must have committed.
  NodeId beginning_to_write(TxnId txn) const {
    return rule_.timestamp_rule == TimestampRule::prefix ? writing(txn) : reading(txn);
  }
  NodeId before_key(std::uint32_t key) const { return timestamp_rule_ * table_.size() + key; }
  // Returns the transaction of `node`, or `kNone` for a key node or an uncommitted transaction.
  TxnId txn_of(NodeId node) const {
    return node < before_key(0) && facts_.happened[node / timestamp_rule_] ? node / timestamp_rule_
                                                                           : kNone;
  }

  std::vector<TxnId> transactions_of(const std::vector<NodeId>& nodes) const {
    std::vector<TxnId> transactions;
    for (const NodeId node : nodes) {
      if (txn_of(node) != kNone) transactions.push_back(txn_of(node));
    }
    return transactions;
  }

  // Returns all nodes, arranged to follow `order`, with each key's node before its first writer.
  std::vector<NodeId> line_of(const std::vector<TxnId>& order) const {
    std::vector<NodeId> line;
    std::vector<bool> is_placed(before_key(table_.key_count()));
    const auto position = [&](NodeId node) {
      if (!is_placed[node]) line.push_back(node);
      is_placed[node] = true;
    };
    for (const TxnId txn : order) {
      for (const FinalWrite& write : facts_.writes[txn]) position(before_key(write.key));
      position(reading(txn));
      position(writing(txn));
    }
    for (NodeId node = 0; node < is_placed.size(); ++node) position(node);
    return line;
  }

  // Gives the solver the known edges and starts it.
  void begin(std::span<const Edge> versions) {
    std::vector<TxnId> members;
    std::vector<TxnId> latest(table_.history().process_count(), kNone);
    for (TxnId txn = 0; txn < table_.size(); ++txn) {
      if (!facts_.happened[txn]) continue;
      members.push_back(txn);
      if (timestamp_rule_ == 2) solver_.add_known_edge(reading(txn), writing(txn));
      const TxnId earlier =
          std::exchange(latest[static_cast<std::size_t>(table_.process(txn))], txn);
      if (rule_.sessions && earlier != kNone)
        solver_.add_known_edge(writing(earlier), reading(txn));
    }
    const std::vector<const ExternalRead*> open = know_reads();
    if (rule_.realtime) {
      for (const auto& [first, second] : real_time_pairs(table_, members)) {
        solver_.add_known_edge(writing(members[first]), reading(members[second]));
      }
    }
    for (const Edge& edge : versions) {
      solver_.add_known_edge(writing(edge.from), beginning_to_write(edge.out_edge.to()));
    }
    solver_.begin();
    if (stale_) return;  // with stale reads, few reads ever need a choice of source
    for (const ExternalRead* read : open) choose_source(*read);
  }

  // Adds the edges implied by reads with a single source. Returns the reads with several sources.
  std::vector<const ExternalRead*> know_reads() {
    std::vector<const ExternalRead*> open;
    std::vector<bool> is_read_at_first(table_.key_count());
    for (const ExternalRead& read : facts_.reads.all()) {
      const std::vector<TxnId> sources = possible_sources(facts_, read);
      if (sources.size() > 1) open.push_back(&read);
      if (read.may_be_initial && !rule_.allows_stale_reads()) is_read_at_first[read.key] = true;
      if (sources.size() != 1) continue;
      sources[0] == kNone ? know_initial(read)
                          : solver_.add_known_edge(writing(sources[0]), reading(read.txn));
    }
    for (std::uint32_t key = 0; key < table_.key_count(); ++key) {
      if (!is_read_at_first[key]) continue;
      for (const TxnId writer : facts_.writers[key])
        solver_.add_known_edge(before_key(key), writing(writer));
    }
    return open;
  }

  // Orders a reader of the initial version before all writers of the key. If the reader writes the
  // key at the same node, it needs a separate edge to each other writer.
  void know_initial(const ExternalRead& read) {
    if (facts_.writers[read.key].empty() || rule_.allows_stale_reads()) return;
    if (timestamp_rule_ == 2 || facts_.final_write(read.txn, read.key) == kNone) {
      return solver_.add_known_edge(reading(read.txn), before_key(read.key));
    }
    for (const TxnId other : facts_.writers[read.key]) {
      if (other != read.txn) solver_.add_known_edge(reading(read.txn), writing(other));
    }
  }

  // Adds clauses stating that `read` observed one of its sources, and that this source precedes it.
  void choose_source(const ExternalRead& read) {
    const std::vector<TxnId> sources = possible_sources(facts_, read);
    std::vector<Literal>& choices = choices_[facts_.reads.index_of(read)];
    for (const TxnId source : sources) {
      const NodeId node = source == kNone ? before_key(read.key) : writing(source);
      choices.push_back(solver_.choice(reading(read.txn), node));
    }
    for (std::size_t i = 0; i < sources.size() && sources[i] != kNone; ++i) {
      solver_.require({OrderSolver::negation(choices[i]),
                       solver_.before(writing(sources[i]), reading(read.txn))});
    }
    solver_.require(choices);
  }

  // Repairs the violations in one window of the line. Sets is_right_ if none is left anywhere.
  // A backjump undoes all later decisions, however distant, so a round over the whole line keeps
  // its progress only in the first unsettled region. Hence only the first few rounds are whole.
  void repair_reads() {
    const bool is_complete = is_parallel_ || rounds_++ < kWholeRounds;
    next_position_ =
        std::min({next_position_, solver_.take_first_changed_position(), first_violation_});
    if (is_parallel_) next_position_ = 0;
    keys_.rewind(next_position_);
    play(is_complete ? kNone : kWindow);
    is_right_ = overlapping_.empty();
    for (const auto& [first, second] : overlapping_) separate_writers(first, second);
    for (const ExternalRead* read : wrong_) explain(*read);
    if (is_right_) first_violation_ = kNone;  // only reads without a source, which do not count
    is_right_ = is_right_ && next_position_ == solver_.order().size();
  }

  void repair_stale_reads() {
    const std::vector<TxnId> readers = stale_->unexplained();
    is_right_ = readers.empty();
    for (const TxnId reader : readers) explain_stale(reader);
  }

  // Continues the replay and records violations, up to `window` places beyond the first one.
  void play(std::uint32_t window) {
    wrong_.clear();
    overlapping_.clear();
    next_writer_.assign(is_parallel_ ? facts_.writes.all().size() : 0, kNone);
    first_violation_ = kNone;
    for (; next_position_ < solver_.order().size(); ++next_position_) {
      if (first_violation_ != kNone && next_position_ - first_violation_ > window) return;
      const NodeId node = solver_.order()[next_position_];
      if (txn_of(node) != kNone) play_node(node, txn_of(node));
      if (first_violation_ != kNone) continue;
      if (!wrong_.empty() || !overlapping_.empty()) first_violation_ = next_position_;
    }
  }

  void play_node(NodeId node, TxnId txn) {
    if (node == reading(txn)) play_reads(txn);
    for (const FinalWrite& write : facts_.writes[txn]) {
      ++played_;
      ReplayedKeys::State& key = keys_.change(write.key, next_position_);
      if (rule_.timestamp_rule == TimestampRule::snapshots)
        hold(key.holder, txn, node == writing(txn));
      if (node != writing(txn)) continue;
      if (is_parallel_ && key.version != kNone) next_writer_[key.index] = txn;
      key = {write.version, facts_.writes.index_of(write), key.holder};
    }
  }

  void play_reads(TxnId txn) {
    for (const ExternalRead& read : facts_.reads[txn]) {
      ++played_;
      // Under parallel snapshot isolation the reader depends on its source, so the choice matters.
      const bool is_open = is_parallel_ && choices_.contains(facts_.reads.index_of(read));
      if (!read.sees(keys_[read.key].version) || is_open) wrong_.push_back(&read);
    }
  }

  // Detects write-write conflicts. Under snapshot isolation, a writer holds its keys from its
  // snapshot to its commit.
  void hold(TxnId& holder, TxnId txn, bool is_over) {
    if (!is_over && holder != kNone) overlapping_.emplace_back(holder, txn);
    if (!is_over || holder == txn) holder = is_over ? kNone : txn;
  }

  // Adds the clause that one of `orders` or `unless` holds, and assumes the order that changes the
  // current line least. `known` lists the endpoints of the known edges from which the clause
  // follows.
  void require_any_order(const std::vector<Literal>& orders, std::initializer_list<Literal> unless,
                         std::vector<NodeId> known = {}) {
    is_right_ = false;
    std::vector<Literal> all = orders;
    std::ranges::remove_copy(unless, std::back_inserter(all), kNothing);
    if (!solver_.require(all, std::move(known))) return;
    if (std::ranges::any_of(all, [&](Literal each) { return solver_.holds(each); })) return;
    const auto shortest = std::ranges::min_element(orders, {}, [&](Literal order) {
      constexpr std::int64_t kFar = std::int64_t{1} << 40;
      return solver_.is_open(order) ? solver_.violation_distance(order) : kFar;
    });
    if (shortest != orders.end()) solver_.suppose(*shortest);
  }

  bool is_before(NodeId first, NodeId second) const {
    return solver_.position(first) < solver_.position(second);
  }

  void separate_writers(TxnId a, TxnId b) {
    if (is_before(writing(a), reading(b)) || is_before(writing(b), reading(a))) return;
    require_any_order(
        {solver_.before(writing(a), reading(b)), solver_.before(writing(b), reading(a))}, {});
  }

  // The assumed source of a read. `unless` is the statement that the read has a different source.
  struct Source {
    TxnId txn = kNone;
    Literal unless = kNothing;
  };

  // Returns the chosen source of `read`, assuming the nearest one if none is chosen yet. Returns
  // nullopt if the assumption fails or the read has no source.
  std::optional<Source> supposed_source(const ExternalRead& read) {
    const std::vector<TxnId> sources = possible_sources(facts_, read);
    if (sources.size() < 2)
      return sources.empty() ? std::nullopt : std::optional(Source{sources[0]});
    if (!choices_.contains(facts_.reads.index_of(read))) choose_source(read);
    const std::vector<Literal>& choices = choices_.at(facts_.reads.index_of(read));
    const auto source = [&](std::size_t i) {
      return Source{sources[i], OrderSolver::negation(choices[i])};
    };
    constexpr std::int64_t kDetour = 4;  // penalty: a later writer would have to be moved
    std::optional<std::size_t> nearest;
    std::int64_t least = 0;
    const std::int64_t here = solver_.position(reading(read.txn));
    for (std::size_t i = 0; i < sources.size(); ++i) {
      if (solver_.holds(choices[i])) return source(i);
      const std::int64_t there = sources[i] == kNone ? 0 : solver_.position(writing(sources[i]));
      const std::int64_t distance = there < here ? here - there : kDetour * (there - here);
      if (!solver_.is_open(choices[i]) || (nearest && distance >= least)) continue;
      nearest = i;
      least = distance;
    }
    is_right_ = false;
    if (nearest) solver_.suppose(choices[*nearest]);
    return nearest && solver_.holds(choices[*nearest]) ? std::optional(source(*nearest))
                                                       : std::nullopt;
  }

  // Adds clauses for an unexplained read: every other writer of the key comes before the source or
  // after the read.
  void explain(const ExternalRead& read) {
    const std::optional<Source> supposed = supposed_source(read);
    if (!supposed) return;
    const auto [source, unless] = *supposed;
    if (is_parallel_) return keep_independent(read, source, unless);
    is_right_ = false;
    const NodeId reader = reading(read.txn);
    for (const TxnId other : facts_.writers[read.key]) {
      if (solver_.is_contradictory() || (unless != kNothing && solver_.holds(unless))) return;
      if (other == read.txn || !is_before(writing(other), reader)) continue;
      if (source == kNone) {
        require_any_order({solver_.before(reader, writing(other))}, {unless});
      } else if (is_before(writing(source), writing(other))) {
        require_any_order({solver_.before(writing(other), beginning_to_write(source)),
                           solver_.before(reader, writing(other))},
                          {unless});
      }
    }
  }

  // Adds clauses for a reader with stale reads: each known writer comes before the source of every
  // read of a key that it wrote.
  void explain_stale(TxnId reader) {
    std::vector<TxnId> sources;
    std::vector<Literal> unless;
    for (const ExternalRead& read : facts_.reads[reader]) {
      const std::optional<Source> source = supposed_source(read);
      if (!source) return;
      sources.push_back(source->txn);
      unless.push_back(source->unless);
    }
    for (const auto& [writer, at, known_by] : stale_->misses(reader, sources)) {
      std::vector<Literal> orders;
      if (sources[at] != kNone) orders.push_back(solver_.before(writer, sources[at]));
      require_any_order(orders, {unless[at], known_by == kNone ? kNothing : unless[known_by]});
    }
  }

  // Adds a clause for parallel snapshot isolation, where each node is a transaction. The reader of
  // a version may follow the writer of the next version, but must not depend on it.
  void keep_independent(const ExternalRead& read, TxnId source, Literal unless) {
    TxnId next = kNone;
    for (const TxnId other : facts_.writers[read.key]) {
      const bool is_later = other != read.txn && (source == kNone || is_before(source, other));
      if (is_later && (next == kNone || is_before(other, next))) next = other;
    }
    if (next == kNone || !is_before(next, read.txn)) return;
    const auto came_from = dependents_of(next, read.txn);
    if (!came_from.contains(read.txn)) return;
    std::vector<NodeId> path = {read.txn};
    std::vector<Literal> breaks;  // at least one must hold
    while (path.back() != next) {
      const auto [before, because] = came_from.at(path.back());
      if (because == kWroteOver) breaks.push_back(solver_.before(path.back(), before));
      if (because < kWroteOver) breaks.push_back(OrderSolver::negation(because));
      path.push_back(before);
    }
    if (source != kNone) breaks.push_back(solver_.before(next, source));
    require_any_order(breaks, {unless}, std::move(path));
  }

  // `dependents_of()` returns the transactions up to `last` that depend on `first`, each with the
  // edge that reaches it. `kWroteOver` labels a ww edge: a writer depends on the transaction that
  // it overwrites.
  static constexpr Literal kWroteOver = OrderSolver::kKnown - 1;
  std::unordered_map<NodeId, OrderSolver::Neighbour> dependents_of(TxnId first, TxnId last) {
    std::unordered_map<NodeId, OrderSolver::Neighbour> came_from;  // never iterated
    std::vector<NodeId> reached = {first};
    for (std::size_t i = 0; i < reached.size() && !came_from.contains(last); ++i) {
      const NodeId node = reached[i];
      const auto reach = [&](const OrderSolver::Neighbour& next) {
        ++played_;
        if (is_before(last, next.node)) return;
        if (came_from.try_emplace(next.node, OrderSolver::Neighbour{node, next.because}).second) {
          reached.push_back(next.node);
        }
      };
      solver_.each_after(node, reach);
      for (const FinalWrite& write : facts_.writes[node]) {
        const TxnId next = next_writer_[facts_.writes.index_of(write)];
        if (next != kNone) reach({next, kWroteOver});
      }
    }
    return came_from;
  }

  const TransactionFacts& facts_;
  const TransactionTable& table_;
  OrderRule rule_;
  bool is_parallel_;
  std::uint32_t timestamp_rule_;  // nodes per transaction
  OrderSolver solver_;
  std::optional<StaleReads> stale_;  // set unless the rule has `VisibilityRule::by_timestamps`
  // By index of a read with several sources: a statement for each possible source. Only looked up.
  std::unordered_map<std::uint32_t, std::vector<Literal>> choices_;
  // Results of the latest replay.
  ReplayedKeys keys_;
  std::vector<TxnId> next_writer_;                    // by write index: next writer of its key
  std::vector<const ExternalRead*> wrong_;            // reads that the order does not explain
  std::vector<std::pair<TxnId, TxnId>> overlapping_;  // concurrent writers of a key
  bool is_right_ = false;                             // no repair was needed in this round
  std::uint32_t next_position_ = 0;                   // the replay has covered the line up to here
  std::uint32_t first_violation_ = kNone;             // its place
  std::uint64_t rounds_ = 0;
  std::uint64_t played_ = 0;
};

}  // namespace

std::unique_ptr<ValueOrderSearch> search_value_order(const TransactionFacts& facts,
                                                     const OrderRule& rule,
                                                     std::span<const Edge> versions,
                                                     const std::vector<TxnId>& likely) {
  return std::make_unique<LazySearch>(facts, rule, versions, likely);
}

}  // namespace ordeal::checkers
