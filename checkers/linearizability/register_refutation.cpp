#include "checkers/linearizability/register_refutation.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "checkers/core/codes.hpp"
#include "checkers/models/register.hpp"

namespace ordeal::checkers {
namespace {

// An operation that proves that the register held `value` at some point during its interval.
struct Showing : Participant {
  std::uint32_t value = kNoOperationId;
};

// An index that answers the query: among the operations that completed before a given event and
// show a different value, which was invoked last?
class Showings {
 public:
  void add(const Participant& participant, std::uint32_t value) {
    all_.push_back({participant, value});
  }

  // For each prefix in completion order, stores the last-invoked operation and the last-invoked
  // operation with a different value.
  void index() {
    std::ranges::sort(all_, {}, &Participant::completed);
    std::array<const Showing*, 2> best = {};
    for (const Showing& next : all_) {
      const bool is_other = best[0] != nullptr && best[0]->value != next.value;
      if (best[0] == nullptr || next.invoked > best[0]->invoked) {
        best = {&next, is_other ? best[0] : best[1]};
      } else if (is_other && (best[1] == nullptr || next.invoked > best[1]->invoked)) {
        best[1] = &next;
      }
      best_.push_back(best);
    }
  }

  // Returns the last-invoked operation that precedes `observer` and shows a different value, or
  // null if there is none.
  // REQUIRES: index() has been called.
  const Showing* latest_against(const Showing& observer) const {
    const auto end = std::ranges::lower_bound(all_, observer.invoked, {}, &Participant::completed);
    if (end == all_.begin()) return nullptr;
    const auto& best = best_[static_cast<std::size_t>(end - all_.begin()) - 1];
    return best[best[0]->value == observer.value ? 1 : 0];
  }

 private:
  std::vector<Showing> all_;
  std::vector<std::array<const Showing*, 2>> best_;
};

class RegisterFacts {
 public:
  explicit RegisterFacts(const SearchTask& task) : task_(task) {
    value_id(task.semantics.initial);
    for (const Participant& participant : task.participants) add(participant);
    std::ranges::sort(observers_, {}, &Participant::completed);
    for (Showings* showings : {&writes_, &reads_, &changes_by_cas_}) showings->index();
  }

  std::optional<Refutation> first_refutation() {
    for (const Showing& observer : observers_) {
      Facts& facts = facts_[observer.value];
      if (facts.first_sighting == nullptr) facts.first_sighting = &observer;
      if (auto refutation = refute(observer, facts)) return refutation;
      const Operation& operation = task_.operations[observer.id];
      if (operation.function != Function::cas || operation.expected == operation.input) continue;
      if (facts.replacers.size() == facts.writers.size() + (observer.value == kInitial)) {
        return Refutation{
            RefutationKind::excess_cas, kImpossibleCas, observer.id, {}, {}, facts.replacers};
      }
      facts.replacers.push_back(observer.id);
    }
    return std::nullopt;
  }

 private:
  static constexpr std::uint32_t kInitial = 0;  // id of the initial value

  struct Facts {
    // In invocation order. `completed` holds the running maximum of the completion events.
    std::vector<Participant> writers;
    const Showing* first_sighting = nullptr;  // the first observer to complete
    std::vector<OperationId> replacers;       // ok cas operations that have replaced this value
  };

  std::uint32_t value_id(Value value) {
    const std::uint32_t id = values_.id_of(value);
    facts_.resize(values_.size());
    return id;
  }

  void add(const Participant& participant) {
    const Register model{task_.semantics};
    const Operation& operation = task_.operations[participant.id];
    const bool changes = !model.is_read_only(operation);
    if (changes) {
      const std::uint32_t value = value_id(operation.input);
      std::vector<Participant>& writers = facts_[value].writers;
      const EventNumber before = writers.empty() ? 0 : writers.back().completed;
      writers.emplace_back(participant).completed = std::max(before, participant.completed);
      Showings& showings = operation.function == Function::cas ? changes_by_cas_ : writes_;
      if (participant.is_required()) showings.add(participant, value);
    }
    const auto observed = model.observed(operation);
    if (!participant.is_required() || !observed) return;
    observers_.push_back({participant, value_id(*observed)});
    if (!changes) reads_.add(participant, observers_.back().value);
  }

  std::optional<Refutation> refute(const Showing& observer, const Facts& facts) const {
    const auto end =
        std::ranges::lower_bound(facts.writers, observer.completed, {}, &Participant::invoked);
    const auto sources = end - facts.writers.begin();
    const auto code = [&](std::string_view of_read) {
      return task_.operations[observer.id].function == Function::cas ? kImpossibleCas : of_read;
    };
    if (sources == 0 && observer.value != kInitial) {
      return Refutation{RefutationKind::never_written, code(kUnwrittenValue), observer.id};
    }
    if (const auto by = overwriter(observer, sources == 0 ? 0 : std::prev(end)->completed)) {
      return Refutation{RefutationKind::overwritten, code(kStaleRead), observer.id, by};
    }
    if (sources != 1 || observer.value == kInitial) return std::nullopt;
    const auto by = overwriter(observer, facts.first_sighting->completed);
    if (!by) return std::nullopt;
    return Refutation{RefutationKind::overwritten, code(kValueReappeared), observer.id, by,
                      facts.first_sighting->id};
  }

  // Returns an operation between event `written` and the observer that shows a different value.
  // Prefers writes, then reads, then cas operations, because a witness must also explain the values
  // that its members observed.
  std::optional<OperationId> overwriter(const Showing& observer, EventNumber written) const {
    for (const Showings* showings : {&writes_, &reads_, &changes_by_cas_}) {
      const Showing* latest = showings->latest_against(observer);
      if (latest != nullptr && latest->invoked >= written) return latest->id;
    }
    return std::nullopt;
  }

  const SearchTask& task_;
  ValueIndex values_;
  std::vector<Facts> facts_;        // by value
  std::vector<Showing> observers_;  // in completion order
  Showings writes_;
  Showings reads_;
  Showings changes_by_cas_;
};

}  // namespace

std::optional<Refutation> refute_register(const SearchTask& task) {
  return RegisterFacts(task).first_refutation();
}

}  // namespace ordeal::checkers
