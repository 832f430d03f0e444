#include "checkers/linearizability/search.hpp"

#include <algorithm>
#include <cstring>
#include <memory>
#include <utility>

#include "checkers/linearizability/depth_first.hpp"
#include "checkers/linearizability/frontier.hpp"
#include "checkers/linearizability/model_spec.hpp"

namespace ordeal::checkers {
namespace {

std::unique_ptr<ModelStates> states_for(const SearchTask& task) {
  const auto fewer = task.model.extras.merged_states;
  return fewer != nullptr ? fewer(task) : task.model.states(task.semantics);
}

// The linearizability search. A choice is a Frontier entry.
class RealTimeSearch {
 public:
  using Choice = std::uint32_t;

  explicit RealTimeSearch(const SearchTask& task)
      : operations_(task.operations),
        states_(states_for(task)),
        frontier_(task),
        budget_(task.limits, frontier_.taken().size(), frontier_.used().size()) {
    for (std::uint32_t rank = 0; rank < frontier_.required_count(); ++rank) {
      is_read_only_.push_back(task.model.read_only(operation(rank), task.semantics));
    }
    if (task.size() > 0) states_->start(task.operation(0).key);
    state_ = states_->store();
  }

  bool is_done() const { return frontier_.is_done(); }
  std::size_t taken() const { return taken_.size(); }
  SearchBudget& budget() { return budget_.steps = states_->steps(), budget_; }

  void make_forced_moves() {
    frontier_.linearize_greedily([&](std::uint32_t rank) {
      if (is_read_only_[rank] && allows(rank)) move(rank);
    });
    deepest_ = std::max(deepest_, frontier_.rank());
    if (taken_.size() > longest_.size() && taken_.size() <= kLongestKept) longest_ = taken_;
  }

  void add_choices(std::vector<Choice>& choices) const {
    if (!is_read_only_[frontier_.rank()]) choices.push_back(frontier_.rank());
  }

  // Appends the other legal entries, starting with those that make the earliest-completing
  // operation legal.
  void add_other_choices(std::vector<Choice>& choices) {
    others_.clear();
    const auto consider = [&](std::uint32_t entry) {
      if (!allows(entry)) return;
      const bool enables = states_->step(operation(frontier_.rank()));
      others_.push_back(keyed(!enables, entry));
    };
    frontier_.for_each_candidate([&](std::uint32_t rank) {
      if (rank != frontier_.rank() && !is_read_only_[rank]) consider(rank);
    });
    frontier_.for_each_optional(consider);
    std::ranges::sort(others_);
    for (const std::uint64_t other : others_) choices.push_back(item_of(other));
  }

  bool take(Choice entry) {
    if (!allows(entry)) return false;
    move(entry);
    state_ = states_->store();
    make_forced_moves();
    return true;
  }

  void undo_to(std::size_t count) {
    for (; taken_.size() > count; taken_.pop_back()) {
      frontier_.undo(taken_.back().entry);
      state_ = taken_.back().state_before;
    }
  }

  bool is_new() {
    budget_.bytes = states_->bytes() + taken_.size() * sizeof(Taken);
    return budget_.is_new(frontier_.rank(), state_, frontier_.taken(), frontier_.used());
  }

  void fill_outcome(SearchOutcome& outcome) const {
    for (const Taken& taken : is_done() ? taken_ : longest_) {
      outcome.order.push_back(frontier_[taken.entry].id);
    }
    if (!is_done()) outcome.stuck_at = frontier_[deepest_].id;
  }

 private:
  // The longest prefix is displayed only for small witnesses. Copying a long one at every step
  // would take quadratic time.
  static constexpr std::size_t kLongestKept = 64;

  struct Taken {
    std::uint32_t entry = 0;
    std::uint32_t state_before = 0;
  };

  const Operation& operation(std::uint32_t entry) const { return operations_[frontier_[entry].id]; }

  bool allows(std::uint32_t entry) {
    states_->load(state_);
    return states_->step(operation(entry));
  }

  void move(std::uint32_t entry) {
    taken_.push_back({entry, state_});
    frontier_.take(entry);
  }

  std::span<const Operation> operations_;
  std::unique_ptr<ModelStates> states_;
  Frontier frontier_;
  SearchBudget budget_;
  std::vector<bool> is_read_only_;  // by rank
  std::uint32_t state_ = 0;
  std::vector<Taken> taken_;
  std::vector<Taken> longest_;
  std::uint32_t deepest_ = 0;          // highest rank reached
  std::vector<std::uint64_t> others_;  // scratch buffer for add_other_choices()
};

// The sequential consistency search. In each move a process executes its next operation, or skips
// it if it is optional. A choice packs a priority with the process number. Required operations come
// first, in completion order, followed by optional ones, where executing precedes skipping.
class ProcessOrderSearch {
 public:
  using Choice = std::uint64_t;

  explicit ProcessOrderSearch(const SearchTask& task)
      : operations_(task.operations),
        states_(states_for(task)),
        words_(lay_out(task)),
        budget_(task.limits, words_.size(), 0) {}

  bool is_done() const { return required_left_ == 0; }
  std::size_t taken() const { return taken_.size(); }
  SearchBudget& budget() { return budget_.steps = looks_ + states_->steps(), budget_; }

  void make_forced_moves() {
    for (std::uint32_t process = 0; process < processes_.size(); ++process) {
      while (head(process) != nullptr && head(process)->is_read_only && move(process, true)) {
      }
    }
  }

  void add_choices(std::vector<Choice>& choices) {
    choices.push_back(*std::ranges::min_element(all_choices()));
  }

  void add_other_choices(std::vector<Choice>& choices) {
    std::ranges::sort(all_choices());
    choices.insert(choices.end(), choices_.begin() + 1, choices_.end());
  }

  bool take(Choice choice) {
    const auto process = item_of(choice);
    looks_ += 1 + processes_.size() / kProcessesOfStep;
    if (!move(process, choice == choice_of(process))) return false;
    make_forced_moves();
    return true;
  }

  void undo_to(std::size_t count) {
    if (taken_.size() > longest_.size()) longest_ = taken_;
    for (; taken_.size() > count; taken_.pop_back()) {
      const Entry& entry = *taken_.back().entry;
      --next_[entry.process];
      held_[entry.object] = taken_.back().held_before;
      required_left_ += entry.participant.is_required();
    }
  }

  bool is_new() {
    auto* const bytes = reinterpret_cast<char*>(words_.data());
    std::memcpy(bytes, next_.data(), next_.size() * sizeof(next_[0]));
    std::memcpy(bytes + next_.size() * sizeof(next_[0]), held_.data(),
                held_.size() * sizeof(held_[0]));
    ++looks_;
    budget_.bytes = states_->bytes();
    return budget_.is_new(0, 0, words_, {});
  }

  void fill_outcome(SearchOutcome& outcome) const {
    for (const Taken& taken : taken_.size() > longest_.size() || is_done() ? taken_ : longest_) {
      if (taken.has_effect) outcome.order.push_back(taken.entry->participant.id);
    }
  }

 private:
  static constexpr std::uint64_t kProcessesOfStep = 4;  // approximate processes scanned per step

  struct Entry {
    Participant participant;
    std::uint32_t process = 0;  // process and object ids follow first appearance
    std::uint32_t object = 0;
    bool is_read_only = false;
  };

  struct Taken {
    const Entry* entry = nullptr;
    std::uint32_t held_before = 0;
    bool has_effect = false;
  };

  // Groups the operations by process. Returns the size of a configuration in 64-bit words.
  std::size_t lay_out(const SearchTask& task) {
    ValueIndex processes;
    ValueIndex objects;
    for (const Participant& participant : task.participants) {
      const Operation& operation = operations_[participant.id];
      const Entry entry{
          participant,
          processes.id_of(Value::integer(static_cast<std::int64_t>(operation.process))),
          objects.id_of(Value::integer(static_cast<std::int64_t>(operation.key))),
          task.model.read_only(operation, task.semantics)};
      processes_.resize(processes.size());
      processes_[entry.process].push_back(entry);
      required_left_ += participant.is_required();
      if (entry.object < held_.size()) continue;
      states_->start(operation.key);
      held_.push_back(states_->store());
    }
    next_.resize(processes_.size());
    return (next_.size() + held_.size() + 1) / 2;
  }

  const Entry* head(std::uint32_t process) const {
    const std::vector<Entry>& entries = processes_[process];
    return next_[process] == entries.size() ? nullptr : &entries[next_[process]];
  }

  // Returns the choice in which `process` executes its next operation.
  Choice choice_of(std::uint32_t process) const {
    const Participant& next = head(process)->participant;
    const EventNumber rank = next.is_required() ? next.completed : kNever / 2 + 2 * next.invoked;
    return keyed(rank, process);
  }

  std::vector<Choice>& all_choices() {
    choices_.clear();
    looks_ += processes_.size() / kProcessesOfStep;
    for (std::uint32_t process = 0; process < processes_.size(); ++process) {
      const Entry* entry = head(process);
      if (entry == nullptr) continue;
      choices_.push_back(choice_of(process));
      // The last operation of a process blocks nothing, so it never needs to be skipped.
      if (entry->participant.is_required() || entry == &processes_[process].back()) continue;
      choices_.push_back(choice_of(process) + keyed(1, 0));
    }
    return choices_;
  }

  bool move(std::uint32_t process, bool has_effect) {
    const Entry& entry = *head(process);
    std::uint32_t& held = held_[entry.object];
    states_->load(held);
    if (has_effect && !states_->step(operations_[entry.participant.id])) return false;
    taken_.push_back({&entry, held, has_effect});
    if (has_effect && !entry.is_read_only) held = states_->store();
    ++next_[process];
    required_left_ -= entry.participant.is_required();
    return true;
  }

  std::span<const Operation> operations_;
  std::unique_ptr<ModelStates> states_;
  std::vector<std::vector<Entry>> processes_;  // each process's operations, in order
  std::vector<std::uint32_t> next_;            // per process: index of its next entry
  std::vector<std::uint32_t> held_;            // per object: state id
  std::uint64_t required_left_ = 0;
  std::vector<std::uint64_t> words_;  // next_ and held_, packed for the cache
  SearchBudget budget_;
  std::uint64_t looks_ = 0;  // steps in addition to the model's
  std::vector<Taken> taken_;
  std::vector<Taken> longest_;
  std::vector<Choice> choices_;  // scratch buffer for all_choices()
};

}  // namespace

std::vector<std::uint32_t> SearchTask::by_completion() const {
  std::vector<std::uint64_t> keys;
  for (std::uint32_t at = 0; at < size(); ++at) {
    if (participants[at].is_required()) keys.push_back(keyed(participants[at].completed, at));
  }
  std::ranges::sort(keys);
  return {keys.begin(), keys.end()};
}

SearchOutcome refuted_by(std::vector<OperationId> suspects) {
  std::ranges::sort(suspects);
  suspects.erase(std::unique(suspects.begin(), suspects.end()), suspects.end());
  return {.verdict = Verdict::invalid, .suspects = std::move(suspects)};
}

SearchOutcome search_in_real_time(const SearchTask& task) {
  return search_depth_first(RealTimeSearch(task));
}

SearchOutcome search_in_process_order(const SearchTask& task) {
  return search_depth_first(ProcessOrderSearch(task));
}

}  // namespace ordeal::checkers
