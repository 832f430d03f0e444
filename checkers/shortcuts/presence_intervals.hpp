#pragma once

#include <algorithm>
#include <cstdint>
#include <numeric>
#include <optional>
#include <span>
#include <vector>

#include "checkers/linearizability/search.hpp"
#include "checkers/shortcuts/linearized_operation.hpp"

namespace ordeal::checkers::shortcuts {

/// This header holds the code shared by the deciders for queues, stacks and priority queues. A put
/// is an enqueue or push, and a take is a dequeue or pop. With distinct values, each value is put
/// once and taken at most once, and a legal order remains legal when any one value is removed.
///
/// The events of the object are renumbered consecutively, and gap g is the time between events g
/// and g + 1. Each gap has three points (candidate linearization points): 4g + 1, the first after
/// an invocation; 4g + 2, at which the container can be empty; and 4g + 3, the last before a
/// completion.
///
/// For example, after enqueue 1 (events 0, 1) and dequeue -> 1 (events 4, 5), the value 1 is
/// certainly in the container during gaps 1 to 3.
using LinearizationPoint = std::uint32_t;
constexpr std::uint32_t gap_of(LinearizationPoint point) { return point / 4; }

/// An operation and the closed interval of points in which it can be linearized.
struct PointInterval {
  OperationId id = kNoOperationId;
  LinearizationPoint first = 0;
  LinearizationPoint last = 0;
};

/// The lifetime of one value in the container: its put and its take. The value is certainly in the
/// container between `put.last` and `take.first`, if that interval is not empty.
struct PresenceInterval {
  /// Narrows the spans so that the take starts no earlier than the put, and the put ends no later
  /// than the take.
  PresenceInterval(PointInterval its_put, PointInterval its_take) : put(its_put), take(its_take) {
    take.first = std::max(take.first, put.first);
    put.last = std::min(put.last, take.last);
  }

  PointInterval put;
  PointInterval take;  ///< `ContainerOperations::no_take` if the value is never taken

  bool is_taken() const { return take.id != kNoOperationId; }
};

/// The operations on a container, grouped by kind. Each group is sorted by invocation.
struct ContainerOperations {
  explicit ContainerOperations(const SearchTask& task);

  std::span<const Operation> operations;
  std::vector<PointInterval> puts;
  std::vector<PointInterval> takes;    ///< takes that returned a value
  std::vector<PointInterval> empties;  ///< takes that found the container empty
  std::vector<PointInterval> takes_in_doubt;
  LinearizationPoint never = 0;  ///< after all events; ends the span of an indeterminate operation
  PointInterval no_take;         ///< a placeholder take at `never`
};

/// The set of gaps in which the container is certainly non-empty ("covered"); all other gaps are
/// "open". The set only grows. Covered gaps link to the next open gap (union-find). The gap of
/// `ContainerOperations::never` is always open.
class CoveredGaps {
 public:
  explicit CoveredGaps(const ContainerOperations& container) : next_(gap_of(container.never) + 1) {
    std::iota(next_.begin(), next_.end(), 0U);
  }

  /// Returns the first open gap at or after `gap`.
  std::uint32_t open_gap(std::uint32_t gap) {
    gap = std::min(gap, static_cast<std::uint32_t>(next_.size() - 1));
    while (next_[gap] != gap) gap = next_[gap] = next_[next_[gap]];
    return gap;
  }

  /// Returns the first point in or after `span` at which the container can be empty.
  LinearizationPoint first_empty(const PointInterval& span) {
    return 4 * open_gap(gap_of(span.first)) + 2;
  }

  /// Covers the gaps strictly between those of `put_at` and `taken_at`.
  void add(LinearizationPoint put_at, LinearizationPoint taken_at) {
    for (auto gap = open_gap(gap_of(put_at) + 1); gap < gap_of(taken_at); gap = open_gap(gap)) {
      next_[gap] = gap + 1;
    }
  }

 private:
  std::vector<std::uint32_t> next_;
};

/// Returns an invalid outcome for an operation `span` that needs a point at which none of
/// `presences` is in the container. The suspects are that operation and the puts of a sequence of
/// presence intervals that together cover the span. The witness construction adds the matching
/// takes.
SearchOutcome refuted_by_cover(std::span<const PresenceInterval> presences,
                               const PointInterval& span);

/// Appends the takes that found the container empty to `placed`, each as early as `presences`
/// allows. Returns an invalid outcome if one of them cannot be placed within its span, and nullopt
/// on success.
std::optional<SearchOutcome> place_empties(const ContainerOperations& container,
                                           std::span<const PresenceInterval> presences,
                                           std::vector<LinearizedOperation>& placed);

/// Pairs puts with takes and calls `decide`, the container-specific algorithm, with the presence
/// intervals in order of their puts. An indeterminate take may have removed any value that no other
/// take returned; three assignments are tried: the values put first, the smallest values, and the
/// values put last. An indeterminate put whose value was never taken is omitted.
///
/// Returns nullopt if none of these assignments is valid but another might be, if a value was put
/// twice and also taken, or if nil was put.
std::optional<SearchOutcome> decide_by_presence_intervals(
    const ContainerOperations& container,
    SearchOutcome (*decide)(const ContainerOperations&, std::vector<PresenceInterval>));

}  // namespace ordeal::checkers::shortcuts
