#pragma once

#include <compare>
#include <cstdint>

#include "checkers/graphs/digraph.hpp"
#include "checkers/transactions/levels.hpp"

namespace ordeal::checkers {

// An isolation level holds if the transactions can be put in an order that explains their reads.
// This header defines the constraints that each level puts on that order.

/// Which logical timestamps (points in the order) a transaction has, and at which of them it reads
/// and writes.
enum class TimestampRule : std::uint8_t {
  single_point,  ///< serializability: reads and writes happen at a single point
  /// Snapshot isolation: a transaction reads at its snapshot and writes at its later commit. Of two
  /// writers of a key, the first commits before the second takes its snapshot.
  snapshots,
  prefix,  ///< prefix consistency: like `snapshots`, but writers of a key may overlap
  /// Parallel snapshot isolation: a transaction has only a commit point. It depends, transitively,
  /// on the transactions that it reads from or overwrites, and misses none of their writes.
  parallel,
};

/// The transactions whose writes a reader must observe. With `by_timestamps`, `TimestampRule` alone
/// determines them.
enum class VisibilityRule : std::uint8_t {
  by_timestamps,
  unconstrained,  ///< read committed
  earlier_reads,  ///< monotonic atomic view: the sources of its earlier reads
  all_reads,      ///< read atomic: all its sources, and earlier transactions of its process
};

/// The constraints that an order of the transactions must satisfy.
struct OrderRule {
  TimestampRule timestamp_rule = TimestampRule::single_point;
  bool sessions = false;  ///< the order respects process order
  bool realtime = false;  ///< the order respects real-time order
  VisibilityRule visibility = VisibilityRule::by_timestamps;

  auto operator<=>(const OrderRule&) const = default;
  bool has_snapshot_point() const {
    return timestamp_rule == TimestampRule::snapshots || timestamp_rule == TimestampRule::prefix;
  }
  /// Returns true if the second of two writers of a key must observe the first, although the level
  /// is weaker than serializability.
  bool separates_writers() const {
    return timestamp_rule == TimestampRule::snapshots || timestamp_rule == TimestampRule::parallel;
  }
  bool allows_stale_reads() const {
    return timestamp_rule == TimestampRule::parallel || visibility != VisibilityRule::by_timestamps;
  }
  /// Returns the kinds of dependency graph edges that constrain the order.
  EdgeKinds kinds() const;
};

/// Returns true if `level` allows stale reads and one reader's observations do not constrain other
/// readers.
constexpr bool readers_are_independent(Level level) {
  return level == Level::read_committed || level == Level::monotonic_atomic_view ||
         level == Level::read_atomic;
}

/// Returns the constraints on an order that proves `level`. If `sessions` is true, process order
/// applies to every level.
OrderRule rule_of(Level level, bool sessions);

/// Returns a graph whose cycles are exactly the cycles of `subgraph` that `rule` forbids, so that a
/// topological order of it satisfies the rule (Cerone and Gotsman 2016; Cerone, Gotsman and Yang
/// 2017 for `prefix`).
///
/// Node n is split into a read node 2n and a write node 2n + 1, joined by a `gate` edge. An
/// anti-dependency leads from a read node to a write node, and any other edge from a write node to
/// a read node; with `prefix`, ww edges lead to a write node.
///
/// For example, the write skew T1 -rw-> T2 -rw-> T1 becomes reads(T1) -> writes(T2) and reads(T2)
/// -> writes(T1). This is not a cycle, so snapshot isolation allows it.
///
/// With `parallel`, 2n is instead reached by paths without an anti-dependency, and 2n + 1 by paths
/// with at most one. A forbidden cycle is then a path from 2n to 2n + 1 through another node.
Subgraph split_read_write_nodes(const Subgraph& subgraph, const OrderRule& rule);

/// Calls `add` with each edge that represents the given edge in the graph of
/// `split_read_write_nodes()`.
template <class Add>
void split_edge(NodeId from, OutEdge out_edge, TimestampRule timestamp_rule, const Add& add) {
  const EdgeKind kind = out_edge.kind();
  const auto add_between = [&](NodeId from_offset, NodeId to_offset) {
    add(Edge{2 * from + from_offset, OutEdge(2 * out_edge.to() + to_offset, kind)});
  };
  const bool is_anti_dependency = kind == EdgeKind::rw || kind == EdgeKind::gate;
  if (timestamp_rule == TimestampRule::single_point) return add_between(1, 0);
  if (is_anti_dependency) return add_between(0, kind == EdgeKind::rw ? 1 : 0);
  if (timestamp_rule == TimestampRule::parallel) add_between(0, 0);
  const bool ends_at_write = timestamp_rule == TimestampRule::parallel || kind == EdgeKind::chain ||
                             (timestamp_rule == TimestampRule::prefix && kind == EdgeKind::ww);
  add_between(1, ends_at_write ? 1 : 0);
}

}  // namespace ordeal::checkers
