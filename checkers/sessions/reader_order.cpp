// Decides PRAM and causal memory. Both require, for each process, a total order of all operations
// that explains the reads of that process.

#include <algorithm>
#include <utility>

#include "checkers/core/stop.hpp"
#include "checkers/graphs/components.hpp"
#include "checkers/sessions/deciders.hpp"
#include "checkers/sessions/forced_order.hpp"

namespace ordeal::checkers {
namespace {

constexpr std::uint64_t kNodesPerStep = 4;
constexpr std::uint64_t kProofMax = 5'000'000;  // maximum total length of all per-process orders

// Builds the order for one reading process, back to front.
//
// A node is placed once all its successors are placed. After a read of the reader is placed, no
// other write of its key may be placed until the read's source is. Placing any other node never
// rules out an order, so other nodes go first, and the reader's next read is placed only when
// nothing else can be. The algorithm therefore never backtracks and runs in linear time.
//   c0: write x=1     c1: write x=2     c2: read x -> 2, read x -> 1
// From the end: read 1 (which reserves x for its source), write 1, read 2, write 2.
class ReaderOrder {
 public:
  // If `is_pram` is true, the reads of other processes need not follow their sources.
  ReaderOrder(const SessionTable& table, std::uint32_t reader, bool is_pram)
      : table_(table),
        reader_(reader),
        is_pram_(is_pram),
        successors_(table.size()),
        keys_(table.writes_by_key().size()) {
    for (NodeId id = 0; id < table.size(); ++id) {
      each_predecessor(id, [&](NodeId before) { ++successors_[before]; });
    }
    for (std::uint32_t session = 0; session < table.session_count(); ++session) {
      const NodeId last = table.begin(session + 1) - 1;
      if (successors_[last] == 0) make_ready(last);
    }
  }

  // Returns true if an order exists. Otherwise `forced()` contradicts the edges of the table.
  bool run() {
    while (!ready_.empty() || next_read_ != kNoNode) {
      const bool has_next = ready_.empty() ? try_read() : try_other();
      if (!has_next) return false;
    }
    return placed_.size() == table_.size();
  }

  // Returns the order. A cas appears twice: once for its read and once for its write.
  std::vector<OperationId> order() const { return {placed_.rbegin(), placed_.rend()}; }
  const std::vector<ForcedEdge>& forced() const { return forced_; }

 private:
  struct Key {
    NodeId read = kNoNode;        // a placed read whose source is not placed yet
    std::vector<NodeId> waiting;  // other writes, blocked until that source is placed
  };

  template <class Visit>
  void each_predecessor(NodeId id, const Visit& visit) const {
    const SessionNode& node = table_.node(id);
    if (node.position > 0) visit(id - 1);
    if (node.writer != kNoNode && (!is_pram_ || node.session == reader_)) visit(node.writer);
  }

  void make_ready(NodeId id) {
    const bool is_own_read = !table_.node(id).is_write && table_.node(id).session == reader_;
    is_own_read ? void(next_read_ = id) : ready_.push_back(id);
  }

  void position(NodeId id) {
    placed_.push_back(table_.node(id).id);
    each_predecessor(id, [&](NodeId before) {
      if (--successors_[before] == 0) make_ready(before);
    });
  }

  // Records that `write`, which was still unplaced when `read` was placed, precedes `read`. Returns
  // false if no order allows this, because the read returned the initial value.
  bool force(NodeId write, NodeId read) {
    if (write != kNoNode) forced_.push_back({write, table_.node(read).writer, read});
    return write == kNoNode || table_.node(read).writer != kNoNode;
  }

  bool try_other() {
    const NodeId id = ready_.back();
    ready_.pop_back();
    Key& key = keys_[table_.node(id).key];
    if (table_.node(id).is_write && key.read != kNoNode) {
      if (table_.node(key.read).writer != id) {
        key.waiting.push_back(id);
        return force(id, key.read);
      }
      ready_.insert(ready_.end(), key.waiting.begin(), key.waiting.end());
      key = {};
    }
    position(id);
    return true;
  }

  bool try_read() {
    const NodeId id = std::exchange(next_read_, kNoNode);
    Key& key = keys_[table_.node(id).key];
    if (key.read == kNoNode) key.read = id;
    const NodeId source = table_.node(id).writer;
    const NodeId reserved_for = table_.node(key.read).writer;
    if (source == reserved_for) {
      position(id);
    } else if (force(source, key.read)) {
      force(reserved_for, id);
    }
    return source == reserved_for;
  }

  const SessionTable& table_;
  std::uint32_t reader_;
  bool is_pram_;
  std::vector<std::uint32_t> successors_;  // by node: number of unplaced successors
  std::vector<Key> keys_;
  std::vector<NodeId> ready_;   // nodes whose successors are all placed
  NodeId next_read_ = kNoNode;  // the reader's read whose successors are all placed, if any
  std::vector<OperationId> placed_;
  std::vector<ForcedEdge> forced_;
};

}  // namespace

SessionResult decide_reader_orders(const SessionTable& table, const SessionQuery& query) {
  const History& history = table.history();
  const bool is_pram = query.model == SessionModel::pram;
  if (!is_pram) {
    const Digraph causes(table.size(), table.edges());
    if (!topological_order(causes)) return {explain_causal_cycle(table, causes)};
  }
  const bool proves =
      query.options.keep_order && history.process_count() * table.size() <= kProofMax;
  Certificate proof;
  proof.is_by_process = true;
  proof.orders.resize(history.process_count());
  SessionResult decision;
  for (std::uint32_t reader = 0; reader < table.session_count(); ++reader) {
    decision.steps += table.size() / kNodesPerStep + 1;
    if (decision.steps > query.options.steps_max || is_stopped()) return {.is_undecided = true};
    const ProcessId process = history.operation(table.node(table.begin(reader)).id).process;
    ReaderOrder order(table, reader, is_pram);
    if (!order.run()) {
      const std::string name = history.process_text(process);
      decision.violation = explain_forced_cycle(
          table, table.edges(is_pram ? reader : kNoNode), order.forced(), true,
          {query.code, {}, {"For the reads of " + name + " to be explained:"}});
      return decision;
    }
    if (!proves) continue;
    proof.orders[static_cast<std::size_t>(process)] = order.order();
    // A process without nodes has no reads to explain, so any order serves for it.
    if (reader == 0) std::ranges::fill(proof.orders, order.order());
  }
  if (proves) decision.proof = std::move(proof);
  return decision;
}

}  // namespace ordeal::checkers
