#include <map>
#include <numeric>
#include <set>
#include <utility>
#include <vector>

#include "checkers/verify/reference_model.hpp"
#include "checkers/verify/reference_workloads.hpp"

namespace ordeal::checkers {
namespace {

// Prefix sums over amounts of one sign, each counted from a given event. After `sum_up()`,
// `before()` returns the sum of the amounts before an event.
class Amounts {
 public:
  void add(EventNumber event, ExactSum amount) { amounts_.emplace_back(event, amount); }
  void sum_up() {
    std::ranges::sort(amounts_);
    ExactSum sum = 0;
    for (auto& entry : amounts_) entry.second = sum += entry.second;
  }
  ExactSum before(EventNumber event) const {
    const auto at = std::ranges::lower_bound(amounts_, event, {},
                                             [](const auto& entry) { return entry.first; });
    return at == amounts_.begin() ? 0 : (at - 1)->second;
  }

 private:
  std::vector<std::pair<EventNumber, ExactSum>> amounts_;
};

// Identifies the final reads of a counter. In the `eventual` model, only these must reflect all
// adds.
struct FinalReads {
  explicit FinalReads(const History& history) {
    std::map<ProcessId, EventNumber> last;
    for (const Operation& operation : history.operations()) {
      const bool is_read = operation.function == Function::read;
      if (is_read) last[operation.process] = operation.invoke_event;
      if (operation.is_final) named.insert(operation.invoke_event);
      if (!is_read) added = std::max(added, operation.invoke_event);
      if (!is_read && !operation.is_pending()) added = std::max(added, operation.complete_event);
    }
    for (const auto& [process, event] : last) last_reads.insert(event);
  }
  bool has(const Operation& read) const {
    if (!named.empty()) return named.contains(read.invoke_event);
    return last_reads.contains(read.invoke_event) && read.invoke_event > added;
  }

  std::set<EventNumber> named, last_reads;
  EventNumber added = 0;
};

// Returns false if the operation has another meaning than a counter gives it, so that no verdict
// can be certified. A read of a word is a violation, but a string may also hold a number.
bool is_counter_operation(const History& history, const Operation& operation) {
  using enum Function;
  const Function f = operation.function;
  if (f != read && f != add && f != increment && f != decrement && f != fetch_add) return false;
  if (operation.input.is_nil() ? f == add : !operation.input.is_integer()) return false;
  if (!operation.output.is_string()) return !operation.output.is_list();
  const std::string_view text = history.values().text_of(operation.output);
  const bool is_text = text.find_first_of("0123456789") != (text.starts_with('-') ? 1u : 0u) ||
                       text.find_first_not_of("0123456789.eE+-/M") != text.npos;
  return f == read && (is_text || text.find('.') != text.rfind('.'));
}

// The adds of one counter that may have happened.
struct PossibleAdds {
  // Returns the absolute amounts of the adds that `read` may or may not include, in ascending
  // order. REQUIRES: reads are passed in the order of their invocation.
  std::vector<std::uint64_t> optional_for(const Operation& read, bool may_miss) {
    for (; next < all.size() && all[next]->invoke_event < read.complete_event; ++next)
      recent.push_back(all[next]);
    std::erase_if(recent, [&](const Operation* add) {
      return add->is_ok() && add->complete_event < read.invoke_event;
    });
    std::vector<std::uint64_t> amounts;
    for (const Operation* add : may_miss ? all : recent) {
      if (add->invoke_event > read.complete_event) break;
      const ExactSum amount = amount_added(*add);
      if (add != &read)
        amounts.push_back(static_cast<std::uint64_t>(amount < 0 ? -amount : amount));
    }
    std::ranges::sort(amounts);
    return amounts;
  }

  std::vector<const Operation*> all, recent;
  std::size_t next = 0;
};

// Returns true if no subset of the sorted `amounts` has the sum `wanted`. Returns false if there
// are more than `limit` different amounts, or sums to try.
bool is_no_sum(const std::vector<std::uint64_t>& amounts, ExactSum wanted, std::size_t limit) {
  if (std::set(amounts.begin(), amounts.end()).size() > limit) return false;
  std::uint64_t divisor = 0;
  for (const std::uint64_t amount : amounts) divisor = std::gcd(divisor, amount);
  if (wanted % divisor != 0) return true;
  ExactSum rest = wanted;  // A greedy choice usually finds a subset.
  for (auto amount = amounts.rbegin(); amount != amounts.rend(); ++amount) {
    if (*amount <= rest) rest -= *amount;
  }
  if (rest == 0) return false;
  std::set<ExactSum> sums = {0};
  for (const std::uint64_t amount : amounts) {
    std::set<ExactSum> more;
    for (const ExactSum sum : sums) more.insert(sum + amount);
    sums.merge(more);
    if (sums.size() > limit) return false;
  }
  return !sums.contains(wanted);
}

}  // namespace

ExactSum amount_added(const Operation& operation) {
  const Function function = operation.function;
  if (function == Function::read) return 0;
  const ExactSum usual = function == Function::add ? 0 : 1;
  const ExactSum amount = operation.input.is_integer() ? operation.input.as_integer() : usual;
  return function == Function::decrement ? -amount : amount;
}

// A read must return at least the sum of the adds that completed before it began, and at most the
// sum of the adds that may have taken effect before it completed; for negative amounts the bounds
// are swapped. It includes each add entirely or not at all. In the `eventual` model, a non-final
// read may miss any add.
CheckOutcome reference_check_counter(const History& history, const VerdictClaim& claim) {
  struct Counter {
    Amounts certain_up, certain_down, possible_up, possible_down;
    PossibleAdds adds;
  };
  std::map<KeyId, Counter> counters;
  for (const Operation& operation : history.operations()) {
    if (!is_counter_operation(history, operation)) return CheckOutcome::undetermined;
    const ExactSum amount = amount_added(operation);
    Counter& counter = counters[operation.key];
    if (operation.is_ok()) {
      (amount > 0 ? counter.certain_up : counter.certain_down)
          .add(operation.complete_event, amount);
    }
    if (!may_have_happened(operation, claim)) continue;
    if (amount != 0) counter.adds.all.push_back(&operation);
    (amount > 0 ? counter.possible_up : counter.possible_down).add(operation.invoke_event, amount);
  }
  for (auto& [key, counter] : counters) {
    for (Amounts* amounts : {&counter.certain_up, &counter.certain_down, &counter.possible_up,
                             &counter.possible_down}) {
      amounts->sum_up();
    }
  }
  const FinalReads final(history);
  return violated_if(std::ranges::any_of(history.operations(), [&](const Operation& read) {
    const bool is_read = read.function == Function::read;
    const bool may_miss = claim.model == "eventual" && !final.has(read);
    const EventNumber known = may_miss ? 0 : read.invoke_event;
    if (!read.is_ok() || (!is_read && read.output.is_nil())) return false;
    if (read.output.is_nil() && claim.switches.nil_read == NilRead::matches_anything) return false;
    Counter& counter = counters.at(read.key);
    const ExactSum own = amount_added(read);
    const ExactSum up = counter.certain_up.before(known) + (own > 0 ? own : 0);
    const ExactSum down = counter.certain_down.before(known) + (own > 0 ? 0 : own);
    const Value initial = claim.switches.initial_of(read.key);
    const ExactSum begin = initial.is_integer() ? initial.as_integer() : 0;
    const ExactSum lowest = begin + up + counter.possible_down.before(read.complete_event);
    const ExactSum highest = begin + down + counter.possible_up.before(read.complete_event);
    if (read.output.is_nil()) return lowest > 0 || highest < 0;
    if (!read.output.is_integer()) return true;
    const bool returns_previous = read.function == Function::fetch_add;
    const ExactSum number = read.output.as_integer() + (returns_previous ? own : 0);
    if (number <= lowest || number >= highest) return number < lowest || number > highest;
    const std::size_t limit = claim.model == "eventual" && !may_miss ? 100'000 : 1024;
    return is_no_sum(counter.adds.optional_for(read, may_miss), number - lowest, limit);
  }));
}

}  // namespace ordeal::checkers
