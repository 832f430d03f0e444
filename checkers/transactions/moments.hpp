#pragma once

#include <compare>
#include <cstdint>

#include "checkers/graphs/digraph.hpp"
#include "checkers/transactions/levels.hpp"

namespace ordeal::checkers {

// When a transaction reads and writes. The levels that need an order differ in this, and in
// whether the order keeps process order and real time.
enum class Moments : std::uint8_t {
  kOne,  // serializability: it reads and writes at once
  // Snapshot isolation: it reads at one moment and writes at a later one, and of two writers of a
  // key the first writes before the second reads.
  kSnapshots,
  kPrefix,  // prefix consistency: the same, but writers of a key may overlap
  // Parallel snapshots: it has only its commit. It depends on the transactions that it reads from
  // or overwrites, and on all that these depend on; it misses none of their writes.
  kParallel,
};

// Whose writes a reader must not miss. With kByMoments the moments alone say that.
enum class Knowledge : std::uint8_t {
  kByMoments,
  kNothing,       // read committed
  kEarlierReads,  // monotonic atomic view: those whom it has read from so far
  kAllReads,      // read atomic: all whom it reads from, and the earlier ones of its process
};

// What an order of the transactions must satisfy.
struct OrderRule {
  Moments moments = Moments::kOne;
  bool sessions = false;  // it keeps process order
  bool realtime = false;  // it keeps real-time order
  Knowledge knowledge = Knowledge::kByMoments;

  auto operator<=>(const OrderRule&) const = default;
  bool has_two_moments() const {
    return moments == Moments::kSnapshots || moments == Moments::kPrefix;
  }
  // Whether the second of two writers of a key must observe the first, though not all it reads.
  bool separates_writers() const {
    return moments == Moments::kSnapshots || moments == Moments::kParallel;
  }
  bool allows_stale_reads() const {
    return moments == Moments::kParallel || knowledge != Knowledge::kByMoments;
  }
  // The edges of a dependency graph that bind the order.
  EdgeKinds kinds() const;
};

// Whether a level allows stale reads, and what one reader observed binds no other.
constexpr bool binds_each_reader_alone(Level level) {
  return level == Level::kReadCommitted || level == Level::kMonotonicAtomicView ||
         level == Level::kReadAtomic;
}

// The rule of an order that proves the level. `sessions`: process order binds every level.
OrderRule rule_of(Level level, bool sessions);

//   T1 -rw-> T2 -rw-> T1 is write skew. Split: reads(T1) -> writes(T2), reads(T2) -> writes(T1).
//   That is no cycle, so snapshot isolation allows it.
//
// Splits node n into 2n, where it reads, and 2n + 1, where it writes, with a gate edge between. An
// anti-dependency leads from a read to a write, any other edge from a write to a read; with kPrefix
// ww leads to a write. Then the cycles are those that the rule forbids, and a topological order
// satisfies it (Cerone and Gotsman 2016; Cerone, Gotsman and Yang 2017 for kPrefix).
//
// With kParallel, 2n is reached without an anti-dependency and 2n + 1 with at most one. A forbidden
// cycle is then a path from 2n to 2n + 1 that passes another node.
Subgraph split_moments(const Subgraph& part, const OrderRule& rule);

// Calls `add` with the edges that stand for this one in such a graph.
template <class Add>
void split_edge(NodeId from, Arrow arrow, Moments moments, const Add& add) {
  const EdgeKind kind = arrow.kind();
  const auto join = [&](NodeId from_moment, NodeId to_moment) {
    add(Edge{2 * from + from_moment, Arrow(2 * arrow.to() + to_moment, kind)});
  };
  const bool is_miss = kind == EdgeKind::kRw || kind == EdgeKind::kGate;
  if (moments == Moments::kOne) return join(1, 0);
  if (is_miss) return join(0, kind == EdgeKind::kRw ? 1 : 0);
  if (moments == Moments::kParallel) join(0, 0);
  const bool ends_at_write = moments == Moments::kParallel || kind == EdgeKind::kChain ||
                             (moments == Moments::kPrefix && kind == EdgeKind::kWw);
  join(1, ends_at_write ? 1 : 0);
}

}  // namespace ordeal::checkers
