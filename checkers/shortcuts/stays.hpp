#pragma once

#include <algorithm>
#include <cstdint>
#include <numeric>
#include <optional>
#include <span>
#include <vector>

#include "checkers/linearizability/search.hpp"
#include "checkers/shortcuts/placed.hpp"

namespace ordeal::checkers::shortcuts {

// What the deciders of queues, stacks and priority queues share. With distinct values, each value
// is put once and taken at most once, and a legal order stays legal without any one value.
//   enqueue 1 (events 0, 1), dequeue -> 1 (events 4, 5): 1 is certainly inside in gaps 1 to 3.
//
// The events of the object are numbered anew, and *gap* g lies between events g and g + 1. A gap
// has three moments: 4g + 1, the first after an invocation; 4g + 2, at which the container can be
// empty; and 4g + 3, the last before a completion.
using Moment = std::uint32_t;
constexpr std::uint32_t gap_of(Moment moment) { return moment / 4; }

// An operation, and the interval in which it can take effect.
struct Span {
  OperationId id = kNobody;
  Moment first = 0;
  Moment last = 0;
};

// The stay of one value in the container. Between put.last and take.first, if that is not empty,
// the value is certainly inside.
struct Stay {
  // The take is not before the earliest put, and the put not after the latest take.
  Stay(Span its_put, Span its_take) : put(its_put), take(its_take) {
    take.first = std::max(take.first, put.first);
    put.last = std::min(put.last, take.last);
  }

  Span put;
  Span take;  // Traffic::no_take if nobody takes it

  bool is_taken() const { return take.id != kNobody; }
};

// The operations of a container, each kind in order of invocation.
struct Traffic {
  explicit Traffic(const SearchTask& task);

  std::span<const Operation> operations;
  std::vector<Span> puts;
  std::vector<Span> takes;    // that returned a value
  std::vector<Span> empties;  // takes that found the container empty
  std::vector<Span> takes_in_doubt;
  Moment never = 0;  // after all events; the last moment of an operation in doubt
  Span no_take;      // happens then
};

// The gaps in which the container certainly holds something; they only become more. Covered gaps
// are linked to the next open one (disjoint sets). The gap of Traffic::never stays open.
class Cover {
 public:
  explicit Cover(const Traffic& traffic) : next_(gap_of(traffic.never) + 1) {
    std::iota(next_.begin(), next_.end(), 0U);
  }

  // The first open gap from this one on.
  std::uint32_t open_gap(std::uint32_t gap) {
    gap = std::min(gap, static_cast<std::uint32_t>(next_.size() - 1));
    while (next_[gap] != gap) gap = next_[gap] = next_[next_[gap]];
    return gap;
  }

  // The first moment of the span, or after it, at which the container can be empty.
  Moment first_empty(const Span& span) { return 4 * open_gap(gap_of(span.first)) + 2; }

  void add(Moment put_at, Moment taken_at) {
    for (auto gap = open_gap(gap_of(put_at) + 1); gap < gap_of(taken_at); gap = open_gap(gap)) {
      next_[gap] = gap + 1;
    }
  }

 private:
  std::vector<std::uint32_t> next_;
};

// The outcome "invalid": the suspects are these puts with their takes, which the witness adds.
// One after the other they were inside throughout the span, whose operation is a suspect too.
SearchOutcome refuted_by_cover(std::span<const Stay> stays, const Span& span);

// Places the takes that found nothing, each as early as the stays allow. Returns the outcome
// "invalid" if that is too late for one.
std::optional<SearchOutcome> place_empties(const Traffic& traffic, std::span<const Stay> stays,
                                           std::vector<Placed>& placed);

// Pairs puts with takes, and calls the container's own algorithm with the stays in order of their
// puts. A take in doubt may have taken any value that nobody else took: tries those put first, the
// smallest, and those put last. A put in doubt whose value nobody took is left out.
//
// Returns nullopt if none of these choices is valid but others might be, if a value was put twice
// and taken, or if nil is a value.
std::optional<SearchOutcome> decide_stays(const Traffic& traffic,
                                          SearchOutcome (*decide)(const Traffic&,
                                                                  std::vector<Stay>));

}  // namespace ordeal::checkers::shortcuts
