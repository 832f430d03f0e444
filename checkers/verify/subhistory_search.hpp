#pragma once

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "checkers/verify/order_checks.hpp"

namespace ordeal::checkers {

/// Verifies by exhaustive search that a sub-history (`part`) has no legal order that respects real
/// time or, if `is_sequential` is true, process order.
///
/// A `World` holds the states of all objects. Its `perform(id)` applies an operation and returns
/// false if that is illegal. `end_of(id)` returns the event by which the operation had certainly
/// taken effect, or `kNever` if it may be omitted.
///
/// For example, if c1 reads x -> 0 after c0's write x=1 has completed, then "write, read" is
/// illegal and "read, write" violates real time, so no order explains the two operations.
template <class World, class EndOf>
class SubhistorySearch {
 public:
  /// REQUIRES: `part` is sorted, and all arguments outlive this object.
  SubhistorySearch(const History& history, const std::vector<OperationId>& part, bool is_sequential,
                   const EndOf& end_of)
      : history_(history), part_(part), is_sequential_(is_sequential), end_of_(end_of) {}

  /// Searches from the initial state `begin`. Returns `verified` if no order exists, `refused` if
  /// one does, and `not_verified` if there are too many orders to try.
  Verification verify(const World& begin) {
    if (is_explained({std::vector<bool>(part_.size()), begin})) {
      return refused("the subhistory has a legal order");
    }
    if (tries_ < kTriesMax) return verified_unless(std::nullopt);
    return not_verified("the subhistory has too many orders to enumerate");
  }

 private:
  static constexpr std::size_t kTriesMax = 200'000;
  using Configuration = std::pair<std::vector<bool>, World>;  // (completed members, object states)

  // Returns true if the order can be completed from `configuration`. If `World` is comparable, each
  // configuration is explored only once.
  bool is_explained(const Configuration& configuration) {
    if (tries_ >= kTriesMax) return false;
    if constexpr (requires { configuration < configuration; }) {
      if (!tried_.insert(configuration).second) return false;
    }
    ++tries_;
    const std::vector<std::size_t> left = members_left(configuration.first);
    if (left.empty()) return true;
    if constexpr (requires { configuration.second.may_still(part_[0]); }) {
      for (const std::size_t at : left) {
        if (!configuration.second.may_still(part_[at])) return false;
      }
    }
    for (const std::size_t at : next_members(configuration.first)) {
      Configuration next = configuration;
      next.first[at] = true;
      if (next.second.perform(part_[at]) && is_explained(next)) return true;
    }
    return false;
  }

  // Returns the members that must take effect and have not yet done so.
  std::vector<std::size_t> members_left(const std::vector<bool>& is_done) const {
    std::vector<std::size_t> left;
    for (std::size_t at = 0; at < part_.size(); ++at) {
      if (!is_done[at] && end_of_(part_[at]) != kNever) left.push_back(at);
    }
    return left;
  }

  // Returns the members that can come next: all their required predecessors are done, and none of
  // their successors is.
  std::vector<std::size_t> next_members(const std::vector<bool>& is_done) const {
    std::vector<std::size_t> next;
    std::set<ProcessId> waiting;  // processes with an earlier required operation
    EventNumber first_end = kNever;
    for (std::size_t at = 0; at < part_.size(); ++at) {
      const ProcessId process = history_.operation(part_[at]).process;
      if (is_done[at]) {
        const auto is_skipped = [&](std::size_t earlier) {
          return is_sequential_ && history_.operation(part_[earlier]).process == process;
        };
        std::erase_if(next, is_skipped);
        continue;
      }
      first_end = std::min(first_end, end_of_(part_[at]));
      if (!is_sequential_ || !waiting.contains(process)) next.push_back(at);
      if (end_of_(part_[at]) != kNever) waiting.insert(process);
    }
    std::erase_if(next, [&](std::size_t at) {
      return !is_sequential_ && history_.operation(part_[at]).invoke_event > first_end;
    });
    return next;
  }

  const History& history_;
  const std::vector<OperationId>& part_;
  bool is_sequential_;
  const EndOf& end_of_;
  std::set<Configuration> tried_;
  std::size_t tries_ = 0;
};

}  // namespace ordeal::checkers
