// Reference implementations for semaphores, rate limits and monotonic ids. They take quadratic
// time.

#include <map>
#include <string>
#include <vector>

#include "checkers/verify/reference_workloads.hpp"

namespace ordeal::checkers {
namespace {

__extension__ using LimitProduct = __int128;

std::int64_t amount_of_permits(const Operation& operation) {
  return operation.input.is_integer() ? operation.input.as_integer() : 1;
}

// Returns the permits of `now`'s semaphore that are certainly held when `now` completes, less those
// that may have been released by processes that did not hold them.
std::int64_t permits_in_use(const History& history, const VerdictClaim& claim,
                            const Operation& now) {
  const bool is_owned = claim.model == "owned";
  std::map<ProcessId, std::int64_t> released;  // by later operations, and not yet matched
  std::map<ProcessId, bool> is_retired;
  std::int64_t in_use = 0;
  const auto all = history.operations();
  for (auto earlier = all.rbegin(); earlier != all.rend(); ++earlier) {
    if (earlier->invoke_event > now.complete_event) continue;
    if (earlier->is_info()) is_retired[earlier->process] = is_owned;
    if (earlier->key != now.key) continue;
    std::int64_t& unmatched = released[earlier->process];
    if (earlier->function == Function::release) {
      unmatched += may_have_happened(*earlier, claim) ? amount_of_permits(*earlier) : 0;
    } else if (earlier->is_ok() && earlier->complete_event <= now.complete_event) {
      const std::int64_t matched = std::min(unmatched, amount_of_permits(*earlier));
      unmatched -= matched;
      const std::int64_t lease_ns = claim.quota.lease_ns;
      const bool is_expired = lease_ns > 0 && now.completed_ns - earlier->invoked_ns >= lease_ns;
      if (!is_expired && !is_retired[earlier->process])
        in_use += amount_of_permits(*earlier) - matched;
    }
  }
  for (const auto& [process, unmatched] : released) in_use -= is_owned ? 0 : unmatched;
  return in_use;
}

// Returns a negative number, zero or a positive number as the id `a` is less than, equal to or
// greater than `b`.
int compare_ids(const History& history, Value a, Value b) {
  if (a.is_list()) {
    const auto left = elements_in(history, a), right = elements_in(history, b);
    return std::ranges::lexicographical_compare(right, left) -
           std::ranges::lexicographical_compare(left, right);
  }
  if (a.is_integer() && b.is_integer()) return (a > b) - (a < b);
  if (a.is_integer() && a.as_integer() < 0) return -1;
  if (b.is_integer() && b.as_integer() < 0) return 1;
  const std::string left = history.values().plain(a), right = history.values().plain(b);
  return left.size() == right.size() ? left.compare(right) : left.size() < right.size() ? -1 : 1;
}

}  // namespace

CheckOutcome reference_check_semaphore(const History& history, const VerdictClaim& claim) {
  return violated_if(std::ranges::any_of(history.operations(), [&](const Operation& operation) {
    return operation.function == Function::acquire && operation.is_ok() &&
           permits_in_use(history, claim, operation) > claim.quota.permits;
  }));
}

// Sums the requests in every interval from an invocation to a completion.
CheckOutcome reference_check_rate_limit(const History& history, const VerdictClaim& claim) {
  const Quota& quota = claim.quota;
  const bool is_bucket = claim.model == "token-bucket";
  std::int64_t burst = is_bucket && quota.burst > 0 ? quota.burst : quota.permits;
  if (claim.model == "fixed-window") burst *= 2;
  const auto all = history.operations();
  for (const Operation& last : all) {
    LimitProduct granted = 0;
    for (auto first = all.rbegin(); last.is_ok() && first != all.rend(); ++first) {
      if (!first->is_ok() || first->key != last.key || first->complete_event > last.complete_event)
        continue;
      granted += amount_of_permits(*first);
      const LimitProduct span_ns = last.completed_ns - first->invoked_ns;
      const bool is_one_window = !is_bucket && span_ns < quota.window_ns;
      if ((granted - burst) * quota.window_ns > (is_one_window ? 0 : quota.permits * span_ns))
        return CheckOutcome::violated;
    }
  }
  return CheckOutcome::satisfied;
}

CheckOutcome reference_check_monotonic_ids(const History& history, const VerdictClaim& claim) {
  const auto all = history.operations();
  const auto has_id = [](const Operation& operation) {
    return operation.is_ok() && !operation.output.is_nil();
  };
  for (std::size_t later = 0; later < all.size(); ++later) {
    for (std::size_t earlier = 0; earlier < later; ++earlier) {
      const Operation &a = all[earlier], &b = all[later];
      if (!has_id(a) || !has_id(b) || a.key != b.key) continue;
      const bool is_ordered =
          claim.model == "real-time" ? a.complete_event < b.invoke_event : a.process == b.process;
      const int order = compare_ids(history, a.output, b.output);
      if (order == 0 || (is_ordered && order > 0)) return CheckOutcome::violated;
    }
  }
  return CheckOutcome::satisfied;
}

}  // namespace ordeal::checkers
