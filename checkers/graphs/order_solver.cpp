#include "checkers/graphs/order_solver.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

namespace ordeal::checkers {

OrderSolver::OrderSolver(std::span<const NodeId> line)
    : line_(line.begin(), line.end()),
      place_(line.size()),
      after_(line.size()),
      before_(line.size()),
      visited_(line.size(), 0),
      came_from_(line.size()) {
  for (std::uint32_t place = 0; place < line_.size(); ++place) place_[line_[place]] = place;
}

OrderSolver::Statement OrderSolver::add_variable(NodeId first, NodeId second, bool is_order) {
  Variable variable;
  variable.is_order = is_order;
  variable.first = first;
  variable.second = second;
  variables_.push_back(variable);
  is_met_.push_back(false);
  watched_by_.resize(2 * variables_.size());
  bytes_ += sizeof(Variable) + 2 * sizeof(std::vector<std::uint32_t>) + 32;
  return 2 * static_cast<Statement>(variables_.size() - 1);
}

OrderSolver::Statement OrderSolver::before(NodeId first, NodeId second) {
  const auto [low, high] = std::minmax(first, second);
  const std::uint64_t pair = std::uint64_t{low} << 32 | high;
  const auto [row, is_new] = of_pair_.try_emplace(pair, 0);
  if (is_new) row->second = add_variable(low, high, true);
  return first == low ? row->second : negation(row->second);
}

OrderSolver::Statement OrderSolver::choice(NodeId first, NodeId second) {
  return add_variable(first, second, false);
}

// Incremental topological order

// Returns true if `from` reaches `to`, searching only positions up to that of `to`. If not,
// forward_ holds all nodes that `from` reaches in that range.
bool OrderSolver::leads_to(NodeId from, NodeId to) {
  ++search_;
  forward_.assign(1, from);
  visited_[from] = search_;
  for (std::size_t i = 0; i < forward_.size(); ++i) {
    const NodeId node = forward_[i];
    each_after(node, [&](const Neighbour& next) {
      ++steps_;
      if (place_[next.node] > place_[to] || visited_[next.node] == search_) return;
      visited_[next.node] = search_;
      came_from_[next.node] = {node, next.because};
      forward_.push_back(next.node);
    });
    if (visited_[to] == search_) return true;
  }
  return false;
}

// Returns the clause that forbids the cycle formed by this edge and the path back to `from` that
// leads_to() just found.
OrderSolver::Requirement OrderSolver::without_cycle(NodeId from, NodeId to,
                                                    Statement because) const {
  Requirement requirement;
  const auto add = [&](NodeId first, NodeId second, Statement why) {
    if (why != kKnown) return requirement.some.push_back(negation(why));
    requirement.known.insert(requirement.known.end(), {first, second});
  };
  add(from, to, because);
  for (NodeId node = from; node != to; node = came_from_[node].node) {
    add(came_from_[node].node, node, came_from_[node].because);
  }
  return requirement;
}

bool OrderSolver::add_edge(NodeId from, NodeId to, Statement because) {
  if (place_[from] >= place_[to]) {
    if (from == to || leads_to(to, from)) {
      broken_ = keep(without_cycle(from, to, because));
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
// REQUIRES: leads_to(second, first) has just returned false.
void OrderSolver::move_behind(NodeId first, NodeId second) {
  ++search_;
  backward_.assign(1, first);
  visited_[first] = search_;
  for (std::size_t i = 0; i < backward_.size(); ++i) {
    const auto reach = [&](NodeId node) {
      ++steps_;
      if (place_[node] < place_[second] || visited_[node] == search_) return;
      visited_[node] = search_;
      backward_.push_back(node);
    };
    for (const NodeId node : known_before_[backward_[i]]) reach(node);
    for (const Neighbour& next : before_[backward_[i]]) reach(next.node);
  }
  const auto by_place = [&](NodeId a, NodeId b) { return place_[a] < place_[b]; };
  std::sort(backward_.begin(), backward_.end(), by_place);
  std::sort(forward_.begin(), forward_.end(), by_place);
  backward_.insert(backward_.end(), forward_.begin(), forward_.end());
  places_.clear();
  for (const NodeId node : backward_) places_.push_back(place_[node]);
  std::sort(places_.begin(), places_.end());
  first_changed_place_ = std::min(first_changed_place_, places_.front());
  for (std::size_t i = 0; i < places_.size(); ++i) {
    place_[backward_[i]] = places_[i];
    line_[places_[i]] = backward_[i];
  }
}

// Propagation

std::uint32_t OrderSolver::keep(Requirement requirement) {
  bytes_ += sizeof(Requirement) + 4 * (requirement.some.size() + requirement.learned_from.size() +
                                       requirement.known.size());
  requirements_.push_back(std::move(requirement));
  return static_cast<std::uint32_t>(requirements_.size() - 1);
}

void OrderSolver::watch(std::uint32_t id) {
  for (int i = 0; i < 2; ++i) watched_by_[requirements_[id].some[std::size_t(i)]].push_back(id);
}

void OrderSolver::decide(Statement statement, std::uint32_t reason) {
  Variable& variable = variables_[statement >> 1];
  variable.value = (statement & 1U) != 0 ? -1 : 1;
  variable.level = level();
  variable.reason = reason;
  decided_.push_back(statement);
}

bool OrderSolver::follow() {
  while (followed_ < decided_.size()) {
    if (!follow(decided_[followed_++])) return false;
  }
  return true;
}

bool OrderSolver::follow(Statement statement) {
  const Variable& variable = variables_[statement >> 1];
  if (variable.is_order) {
    const bool is_turned = (statement & 1U) != 0;
    const NodeId from = is_turned ? variable.second : variable.first;
    const NodeId to = is_turned ? variable.first : variable.second;
    if (!add_edge(from, to, statement)) return false;
  }
  return follow_requirements(negation(statement));
}

// Unit propagation with two watched literals, which are the first two of each clause. When a
// watched literal becomes false, a non-false literal replaces it. If there is none, the other
// watched literal must be true.
bool OrderSolver::follow_requirements(Statement untrue) {
  std::vector<std::uint32_t>& watching = watched_by_[untrue];
  std::size_t kept = 0;
  for (std::size_t i = 0; i < watching.size(); ++i) {
    ++steps_;
    const std::uint32_t id = watching[i];
    std::vector<Statement>& some = requirements_[id].some;
    if (some[0] == untrue) std::swap(some[0], some[1]);
    const auto other =
        holds(some[0]) ? some.end()
                       : std::find_if(some.begin() + 2, some.end(),
                                      [&](Statement statement) { return value(statement) >= 0; });
    if (!holds(some[0]) && other != some.end()) {
      std::swap(some[1], *other);
      watched_by_[some[1]].push_back(id);
      continue;
    }
    watching[kept++] = id;
    if (is_open(some[0])) decide(some[0], id);
    if (holds(some[0])) continue;
    broken_ = id;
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
  while (decided_.size() > decided) {
    variables_[decided_.back() >> 1].value = 0;
    decided_.pop_back();
  }
  while (edges_.size() > edges) {
    after_[edges_.back().first].pop_back();
    before_[edges_.back().second].pop_back();
    edges_.pop_back();
  }
  followed_ = decided;
  level_begins_.resize(level);
}

// Clause learning

// Resolves conflicts. Learns a clause with a single literal at the last decision level (the first
// unique implication point), backjumps, and propagates that literal. Returns false if the
// constraints are unsatisfiable.
bool OrderSolver::settle(bool is_consistent) {
  while (!is_consistent) {
    std::uint32_t last = 0;
    for (const Statement statement : requirements_[broken_].some) {
      last = std::max(last, variables_[statement >> 1].level);
    }
    if (last == 0) {
      is_contradictory_ = true;
      return false;
    }
    undo_to(last);
    Requirement learned = learn();
    const bool is_alone = learned.some.size() == 1;
    undo_to(is_alone ? 0 : variables_[learned.some[1] >> 1].level);
    const Statement follows = learned.some.front();
    const std::uint32_t id = keep(std::move(learned));
    if (!is_alone) watch(id);
    decide(follows, id);
    is_consistent = follow();
  }
  return true;
}

// Returns the learned clause with the asserting literal first, followed by the literal with the
// highest level.
OrderSolver::Requirement OrderSolver::learn() {
  Requirement learned;
  learned.some.push_back(0);
  std::vector<std::uint32_t> met;
  std::size_t open = 0;
  std::size_t next = decided_.size();
  std::uint32_t from = broken_;
  while (true) {
    learned.learned_from.push_back(from);
    for (const Statement statement : requirements_[from].some) {
      const std::uint32_t id = statement >> 1;
      if (is_met_[id] || variables_[id].level == 0 || holds(statement)) continue;
      is_met_[id] = true;
      met.push_back(id);
      variables_[id].level == level() ? void(++open) : learned.some.push_back(statement);
    }
    while (!is_met_[decided_[--next] >> 1]) {
    }
    if (--open == 0) break;
    from = variables_[decided_[next] >> 1].reason;
  }
  learned.some.front() = negation(decided_[next]);
  for (const std::uint32_t id : met) is_met_[id] = false;
  const auto level_of = [&](Statement statement) { return variables_[statement >> 1].level; };
  const auto latest =
      std::max_element(learned.some.begin() + 1, learned.some.end(),
                       [&](Statement a, Statement b) { return level_of(a) < level_of(b); });
  if (latest != learned.some.end()) std::swap(learned.some[1], *latest);
  return learned;
}

// Public methods

// Most known edges agree with the initial order. Only the others are inserted incrementally.
bool OrderSolver::begin() {
  const auto turned = std::stable_partition(known_.begin(), known_.end(), [&](const auto& edge) {
    return place_[edge.first] < place_[edge.second];
  });
  const std::span agreeing(known_.begin(), turned);
  known_after_ = {line_.size(), [&](const auto& add) {
                    for (const auto& edge : agreeing) add(edge.first, edge.second);
                  }};
  known_before_ = {line_.size(), [&](const auto& add) {
                     for (const auto& edge : agreeing) add(edge.second, edge.first);
                   }};
  bytes_ += 8 * (agreeing.size() + line_.size());
  for (auto edge = turned; edge != known_.end(); ++edge) {
    if (!settle(add_edge(edge->first, edge->second, kKnown))) return false;
  }
  known_ = {};
  return true;
}

bool OrderSolver::require(std::vector<Statement> some, std::vector<NodeId> known) {
  return !is_contradictory_ && add({std::move(some), {}, std::move(known)});
}

std::int64_t OrderSolver::detour(Statement statement) const {
  const Variable& variable = variables_[statement >> 1];
  const std::int64_t way = std::int64_t{place_[variable.first]} - place_[variable.second];
  return (statement & 1U) != 0 ? -way : way;
}

bool OrderSolver::add(Requirement requirement) {
  std::vector<Statement>& some = requirement.some;
  if (some.empty()) {
    broken_ = keep(std::move(requirement));
    return settle(false);
  }
  const auto rank = [&](Statement statement) {  // non-false literals first, then by level
    return value(statement) >= 0 ? level() + 1 + std::uint32_t(value(statement))
                                 : variables_[statement >> 1].level;
  };
  std::stable_sort(some.begin(), some.end(),
                   [&](Statement a, Statement b) { return rank(a) > rank(b); });
  const bool is_alone = some.size() == 1;
  const Statement first = some.front();
  const bool is_forced = is_open(first) && (is_alone || value(some[1]) < 0);
  const std::uint32_t id = keep(std::move(requirement));
  if (!is_alone) watch(id);
  if (value(first) < 0) {
    broken_ = id;
    return settle(false);
  }
  if (!is_forced) return true;
  if (is_alone) undo_to(0);
  decide(first, id);
  return settle(follow());
}

bool OrderSolver::suppose(Statement statement) {
  if (is_contradictory_ || !is_open(statement)) return !is_contradictory_;
  const Variable& variable = variables_[statement >> 1];
  const bool is_turned = (statement & 1U) != 0;
  const NodeId from = is_turned ? variable.second : variable.first;
  const NodeId to = is_turned ? variable.first : variable.second;
  if (variable.is_order && place_[from] > place_[to] && leads_to(to, from)) {
    return add(without_cycle(from, to, statement));
  }
  level_begins_.emplace_back(decided_.size(), edges_.size());
  decide(statement, kKnown);
  return settle(follow());
}

std::vector<NodeId> OrderSolver::core() const {
  std::vector<bool> is_met(requirements_.size());
  std::vector<NodeId> nodes;
  std::vector<std::uint32_t> open;
  const auto add = [&](std::uint32_t id) {
    if (id == kKnown || is_met[id]) return;
    is_met[id] = true;
    open.push_back(id);
  };
  if (is_contradictory_) add(broken_);
  while (!open.empty()) {
    const Requirement& requirement = requirements_[open.back()];
    open.pop_back();
    nodes.insert(nodes.end(), requirement.known.begin(), requirement.known.end());
    for (const std::uint32_t id : requirement.learned_from) add(id);
    for (const Statement statement : requirement.some) {
      const Variable& variable = variables_[statement >> 1];
      nodes.insert(nodes.end(), {variable.first, variable.second});
      if (variable.value != 0 && variable.level == 0) add(variable.reason);
    }
  }
  std::sort(nodes.begin(), nodes.end());
  nodes.erase(std::unique(nodes.begin(), nodes.end()), nodes.end());
  return nodes;
}

}  // namespace ordeal::checkers
