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

// This header holds the code shared by the deciders for queues, stacks and priority queues. A put
// is an enqueue or push, and a take is a dequeue or pop. With distinct values, each value is put
// once and taken at most once, and a legal order remains legal when any one value is removed.
//
// The events of the object are renumbered consecutively, and gap g is the time between events g and
// g + 1. Each gap has three moments (candidate linearization points): 4g + 1, the first after an
// invocation; 4g + 2, at which the container can be empty; and 4g + 3, the last before a
// completion.
//
// For example, after enqueue 1 (events 0, 1) and dequeue -> 1 (events 4, 5), the value 1 is
// certainly in the container during gaps 1 to 3.
using Moment = std::uint32_t;
constexpr std::uint32_t gap_of(Moment moment) { return moment / 4; }

// An operation and the closed interval of moments in which it can be linearized.
struct Span {
  OperationId id = kNoOperationId;
  Moment first = 0;
  Moment last = 0;
};

// The lifetime of one value in the container: its put and its take. The value is certainly in the
// container between `put.last` and `take.first`, if that interval is not empty.
struct PresenceInterval {
  // Narrows the spans so that the take starts no earlier than the put, and the put ends no later
  // than the take.
  PresenceInterval(Span its_put, Span its_take) : put(its_put), take(its_take) {
    take.first = std::max(take.first, put.first);
    put.last = std::min(put.last, take.last);
  }

  Span put;
  Span take;  // `ContainerOperations::no_take` if the value is never taken

  bool is_taken() const { return take.id != kNoOperationId; }
};

// The operations on a container, grouped by kind. Each group is sorted by invocation.
struct ContainerOperations {
  explicit ContainerOperations(const SearchTask& task);

  std::span<const Operation> operations;
  std::vector<Span> puts;
  std::vector<Span> takes;    // takes that returned a value
  std::vector<Span> empties;  // takes that found the container empty
  std::vector<Span> takes_in_doubt;
  Moment never = 0;  // after all events; ends the span of an indeterminate operation
  Span no_take;      // a placeholder take at `never`
};

// The set of gaps in which the container is certainly non-empty ("covered"); all other gaps are
// "open". The set only grows. Covered gaps link to the next open gap (union-find). The gap of
// `ContainerOperations::never` is always open.
class Cover {
 public:
  explicit Cover(const ContainerOperations& traffic) : next_(gap_of(traffic.never) + 1) {
    std::iota(next_.begin(), next_.end(), 0U);
  }

  // Returns the first open gap at or after `gap`.
  std::uint32_t open_gap(std::uint32_t gap) {
    gap = std::min(gap, static_cast<std::uint32_t>(next_.size() - 1));
    while (next_[gap] != gap) gap = next_[gap] = next_[next_[gap]];
    return gap;
  }

  // Returns the first moment in or after `span` at which the container can be empty.
  Moment first_empty(const Span& span) { return 4 * open_gap(gap_of(span.first)) + 2; }

  // Covers the gaps strictly between those of `put_at` and `taken_at`.
  void add(Moment put_at, Moment taken_at) {
    for (auto gap = open_gap(gap_of(put_at) + 1); gap < gap_of(taken_at); gap = open_gap(gap)) {
      next_[gap] = gap + 1;
    }
  }

 private:
  std::vector<std::uint32_t> next_;
};

// Returns an invalid outcome for an operation `span` that needs a moment at which none of `stays`
// is in the container. The suspects are that operation and the puts of a sequence of stays that
// together cover the span. The witness construction adds the matching takes.
SearchOutcome refuted_by_cover(std::span<const PresenceInterval> stays, const Span& span);

// Appends the takes that found the container empty to `placed`, each as early as `stays` allows.
// Returns an invalid outcome if one of them cannot be placed within its span, and nullopt on
// success.
std::optional<SearchOutcome> place_empties(const ContainerOperations& traffic,
                                           std::span<const PresenceInterval> stays,
                                           std::vector<Placed>& placed);

// Pairs puts with takes and calls `decide`, the container-specific algorithm, with the stays in
// order of their puts. An indeterminate take may have removed any value that no other take
// returned; three assignments are tried: the values put first, the smallest values, and the values
// put last. An indeterminate put whose value was never taken is omitted.
//
// Returns nullopt if none of these assignments is valid but another might be, if a value was put
// twice and also taken, or if nil was put.
std::optional<SearchOutcome> decide_stays(const ContainerOperations& traffic,
                                          SearchOutcome (*decide)(const ContainerOperations&,
                                                                  std::vector<PresenceInterval>));

}  // namespace ordeal::checkers::shortcuts
