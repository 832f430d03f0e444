#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <unordered_map>
#include <utility>
#include <vector>

#include "checkers/core/stop.hpp"
#include "checkers/graphs/digraph.hpp"

namespace ordeal::checkers {

/// A CDCL solver for ordering constraints. It finds a total order of nodes that satisfies
/// known edges and clauses such as "a before b, or c before d", or proves that none exists. For
/// example, given the order a c b, the known edge a -> b and the clause "b before a, or b before
/// c", the result is a b c.
///
/// The order is updated incrementally for each edge (Pearce and Kelly 2007, "A dynamic topological
/// sort algorithm for directed acyclic graphs"), and a clause is learned from each conflict
/// (Marques-Silva and Sakallah 1999, "GRASP"). Clauses can therefore be added lazily: the caller
/// inspects the current order, adds the clauses that it violates, and repeats.
///
///   OrderSolver solver(initial_order);
///   solver.add_known_edge(a, e);
///   solver.begin();
///   solver.require({solver.before(a, b), solver.before(c, d)});
///   if (solver.position(a) > solver.position(b) && ...) solver.suppose(solver.before(a, b));
class OrderSolver {
 public:
  /// A literal: a Boolean variable or its negation.
  using Literal = std::uint32_t;
  static constexpr Literal negation(Literal literal) { return literal ^ 1U; }

  /// `initial_order` lists all nodes.
  explicit OrderSolver(std::span<const NodeId> initial_order);

  /// Returns the literal "`first` precedes `second`". Its negation is before(second, first).
  Literal before(NodeId first, NodeId second);
  /// Returns a fresh variable that is defined only by the clauses it appears in. The two nodes are
  /// associated with it for core().
  Literal choice(NodeId first, NodeId second);

  /// Adds a known edge. All calls to add_known_edge() must precede begin(). begin(), require() and
  /// suppose() return false if the constraints are unsatisfiable.
  void add_known_edge(NodeId from, NodeId to) { known_.emplace_back(from, to); }
  bool begin();
  /// Adds the clause that at least one literal in `literals` holds. The nodes in `known` and those
  /// of its literals justify the clause in core().
  bool require(std::vector<Literal> literals, std::vector<NodeId> known = {});
  /// Makes `literal` a decision, which holds until a conflict refutes it. If it would close a
  /// cycle, adds the clause that forbids that cycle instead.
  bool suppose(Literal literal);

  bool is_contradictory() const { return is_contradictory_; }
  bool holds(Literal literal) const { return value(literal) > 0; }
  /// Returns true if the literal is unassigned.
  bool is_open(Literal literal) const { return value(literal) == 0; }
  /// For an ordering literal that the current order violates, returns the distance between its two
  /// nodes. Otherwise returns a negative number.
  std::int64_t violation_distance(Literal literal) const;
  /// Returns the position of `node` in the current order, which respects all known edges and all
  /// true literals.
  std::uint32_t position(NodeId node) const { return position_[node]; }
  /// Returns all nodes in the current order.
  const std::vector<NodeId>& order() const { return order_; }
  /// Returns the first position of the order that changed since the previous call, or the number of
  /// nodes if the order is unchanged.
  std::uint32_t take_first_changed_position() {
    return std::exchange(first_changed_position_, static_cast<std::uint32_t>(order_.size()));
  }
  /// each_after() visits the outgoing edges of a node. Each edge carries the literal that implies
  /// it, or kKnown.
  static constexpr Literal kKnown = ~Literal{0};
  struct Neighbour {
    NodeId node;
    Literal because;
  };
  template <class Visit>
  void each_after(NodeId node, Visit&& visit) const {
    for (const NodeId next : known_after_[node]) visit(Neighbour{next, kKnown});
    for (const Neighbour& next : after_[node]) visit(next);
  }

  /// Returns the nodes of the unsatisfiable core in ascending order. Empty if no contradiction was
  /// found.
  std::vector<NodeId> core() const;
  /// Returns the number of nodes and clauses visited so far.
  std::uint64_t steps() const { return steps_; }
  std::uint64_t bytes() const { return bytes_; }

 private:
  struct Variable {
    std::int8_t value = 0;  // 1: true, -1: false, 0: unassigned
    bool is_order = false;
    std::uint32_t level = 0;   // the decision level
    std::uint32_t reason = 0;  // the implying clause, or kKnown for a decision
    NodeId first = 0;
    NodeId second = 0;
  };
  struct Clause {
    std::vector<Literal> literals;
    std::vector<std::uint32_t> learned_from;  // clauses that it was resolved from
    std::vector<NodeId> known;                // endpoints of the known edges that it depends on
  };

  int value(Literal literal) const {
    const int value = variables_[literal >> 1].value;
    return (literal & 1U) != 0 ? -value : value;
  }
  Literal add_variable(NodeId first, NodeId second, bool is_order);
  std::uint32_t level() const { return static_cast<std::uint32_t>(level_begins_.size()); }

  bool has_path(NodeId from, NodeId to);
  Clause clause_forbidding_cycle(NodeId from, NodeId to, Literal because) const;
  bool add_edge(NodeId from, NodeId to, Literal because);
  void move_behind(NodeId first, NodeId second);

  bool add(Clause clause);
  std::uint32_t keep(Clause clause);
  void watch(std::uint32_t id);
  void decide(Literal literal, std::uint32_t reason);
  bool propagate();
  bool propagate(Literal literal);
  bool propagate_clauses(Literal false_literal);
  bool resolve_conflicts(bool is_consistent);
  Clause learn();
  void undo_to(std::uint32_t level);

  // The current order and the edges that it respects.
  std::vector<NodeId> order_;
  std::vector<std::uint32_t> position_;
  std::uint32_t first_changed_position_ = 0;
  std::vector<std::pair<NodeId, NodeId>> known_;  // until begin()
  FlatRows<NodeId> known_after_;                  // known edges consistent with the initial order
  FlatRows<NodeId> known_before_;
  std::vector<std::vector<Neighbour>> after_;  // all other edges
  std::vector<std::vector<Neighbour>> before_;
  std::vector<std::pair<NodeId, NodeId>> edges_;  // edges in after_, oldest first, for undo
  std::vector<std::uint32_t> visited_;            // per node: the last search to visit it
  std::uint32_t search_ = 0;
  std::vector<Neighbour> came_from_;  // by node
  std::vector<NodeId> forward_;
  std::vector<NodeId> backward_;
  std::vector<std::uint32_t> positions_;

  std::vector<Variable> variables_;
  std::unordered_map<std::uint64_t, std::uint32_t> of_pair_;  // lookups only, never iterated
  std::vector<Clause> clauses_;
  std::vector<std::vector<std::uint32_t>> watched_by_;  // watch lists, by literal
  std::vector<Literal> trail_;                          // the trail, oldest first
  std::size_t propagated_ = 0;
  std::vector<std::pair<std::size_t, std::size_t>> level_begins_;  // sizes of trail_, edges_
  std::vector<bool> is_seen_;        // per variable: seen during learn()
  std::uint32_t conflict_ = kKnown;  // the conflicting clause
  bool is_contradictory_ = false;
  std::uint64_t steps_ = 0;
  std::uint64_t bytes_ = 0;
};

}  // namespace ordeal::checkers
