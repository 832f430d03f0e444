#include <algorithm>
#include <tuple>

#include "checkers/graphs/components.hpp"
#include "checkers/graphs/shortest_path.hpp"
#include "checkers/transactions/facts.hpp"

namespace ordeal::checkers {
namespace {

// A transaction's access to a key. `first` and `last` are the writers of the first and last
// versions that it read or wrote; `kNone` stands for the initial version.
struct Access {
  TxnId txn = kNone;
  TxnId first = kNone;
  TxnId last = kNone;
};

// Infers the version order of one key.
class KeyOrder {
 public:
  KeyOrder(const TransactionFacts& facts, std::uint32_t key, AnomalyLog& log)
      : facts_(facts), key_(key), log_(log) {}

  // Records an access.
  // REQUIRES: calls are made in ascending order of transaction id.
  void meet(const Access& access) {
    if (!accesses_.empty() && accesses_.back().txn == access.txn) {
      accesses_.back().last = access.last;
    } else {
      accesses_.push_back(access);
    }
  }

  // Orders each access after the previous access by the same process.
  void follow_processes() {
    std::vector<Access> sorted = accesses_;
    const auto process_of = [&](const Access& access) { return facts_.table.process(access.txn); };
    std::ranges::stable_sort(sorted, {}, process_of);
    for (std::size_t i = 1; i < sorted.size(); ++i) {
      if (process_of(sorted[i - 1]) == process_of(sorted[i])) add(sorted[i - 1], sorted[i]);
    }
  }

  // Orders each access after the latest accesses that completed before it began.
  void follow_real_time() {
    std::vector<TxnId> transactions;
    for (const Access& access : accesses_) transactions.push_back(access.txn);
    for (const auto& [before, after] : real_time_pairs(facts_.table, transactions)) {
      add(accesses_[before], accesses_[after]);
    }
  }

  // Logs a cycle in the version order and returns true, if there is one. If `writes_follow_reads`
  // is true, the version that a transaction read precedes the version that it wrote.
  bool find_cycle(bool writes_follow_reads) {
    const auto writers = facts_.writers[key_];
    const auto node_of = [&](TxnId writer) {
      return static_cast<NodeId>(std::ranges::lower_bound(writers, writer) - writers.begin());
    };
    std::vector<Edge> edges;
    for (const AssumedOrder& order : orders_) {
      edges.push_back({node_of(order.from), OutEdge(node_of(order.to), EdgeKind::ww)});
    }
    for (const auto& [txn, first, last] : accesses_) {
      if (!writes_follow_reads || first == kNone || first == txn || last != txn) continue;
      edges.push_back({node_of(first), OutEdge(node_of(txn), EdgeKind::ww)});
    }
    const Digraph graph(static_cast<NodeId>(writers.size()), edges);
    const auto cycle = shortest_cycle(graph, edges_on_cycles(graph, kAllEdges, kAllEdges), {});
    if (cycle.empty()) return false;
    const auto steps = to_dependency_steps(cycle, writers, facts_.table.size());
    if (AnomalyInstance* instance = log_.add_cycle(Anomaly::cyclic_versions, steps)) {
      instance->key = key_;
      instance->assumed = orders_;
    }
    return true;
  }

  const std::vector<AssumedOrder>& orders() const { return orders_; }

 private:
  void add(const Access& before, const Access& after) {
    if (before.last == after.first || before.last == kNone) return;
    if (after.first != kNone) {
      orders_.push_back({before.last, after.first, key_, before.txn, after.txn});
    } else if (AnomalyInstance* instance =
                   log_.add(Anomaly::cyclic_versions, {after.txn, before.txn}, key_)) {
      instance->evidence = {before.last};  // the initial version reappeared
    }
  }

  const TransactionFacts& facts_;
  std::uint32_t key_;
  AnomalyLog& log_;
  std::vector<Access> accesses_;  // in invocation order
  std::vector<AssumedOrder> orders_;
};

}  // namespace

void assume_orders(TransactionFacts& facts, const Semantics& semantics, AnomalyLog& log) {
  const bool is_sequential = semantics.sequential_keys == KeyAssumption::yes;
  const bool is_linearizable = semantics.linearizable_keys == KeyAssumption::yes;
  if (!is_sequential && !is_linearizable) return;
  std::vector<KeyOrder> keys;
  for (std::uint32_t key = 0; key < facts.table.key_count(); ++key)
    keys.emplace_back(facts, key, log);
  for (TxnId txn = 0; txn < facts.table.size(); ++txn) {
    for (const ExternalRead& read : facts.reads[txn]) {
      // An intermediate version has no place in the version order.
      if (read.version != kNone && !facts.table.is_final(read.version)) continue;
      keys[read.key].meet({txn, facts.source_of(read), facts.source_of(read)});
    }
    for (const FinalWrite& write : facts.writes[txn]) keys[write.key].meet({txn, txn, txn});
  }
  for (KeyOrder& key : keys) {
    if (is_sequential) key.follow_processes();
    if (is_linearizable && facts.table.history().has_real_time()) key.follow_real_time();
    if (key.find_cycle(semantics.wfr_keys == KeyAssumption::yes)) continue;
    facts.assumed.insert(facts.assumed.end(), key.orders().begin(), key.orders().end());
  }
  const auto position = [](const AssumedOrder& order) {
    return std::tuple(order.from, order.to, order.key);
  };
  std::ranges::stable_sort(facts.assumed, {}, position);
  const auto is_same = [&](const auto& a, const auto& b) { return position(a) == position(b); };
  facts.assumed.erase(std::unique(facts.assumed.begin(), facts.assumed.end(), is_same),
                      facts.assumed.end());
}

}  // namespace ordeal::checkers
