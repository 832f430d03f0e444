// Checks a counting semaphore, in one pass over the events of each key.
//
// A permit is certainly held from the completion of its acquire until a release is invoked or its
// lease may have expired. Indeterminate operations get the interpretation that holds the fewest
// permits: such an acquire never takes effect, and such a release takes effect at once.

#include <map>

#include "checkers/workloads/permits.hpp"
#include "checkers/workloads/workload_check.hpp"

namespace ordeal::checkers {
namespace {

bool is_semaphore_operation(const History& history, const Operation& operation) {
  return (operation.function == Function::acquire || operation.function == Function::release) &&
         has_valid_permits(operation) && !is_unsupported_number(history, operation.input);
}

class SemaphoreCheck : WorkloadCheck {
 public:
  SemaphoreCheck(const History& history, const CheckOptions& options)
      : WorkloadCheck(history, options,
                      {"semaphore",
                       "holders",
                       &is_semaphore_operation,
                       "a semaphore has acquire and release, of 1 to 10^9 permits each",
                       {kTooManyHolders},
                       "overlapping holders cannot be detected"}),
        quota_(options.quota) {}

  Report run() {
    choose_model("counting", {"counting", "owned"});
    if (!ids().empty() && quota_.permits == 0)
      refuse("the number of permits is not known: pass --permits N to sim check");
    if (!ids().empty() && quota_.lease_ns > 0 && !history_.has_times())
      refuse("the history has no timestamps, so the end of a lease is not known: remove --lease");
    for (const OperationId id : ids()) {
      if (is_owned() && operation(id).is_info())
        retired_at_[operation(id).process] = operation(id).invoke_event;
    }
    check_each_key([&](const Ids& ids) { check_semaphore(ids); });
    report_.switches = {{"permits", std::to_string(quota_.permits)},
                        add_switches_of(options_.semantics).front()};
    if (quota_.lease_ns > 0)
      report_.switches.emplace_back("lease", exact_duration_text(quota_.lease_ns));
    return finish();
  }

 private:
  struct Holding {
    OperationId acquire;
    std::int64_t permits;  // not yet released
  };
  struct Semaphore {
    std::map<ProcessId, std::vector<Holding>> unreleased;  // oldest first; includes expired ones
    std::map<OperationId, std::int64_t> held;  // the part of `unreleased` not known to be expired
    std::int64_t held_sum = 0;
    std::int64_t surplus = 0;  // permits released by processes that did not hold them
  };

  bool is_owned() const { return report_.model == "owned"; }

  // Stops at the first violation, because later acquires would report the same holders again.
  void check_semaphore(const Ids& ids) {
    Semaphore semaphore;
    bool is_violated = false;
    each_event(ids, [&](OperationId id, bool begins) {
      const bool acquires = operation(id).function == Function::acquire;
      if (!is_violated && acquires && !begins) is_violated = !acquire(id, semaphore);
      if (!acquires && begins && may_have_happened(operation(id))) release(id, semaphore);
    });
  }

  // Returns the process's newest permits first, because their leases last longest.
  void release(OperationId id, Semaphore& semaphore) const {
    std::vector<Holding>& own = semaphore.unreleased[operation(id).process];
    std::int64_t left = permits_of(operation(id));
    while (left > 0 && !own.empty()) {
      const std::int64_t returned = std::min(left, own.back().permits);
      left -= returned;
      own.back().permits -= returned;
      if (const auto held = semaphore.held.find(own.back().acquire); held != semaphore.held.end()) {
        semaphore.held_sum -= returned;
        if ((held->second -= returned) == 0) semaphore.held.erase(held);
      }
      if (own.back().permits == 0) own.pop_back();
    }
    if (!is_owned()) semaphore.surplus += left;
  }

  // Returns false, and reports the violation, if the acquire exceeds the limit.
  bool acquire(OperationId id, Semaphore& semaphore) {
    const std::int64_t permits = permits_of(operation(id));
    semaphore.unreleased[operation(id).process].push_back({id, permits});
    semaphore.held[id] = permits;
    semaphore.held_sum += permits;
    const std::int64_t limit = quota_.permits + semaphore.surplus;
    if (semaphore.held_sum <= limit) return true;
    std::erase_if(semaphore.held, [&](const auto& held) {
      const bool is_gone = may_have_ended(operation(held.first), operation(id));
      if (is_gone) semaphore.held_sum -= held.second;
      return is_gone;
    });
    if (semaphore.held_sum <= limit) return true;
    found(kTooManyHolders, [&] { return explain(id, semaphore); });
    return false;
  }

  // Returns true if the permits of `holder` may be gone, without a release, when `now` completes.
  // A client gets a new process after an indeterminate operation, and may release under that name.
  bool may_have_ended(const Operation& holder, const Operation& now) const {
    const auto retired = retired_at_.find(holder.process);
    return (quota_.lease_ns > 0 && now.completed_ns - holder.invoked_ns >= quota_.lease_ns) ||
           (retired != retired_at_.end() && retired->second < now.complete_event);
  }

  Occurrence explain(OperationId id, const Semaphore& semaphore) const {
    constexpr std::size_t kHoldersNamed = 8;
    const auto permits_text = [](std::int64_t count) {
      return count_text(static_cast<std::uint64_t>(count), "permit");
    };
    Occurrence occurrence{kTooManyHolders, {id}};
    std::int64_t sum = semaphore.held_sum;
    for (const auto& [holder, permits] : semaphore.held) {
      if (holder == id) continue;
      if (sum - permits > quota_.permits + semaphore.surplus) {
        sum -= permits;  // The other holders are enough.
        continue;
      }
      occurrence.operations.push_back(holder);
      if (occurrence.reasons.size() == kHoldersNamed) continue;
      occurrence.reasons.push_back(text(holder) + " returned (" + completed(holder) +
                                   "), and still held " + permits_text(permits) + '.');
    }
    const std::size_t unnamed = occurrence.operations.size() - 1 - occurrence.reasons.size();
    if (unnamed > 0)
      occurrence.reasons.push_back(count_text(unnamed, "more acquire") + " still held permits.");
    Sentence last = text(id) + " then returned (" + completed(id) + "), so " + permits_text(sum) +
                    " were held. The semaphore has " + std::to_string(quota_.permits);
    if (semaphore.surplus > 0)
      last += ", and other releases returned at most " + std::to_string(semaphore.surplus);
    occurrence.reasons.push_back(last + '.');
    return occurrence;
  }

  const Quota& quota_;
  std::map<ProcessId, EventNumber> retired_at_;  // the invocation of its indeterminate operation
};

}  // namespace

Report check_semaphore(const History& history, const CheckOptions& options) {
  return SemaphoreCheck(history, options).run();
}

}  // namespace ordeal::checkers
