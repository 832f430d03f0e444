#include "checkers/transactions/known_writes.hpp"

#include <algorithm>
#include <tuple>

#include "checkers/graphs/session_clocks.hpp"
#include "checkers/graphs/shortest_path.hpp"
#include "checkers/transactions/dependency_graph.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::size_t kMissesMax = 16;  // candidates compared to find a short explanation

// A dependency of a reader on a transaction that writes the key being read.
struct KnownWrite {
  TxnId writer = kNone;
  std::uint32_t read = 0;          // index among all reads
  std::uint32_t known_by = kNone;  // another read that observed the writer, if any
  WriteId observed = kNone;        // the write that `known_by` observed
};

// Finds known writes in the graph of wr dependencies and process order. Collects the writes that
// the reader certainly missed (`missed_`) and those that must precede the version read
// (`forcing_`).
class KnownWrites {
 public:
  KnownWrites(const TransactionFacts& facts, bool sessions)
      : facts_(facts),
        table_(facts.table),
        sessions_(sessions),
        met_by_(table_.size()),
        chain_of_(table_.history().process_count(), kNone) {}

  // Selects `part` of the dependency graph for the following calls; its transaction nodes must come
  // first. Returns a topological order of its wr and process-order edges, or an empty vector if
  // they form a cycle.
  const std::vector<NodeId>& look_at(const Subgraph& part) {
    const EdgeKinds process = sessions_ ? bit(EdgeKind::process) : 0;
    const EdgeKinds kinds = bit(EdgeKind::wr) | bit(EdgeKind::chain) | process;
    original_ = part.original;
    members_ = {original_.begin(), std::ranges::lower_bound(original_, table_.size())};
    // Only lists have wr dependencies that pass through auxiliary nodes.
    const std::size_t size = facts_.has_lists() ? original_.size() : members_.size();
    known_ = Digraph(static_cast<NodeId>(size), part.graph.edges(kinds));
    order_ = topological_order(known_).value_or(std::vector<NodeId>());
    return order_;
  }

  // Finds the known writes under the dependencies that define `anomaly`. If a reader missed one,
  // logs the anomaly and returns true.
  bool log_miss(Anomaly anomaly, AnomalyLog& log) {
    missed_.clear();
    forcing_.clear();
    if (anomaly == Anomaly::causality_violation) {
      if (!order_.empty()) know_by_chains();
    } else {
      const bool is_atomic = anomaly == Anomaly::fractured_read;
      ++round_;
      for (const TxnId reader : members_) know_by_reads(reader, is_atomic);
      if (is_atomic && sessions_ && !facts_.has_lists()) know_by_processes();
    }
    if (!missed_.empty()) report_miss(anomaly, log);
    return !missed_.empty();
  }

  // Adds the version orders forced by the known writes from `log_miss()`, and the assumed version
  // orders. Returns an order that respects them, or logs their cycle and returns an empty vector.
  // REQUIRES: the selected part is the whole graph.
  std::vector<NodeId> force_orders(Anomaly anomaly, AnomalyLog& log) {
    std::vector<Edge> edges = known_.edges(kAllEdges);
    for (const Edge& edge : version_edges(facts_)) edges.push_back(edge);
    for (const KnownWrite& known : forcing_) {
      edges.push_back({known.writer, OutEdge(source_of(known), EdgeKind::ww)});
    }
    const Digraph graph(known_.size(), edges);
    if (auto order = topological_order(graph)) return std::move(*order);
    // Prefer the simpler explanation: the reader missed the transaction that overwrote the version
    // that it read.
    for (const KnownWrite& known : forcing_) {
      if (missed_.size() < kMissesMax && facts_.replaces(known.writer, read_of(known)))
        missed_.push_back(known);
    }
    if (!missed_.empty()) {
      report_miss(anomaly, log);
      return {};
    }
    const Subgraph part = with_shortcut_edges(facts_, cyclic_parts(graph).front());
    const auto closing = edges_on_cycles(part.graph, kAllEdges, bit(EdgeKind::ww));
    const auto cycle = shortest_cycle(part.graph, closing, {kAllEdges, 0});
    const auto steps = to_dependency_steps(cycle, part.original, table_.size());
    if (AnomalyInstance* instance = log.add_cycle(anomaly, steps)) add_forced_steps(*instance);
    return {};
  }

 private:
  // `Writer` and `Reader` each describe one access to a key, for `know_by_chains()`.
  struct Writer {
    std::uint32_t key = 0;
    std::uint32_t chain = 0;
    std::uint32_t index = 0;  // within the chain
    NodeId node = 0;
  };
  struct Reader {
    std::uint32_t key = 0;
    std::uint32_t read = 0;
    NodeId node = 0;
    NodeId source = kNone;  // registers only, where the part is the whole graph
  };

  NodeId node_of(TxnId txn) const {
    return static_cast<NodeId>(std::ranges::lower_bound(members_, txn) - members_.begin());
  }

  const ExternalRead& read_of(const KnownWrite& known) const {
    return facts_.reads.all()[known.read];
  }
  TxnId source_of(const KnownWrite& known) const { return facts_.source_of(read_of(known)); }

  // Adds `known` to `missed_` or `forcing_`, if it belongs to either.
  // REQUIRES: the known writer writes the key of the read.
  void record(const KnownWrite& known) {
    const ExternalRead& read = read_of(known);
    if (facts_.has_lists()) {
      const WriteId append = facts_.final_write(known.writer, read.key);
      if (read.length == kNone || facts_.position[append] < read.length) return;
    } else if (read.version != kNone) {
      if (known.writer != source_of(known)) forcing_.push_back(known);
      return;
    }
    if (missed_.size() < kMissesMax) missed_.push_back(known);
  }

  void know_by_reads(TxnId reader, bool is_atomic) {
    by_key_.clear();
    for (const ExternalRead& read : facts_.reads[reader]) by_key_.push_back(&read);
    if (by_key_.size() < 2) return;
    std::ranges::stable_sort(by_key_, {}, &ExternalRead::key);
    for (const ExternalRead& read : facts_.reads[reader]) {
      if (read.version == kNone || (facts_.has_lists() && read.length == kNone)) continue;
      const auto observed = facts_.has_lists() ? facts_.versions[read.key].first(read.length)
                                               : std::span(&read.version, 1);
      for (const WriteId write : observed) {
        const TxnId writer = table_.writer(write);
        if (writer == kNone || writer == reader) continue;
        const std::pair now(round_, reader);
        if (std::exchange(met_by_[writer], now) != now)
          add_known_edge(writer, read, write, is_atomic);
      }
    }
  }

  // Records a known write for each read of a key that `writer` wrote. Iterates over the shorter of
  // the two lists.
  void add_known_edge(TxnId writer, const ExternalRead& by, WriteId observed, bool is_atomic) {
    const auto visit = [&](const ExternalRead* read) {
      // Disagreements between two reads of the same list were logged by `analyze_lists()`.
      const bool is_same_list = facts_.has_lists() && read->key == by.key;
      if (is_same_list || !(is_atomic || read->last_at > by.first_at)) return;
      record({writer, facts_.reads.index_of(*read), facts_.reads.index_of(by), observed});
    };
    const auto writes = facts_.writes[writer];
    if (writes.size() < by_key_.size()) {
      for (const FinalWrite& write : writes) {
        auto read = std::ranges::lower_bound(by_key_, write.key, {}, &ExternalRead::key);
        for (; read != by_key_.end() && (*read)->key == write.key; ++read) visit(*read);
      }
      return;
    }
    for (const ExternalRead* read : by_key_) {
      if (facts_.final_write(writer, read->key) != kNone) visit(read);
    }
  }

  // Finds the writes known through process order. Only the process's latest earlier writer of each
  // key matters, since it implies the others.
  void know_by_processes() {
    each_read_after_own_process(facts_, [&](const ExternalRead& read, TxnId writer) {
      record({writer, facts_.reads.index_of(read)});
    });
  }

  // Finds the latest causally preceding writer of each key in every process, using vector clocks.
  // Proceeds key by key to keep the writers in the CPU cache.
  void know_by_chains() {
    const Chains chains = chains_of_processes();
    std::vector<Writer> writers;
    std::vector<Reader> readers;
    for (NodeId node = 0; node < members_.size(); ++node) {
      for (const FinalWrite& write : facts_.writes[members_[node]]) {
        writers.push_back({write.key, chains.chain[node], chains.index[node], node});
      }
      for (const ExternalRead& read : facts_.reads[members_[node]]) {
        const TxnId source = facts_.has_lists() ? kNone : facts_.source_of(read);
        readers.push_back({read.key, facts_.reads.index_of(read), node, source});
      }
    }
    const auto position = [](const Writer& writer) {
      return std::uint64_t{writer.key} << 32 | writer.chain;
    };
    std::ranges::stable_sort(writers, {}, position);
    std::ranges::stable_sort(readers, {}, &Reader::key);
    SessionClocks clocks(known_, order_, chains);
    for (std::uint32_t first = 0; first < chains.count && missed_.empty();
         first += SessionClocks::kBlock) {
      clocks.compute(first);
      auto reader = readers.begin();
      for (auto writer = writers.begin(); writer != writers.end();) {
        const auto end = std::find_if(writer, writers.end(), [&](const Writer& other) {
          return position(other) != position(*writer);
        });
        while (reader != readers.end() && reader->key < writer->key) ++reader;
        for (auto each = reader;
             clocks.covers(writer->node) && each != readers.end() && each->key == writer->key;
             ++each) {
          know_latest(*each, {writer, end}, clocks,
                      clocks.clock_entry(each->node, writer->chain - first));
        }
        writer = end;
      }
    }
  }

  // Records the latest of `writers` on which `reader` depends. `writers` are one process's writers
  // of the key, and the reader depends on the first `clock_entry` transactions of that process.
  void know_latest(const Reader& reader, std::span<const Writer> writers,
                   const SessionClocks& clocks, std::uint32_t clock_entry) {
    if (writers.back().index >= clock_entry) {  // most readers depend on the last writer
      writers = {writers.begin(),
                 std::ranges::lower_bound(writers, clock_entry, {}, &Writer::index)};
    }
    // The reader itself may have written the key after reading it.
    if (!writers.empty() && writers.back().node == reader.node)
      writers = writers.first(writers.size() - 1);
    if (writers.empty() ||
        (reader.source != kNone && clocks.precedes(writers.back().node, reader.source)))
      return;
    record({members_[writers.back().node], reader.read});
  }

  Chains chains_of_processes() {
    Chains chains{std::vector(known_.size(), kNone), std::vector(known_.size(), 0U), 0};
    const auto chain_of = [&](TxnId txn) -> std::uint32_t& {
      return chain_of_[static_cast<std::size_t>(table_.process(txn))];
    };
    std::vector<std::uint32_t> lengths;
    for (NodeId node = 0; node < members_.size(); ++node) {
      if (!facts_.happened[members_[node]]) continue;
      std::uint32_t& chain = chain_of(members_[node]);
      if (chain == kNone) chain = chains.count++;
      lengths.resize(chains.count, 0);
      chains.chain[node] = chain;
      chains.index[node] = lengths[chain]++;
    }
    for (const TxnId txn : members_) chain_of(txn) = kNone;
    return chains;
  }

  // Returns the dependency path from the known writer to the reader.
  std::vector<DependencyStep> path_of(const KnownWrite& known, Anomaly anomaly) const {
    const TxnId reader = read_of(known).txn;
    if (anomaly != Anomaly::causality_violation) {
      return {
          {known.writer, reader, known.known_by != kNone ? Dependency::wr : Dependency::process}};
    }
    auto path = shortest_path(known_, node_of(known.writer), node_of(reader), {});
    // Relabel steps within a process, even wr steps, so that they merge into one.
    for (PathStep& step : path) {
      const bool is_direct = step.from < step.to && step.to < members_.size();
      if (is_direct && table_.process(members_[step.from]) == table_.process(members_[step.to])) {
        step.kind = EdgeKind::process;
      }
    }
    return to_dependency_steps(path, original_, table_.size());
  }

  void report_miss(Anomaly anomaly, AnomalyLog& log) const {
    if (log.found().has(anomaly)) return void(log.add(anomaly));
    const KnownWrite* best = nullptr;
    std::vector<DependencyStep> cycle;
    for (const KnownWrite& known : missed_) {
      auto path = path_of(known, anomaly);
      if (best != nullptr && path.size() >= cycle.size()) continue;
      best = &known;
      cycle = std::move(path);
      if (cycle.size() == 1) break;
    }
    cycle.insert(cycle.begin(), {read_of(*best).txn, best->writer, Dependency::rw});
    AnomalyInstance& instance = *log.add_cycle(anomaly, cycle);
    if (best->known_by == kNone) return;
    instance.write = best->observed;
    instance.other_write = facts_.final_write(best->writer, read_of(*best).key);
    instance.evidence = {
        facts_.source_of(facts_.reads.all()[best->known_by])};  // shows the order within a list
  }

  void add_forced_steps(AnomalyInstance& instance) const {
    for (const DependencyStep& step : instance.cycle) {
      const auto known = std::ranges::find_if(forcing_, [&](const KnownWrite& each) {
        return each.writer == step.from && source_of(each) == step.to;
      });
      if (step.kind != Dependency::ww || known == forcing_.end()) continue;
      instance.forced.push_back({step.from, step.to, read_of(*known).txn, read_of(*known).key,
                                 path_of(*known, instance.anomaly)});
    }
  }

  const TransactionFacts& facts_;
  const TransactionTable& table_;
  bool sessions_;
  std::span<const NodeId> original_;  // by node of the part
  std::span<const TxnId> members_;    // the prefix of `original_` that holds transactions
  Digraph known_;
  std::vector<NodeId> order_;
  std::vector<KnownWrite> missed_;
  std::vector<KnownWrite> forcing_;
  // Scratch space, reused so that small parts are cheap.
  std::uint32_t round_ = 0;
  std::vector<std::pair<std::uint32_t, TxnId>> met_by_;  // by writer: latest (round, reader)
  std::vector<const ExternalRead*> by_key_;              // the reads of one transaction
  std::vector<std::uint32_t> chain_of_;                  // by process
};

}  // namespace

void each_read_after_own_process(const TransactionFacts& facts,
                                 const std::function<void(const ExternalRead&, TxnId)>& visit) {
  const TransactionTable& table = facts.table;
  const FlatRows<TxnId> by_process(table.history().process_count(), [&](const auto& add) {
    for (TxnId txn = 0; txn < table.size(); ++txn) {
      add(static_cast<std::size_t>(table.process(txn)), txn);
    }
  });
  std::vector<TxnId> latest(table.key_count(), kNone);
  for (const TxnId txn : by_process.all()) {
    for (const ExternalRead& read : facts.reads[txn]) {
      const TxnId writer = latest[read.key];
      if (writer != kNone && table.process(writer) == table.process(txn)) visit(read, writer);
    }
    for (const FinalWrite& write : facts.writes[txn]) latest[write.key] = txn;
  }
}

void find_missed_appends(const TransactionFacts& facts, std::span<const Subgraph> components,
                         AnomalyLog& log) {
  using enum Anomaly;
  KnownWrites known(facts, true);
  for (const Subgraph& component : components) {
    known.look_at(component);
    if (known.log_miss(fractured_read, log)) known.log_miss(non_monotonic_read, log);
    if (!log.found().has(causality_violation)) known.log_miss(causality_violation, log);
  }
}

std::vector<TxnId> force_version_orders(const TransactionFacts& facts, const Subgraph& dependencies,
                                        bool sessions, AnomalyLog& log) {
  using enum Anomaly;
  KnownWrites known(facts, sessions);
  const std::vector<NodeId>& by_reads = known.look_at(dependencies);
  if (by_reads.empty()) return {};  // G1c was already logged
  for (const Anomaly anomaly : {causality_violation, fractured_read, non_monotonic_read}) {
    if (anomaly == causality_violation && !sessions) continue;
    if (known.log_miss(anomaly, log)) continue;
    if (auto order = known.force_orders(anomaly, log); !order.empty()) return order;
  }
  return by_reads;
}

}  // namespace ordeal::checkers
