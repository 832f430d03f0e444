#include "protocols/patterns/services/limiter.hpp"

#include <algorithm>

namespace ordeal::protocols::services {

bool Limiter::try_take_permit(sim::Duration now) {
  using enum LimitOptions::Algorithm;
  const sim::Duration interval = sim::Duration(std::chrono::minutes(1)) / options_.per_minute;
  if (options_.algorithm == token_bucket) {
    if (full_at_ - now > (options_.burst - 1) * interval) return false;
    full_at_ = std::max(full_at_, now) + interval;
    return true;
  }
  while (!expiries_.empty() && expiries_.front() <= now) expiries_.pop_front();
  // A window admits at least one request, however short it is.
  if (!expiries_.empty() && (std::ssize(expiries_) + 1) * interval > options_.window) return false;
  const sim::Duration start =
      options_.algorithm == fixed_window ? now - now % options_.window : now;
  expiries_.push_back(start + options_.window);
  return true;
}

}  // namespace ordeal::protocols::services
