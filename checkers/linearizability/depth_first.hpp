#pragma once

#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "checkers/core/stop.hpp"
#include "checkers/linearizability/configuration_cache.hpp"
#include "checkers/linearizability/search.hpp"

namespace ordeal::checkers {

/// Tracks the resources that a search has used and the configurations that it has visited.
class SearchBudget {
 public:
  /// `live_words` and `used_words` are the sizes of a configuration's two bit sets in 64-bit words;
  /// see ConfigurationCache.
  SearchBudget(const SearchLimits& limits, std::size_t live_words, std::size_t used_words)
      : limits_(limits), cache_(live_words, used_words, limits.memory_max) {}

  std::uint64_t steps = 0;  ///< updated by the search
  std::uint64_t bytes = 0;  ///< memory used outside the cache; updated by the search

  /// Records a configuration. Returns false if it is a known dead end or the memory limit is
  /// reached.
  bool is_new(std::uint32_t rank, std::uint32_t state, std::span<const std::uint64_t> live,
              std::span<const std::uint64_t> used) {
    using Visit = ConfigurationCache::Visit;
    const bool has_capacity = cache_.bytes() + bytes < limits_.memory_max;
    const Visit visit = has_capacity ? cache_.visit(rank, state, live, used) : Visit::full;
    if (visit == Visit::full) exhausted_ = BudgetKind::memory;
    return visit == Visit::inserted;
  }

  /// Returns true once the step, memory or time budget has run out.
  bool is_exhausted() {
    if (spent() > limits_.steps_max) exhausted_ = BudgetKind::steps;
    if (stop_.is_over()) exhausted_ = BudgetKind::time;
    return exhausted_ != BudgetKind::not_exhausted;
  }

  /// Returns the outcome of the search. A search that found no order is invalid, or unknown if a
  /// budget ran out.
  SearchOutcome outcome(bool is_valid) const {
    const Verdict other =
        exhausted_ == BudgetKind::not_exhausted ? Verdict::invalid : Verdict::unknown;
    return {.verdict = is_valid ? Verdict::valid : other,
            .exhausted = exhausted_,
            .steps = spent(),
            .configurations = cache_.size()};
  }

 private:
  std::uint64_t spent() const { return steps + cache_.comparisons(); }

  SearchLimits limits_;
  ConfigurationCache cache_;
  StopPoll stop_;
  BudgetKind exhausted_ = BudgetKind::not_exhausted;
};

/// Backtracking depth-first search, shared by all searches over object models. `SearchState`
/// provides:
///   make_forced_moves()         makes all moves that require no choice
///   is_done()                   true if all required operations are linearized
///   add_choices(choices)        appends the candidate moves, most promising first
///   add_other_choices(choices)  optional; appends more moves after the first ones fail
///   take(choice)                makes a move and then the forced moves; false on a dead end
///   taken(), undo_to(n)         the number of moves; undoes all but the first n
///   is_new()                    see SearchBudget::is_new()
///   budget()                    returns its SearchBudget
///   fill_outcome(outcome)       fills in the order and where the search got stuck
template <class SearchState>
SearchOutcome search_depth_first(SearchState search_state) {
  struct Frame {
    std::size_t taken = 0;
    std::size_t begin = 0;  // start of this frame's choices, which are last in `choices`
    std::size_t next = 0;
    bool has_all = false;
  };
  std::vector<typename SearchState::Choice> choices;
  std::vector<Frame> frames;
  const auto enter = [&] {
    if (search_state.is_done() || !search_state.is_new()) return;
    frames.push_back({search_state.taken(), choices.size(), choices.size()});
    search_state.add_choices(choices);
  };
  search_state.make_forced_moves();
  enter();
  while (!search_state.is_done() && !frames.empty() && !search_state.budget().is_exhausted()) {
    Frame& frame = frames.back();
    search_state.undo_to(frame.taken);
    if (frame.next < choices.size()) {
      if (search_state.take(choices[frame.next++])) enter();
      continue;
    }
    if constexpr (requires { search_state.add_other_choices(choices); }) {
      if (!std::exchange(frame.has_all, true)) search_state.add_other_choices(choices);
      if (frame.next < choices.size()) continue;
    }
    choices.resize(frame.begin);
    frames.pop_back();
  }
  SearchOutcome outcome = search_state.budget().outcome(search_state.is_done());
  search_state.fill_outcome(outcome);
  return outcome;
}

}  // namespace ordeal::checkers
