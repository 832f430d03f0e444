#include "checkers/transactions/dependency_graph.hpp"

#include <algorithm>
#include <numeric>

#include "checkers/graphs/order_edges.hpp"

namespace ordeal::checkers {
namespace {

// Returns the writer of the element at index `position` of a list. Returns `kNone` if the element
// has no writer, the writer failed, or this is not the element's first occurrence.
TxnId live_writer(const TransactionFacts& facts, std::uint32_t key, std::uint32_t position) {
  const WriteId write = facts.versions[key][position];
  const bool is_live = facts.table.is_written(write) && facts.position[write] == position;
  return is_live ? facts.table.writer(write) : kNone;
}

class DependencyEdges {
 public:
  explicit DependencyEdges(const TransactionFacts& facts)
      : facts_(facts), first_gate_(facts.table.key_count(), kNone) {
    edges_.reserve(std::size_t{8} * facts.table.size());
    node_count_ = add_order_edges(facts.table.history(), facts.happened, edges_);
  }

  Digraph run(bool writes_follow_reads) {
    for (const Edge& edge : version_edges(facts_)) edges_.push_back(edge);
    if (!facts_.has_lists()) gather_successors(writes_follow_reads);
    for (const ExternalRead& read : facts_.reads.all()) {
      const bool has_source = read.version != kNone && facts_.table.is_written(read.version);
      if (has_source) add(facts_.source_of(read), read.txn, EdgeKind::wr);
      facts_.has_lists() ? add_misses_of_list(read) : add_misses_of_register(read);
    }
    return {node_count_, edges_};
  }

 private:
  static constexpr std::size_t kWritersWithoutGates = 4;

  void add(NodeId from, NodeId to, EdgeKind kind) {
    if (from != to) edges_.push_back({from, OutEdge(to, kind)});
  }

  // A transaction that reads a final version and then writes the key comes after its writer. An
  // intermediate version implies no order: its writer may install the final one later.
  void gather_successors(bool writes_follow_reads) {
    std::vector<const ExternalRead*> replaced;
    for (const ExternalRead& read : facts_.reads.all()) {
      if (!writes_follow_reads || read.version == kNone) continue;
      if (!facts_.table.is_final(read.version)) continue;
      if (facts_.final_write(read.txn, read.key) == kNone) continue;
      replaced.push_back(&read);
      add(facts_.source_of(read), read.txn, EdgeKind::ww);
    }
    successors_ = {facts_.table.write_count(), [&](const auto& follow) {
                     for (const ExternalRead* read : replaced) follow(read->version, read->txn);
                     for (const AssumedOrder& order : facts_.assumed) {
                       follow(facts_.final_write(order.from, order.key), order.to);
                     }
                   }};
  }

  void add_misses_of_register(const ExternalRead& read) {
    if (read.version == kNone) return miss_all(read, facts_.writers[read.key]);
    if (!facts_.table.is_final(read.version)) add(read.txn, facts_.source_of(read), EdgeKind::rw);
    for (const TxnId writer : successors_[read.version]) add(read.txn, writer, EdgeKind::rw);
  }

  void add_misses_of_list(const ExternalRead& read) {
    if (read.length == kNone) return;
    for (std::uint32_t position = read.length; position < facts_.versions[read.key].size();
         ++position) {
      const TxnId next = live_writer(facts_, read.key, position);
      if (next != kNone) return add(read.txn, next, EdgeKind::rw);
    }
    miss_all(read, facts_.unobserved[read.key]);
  }

  // Adds anti-dependencies from the reader to all `writers` except itself. If there are many, the
  // edges go through two chains of gate nodes: the i-th node of one chain reaches the writers from
  // index i on, and that of the other reaches the writers up to index i.
  // REQUIRES: `writers` is sorted, and is the same for all reads of the key.
  void miss_all(const ExternalRead& read, std::span<const TxnId> writers) {
    if (writers.size() <= kWritersWithoutGates) {
      for (const TxnId writer : writers) add(read.txn, writer, EdgeKind::rw);
      return;
    }
    NodeId& first = first_gate_[read.key];
    if (first == kNone) first = add_gates(writers);
    const auto count = static_cast<NodeId>(writers.size());
    const auto at =
        static_cast<NodeId>(std::ranges::lower_bound(writers, read.txn) - writers.begin());
    if (at == count || writers[at] != read.txn) return add(read.txn, first, EdgeKind::gate);
    if (at + 1 < count) add(read.txn, first + at + 1, EdgeKind::gate);
    if (at > 0) add(read.txn, first + count + at - 1, EdgeKind::gate);
  }

  NodeId add_gates(std::span<const TxnId> writers) {
    const auto count = static_cast<NodeId>(writers.size());
    const NodeId first = std::exchange(node_count_, node_count_ + 2 * count);
    for (NodeId i = 0; i < count; ++i) {
      const NodeId later = first + i;
      const NodeId earlier = later + count;
      add(later, writers[i], EdgeKind::rw);
      add(earlier, writers[i], EdgeKind::rw);
      if (i + 1 < count) add(later, later + 1, EdgeKind::gate);
      if (i > 0) add(earlier, earlier - 1, EdgeKind::gate);
    }
    return first;
  }

  const TransactionFacts& facts_;
  std::vector<Edge> edges_;
  NodeId node_count_ = 0;
  std::vector<NodeId> first_gate_;  // by key
  FlatRows<TxnId> successors_;      // by register version: known writers of later versions
};

// Adds a chain of auxiliary nodes for each list, with one node after each transaction's last
// append. That node leads to later writers and to the reads that include the append. Returns the
// new node count.
NodeId add_chains_of_lists(const TransactionFacts& facts, const Subgraph& part, NodeId first,
                           std::vector<Edge>& edges) {
  using VersionPosition = std::pair<std::uint32_t, std::uint32_t>;  // (key, index in version order)
  std::vector<std::pair<VersionPosition, NodeId>> appends;          // unobserved appends sort last
  std::vector<std::pair<const ExternalRead*, NodeId>> reads;
  for (NodeId node = 0; node < part.graph.size() && part.original[node] < facts.table.size();
       ++node) {
    for (const FinalWrite& write : facts.writes[part.original[node]]) {
      appends.push_back({{write.key, facts.position[write.version]}, node});
    }
    for (const ExternalRead& read : facts.reads[part.original[node]])
      reads.emplace_back(&read, node);
  }
  std::ranges::sort(appends);
  // Returns the chain node of the key's last observed append before `position`, or `kNone`.
  const auto node_before = [&](const VersionPosition& position) {
    const auto end = std::ranges::lower_bound(appends, std::pair(position, NodeId{0}));
    if (end == appends.begin() || (end - 1)->first.first != position.first) return kNone;
    return first + static_cast<NodeId>(end - 1 - appends.begin());
  };
  for (NodeId i = 0; i < appends.size(); ++i) {
    const auto [position, writer] = appends[i];
    const NodeId before = node_before(position);
    if (before != kNone) edges.push_back({before, OutEdge(writer, EdgeKind::ww)});
    if (before != kNone) edges.push_back({before, OutEdge(first + i, EdgeKind::chain)});
    edges.push_back({writer, OutEdge(first + i, EdgeKind::chain)});
  }
  for (const auto& [read, reader] : reads) {
    const WriteId own = facts.final_write(read->txn, read->key);
    if (read->length == kNone || (own != kNone && facts.position[own] < read->length)) continue;
    const NodeId before = node_before({read->key, read->length});
    if (before != kNone) edges.push_back({before, OutEdge(reader, EdgeKind::wr)});
  }
  return first + static_cast<NodeId>(appends.size());
}

}  // namespace

Subgraph dependency_graph(const TransactionFacts& facts, bool writes_follow_reads) {
  Subgraph full{DependencyEdges(facts).run(writes_follow_reads), {}};
  full.original.resize(full.graph.size());
  std::iota(full.original.begin(), full.original.end(), NodeId{0});
  return full;
}

std::vector<Edge> version_edges(const TransactionFacts& facts) {
  std::vector<Edge> edges;
  const auto add = [&](TxnId from, TxnId to) {
    if (from != kNone && from != to) edges.push_back({from, OutEdge(to, EdgeKind::ww)});
  };
  for (const AssumedOrder& order : facts.assumed) add(order.from, order.to);
  for (std::uint32_t key = 0; key < facts.versions.row_count(); ++key) {
    TxnId previous = kNone;
    for (std::uint32_t position = 0; position < facts.versions[key].size(); ++position) {
      const TxnId writer = live_writer(facts, key, position);
      if (writer != kNone) add(std::exchange(previous, writer), writer);
    }
    for (const TxnId writer : facts.unobserved[key]) add(previous, writer);
  }
  return edges;
}

Subgraph with_shortcut_edges(const TransactionFacts& facts, const Subgraph& part) {
  const Digraph& graph = part.graph;
  NodeId node_count = graph.size();
  // Auxiliary node that leads to all later transactions of the same process.
  std::vector<NodeId> later(graph.size(), kNone);
  for (const Edge& edge : graph.edges(bit(EdgeKind::process))) later[edge.from] = node_count++;
  std::vector<Edge> edges;
  for (const auto& [from, out_edge] : graph.edges(kAllEdges)) {
    const NodeId to = out_edge.to();
    if (out_edge.kind() == EdgeKind::process) {
      edges.push_back({from, OutEdge(later[from], EdgeKind::chain)});
      edges.push_back({later[from], out_edge});
      if (later[to] != kNone) edges.push_back({later[from], OutEdge(later[to], EdgeKind::chain)});
    } else if (out_edge.kind() == EdgeKind::realtime && part.original[to] >= facts.table.size()) {
      edges.push_back({from, OutEdge(to, EdgeKind::chain)});
    } else {
      edges.push_back({from, out_edge});
    }
  }
  if (facts.has_lists()) node_count = add_chains_of_lists(facts, part, node_count, edges);
  Subgraph longer{Digraph(node_count, edges), part.original};
  longer.original.resize(node_count, kNone);
  return longer;
}

}  // namespace ordeal::checkers
