#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <unordered_map>
#include <utility>
#include <vector>

#include "checkers/graphs/digraph.hpp"
#include "checkers/stop.hpp"

namespace ordeal::checkers {

// Finds a total order of nodes, the *line*, that satisfies known edges and clauses such as "a comes
// before b, or c comes before d"; or proves that there is none.
//   Line a c b, known a -> b, required "b before a, or b before c": the answer is a b c.
//
// It changes the line as little as each edge needs (Pearce and Kelly 2007, "A dynamic topological
// sort algorithm for directed acyclic graphs") and learns a clause from each conflict
// (Marques-Silva and Sakallah 1999, "GRASP"). So a caller need not state all clauses: it looks at
// the line, requires what the line violates, and looks again.
//
//   OrderSolver solver(line);
//   solver.know(a, e);
//   solver.begin();
//   solver.require({solver.before(a, b), solver.before(c, d)});
//   if (solver.place(a) > solver.place(b) && ...) solver.suppose(solver.before(a, b));
class OrderSolver {
 public:
  // A literal: something that is true or false, or its negation.
  using Statement = std::uint32_t;
  static constexpr Statement negation(Statement statement) { return statement ^ 1U; }

  explicit OrderSolver(std::span<const NodeId> line);

  // That `first` comes before `second`. The negation is before(second, first).
  Statement before(NodeId first, NodeId second);
  // A new variable, whose meaning its clauses define. It concerns these two nodes.
  Statement choice(NodeId first, NodeId second);

  // All know() calls precede begin(). From begin() on, false means that no line is possible.
  void know(NodeId from, NodeId to) { known_.emplace_back(from, to); }
  bool begin();
  // Adds a clause: one of `some` holds. It is justified by `known` and the nodes of its statements.
  bool require(std::vector<Statement> some, std::vector<NodeId> known = {});
  // Decides that this holds until a conflict refutes it. If it would close a cycle, adds the clause
  // that forbids this cycle instead.
  bool suppose(Statement statement);

  bool is_contradictory() const { return is_contradictory_; }
  bool holds(Statement statement) const { return value(statement) > 0; }
  bool is_open(Statement statement) const { return value(statement) == 0; }
  // How many places apart the two nodes of an order are, if in the wrong order; else negative.
  std::int64_t detour(Statement statement) const;
  // The current line. It keeps all known edges and all statements that hold.
  std::uint32_t place(NodeId node) const { return place_[node]; }
  const std::vector<NodeId>& line() const { return line_; }
  // Returns the first place of the line that changed since the previous call; the size of the line
  // if none did.
  std::uint32_t take_first_changed_place() {
    return std::exchange(first_changed_place_, static_cast<std::uint32_t>(line_.size()));
  }
  // The edges that leave a node, each with the statement that implies it, or kKnown.
  static constexpr Statement kKnown = ~Statement{0};
  struct Neighbour {
    NodeId node;
    Statement because;
  };
  template <class Visit>
  void each_after(NodeId node, Visit&& visit) const {
    for (const NodeId next : known_after_[node]) visit(Neighbour{next, kKnown});
    for (const Neighbour& next : after_[node]) visit(next);
  }

  // The nodes that the contradiction rests on, ascending; empty if there is none.
  std::vector<NodeId> core() const;
  // Nodes and clauses visited so far.
  std::uint64_t steps() const { return steps_; }
  std::uint64_t bytes() const { return bytes_; }

 private:
  struct Variable {
    std::int8_t value = 0;  // 1: true, -1: false, 0: open
    bool is_order = false;
    std::uint32_t level = 0;   // the decision level
    std::uint32_t reason = 0;  // the clause that implied it; kKnown: a decision
    NodeId first = 0;
    NodeId second = 0;
  };
  struct Requirement {
    std::vector<Statement> some;
    std::vector<std::uint32_t> learned_from;  // other clauses
    std::vector<NodeId> known;                // ends of the known edges that it rests on
  };

  int value(Statement statement) const {
    const int value = variables_[statement >> 1].value;
    return (statement & 1U) != 0 ? -value : value;
  }
  Statement add_variable(NodeId first, NodeId second, bool is_order);
  std::uint32_t level() const { return static_cast<std::uint32_t>(level_begins_.size()); }

  bool leads_to(NodeId from, NodeId to);
  Requirement without_cycle(NodeId from, NodeId to, Statement because) const;
  bool add_edge(NodeId from, NodeId to, Statement because);
  void move_behind(NodeId first, NodeId second);

  bool add(Requirement requirement);
  std::uint32_t keep(Requirement requirement);
  void watch(std::uint32_t id);
  void decide(Statement statement, std::uint32_t reason);
  bool follow();
  bool follow(Statement statement);
  bool follow_requirements(Statement untrue);
  bool settle(bool is_consistent);
  Requirement learn();
  void undo_to(std::uint32_t level);

  // The line, and the edges that it keeps.
  std::vector<NodeId> line_;
  std::vector<std::uint32_t> place_;
  std::uint32_t first_changed_place_ = 0;
  std::vector<std::pair<NodeId, NodeId>> known_;  // until begin()
  FlatRows<NodeId> known_after_;                  // the known edges that agree with the first line
  FlatRows<NodeId> known_before_;
  std::vector<std::vector<Neighbour>> after_;  // the other edges
  std::vector<std::vector<Neighbour>> before_;
  std::vector<std::pair<NodeId, NodeId>> edges_;  // in after_, oldest first, to undo them
  std::vector<std::uint32_t> visited_;            // by node: the latest search that did
  std::uint32_t search_ = 0;
  std::vector<Neighbour> came_from_;  // by node
  std::vector<NodeId> forward_;
  std::vector<NodeId> backward_;
  std::vector<std::uint32_t> places_;

  std::vector<Variable> variables_;
  std::unordered_map<std::uint64_t, std::uint32_t> of_pair_;  // only looked up
  std::vector<Requirement> requirements_;
  std::vector<std::vector<std::uint32_t>> watched_by_;  // by statement
  std::vector<Statement> decided_;                      // oldest first
  std::size_t followed_ = 0;
  std::vector<std::pair<std::size_t, std::size_t>> level_begins_;  // sizes of decided_, edges_
  std::vector<bool> is_met_;                                       // by variable, while learning
  std::uint32_t broken_ = kKnown;  // the clause whose statements are all false
  bool is_contradictory_ = false;
  std::uint64_t steps_ = 0;
  std::uint64_t bytes_ = 0;
};

}  // namespace ordeal::checkers
