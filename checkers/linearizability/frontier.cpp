#include "checkers/linearizability/frontier.hpp"

#include <algorithm>

#include "checkers/linearizability/model_spec.hpp"

namespace ordeal::checkers {
namespace {

void flip(std::vector<std::uint64_t>& bits, std::uint32_t at) {
  bits[at / 64] ^= std::uint64_t{1} << (at % 64);
}

}  // namespace

Frontier::Frontier(const SearchTask& task) {
  by_invocation_.resize(task.size(), kNoOperationId);
  for (const std::uint32_t position : task.by_completion()) {
    entries_.push_back(task.participants[position]);
    by_invocation_[position] = required_count_++;
  }
  std::erase(by_invocation_, kNoOperationId);
  for (const Participant& participant : task.participants) {
    if (!participant.is_required()) entries_.push_back(participant);
  }
  assign_slots();
  link_identical_operations(task);
  taken_.resize((slot_rank_.size() + 63) / 64);
  used_.resize((previous_identical_.size() + 63) / 64);
  update_slots(true);
}

// Assigns slots to the required operations so that overlapping operations never share one.
void Frontier::assign_slots() {
  slots_.resize(required_count_);
  std::vector<std::uint32_t> free_slots;
  std::uint32_t next = 0;
  for (std::uint32_t rank = 0; rank < required_count_; ++rank) {
    first_admitted_.push_back(next);
    for (; next < required_count_; ++next) {
      if (entries_[by_invocation_[next]].invoked > entries_[rank].completed) break;
      if (free_slots.empty()) {
        free_slots.push_back(slot_count());
        slot_rank_.push_back(kNoOperationId);
      }
      slots_[by_invocation_[next]] = free_slots.back();
      free_slots.pop_back();
    }
    free_slots.push_back(slots_[rank]);
  }
  first_admitted_.resize(required_count_ + 2, next);
}

void Frontier::link_identical_operations(const SearchTask& task) {
  const bool is_anonymous = task.model.is_anonymous(task.semantics);
  InternIndex requests;
  // indexed by the first of the identical operations
  std::vector<std::uint32_t> latest(size() - required_count_, kNoOperationId);
  const auto optional = [&](std::uint32_t at) -> const Operation& {
    return task.operations[entries_[required_count_ + at].id];
  };
  for (std::uint32_t at = 0; at < latest.size(); ++at) {
    const Operation& a = optional(at);
    const std::uint64_t asker = is_anonymous ? 0 : static_cast<std::uint64_t>(a.process);
    const std::uint64_t hash = mix64(a.input.hash() ^ mix64(a.expected.hash() ^ asker));
    const std::uint32_t first = requests.find_or_insert(hash, at, [&](std::uint32_t other) {
      const Operation& b = optional(other);
      return a.function == b.function && a.input == b.input && a.expected == b.expected &&
             (is_anonymous || a.process == b.process);
    });
    previous_identical_.push_back(latest[first]);
    latest[first] = at;
  }
}

// Fills or clears the slots of the operations invoked between the previous completion and the
// completion of rank_.
void Frontier::update_slots(bool fill) {
  for (std::uint32_t at = first_admitted_[rank_]; at < first_admitted_[rank_ + 1]; ++at) {
    slot_rank_[slots_[by_invocation_[at]]] = fill ? by_invocation_[at] : kNoOperationId;
  }
}

void Frontier::take(std::uint32_t entry) {
  if (entry >= required_count_) return flip(used_, entry - required_count_);
  flip(taken_, slots_[entry]);
  while (!is_done() && test(taken_, slots_[rank_])) {
    flip(taken_, slots_[rank_]);
    slot_rank_[slots_[rank_++]] = kNoOperationId;
    update_slots(true);
  }
}

// If `entry` is below the current rank, it was the current rank when it was taken, and the ranks
// that it skipped over had been taken earlier.
void Frontier::undo(std::uint32_t entry) {
  if (entry >= required_count_) return flip(used_, entry - required_count_);
  while (rank_ > entry) {
    update_slots(false);
    --rank_;
    slot_rank_[slots_[rank_]] = rank_;
    flip(taken_, slots_[rank_]);
  }
  flip(taken_, slots_[entry]);
}

}  // namespace ordeal::checkers
