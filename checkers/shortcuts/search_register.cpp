#include <algorithm>
#include <vector>

#include "checkers/linearizability/depth_first.hpp"
#include "checkers/shortcuts/linearized_operation.hpp"
#include "checkers/shortcuts/register_value_index.hpp"
#include "checkers/shortcuts/shortcuts.hpp"

namespace ordeal::checkers::shortcuts {
namespace {

class RegisterSearch {
 public:
  explicit RegisterSearch(const SearchTask& task)
      : frontier_(task),
        used_(frontier_.taken().size() + frontier_.used().size()),
        budget_(task.limits, frontier_.taken().size(), used_.size()),
        uses_(task, frontier_, budget_.steps) {}

  struct Choice {
    std::uint32_t entry = 0;
    std::uint32_t seen_by = 0;  // rank of the first observer
    bool is_unseen = false;     // an unobserved write, placed right before the latest write
  };

  SearchBudget& budget() { return budget_; }
  bool is_done() const { return frontier_.is_done(); }
  std::size_t taken() const { return taken_.size(); }

  // Linearizes every read-only operation that is legal in the current state.
  void make_forced_moves() {
    const std::uint32_t passes = frontier_.linearize_greedily([&](std::uint32_t rank) {
      if (!uses_[rank].changes() && uses_[rank].sees(now_.held)) move({rank, rank, false});
    });
    budget_.steps += passes * (1 + frontier_.slot_count() / 8);
    deepest_ = std::max(deepest_, frontier_.rank());
  }

  bool take(const Choice& choice) {
    const std::uint32_t missed = choice.is_unseen ? uses_[choice.entry].made : now_.held;
    move(choice);
    make_forced_moves();
    const std::uint32_t hopeless = is_done() ? kNoOperationId : hopeless_observer(missed);
    if (hopeless != kNoOperationId) deepest_ = std::max(deepest_, hopeless);
    return hopeless == kNoOperationId;
  }

  void undo_to(std::size_t count) {
    for (; taken_.size() > count; taken_.pop_back()) {
      frontier_.undo(taken_.back().choice.entry);
      now_ = taken_.back().before;
    }
  }

  // Appends the current choices, sorted by completion. For a given write, the choice that hides it
  // and keeps the current value comes first.
  void add_choices(std::vector<Choice>& choices) {
    const auto begin = std::ssize(choices);
    budget_.steps += frontier_.slot_count();
    frontier_.for_each_candidate([&](std::uint32_t rank) { consider(rank, choices); });
    frontier_.for_each_optional([&](std::uint32_t entry) { consider(entry, choices); });
    const std::span<Choice> found(choices.begin() + begin, choices.end());
    if (const Choice* forced = forced_among(found)) {
      found.front() = *forced;
      return choices.resize(choices.size() - found.size() + 1);
    }
    std::ranges::sort(found, {},
                      [](const Choice& choice) { return keyed(choice.entry, !choice.is_unseen); });
  }

  // Returns true unless a visited configuration dominates this one. A configuration is worse if
  // more pending writes can no longer be hidden, or more optional operations have been used.
  bool is_new() {
    std::ranges::fill(used_, 0);
    for (std::uint32_t slot = 0; slot < frontier_.slot_count(); ++slot) {
      const std::uint32_t rank = frontier_.candidate_in(slot);
      if (rank == kNoOperationId || !uses_[rank].writes() || is_replaceable(rank)) continue;
      used_[slot / 64] |= std::uint64_t{1} << (slot % 64);
    }
    std::ranges::copy(frontier_.used(), used_.begin() + std::ssize(frontier_.taken()));
    budget_.bytes = taken_.size() * sizeof(Taken);
    return budget_.is_new(frontier_.rank(), 2 * now_.held + now_.is_owed, frontier_.taken(), used_);
  }

  void fill_outcome(SearchOutcome& outcome) const {
    if (!is_done()) return void(outcome.stuck_at = frontier_[deepest_].id);
    std::vector<LinearizedOperation> placed;
    std::uint32_t latest_write = 0;
    for (std::uint32_t at = 0; at < taken_.size(); ++at) {
      const Choice& choice = taken_[at].choice;
      if (!choice.is_unseen && uses_[choice.entry].writes()) latest_write = at;
      placed.push_back({choice.is_unseen ? latest_write : at,
                        choice.is_unseen ? at : kNoOperationId, frontier_[choice.entry].id});
    }
    outcome.order = in_order(std::move(placed));
  }

 private:
  struct State {
    std::uint32_t held = 0;
    EventNumber written_at = 0;  // the latest write took effect right before this event
    bool is_owed = false;        // the value was written for an observer that is still pending
  };

  struct Taken {
    Choice choice;
    State before;
  };

  // Returns true if the write can be linearized right before the latest write, which hides it.
  bool is_replaceable(std::uint32_t rank) const {
    return frontier_[rank].invoked < now_.written_at;
  }

  // Returns true if the operation can be linearized without replacing the current value.
  bool has_time(std::uint32_t rank) const {
    if (uses_[rank].writes()) return is_replaceable(rank);
    return !uses_[rank].changes() && uses_[rank].sees(now_.held);
  }

  void move(const Choice& choice) {
    taken_.push_back({choice, now_});
    const RegisterValueIndex::Entry& entry = uses_[choice.entry];
    if (!choice.is_unseen) {
      const bool must_come = choice.entry == frontier_.rank() && !is_replaceable(choice.entry);
      if (entry.writes()) now_.written_at = frontier_[frontier_.rank()].completed;
      now_.is_owed = entry.writes() ? !must_come : !frontier_[choice.entry].is_required();
      if (entry.changes()) now_.held = entry.made;
    }
    frontier_.take(choice.entry);
  }

  // Returns a remaining operation that can no longer be linearized, or `kNoOperationId`. Such an
  // operation observes either a value that can never be written again, or the current value after
  // it must have been replaced. `missed` is the value that was just replaced or hidden.
  std::uint32_t hopeless_observer(std::uint32_t missed) {
    const auto is_last_chance = [&](std::uint32_t value, std::uint32_t observer) {
      return observer != kNoOperationId &&
             !uses_.may_be_rewritten(value, frontier_[observer].completed);
    };
    if (missed != now_.held) {
      const std::uint32_t next = uses_.next_observer(missed, frontier_.rank());
      if (is_last_chance(missed, next)) return next;
    }
    EventNumber held_until = 0;
    std::uint32_t last = 0;
    for (std::uint32_t next = uses_.next_observer(now_.held, frontier_.rank());
         is_last_chance(now_.held, next); next = uses_.next_observer(now_.held, next + 1)) {
      held_until = std::max(held_until, frontier_[next].invoked);
      last = next;
    }
    for (std::uint32_t rank = frontier_.rank(); frontier_[rank].completed < held_until; ++rank) {
      ++budget_.steps;
      if (!has_time(rank) && !frontier_.is_linearized(rank)) return last;
    }
    return kNoOperationId;
  }

  void consider(std::uint32_t entry, std::vector<Choice>& choices) {
    const RegisterValueIndex::Entry& change = uses_[entry];
    if (!change.changes() || (!change.writes() && change.seen != now_.held)) return;
    const bool is_at_rank = entry == frontier_.rank();
    if (change.writes() && is_at_rank && is_replaceable(entry))
      choices.push_back({entry, entry, true});
    if (change.writes() && now_.is_owed) return;
    bool has_twin = false;  // an identical operation completes earlier, so it goes first
    std::uint32_t seen_by = kNoOperationId;
    frontier_.for_each_candidate([&](std::uint32_t rank) {
      has_twin |= rank < entry && uses_[rank] == change;
      if (rank < seen_by && uses_[rank].sees(change.made)) seen_by = rank;
    });
    if (has_twin) return;
    budget_.steps += frontier_.slot_count() / 8;
    bool is_useful = seen_by != kNoOperationId ||
                     (change.writes() ? is_at_rank : frontier_[entry].is_required());
    if (!is_useful) {  // an indeterminate cas may still observe the value
      frontier_.for_each_optional(
          [&](std::uint32_t cas) { is_useful |= uses_[cas].sees(change.made); });
    }
    if (is_useful) choices.push_back({entry, seen_by, false});
  }

  // Returns the only choice that needs to be tried, or null. That choice is a write whose observers
  // can all read it now. No pending operation reads the current value, which must be replaced
  // before further observers are invoked.
  const Choice* forced_among(std::span<const Choice> choices) const {
    const auto writes = [&](const Choice& choice) { return uses_[choice.entry].writes(); };
    if (uses_.has_failed_cas() || has_time(frontier_.rank())) return nullptr;
    if (!std::ranges::all_of(choices, writes)) return nullptr;
    for (const Choice& choice : choices) {
      if (uses_.is_seen_by_all_now(choice.entry, choice.seen_by)) return &choice;
    }
    return nullptr;
  }

  Frontier frontier_;
  std::vector<std::uint64_t> used_;
  SearchBudget budget_;
  RegisterValueIndex uses_;
  State now_;
  std::vector<Taken> taken_;
  std::uint32_t deepest_ = 0;  // highest rank reached or found impossible to linearize
};

}  // namespace

SearchOutcome search_register(const SearchTask& task) {
  return search_depth_first(RegisterSearch(task));
}

}  // namespace ordeal::checkers::shortcuts
