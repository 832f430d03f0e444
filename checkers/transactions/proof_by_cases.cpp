#include "checkers/transactions/proof_by_cases.hpp"

#include <algorithm>
#include <optional>
#include <set>

#include "checkers/core/stop.hpp"
#include "checkers/graphs/components.hpp"
#include "checkers/graphs/incremental_closure.hpp"

namespace ordeal::checkers {
namespace {

// Orders pairs of writers one at a time in the graph of `split_read_write_nodes()`. If one order of
// a pair closes a cycle, the other order is forced; if neither does, the search branches on both.
class CaseSearch {
 public:
  CaseSearch(const TransactionFacts& facts, const Subgraph& split, TimestampRule timestamp_rule,
             std::uint64_t steps_max)
      : facts_(facts),
        split_(split),
        timestamp_rule_(timestamp_rule),
        closure_(split.graph),
        readers_(facts.table.size(),
                 [&](const auto& add) {
                   for (const ExternalRead& read : facts.reads.all()) {
                     if (!facts.has_lists() && read.version != kNone)
                       add(facts.source_of(read), read);
                   }
                 }),
        steps_left_(steps_max) {
    for (std::uint32_t key = 0; key < facts.table.key_count(); ++key) {
      const auto writers = facts.has_lists() ? facts.unobserved[key] : facts.writers[key];
      for (std::size_t i = 0; i < writers.size(); ++i) {
        for (const TxnId later : writers.subspan(i + 1)) open_.emplace(writers[i], later);
      }
    }
  }

  std::vector<CertifiedCase> run() {
    auto proof = refute();
    return proof ? std::move(proof->cases) : std::vector<CertifiedCase>();
  }

 private:
  using Pair = std::pair<TxnId, TxnId>;  // two writers of a key, in the assumed order
  struct Proof {
    std::vector<CertifiedCase> cases;
    std::set<Pair> assumption;
  };
  // An ordered pair. `otherwise` is the step with which the opposite order closes a cycle, or
  // nullopt if the order is a guess.
  struct Taken {
    Pair pair;
    std::optional<PathStep> otherwise;
  };

  static Pair turned(Pair pair) { return {pair.second, pair.first}; }

  // Returns the edges implied if `pair.second` overwrites `pair.first`: the ww edge, and rw edges
  // from the readers of the first to the second.
  std::vector<PathStep> steps_of(Pair pair) const {
    std::vector<PathStep> steps = {{pair.first, pair.second, EdgeKind::ww}};
    for (const ExternalRead& read : readers_[pair.first]) {
      if (read.txn == pair.second || facts_.final_write(pair.second, read.key) == kNone) continue;
      steps.push_back({read.txn, pair.second, EdgeKind::rw});
    }
    return steps;
  }

  // Returns the endpoints of a path that would form a forbidden cycle with `step`.
  std::pair<NodeId, NodeId> way_back(const PathStep& step) const {
    std::pair<NodeId, NodeId> ends;
    split_edge(step.from, OutEdge(step.to, step.kind), timestamp_rule_, [&](const Edge& edge) {
      ends = {edge.out_edge.to(), edge.from};
    });
    if (timestamp_rule_ == TimestampRule::parallel) ends.first = 2 * step.to;
    return ends;
  }

  std::optional<PathStep> closing_step(Pair pair) {
    steps_left_ -= std::min<std::uint64_t>(steps_left_, 1 + readers_[pair.first].size());
    for (const PathStep& step : steps_of(pair)) {
      const auto [from, to] = way_back(step);
      if (closure_.reaches(from, to)) return step;
    }
    return std::nullopt;
  }

  // Returns a one-case proof: the cycle that `pair` closes with the currently ordered pairs.
  Proof contradiction(Pair pair, const PathStep& step) const {
    Proof proof{{}, {pair}};
    const auto [from, to] = way_back(step);
    std::vector<PathStep> cycle = {{to, from, step.kind}};
    // The closure still contains edges of pairs that were undone, so exclude those.
    const auto end = static_cast<std::uint32_t>(taken_.size()) + 1;
    for (const auto& [edge, assumption] : closure_.find_path(from, to, end)) {
      if (assumption > 0) proof.assumption.insert(taken_[assumption - 1].pair);
      cycle.push_back(edge);
    }
    proof.cases = {{0, 0, to_dependency_steps(cycle, split_.original, facts_.table.size())}};
    return proof;
  }

  // Combines the refutations of both orders of `pair`. If one of them does not depend on the pair,
  // it suffices alone.
  static Proof of_both(Pair pair, Proof proof, Proof other) {
    if (proof.assumption.erase(pair) == 0) return proof;
    if (other.assumption.erase(turned(pair)) == 0) return other;
    proof.cases.insert(proof.cases.begin(), {pair.first, pair.second, {}});
    proof.cases.insert(proof.cases.end(), other.cases.begin(), other.cases.end());
    proof.assumption.merge(other.assumption);
    return proof;
  }

  // Returns a proof that the open pairs cannot be ordered, leaving them open. Returns nullopt if
  // they can be ordered or the budget runs out.
  std::optional<Proof> refute() {
    const std::size_t checkpoint = taken_.size();
    for (std::size_t before = open_.size() + 1; open_.size() < before;) {
      before = open_.size();
      for (const Pair& pair : std::vector(open_.begin(), open_.end())) {
        if (steps_left_ == 0 || stop_.is_over()) return std::nullopt;
        const auto if_so = closing_step(pair);
        const auto if_turned = closing_step(turned(pair));
        if (if_so && if_turned) {
          return undo(checkpoint, of_both(pair, contradiction(pair, *if_so),
                                          contradiction(turned(pair), *if_turned)));
        }
        if (if_so) take({turned(pair), if_so});
        if (if_turned) take({pair, if_turned});
      }
    }
    if (open_.empty()) return std::nullopt;
    // Branch on the pair with the most readers, whose order has the most consequences.
    const Pair pair = *std::ranges::max_element(open_, {}, [&](const Pair& each) {
      return readers_[each.first].size() + readers_[each.second].size();
    });
    auto proof = refute_guess(pair);
    if (proof && proof->assumption.contains(pair)) {
      auto other = refute_guess(turned(pair));
      proof = other ? std::optional(of_both(pair, std::move(*proof), std::move(*other))) : other;
    }
    return proof ? std::optional(undo(checkpoint, std::move(*proof))) : proof;
  }

  std::optional<Proof> refute_guess(Pair pair) {
    const IncrementalClosure before = closure_;
    take({pair, std::nullopt});
    auto proof = refute();
    if (!proof) return proof;
    take_back_last();
    closure_ = before;
    return proof;
  }

  void take(const Taken& taken) {
    open_.erase(std::minmax(taken.pair.first, taken.pair.second));
    taken_.push_back(taken);
    for (const PathStep& step : steps_of(taken.pair)) {
      split_edge(step.from, OutEdge(step.to, step.kind), timestamp_rule_, [&](const Edge& edge) {
        closure_.add(edge.from, edge.out_edge, static_cast<std::uint32_t>(taken_.size()));
      });
    }
  }

  Taken take_back_last() {
    const Taken taken = taken_.back();
    taken_.pop_back();
    open_.insert(std::minmax(taken.pair.first, taken.pair.second));
    return taken;
  }

  // Reopens the pairs ordered since `checkpoint`. For each pair on which `proof` depends, adds the
  // cycle that excluded the opposite order.
  Proof undo(std::size_t checkpoint, Proof proof) {
    while (taken_.size() > checkpoint) {
      const auto [pair, otherwise] = take_back_last();
      if (!proof.assumption.contains(pair)) continue;
      proof = of_both(turned(pair), contradiction(turned(pair), *otherwise), std::move(proof));
    }
    return proof;
  }

  const TransactionFacts& facts_;
  const Subgraph& split_;
  TimestampRule timestamp_rule_;
  IncrementalClosure closure_;      // dependencies plus the edges of ordered pairs
  FlatRows<ExternalRead> readers_;  // by register writer: the reads that observed it
  std::set<Pair> open_;             // unordered pairs, smaller id first
  std::vector<Taken> taken_;
  std::uint64_t steps_left_;
  StopPoll stop_;
};

}  // namespace

std::vector<CertifiedCase> prove_by_cases(const TransactionFacts& facts,
                                          const Subgraph& dependencies, const OrderRule& rule,
                                          const CheckOptions& options) {
  const Subgraph split = split_read_write_nodes(dependencies, rule);
  const std::uint64_t nodes = split.graph.size();
  if (!topological_order(split.graph) || nodes * nodes / 8 > options.memory_max) return {};
  return CaseSearch(facts, split, rule.timestamp_rule, options.steps_max).run();
}

}  // namespace ordeal::checkers
