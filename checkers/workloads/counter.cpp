// Checks counter reads against the possible sums of adds, in one pass over the events of each key.

#include "checkers/models/counter.hpp"

#include <iterator>
#include <limits>
#include <map>
#include <numeric>

#include "checkers/workloads/workload_check.hpp"

namespace ordeal::checkers {
namespace {

// The sum of positive adds and that of negative ones.
struct Sums {
  WideInteger up = 0;
  WideInteger down = 0;

  void add(WideInteger delta) { (delta > 0 ? up : down) += delta; }
};

struct Bounds {
  WideInteger lower = 0;
  WideInteger upper = 0;
};

// The number of adds for each absolute amount.
using AmountCounts = std::map<std::uint64_t, std::uint64_t>;

std::uint64_t absolute_amount(const Operation& add) {
  const WideInteger delta = Counter::delta_of(add);
  return static_cast<std::uint64_t>(delta < 0 ? -delta : delta);
}

// Returns whether some of `amounts` add up to `wanted`, or nullopt if that would need a list of
// more than `sums_max` sums. REQUIRES: 0 < wanted < the sum of all amounts.
std::optional<bool> is_subset_sum(const AmountCounts& amounts, WideInteger wanted,
                                  std::size_t sums_max) {
  if (amounts.size() > sums_max) return std::nullopt;
  std::uint64_t unit = 0;
  for (const auto& [amount, count] : amounts) unit = std::gcd(unit, amount);
  if (wanted % unit != 0) return false;
  WideInteger covered = 0;  // Every multiple of the unit up to here is a sum.
  for (const auto& [amount, count] : amounts) {
    if (amount <= covered + unit) covered += WideInteger{amount} * count;
  }
  if (wanted <= covered) return true;
  std::vector<WideInteger> sums = {0};
  for (auto [amount, left] : amounts) {
    // Batches of 1, 2, 4, ... equal adds can make up any number of them.
    for (std::uint64_t batch = 1; left > 0; left -= batch, batch = std::min(2 * batch, left)) {
      std::vector<WideInteger> shifted = sums, merged;
      for (WideInteger& sum : shifted) sum += WideInteger{amount} * batch;
      std::ranges::set_union(sums, shifted, std::back_inserter(merged));
      sums = std::move(merged);
      if (std::ranges::binary_search(sums, wanted)) return true;
      if (sums.size() > sums_max) return std::nullopt;
    }
  }
  return false;
}

constexpr std::string_view kEventual = "eventual";
constexpr OperationId kNoOperation = std::numeric_limits<OperationId>::max();

bool reads_or_adds(const Operation& operation) {
  return operation.function == Function::read || Counter::adds(operation);
}

// A read may return a word, which is an anomaly (CNT003). A list or a map, in contrast, shows that
// the history is of another workload, such as one with a counter per key.
bool is_counter_operation(const History& history, const Operation& operation) {
  const Value input = operation.input, output = operation.output;
  const bool has_amount =
      input.is_integer() || (input.is_nil() && operation.function != Function::add);
  const bool is_text = operation.function == Function::read && output.is_string() &&
                       !is_unsupported_number(history, output);
  return reads_or_adds(operation) && has_amount &&
         (output.is_integer() || output.is_nil() || is_text);
}

class CounterCheck : WorkloadCheck {
 public:
  CounterCheck(const History& history, const CheckOptions& options)
      : WorkloadCheck(history, options,
                      {"counter",
                       "bounds",
                       &is_counter_operation,
                       "a counter has adds and reads of 64-bit integers",
                       {kCounterTooLow, kCounterTooHigh, kCounterNotANumber, kCounterNoSum},
                       "the bounds of a read are not known"}),
        certain_at_(history.operations().size()) {}

  Report run() {
    const bool has_final = std::ranges::any_of(history_.operations(), &Operation::is_final);
    choose_model(has_final ? kEventual : "", {"no-stale-reads", kEventual});
    const std::string initial = initial_text(options_.semantics, history_);
    if (initial != "nil") report_.switches.emplace_back("initial", initial);
    report_.switches.push_back(add_switches_of(options_.semantics).front());
    if (report_.model == kEventual) find_final_reads();
    check_each_key([&](const Ids& ids) { follow(ids); });
    const bool lacks_end = report_.model == kEventual && !has_final_result_;
    return finish(lacks_end ? "no final read succeeded, and other reads may miss every add" : "");
  }

 private:
  // Identifies the final reads: those marked as final or, if there are none, each process's last
  // read, provided that it began after the last add completed. Failed and indeterminate adds count
  // too, because faults may still have been active while they ran.
  void find_final_reads() {
    is_final_.resize(history_.operations().size());
    bool is_any_marked = false;
    EventNumber added = 0;  // completion of the last add
    std::vector<OperationId> last(history_.process_count(), kNoOperation);
    for (OperationId id = 0; id < is_final_.size(); ++id) {
      const Operation& operation = history_.operation(id);
      is_final_[id] = operation.is_final;
      is_any_marked = is_any_marked || operation.is_final;
      if (operation.function == Function::read) {
        last[static_cast<std::size_t>(operation.process)] = id;
      } else {
        added = std::max(
            added, operation.is_pending() ? operation.invoke_event : operation.complete_event);
      }
    }
    for (const OperationId id : last) {
      if (is_any_marked || id == kNoOperation) continue;
      is_final_[id] = history_.operation(id).invoke_event > added;
    }
  }

  // Returns true for a non-final read in the `eventual` model, which may miss any add.
  bool may_miss_adds(OperationId id) const { return !is_final_.empty() && !is_final_[id]; }

  void follow(const Ids& ids) {
    last_exact_read_.reset();
    begun_.clear();
    open_.clear();
    completed_.clear();
    Sums certain;   // adds that have completed
    Sums possible;  // adds that have begun and may have taken effect
    each_event(ids, [&](OperationId id, bool begins) {
      const Operation& op = operation(id);
      const std::uint64_t amount = absolute_amount(op);
      if (begins) {
        if (amount != 0 && may_have_happened(op)) {
          possible.add(Counter::delta_of(op));
          ++begun_[amount];
          ++open_[amount];
        }
        certain_at_[id] = certain;
        return;
      }
      if (Counter::reveals_count(op) && has_learned(op)) evaluate(id, possible);
      if (amount == 0) return;
      certain.add(Counter::delta_of(op));
      if (--open_[amount] == 0) open_.erase(amount);
      completed_.push_back(id);
    });
  }

  void evaluate(OperationId id, Sums possible) {
    const Operation& operation = history_.operation(id);
    has_final_result_ |= !may_miss_adds(id);
    Sums certain = may_miss_adds(id) ? Sums() : certain_at_[id];
    // The result of an add includes the add itself.
    certain.add(Counter::delta_of(operation));
    const WideInteger begin = Counter::number_of(options_.semantics.initial_of(operation.key));
    const Bounds bounds = {begin + certain.up + possible.down, begin + certain.down + possible.up};
    const auto number = Counter::number_after(operation);
    const auto report = [&](std::string_view code) {
      found(code, [&] { return describe(code, id, bounds); });
    };
    if (!number) {
      // Before the first add, nil counts as zero.
      const bool is_zero = operation.output.is_nil() && bounds.lower <= 0 && bounds.upper >= 0;
      if (!is_zero) report(kCounterNotANumber);
    } else if (*number < bounds.lower || *number > bounds.upper) {
      report(*number < bounds.lower ? kCounterTooLow : kCounterTooHigh);
    } else if (bounds.lower < *number && *number < bounds.upper &&
               matches_no_sum(id, *number - bounds.lower)) {
      report(kCounterNoSum);
    } else if (bounds.lower == bounds.upper) {
      last_exact_read_ = id;
    }
  }

  // Returns true if no choice of the uncertain adds puts the result of `id`, which has just
  // completed, at `excess` above its lower bound. To omit a negative add is to add its amount.
  bool matches_no_sum(OperationId id, WideInteger excess) {
    const Operation& read = operation(id);
    const std::size_t sums_max = !is_final_.empty() && is_final_[id] ? 100'000 : 1024;
    const AmountCounts& known = may_miss_adds(id) ? begun_ : open_;
    std::optional<bool> is_sum;
    if (known.size() <= sums_max + 1) {  // Otherwise the copy would be in vain.
      AmountCounts uncertain = known;
      for (auto add = completed_.rbegin(); !may_miss_adds(id) && add != completed_.rend() &&
                                           operation(*add).complete_event > read.invoke_event;
           ++add)
        ++uncertain[absolute_amount(operation(*add))];
      const std::uint64_t own = absolute_amount(read);
      if (own != 0 && --uncertain[own] == 0) uncertain.erase(own);
      is_sum = is_subset_sum(uncertain, excess, sums_max);
    }
    if (!is_sum)
      note_necessary_conditions(
          "a read with too many possible sums was compared only with its bounds");
    return is_sum == false;
  }

  // Calls `visit(add, is_certain)` for each add that may have taken effect before operation `id`
  // completed.
  template <class Visit>
  void each_add_before(OperationId id, const Visit& visit) const {
    const Operation& read = history_.operation(id);
    for (OperationId other = 0; other < history_.operations().size(); ++other) {
      const Operation& add = history_.operation(other);
      if (other == id || add.key != read.key || Counter::delta_of(add) == 0) continue;
      if (!may_have_happened(add) || add.invoke_event > read.complete_event) continue;
      visit(other, add.is_ok() && add.complete_event < read.invoke_event && !may_miss_adds(id));
    }
  }

  // Describes a violation. The witness includes every add that may have moved the counter toward
  // the result, and enough of the adds that certainly moved it away.
  Occurrence describe(std::string_view code, OperationId id, const Bounds& bounds) const {
    const Operation& operation = history_.operation(id);
    Occurrence shown{code, {id}};
    const WideInteger seen = Counter::number_after(operation).value_or(0);
    const bool too_low = code == kCounterTooLow;
    const bool is_no_sum = code == kCounterNoSum;
    WideInteger excess = too_low ? bounds.lower - seen : seen - bounds.upper;
    std::vector<OperationId> certain;
    std::uint64_t begun = 0;
    each_add_before(id, [&](OperationId add, bool is_certain) {
      if (is_certain) certain.push_back(add);
      begun += !is_certain;
      const bool is_down = Counter::delta_of(history_.operation(add)) < 0;
      if (is_down == too_low || is_no_sum) shown.operations.push_back(add);
    });
    // Omitting an add moves the bound; the add is unnecessary if the result still lies beyond it.
    for (const OperationId other : certain) {
      const WideInteger delta = Counter::delta_of(history_.operation(other));
      if ((delta < 0) == too_low || is_no_sum) continue;
      const WideInteger weight = delta < 0 ? -delta : delta;
      if (excess > weight) {
        excess -= weight;
      } else {
        shown.operations.push_back(other);
      }
    }
    const std::string possible = bounds.lower == bounds.upper
                                     ? decimal_text(bounds.lower)
                                     : "at least " + decimal_text(bounds.lower) + " and at most " +
                                           decimal_text(bounds.upper);
    shown.reasons = {opening(id) + " returned " + history_.value_text(operation.output) + '.',
                     count_text(certain.size(), "add") + " had succeeded before it began, and " +
                         std::to_string(begun) + " more may have taken effect before it ended.",
                     is_no_sum ? "No choice of these makes " + decimal_text(seen) + '.'
                               : "So it had to return " + possible + '.'};
    if (too_low) add_lost_updates(shown, seen, bounds);
    return shown;
  }

  // Names the overlapping adds of which one may have overwritten the other, if such races can
  // account for the result `seen`.
  void add_lost_updates(Occurrence& shown, WideInteger seen, const Bounds& bounds) const {
    const OperationId id = shown.operations.front();
    const auto is_earlier = [&](const Operation& each) {
      return each.complete_event < operation(id).invoke_event;
    };
    std::optional<OperationId> good = last_exact_read_;
    if (good && !is_earlier(operation(*good))) good.reset();
    if (bounds.lower - seen > race_loss_max(id, good.value_or(0))) return;
    const auto fit = [&](const Operation& lost, const Operation& kept) {
      if (!is_earlier(lost) || Counter::delta_of(lost) <= 0 || Counter::delta_of(kept) == 0)
        return Fit::none;
      const WideInteger repaired = seen + Counter::delta_of(lost);
      const WideInteger lower =
          bounds.lower + (is_earlier(kept) ? 0 : std::max<WideInteger>(Counter::delta_of(kept), 0));
      if (repaired == lower) return Fit::exact;
      if (repaired > bounds.upper) return Fit::none;
      return repaired > lower ? Fit::likely : Fit::possible;
    };
    add_races(shown, good, [&](const Operation& first, const Operation& second) {
      return std::max(fit(first, second), fit(second, first));
    });
  }

  // Returns the most that races between the adds from `first` on can have taken from the read `id`.
  // At least one add survives from each group of overlapping adds.
  WideInteger race_loss_max(OperationId id, OperationId first) const {
    WideInteger loss = 0;
    WideInteger certain = 0;   // The sum of the current group's certain adds.
    WideInteger survivor = 0;  // The current group's smallest add.
    const auto group_loss = [&] { return std::max<WideInteger>(certain - survivor, 0); };
    EventNumber group_end = 0;
    each_add_before(id, [&](OperationId each, bool is_certain) {
      const Operation& add = operation(each);
      if (each < first || !add.is_ok()) return;
      const WideInteger delta = std::max<WideInteger>(Counter::delta_of(add), 0);
      if (add.invoke_event >= group_end) {
        loss += group_loss();
        certain = 0;
        survivor = delta;
      }
      if (is_certain) certain += delta;
      survivor = std::min(survivor, delta);
      group_end = std::max(group_end, add.complete_event);
    });
    return loss + group_loss();
  }

  AmountCounts begun_;                          // this key's adds that may have taken effect
  AmountCounts open_;                           // those that have not succeeded yet
  Ids completed_;                               // the others, in the order of their completion
  std::optional<OperationId> last_exact_read_;  // of this key; only one result was possible
  std::vector<Sums> certain_at_;                // by operation: the certain sums at its invocation
  std::vector<bool> is_final_;                  // by operation; empty if no read may miss an add
  bool has_final_result_ = false;
};

}  // namespace

Report check_counter(const History& history, const CheckOptions& options) {
  return CounterCheck(history, options).run();
}

// If adds return the new number, bounds do not say all that must hold. A read with an argument is a
// membership test of a set, unless the argument merely repeats the result, as in Knossos' files.
bool fits_counter(const History& history) {
  bool adds = false;
  for (const Operation& operation : history.operations()) {
    const bool is_add = operation.function != Function::read;
    const bool reveals_count = operation.is_ok() && !operation.output.is_nil();
    const bool is_number =
        operation.output.is_integer() || exceeds_64_bits(history.values(), operation.output);
    const bool tests_membership = !operation.input.is_nil() && operation.input != operation.output;
    const bool is_unfit = reveals_count && (is_add || !is_number || tests_membership);
    if (is_unfit || !reads_or_adds(operation)) return false;
    adds = adds || is_add;
  }
  return adds && history.has_real_time();
}

}  // namespace ordeal::checkers
