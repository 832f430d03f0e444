#pragma once

#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "checkers/linearizability/configuration_cache.hpp"
#include "checkers/linearizability/search.hpp"
#include "checkers/stop.hpp"

namespace ordeal::checkers {

// What a search has spent, and the configurations that it has seen.
class SearchBudget {
 public:
  // The sizes of a configuration's two sets, in words: see ConfigurationCache.
  SearchBudget(const SearchLimits& limits, std::size_t live_words, std::size_t used_words)
      : limits_(limits), cache_(live_words, used_words, limits.memory_max) {}

  std::uint64_t steps = 0;  // the search adds its steps here
  std::uint64_t bytes = 0;  // and says here how much memory it holds beside the cache

  // Remembers a configuration. Returns false if it is known to lead nowhere, or memory is full.
  bool is_new(std::uint32_t rank, std::uint32_t state, std::span<const std::uint64_t> live,
              std::span<const std::uint64_t> used) {
    using Visit = ConfigurationCache::Visit;
    const bool has_room = cache_.bytes() + bytes < limits_.memory_max;
    const Visit visit = has_room ? cache_.visit(rank, state, live, used) : Visit::kFull;
    if (visit == Visit::kFull) exhausted_ = BudgetKind::kMemory;
    return visit == Visit::kNew;
  }

  bool is_exhausted() {
    if (spent() > limits_.steps_max) exhausted_ = BudgetKind::kSteps;
    if (stop_.is_over()) exhausted_ = BudgetKind::kTime;
    return exhausted_ != BudgetKind::kNothing;
  }

  SearchOutcome outcome(bool is_valid) const {
    const Verdict other =
        exhausted_ == BudgetKind::kNothing ? Verdict::kInvalid : Verdict::kUnknown;
    return {.verdict = is_valid ? Verdict::kValid : other,
            .exhausted = exhausted_,
            .steps = spent(),
            .configurations = cache_.size()};
  }

 private:
  std::uint64_t spent() const { return steps + cache_.comparisons(); }

  SearchLimits limits_;
  ConfigurationCache cache_;
  StopPoll stop_;
  BudgetKind exhausted_ = BudgetKind::kNothing;
};

// Depth-first search with backtracking, for every search of an object. A Game has
//   settle()                    makes all moves that need no choice
//   is_done()                   whether all required operations have taken effect
//   add_choices(choices)        appends the possible next moves, the best first
//   add_other_choices(choices)  optional: appends more of them, once the first ones have failed
//   take(choice)                makes a move and settles; false if it leads nowhere
//   taken(), undo_to(n)         the number of moves; takes back all but the first n
//   is_new()                    see SearchBudget::is_new()
//   budget()                    its SearchBudget
//   tell(outcome)               fills in the order, and where the search was stuck
template <class Game>
SearchOutcome search_depth_first(Game game) {
  struct Frame {
    std::size_t taken = 0;
    std::size_t begin = 0;  // of its choices, which are the last ones
    std::size_t next = 0;
    bool has_all = false;
  };
  std::vector<typename Game::Choice> choices;
  std::vector<Frame> frames;
  const auto enter = [&] {
    if (game.is_done() || !game.is_new()) return;
    frames.push_back({game.taken(), choices.size(), choices.size()});
    game.add_choices(choices);
  };
  game.settle();
  enter();
  while (!game.is_done() && !frames.empty() && !game.budget().is_exhausted()) {
    Frame& frame = frames.back();
    game.undo_to(frame.taken);
    if (frame.next < choices.size()) {
      if (game.take(choices[frame.next++])) enter();
      continue;
    }
    if constexpr (requires { game.add_other_choices(choices); }) {
      if (!std::exchange(frame.has_all, true)) game.add_other_choices(choices);
      if (frame.next < choices.size()) continue;
    }
    choices.resize(frame.begin);
    frames.pop_back();
  }
  SearchOutcome outcome = game.budget().outcome(game.is_done());
  game.tell(outcome);
  return outcome;
}

}  // namespace ordeal::checkers
