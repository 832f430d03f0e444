// Checks a rate limit against an arrival curve (Le Boudec and Thiran, "Network Calculus", 2001),
// in O(n log n) time.
//
// A request is granted at an unknown instant between its invocation and its completion, so an
// interval certainly contains only the successful requests that lie entirely within it. With a
// limit of N permits per window W, an interval of length L contains at most B + N * L / W permits.
// The burst B is the capacity of a token bucket, N for a sliding window, and 2N for fixed windows,
// whose boundaries are unknown. For the two kinds of window, the bound is only B if L < W.

#include <bit>
#include <set>

#include "checkers/models/wide_integer.hpp"
#include "checkers/workloads/permits.hpp"
#include "checkers/workloads/workload_check.hpp"

namespace ordeal::checkers {
namespace {

bool is_rate_limited_request(const History& history, const Operation& operation) {
  return operation.function == Function::acquire && has_valid_permits(operation) &&
         !is_unsupported_number(history, operation.input);
}

// A segment tree over positions that each have a weight and an offset. It maintains the maximum,
// over the positions that have been set, of the offset plus the weights from that position on.
class BestSuffix {
 public:
  explicit BestSuffix(std::size_t size) : leaves_(std::bit_ceil(size)), nodes_(2 * leaves_) {}

  // Sets a position, and returns the new maximum.
  WideInteger set(std::size_t position, WideInteger weight, WideInteger offset) {
    nodes_[leaves_ + position] = {weight, weight + offset};
    for (std::size_t at = (leaves_ + position) / 2; at > 0; at /= 2) {
      const Node &left = nodes_[2 * at], &right = nodes_[2 * at + 1];
      nodes_[at] = {left.weight + right.weight, std::max(left.best + right.weight, right.best)};
    }
    return nodes_[1].best;
  }

 private:
  struct Node {
    WideInteger weight = 0;
    WideInteger best = -(WideInteger{1} << 126);  // No sum of weights makes up for this.
  };

  std::size_t leaves_;
  std::vector<Node> nodes_;
};

class RateLimitCheck : WorkloadCheck {
 public:
  RateLimitCheck(const History& history, const CheckOptions& options)
      : WorkloadCheck(history, options,
                      {"rate-limit",
                       "intervals",
                       &is_rate_limited_request,
                       "a rate limiter has acquire, of 1 to 10^9 permits",
                       {kRateExceeded},
                       "a rate cannot be measured"}),
        quota_(options.quota) {}

  Report run() {
    choose_model(quota_.burst > 0 ? "token-bucket" : "sliding-window",
                 {"sliding-window", "fixed-window", "token-bucket"});
    if (!ids().empty() && (quota_.permits == 0 || quota_.window_ns == 0))
      refuse("the limit is not known: pass --permits N and --window DURATION to sim check");
    if (!ids().empty() && !history_.has_times())
      refuse("the history has no timestamps: a rate cannot be measured");
    is_bucket_ = report_.model == "token-bucket";
    burst_ = report_.model == "fixed-window"  ? 2 * quota_.permits
             : is_bucket_ && quota_.burst > 0 ? quota_.burst
                                              : quota_.permits;
    check_each_key([&](const Ids& ids) { check_limiter(ids); });
    report_.switches = {{"permits", std::to_string(quota_.permits)},
                        {"window", exact_duration_text(quota_.window_ns)}};
    if (is_bucket_) report_.switches.emplace_back("burst", std::to_string(burst_));
    note_necessary_conditions("a limiter that exceeds its limit only slightly can pass");
    return finish();
  }

 private:
  // Checks, at each completion, the intervals that end there. Stops at the first violation, because
  // later intervals would contain the same requests again.
  void check_limiter(const Ids& ids) {
    BestSuffix starts(ids.size());  // by position in `ids`; scaled by the window to avoid division
    std::set<OperationId> recent;   // the completed requests invoked less than a window ago
    std::int64_t recent_permits = 0;
    bool is_violated = false;
    const WideInteger rate = quota_.permits, window = quota_.window_ns;
    each_event(ids, [&](OperationId id, bool begins) {
      if (begins || is_violated) return;
      const Operation& request = operation(id);
      const auto position = std::ranges::lower_bound(ids, id) - ids.begin();
      const WideInteger fullest =
          starts.set(static_cast<std::size_t>(position), permits_of(request) * window,
                     rate * request.invoked_ns);
      recent.insert(id);
      recent_permits += permits_of(request);
      while (!recent.empty() && span_ns(*recent.begin(), id) >= quota_.window_ns) {
        recent_permits -= permits_of(operation(*recent.begin()));
        recent.erase(recent.begin());
      }
      is_violated = fullest > burst_ * window + rate * request.completed_ns ||
                    (!is_bucket_ && recent_permits > burst_);
      if (is_violated) found(kRateExceeded, [&] { return explain(ids, id); });
    });
  }

  std::int64_t span_ns(OperationId first, OperationId last) const {
    return operation(last).completed_ns - operation(first).invoked_ns;
  }

  // Returns the number of permits that an interval of this length may contain.
  WideInteger allowed_in(std::int64_t length_ns) const {
    const bool is_refilled = is_bucket_ || length_ns >= quota_.window_ns;
    return burst_ + (is_refilled ? WideInteger{quota_.permits} * length_ns / quota_.window_ns : 0);
  }

  // Describes the shortest interval that ends with `last` and exceeds the limit.
  // REQUIRES: there is such an interval.
  Occurrence explain(const Ids& ids, OperationId last) const {
    Occurrence occurrence{kRateExceeded, {last}};
    std::int64_t granted = 0;
    OperationId first = last;
    for (auto id = ids.rbegin(); granted <= allowed_in(span_ns(first, last)); ++id) {
      const Operation& request = operation(*id);
      if (!request.is_ok() || request.complete_event > operation(last).complete_event) continue;
      occurrence.operations.push_back(first = *id);
      granted += permits_of(request);
    }
    occurrence.reasons = {"The requests of the witness were all granted within " +
                              exact_duration_text(span_ns(first, last)) +
                              ", from the invocation of " + text(first) + " (" + invoked(first) +
                              ") to the return of " + text(last) + " (" + completed(last) + ").",
                          "They received " + std::to_string(granted) +
                              " permits. The limit allows at most " +
                              decimal_text(allowed_in(span_ns(first, last))) + " in that time."};
    return occurrence;
  }

  const Quota& quota_;
  bool is_bucket_ = false;
  std::int64_t burst_ = 0;
};

}  // namespace

Report check_rate_limit(const History& history, const CheckOptions& options) {
  return RateLimitCheck(history, options).run();
}

}  // namespace ordeal::checkers
