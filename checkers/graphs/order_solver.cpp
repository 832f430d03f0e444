#include "checkers/graphs/order_solver.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

namespace ordeal::checkers {

OrderSolver::OrderSolver(std::span<const NodeId> initial_order)
    : order_(initial_order.begin(), initial_order.end()),
      position_(initial_order.size()),
      after_(initial_order.size()),
      before_(initial_order.size()),
      visited_(initial_order.size(), 0),
      came_from_(initial_order.size()) {
  for (std::uint32_t position = 0; position < order_.size(); ++position)
    position_[order_[position]] = position;
}

OrderSolver::Literal OrderSolver::add_variable(NodeId first, NodeId second, bool is_order) {
  Variable variable;
  variable.is_order = is_order;
  variable.first = first;
  variable.second = second;
  variables_.push_back(variable);
  is_seen_.push_back(false);
  watched_by_.resize(2 * variables_.size());
  bytes_ += sizeof(Variable) + 2 * sizeof(std::vector<std::uint32_t>) + 32;
  return 2 * static_cast<Literal>(variables_.size() - 1);
}

OrderSolver::Literal OrderSolver::before(NodeId first, NodeId second) {
  const auto [low, high] = std::minmax(first, second);
  const std::uint64_t pair = std::uint64_t{low} << 32 | high;
  const auto [entry, is_new] = of_pair_.try_emplace(pair, 0);
  if (is_new) entry->second = add_variable(low, high, true);
  return first == low ? entry->second : negation(entry->second);
}

OrderSolver::Literal OrderSolver::choice(NodeId first, NodeId second) {
  return add_variable(first, second, false);
}

// Incremental topological order

// Returns true if `from` reaches `to`, searching only positions up to that of `to`. If not,
// forward_ holds all nodes that `from` reaches in that range.
bool OrderSolver::has_path(NodeId from, NodeId to) {
  ++search_;
  forward_.assign(1, from);
  visited_[from] = search_;
  for (std::size_t i = 0; i < forward_.size(); ++i) {
    const NodeId node = forward_[i];
    each_after(node, [&](const Neighbour& next) {
      ++steps_;
      if (position_[next.node] > position_[to] || visited_[next.node] == search_) return;
      visited_[next.node] = search_;
      came_from_[next.node] = {node, next.because};
      forward_.push_back(next.node);
    });
    if (visited_[to] == search_) return true;
  }
  return false;
}

// Returns the clause that forbids the cycle formed by this edge and the path back to `from` that
// has_path() just found.
OrderSolver::Clause OrderSolver::clause_forbidding_cycle(NodeId from, NodeId to,
                                                         Literal because) const {
  Clause clause;
  const auto add = [&](NodeId first, NodeId second, Literal why) {
    if (why != kKnown) return clause.literals.push_back(negation(why));
    clause.known.insert(clause.known.end(), {first, second});
  };
  add(from, to, because);
  for (NodeId node = from; node != to; node = came_from_[node].node) {
    add(came_from_[node].node, node, came_from_[node].because);
  }
  return clause;
}

bool OrderSolver::add_edge(NodeId from, NodeId to, Literal because) {
  if (position_[from] >= position_[to]) {
    if (from == to || has_path(to, from)) {
      conflict_ = keep(clause_forbidding_cycle(from, to, because));
      return false;
    }
    move_behind(from, to);
  }
  after_[from].push_back({to, because});
  before_[to].push_back({from, because});
  edges_.emplace_back(from, to);
  return true;
}

// Moves `first` and its predecessors ahead of `second` and its successors, reusing the positions
// that these nodes occupy.
// REQUIRES: has_path(second, first) has just returned false.
void OrderSolver::move_behind(NodeId first, NodeId second) {
  ++search_;
  backward_.assign(1, first);
  visited_[first] = search_;
  for (std::size_t i = 0; i < backward_.size(); ++i) {
    const auto reach = [&](NodeId node) {
      ++steps_;
      if (position_[node] < position_[second] || visited_[node] == search_) return;
      visited_[node] = search_;
      backward_.push_back(node);
    };
    for (const NodeId node : known_before_[backward_[i]]) reach(node);
    for (const Neighbour& next : before_[backward_[i]]) reach(next.node);
  }
  const auto by_position = [&](NodeId a, NodeId b) { return position_[a] < position_[b]; };
  std::sort(backward_.begin(), backward_.end(), by_position);
  std::sort(forward_.begin(), forward_.end(), by_position);
  backward_.insert(backward_.end(), forward_.begin(), forward_.end());
  positions_.clear();
  for (const NodeId node : backward_) positions_.push_back(position_[node]);
  std::sort(positions_.begin(), positions_.end());
  first_changed_position_ = std::min(first_changed_position_, positions_.front());
  for (std::size_t i = 0; i < positions_.size(); ++i) {
    position_[backward_[i]] = positions_[i];
    order_[positions_[i]] = backward_[i];
  }
}

// Propagation

std::uint32_t OrderSolver::keep(Clause clause) {
  bytes_ += sizeof(Clause) +
            4 * (clause.literals.size() + clause.learned_from.size() + clause.known.size());
  clauses_.push_back(std::move(clause));
  return static_cast<std::uint32_t>(clauses_.size() - 1);
}

void OrderSolver::watch(std::uint32_t id) {
  for (int i = 0; i < 2; ++i) watched_by_[clauses_[id].literals[std::size_t(i)]].push_back(id);
}

void OrderSolver::decide(Literal literal, std::uint32_t reason) {
  Variable& variable = variables_[literal >> 1];
  variable.value = (literal & 1U) != 0 ? -1 : 1;
  variable.level = level();
  variable.reason = reason;
  trail_.push_back(literal);
}

bool OrderSolver::propagate() {
  while (propagated_ < trail_.size()) {
    if (!propagate(trail_[propagated_++])) return false;
  }
  return true;
}

bool OrderSolver::propagate(Literal literal) {
  const Variable& variable = variables_[literal >> 1];
  if (variable.is_order) {
    const bool is_turned = (literal & 1U) != 0;
    const NodeId from = is_turned ? variable.second : variable.first;
    const NodeId to = is_turned ? variable.first : variable.second;
    if (!add_edge(from, to, literal)) return false;
  }
  return propagate_clauses(negation(literal));
}

// Unit propagation with two watched literals, which are the first two of each clause. When a
// watched literal becomes false, a non-false literal replaces it. If there is none, the other
// watched literal must be true.
bool OrderSolver::propagate_clauses(Literal false_literal) {
  std::vector<std::uint32_t>& watching = watched_by_[false_literal];
  std::size_t kept = 0;
  for (std::size_t i = 0; i < watching.size(); ++i) {
    ++steps_;
    const std::uint32_t id = watching[i];
    std::vector<Literal>& literals = clauses_[id].literals;
    if (literals[0] == false_literal) std::swap(literals[0], literals[1]);
    const auto other = holds(literals[0])
                           ? literals.end()
                           : std::find_if(literals.begin() + 2, literals.end(),
                                          [&](Literal literal) { return value(literal) >= 0; });
    if (!holds(literals[0]) && other != literals.end()) {
      std::swap(literals[1], *other);
      watched_by_[literals[1]].push_back(id);
      continue;
    }
    watching[kept++] = id;
    if (is_open(literals[0])) decide(literals[0], id);
    if (holds(literals[0])) continue;
    conflict_ = id;
    kept = static_cast<std::size_t>(
        std::copy(watching.begin() + static_cast<std::ptrdiff_t>(i) + 1, watching.end(),
                  watching.begin() + static_cast<std::ptrdiff_t>(kept)) -
        watching.begin());
    watching.resize(kept);
    return false;
  }
  watching.resize(kept);
  return true;
}

void OrderSolver::undo_to(std::uint32_t level) {
  if (this->level() <= level) return;
  const auto [decided, edges] = level_begins_[level];
  while (trail_.size() > decided) {
    variables_[trail_.back() >> 1].value = 0;
    trail_.pop_back();
  }
  while (edges_.size() > edges) {
    after_[edges_.back().first].pop_back();
    before_[edges_.back().second].pop_back();
    edges_.pop_back();
  }
  propagated_ = decided;
  level_begins_.resize(level);
}

// Clause learning

// Resolves conflicts. Learns a clause with a single literal at the last decision level (the first
// unique implication point), backjumps, and propagates that literal. Returns false if the
// constraints are unsatisfiable.
bool OrderSolver::resolve_conflicts(bool is_consistent) {
  while (!is_consistent) {
    std::uint32_t last = 0;
    for (const Literal literal : clauses_[conflict_].literals) {
      last = std::max(last, variables_[literal >> 1].level);
    }
    if (last == 0) {
      is_contradictory_ = true;
      return false;
    }
    undo_to(last);
    Clause learned = learn();
    const bool is_alone = learned.literals.size() == 1;
    undo_to(is_alone ? 0 : variables_[learned.literals[1] >> 1].level);
    const Literal follows = learned.literals.front();
    const std::uint32_t id = keep(std::move(learned));
    if (!is_alone) watch(id);
    decide(follows, id);
    is_consistent = propagate();
  }
  return true;
}

// Returns the learned clause with the asserting literal first, followed by the literal with the
// highest level.
OrderSolver::Clause OrderSolver::learn() {
  Clause learned;
  learned.literals.push_back(0);
  std::vector<std::uint32_t> met;
  std::size_t open = 0;
  std::size_t next = trail_.size();
  std::uint32_t from = conflict_;
  while (true) {
    learned.learned_from.push_back(from);
    for (const Literal literal : clauses_[from].literals) {
      const std::uint32_t id = literal >> 1;
      if (is_seen_[id] || variables_[id].level == 0 || holds(literal)) continue;
      is_seen_[id] = true;
      met.push_back(id);
      variables_[id].level == level() ? void(++open) : learned.literals.push_back(literal);
    }
    while (!is_seen_[trail_[--next] >> 1]) {
    }
    if (--open == 0) break;
    from = variables_[trail_[next] >> 1].reason;
  }
  learned.literals.front() = negation(trail_[next]);
  for (const std::uint32_t id : met) is_seen_[id] = false;
  const auto level_of = [&](Literal literal) { return variables_[literal >> 1].level; };
  const auto latest =
      std::max_element(learned.literals.begin() + 1, learned.literals.end(),
                       [&](Literal a, Literal b) { return level_of(a) < level_of(b); });
  if (latest != learned.literals.end()) std::swap(learned.literals[1], *latest);
  return learned;
}

// Public methods

// Most known edges agree with the initial order. Only the others are inserted incrementally.
bool OrderSolver::begin() {
  const auto turned = std::stable_partition(known_.begin(), known_.end(), [&](const auto& edge) {
    return position_[edge.first] < position_[edge.second];
  });
  const std::span agreeing(known_.begin(), turned);
  known_after_ = {order_.size(), [&](const auto& add) {
                    for (const auto& edge : agreeing) add(edge.first, edge.second);
                  }};
  known_before_ = {order_.size(), [&](const auto& add) {
                     for (const auto& edge : agreeing) add(edge.second, edge.first);
                   }};
  bytes_ += 8 * (agreeing.size() + order_.size());
  for (auto edge = turned; edge != known_.end(); ++edge) {
    if (!resolve_conflicts(add_edge(edge->first, edge->second, kKnown))) return false;
  }
  known_ = {};
  return true;
}

bool OrderSolver::require(std::vector<Literal> literals, std::vector<NodeId> known) {
  return !is_contradictory_ && add({std::move(literals), {}, std::move(known)});
}

std::int64_t OrderSolver::violation_distance(Literal literal) const {
  const Variable& variable = variables_[literal >> 1];
  const std::int64_t way = std::int64_t{position_[variable.first]} - position_[variable.second];
  return (literal & 1U) != 0 ? -way : way;
}

bool OrderSolver::add(Clause clause) {
  std::vector<Literal>& literals = clause.literals;
  if (literals.empty()) {
    conflict_ = keep(std::move(clause));
    return resolve_conflicts(false);
  }
  const auto rank = [&](Literal literal) {  // non-false literals first, then by level
    return value(literal) >= 0 ? level() + 1 + std::uint32_t(value(literal))
                               : variables_[literal >> 1].level;
  };
  std::stable_sort(literals.begin(), literals.end(),
                   [&](Literal a, Literal b) { return rank(a) > rank(b); });
  const bool is_alone = literals.size() == 1;
  const Literal first = literals.front();
  const bool is_forced = is_open(first) && (is_alone || value(literals[1]) < 0);
  const std::uint32_t id = keep(std::move(clause));
  if (!is_alone) watch(id);
  if (value(first) < 0) {
    conflict_ = id;
    return resolve_conflicts(false);
  }
  if (!is_forced) return true;
  if (is_alone) undo_to(0);
  decide(first, id);
  return resolve_conflicts(propagate());
}

bool OrderSolver::suppose(Literal literal) {
  if (is_contradictory_ || !is_open(literal)) return !is_contradictory_;
  const Variable& variable = variables_[literal >> 1];
  const bool is_turned = (literal & 1U) != 0;
  const NodeId from = is_turned ? variable.second : variable.first;
  const NodeId to = is_turned ? variable.first : variable.second;
  if (variable.is_order && position_[from] > position_[to] && has_path(to, from)) {
    return add(clause_forbidding_cycle(from, to, literal));
  }
  level_begins_.emplace_back(trail_.size(), edges_.size());
  decide(literal, kKnown);
  return resolve_conflicts(propagate());
}

std::vector<NodeId> OrderSolver::core() const {
  std::vector<bool> is_met(clauses_.size());
  std::vector<NodeId> nodes;
  std::vector<std::uint32_t> open;
  const auto add = [&](std::uint32_t id) {
    if (id == kKnown || is_met[id]) return;
    is_met[id] = true;
    open.push_back(id);
  };
  if (is_contradictory_) add(conflict_);
  while (!open.empty()) {
    const Clause& clause = clauses_[open.back()];
    open.pop_back();
    nodes.insert(nodes.end(), clause.known.begin(), clause.known.end());
    for (const std::uint32_t id : clause.learned_from) add(id);
    for (const Literal literal : clause.literals) {
      const Variable& variable = variables_[literal >> 1];
      nodes.insert(nodes.end(), {variable.first, variable.second});
      if (variable.value != 0 && variable.level == 0) add(variable.reason);
    }
  }
  std::sort(nodes.begin(), nodes.end());
  nodes.erase(std::unique(nodes.begin(), nodes.end()), nodes.end());
  return nodes;
}

}  // namespace ordeal::checkers
