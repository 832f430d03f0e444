#include "tools/core/run/trunk.hpp"

namespace ordeal::tools {

bool Trunk::is_at_branch_point() const {
  return scenario_.branch.at || scenario_.backend->has_started_up(cluster_);
}

void Trunk::extend() {
  constexpr sim::Duration kStartUpStep = std::chrono::milliseconds(20);
  if (!has_trunk(scenario_)) return;
  next_test_ = cluster_.world.now() + scenario_.branch.at.value_or(kStartUpStep);
  faults_.release(next_test_);
}

void Trunk::leave() {
  if (std::exchange(next_test_, sim::kEndOfTime) == sim::kEndOfTime) return;
  length_ = cluster_.world.now().time_since_epoch();
  cluster_.world.decisions().reseed(options_.seed, scenario_.randomness);
  faults_.release(sim::kEndOfTime);
  if (!scenario_.branch.at) scenario_.backend->end_start_up(cluster_);
}

// `advance` stops just short of each test, because it would leave the trunk there.
bool Trunk::advance_to_branch_point(const std::function<bool(sim::Time)>& advance) {
  for (; next_test_ != sim::kEndOfTime; extend()) {
    if (!advance(next_test_ - sim::Duration(1)) || next_test_ == sim::kEndOfTime ||
        !events_.run_until(next_test_))
      return false;
    if (is_at_branch_point()) return true;
  }
  return false;
}

bool Trunk::run_until(sim::Time end) {
  while (next_test_ <= end && next_test_ != sim::kEndOfTime) {
    if (!events_.run_until(next_test_)) return false;
    is_at_branch_point() ? leave() : extend();
  }
  return events_.run_until(end);
}

}  // namespace ordeal::tools
