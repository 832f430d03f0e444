#include <algorithm>
#include <vector>

#include "checkers/linearizability/depth_first.hpp"
#include "checkers/linearizability/frontier.hpp"
#include "checkers/models/container.hpp"
#include "checkers/shortcuts/linearized_operation.hpp"
#include "checkers/shortcuts/shortcuts.hpp"

namespace ordeal::checkers::shortcuts {
namespace {

// The search frontier for one end of a queue: either its puts or its takes.
class Side : public Frontier {
 public:
  // Value id of a take that found the queue empty.
  static constexpr std::uint32_t kNothing = kNoOperationId - 1;
  static constexpr std::uint32_t kAnything =
      kNoOperationId - 2;  // Value id of an indeterminate take.

  Side(const SearchTask& task, bool puts, ValueIndex& values)
      : Frontier(only(task, puts)), within_(required_count()) {
    for (std::uint32_t entry = 0; entry < size(); ++entry) {
      const Operation& operation = task.operations[(*this)[entry].id];
      const Value value = puts ? operation.input : operation.output;
      const bool is_known = puts || operation.is_ok();
      values_.push_back(!is_known ? kAnything : value.is_nil() ? kNothing : values.id_of(value));
    }
    find_twins_within(values.size());
  }

  // An operation that can be linearized next. Dominated operations with the same value are omitted.
  struct Waiting {
    std::uint32_t entry = 0;
    std::uint32_t value = 0;
    EventNumber at = 0;  // earliest possible linearization point
    EventNumber deadline = 0;
    bool is_overtaken = false;  // a same-value operation may be nested within it
  };

  // Returns the event before which the next operation must be linearized.
  EventNumber deadline() const { return is_done() ? kNever : (*this)[rank()].completed; }

  // Returns the first pending take, in slot order, that found the queue empty and was invoked
  // before `event`, or `kNoOperationId` if there is none.
  std::uint32_t empty_before(EventNumber event) const {
    for (std::uint32_t slot = 0; slot < slot_count(); ++slot) {
      const std::uint32_t take = candidate_in(slot);
      if (take != kNoOperationId && values_[take] == kNothing && (*this)[take].invoked < event)
        return take;
    }
    return kNoOperationId;
  }

  // Returns the operations that can be linearized next. The result is valid until the next call.
  // REQUIRES: no deadline has passed at `now`.
  const std::vector<Waiting>& find_waiting(EventNumber now) {
    waiting_.clear();
    const auto add = [&](std::uint32_t entry) {
      Waiting next{entry, values_[entry], std::max(now, (*this)[entry].invoked),
                   (*this)[entry].completed};
      const auto beats = [](const Waiting& a, const Waiting& b) {
        return a.value == b.value && a.at <= b.at && a.deadline <= b.deadline;
      };
      if (next.value == kNothing) return;
      if (std::ranges::any_of(waiting_, [&](const Waiting& other) { return beats(other, next); }))
        return;
      std::erase_if(waiting_, [&](const Waiting& other) { return beats(next, other); });
      next.is_overtaken = entry >= required_count() ||
                          !std::ranges::all_of(within_[entry], [&](std::uint32_t twin) {
                            return is_linearized(twin);
                          });
      waiting_.push_back(next);
    };
    for_each_candidate(add);
    for_each_optional(add);
    return waiting_;
  }

 private:
  static SearchTask only(SearchTask task, bool puts) {
    std::erase_if(task.participants, [&](const Participant& participant) {
      return Queue::is_put(task.operations[participant.id]) != puts;
    });
    return task;
  }

  void find_twins_within(std::size_t values) {
    std::vector<std::vector<std::uint32_t>> of_value(values);
    for (std::uint32_t outer = 0; outer < required_count(); ++outer) {
      if (values_[outer] == kNothing) continue;
      auto& earlier = of_value[values_[outer]];
      const EventNumber begin = (*this)[outer].invoked;
      for (auto twin = earlier.rbegin(); twin != earlier.rend() && (*this)[*twin].completed > begin;
           ++twin) {
        if ((*this)[*twin].invoked > begin) within_[outer].push_back(*twin);
      }
      earlier.push_back(outer);
    }
  }

  std::vector<std::uint32_t> values_;  // by entry
  // By rank: the operations with the same value that are invoked later and complete earlier.
  std::vector<std::vector<std::uint32_t>> within_;
  std::vector<Waiting> waiting_;
};

class QueueSearch {
 public:
  explicit QueueSearch(const SearchTask& task)
      : puts_(task, true, values_),
        takes_(task, false, values_),
        live_(puts_.taken().size() + takes_.taken().size() + 1),
        used_(puts_.used().size() + takes_.used().size()),
        budget_(task.limits, live_.size(), used_.size()) {}

  // A put and a take of the same value, or just a take that found the queue empty.
  struct Choice {
    std::uint32_t put = kNoOperationId;
    std::uint32_t take = kNoOperationId;
    EventNumber put_at = 0;    // linearized right after this event
    EventNumber taken_at = 0;  // never before `put_at`
  };

  SearchBudget& budget() { return budget_; }
  std::size_t taken() const { return taken_.size(); }
  // Only the takes matter: puts whose values are never taken can follow all other puts.
  bool is_done() const { return takes_.is_done(); }

  void make_forced_moves() {
    while (!is_done() && (take_nothing() || take_forced())) {
    }
    for (const Side* side : {&puts_, &takes_}) {
      if (!side->is_done() && side->deadline() > deepest_.completed)
        deepest_ = (*side)[side->rank()];
    }
  }

  bool take(const Choice& choice) {
    make(choice);
    make_forced_moves();
    return true;
  }

  void undo_to(std::size_t count) {
    for (; taken() > count; taken_.pop_back()) {
      if (latest().put != kNoOperationId) puts_.undo(latest().put);
      takes_.undo(latest().take);
    }
  }

  // Appends the current choices, most urgent first and indeterminate takes last.
  // REQUIRES: `make_forced_moves()` has been called.
  void add_choices(std::vector<Choice>& choices) {
    std::ranges::stable_sort(found_, {}, [&](const Choice& choice) {
      const bool is_in_doubt = choice.take >= takes_.required_count();
      return keyed(is_in_doubt, choice.put + choice.take);
    });
    choices.insert(choices.end(), found_.begin(), found_.end());
  }

  bool is_new() {
    std::ranges::copy(takes_.taken(), std::ranges::copy(puts_.taken(), live_.begin()).out);
    live_.back() = keyed(latest().put_at, latest().taken_at);
    std::ranges::copy(takes_.used(), std::ranges::copy(puts_.used(), used_.begin()).out);
    budget_.bytes = taken_.size() * sizeof(Choice);
    return budget_.is_new(puts_.rank(), takes_.rank(), live_, used_);
  }

  void fill_outcome(SearchOutcome& outcome) const {
    if (!is_done()) return void(outcome.stuck_at = deepest_.id);
    std::vector<LinearizedOperation> placed;
    for (const Choice& made : taken_) {
      if (made.put != kNoOperationId)
        placed.push_back({made.put_at, placed.size(), puts_[made.put].id});
      placed.push_back({made.taken_at, placed.size(), takes_[made.take].id});
    }
    for (std::uint32_t rank = puts_.rank(); rank < puts_.required_count(); ++rank) {
      if (puts_.is_linearized(rank)) continue;
      placed.push_back(
          {std::max(latest().put_at, puts_[rank].invoked), placed.size(), puts_[rank].id});
    }
    outcome.order = in_order(std::move(placed));
  }

 private:
  Choice latest() const { return taken_.empty() ? Choice() : taken_.back(); }

  void make(const Choice& choice) {
    taken_.push_back(choice);
    if (choice.put != kNoOperationId) puts_.take(choice.put);
    takes_.take(choice.take);
  }

  // Linearizes a take that found the queue empty, if the pending puts can still follow it before
  // their deadline. Returns false if there is no such take.
  bool take_nothing() {
    if (latest().taken_at >= puts_.deadline()) return false;
    const std::uint32_t take = takes_.empty_before(puts_.deadline());
    if (take == kNoOperationId) return false;
    const EventNumber at = std::max(latest().taken_at, takes_[take].invoked);
    ++budget_.steps;
    make({kNoOperationId, take, at, at});
    return true;
  }

  // Linearizes a pair that can come next in every order and returns true. If there is none, returns
  // false and leaves the alternatives in `found_`.
  bool take_forced() {
    found_.clear();
    const auto& puts = puts_.find_waiting(latest().put_at);
    const auto& takes = takes_.find_waiting(latest().taken_at);
    budget_.steps += puts.size() + takes.size();
    for (const Side::Waiting& take : takes) {
      std::size_t pairs = 0;
      const std::size_t before = found_.size();
      for (const Side::Waiting& put : puts) {
        if (put.value != take.value && take.value != Side::kAnything) continue;
        pairs += put.is_overtaken ? 2 : 1;
        const EventNumber taken_at = std::max(take.at, put.at);
        if (taken_at < takes_.deadline())
          found_.push_back({put.entry, take.entry, put.at, taken_at});
      }
      if (pairs != 1 || found_.size() == before || take.is_overtaken) continue;
      if (std::ranges::count(takes, take.value, &Side::Waiting::value) > 1) continue;
      if (!leaves_capacity(found_.back())) continue;
      make(found_.back());
      return true;
    }
    return false;
  }

  // Returns true if `pair` does not delay a pending empty take, which would in turn delay later
  // puts.
  bool leaves_capacity(const Choice& pair) const {
    return pair.taken_at == latest().taken_at || pair.taken_at < puts_.deadline() ||
           takes_.empty_before(pair.taken_at) == kNoOperationId;
  }

  ValueIndex values_;
  Side puts_;
  Side takes_;
  std::vector<Choice> taken_;
  std::vector<Choice> found_;
  std::vector<std::uint64_t> live_;
  std::vector<std::uint64_t> used_;
  Participant deepest_{0, 0, 0};  // the latest completion reached by the search
  SearchBudget budget_;
};

}  // namespace

SearchOutcome search_queue(const SearchTask& task) {
  for (const Participant& participant : task.participants) {
    const Operation& operation = task.operations[participant.id];
    // If nil can be enqueued, a take of nil does not show that the queue was empty.
    if (Queue::is_put(operation) && operation.input.is_nil()) return search_in_real_time(task);
  }
  return search_depth_first(QueueSearch(task));
}

}  // namespace ordeal::checkers::shortcuts
