#pragma once
// Decides whether and when a failed attempt is repeated. Sources: M. Brooker, "Exponential Backoff
// and Jitter", 2015; B. Beyer et al., "Site Reliability Engineering", 2016, chapter 21.

#include <algorithm>

#include "protocols/patterns/services/model.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::services {

/// Returns true if `policy` retries a failure with `status`. An attempt that the caller itself
/// refused to send is never retried.
bool is_retriable(Edge::RetryOn policy, Status status);

/// Returns the longest time that a call on `edge` can take, with all its retries.
sim::Duration longest_call(const Edge& edge);

/// The delays before the retries of one call.
class Backoff {
 public:
  explicit Backoff(const BackoffOptions& options) : options_(options), base_(options.initial) {}
  /// Returns the delay before the next retry, which is zero if backoff is off.
  sim::Duration next(sim::Node& node);

 private:
  const BackoffOptions& options_;
  sim::Duration base_;  // The next delay without jitter and cap; if decorrelated, the last delay.
};

/// A token bucket that calls fill and retries drain. It starts full.
class RetryBudget {
 public:
  explicit RetryBudget(const BudgetOptions& options)
      : options_(options), saved_ppm_(options.burst * kMillion) {}
  void earn() { saved_ppm_ = std::min(saved_ppm_ + options_.ratio_ppm, options_.burst * kMillion); }
  /// Pays for one retry. Returns false if the budget is on and cannot afford it.
  bool try_spend() {
    if (options_.is_on && saved_ppm_ < kMillion) return false;
    saved_ppm_ -= kMillion;
    return true;
  }

 private:
  const BudgetOptions& options_;
  std::int64_t saved_ppm_;
};

}  // namespace ordeal::protocols::services
