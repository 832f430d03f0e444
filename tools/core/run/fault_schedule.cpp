#include "tools/core/run/fault_schedule.hpp"

#include <algorithm>

#include "tools/core/scenario/topology.hpp"

namespace ordeal::tools {
namespace {

bool is_due(const sim::PlannedFault& fault, sim::Time time) {
  return !fault.at || *fault.at <= time;
}

}  // namespace

FaultSchedule::FaultSchedule(sim::World& world, std::vector<sim::NodeId> nodes,
                             const Scenario& scenario, const RunOptions& options)
    : world_(world),
      scenario_(scenario),
      options_(options),
      is_withholding_(has_trunk(scenario)),
      driver_(world, std::move(nodes),
              is_withholding_ ? std::vector<sim::PlannedFault>() : scenario.faults) {
  if (options.list_decisions && !is_withholding_) plan_ = scenario.faults;
}

void FaultSchedule::arm(sim::Time until) {
  driver_.arm();
  plan(until);
}

void FaultSchedule::plan(sim::Time until) {
  with_own_seed([this] {
    generators_.emplace(world_.decisions(), scenario_.nodes, scenario_.random_faults,
                        scenario_.run_time, node_layout(scenario_));
  });
  if (is_withholding_) add(0, scenario_.faults);
  draw({}, until);
  if (!scenario_.each_fault) return;
  add(scenario_.random_faults.size() + 1, sim::combination(*scenario_.each_fault, options_.seed));
}

void FaultSchedule::with_own_seed(const std::function<void()>& action) {
  if (!is_withholding_) return action();
  sim::Decisions& decisions = world_.decisions();
  const std::uint64_t trunk = decisions.seed();
  decisions.reseed(options_.seed, scenario_.randomness);
  action();
  decisions.reseed(trunk, scenario_.randomness);
}

void FaultSchedule::draw(sim::Time now, sim::Time until) {
  with_own_seed([&] {
    std::size_t source = 0;
    for (std::vector<sim::PlannedFault>& faults : generators_->draw(now, until))
      add(++source, std::move(faults));
  });
}

void FaultSchedule::add(std::size_t source, std::vector<sim::PlannedFault> faults) {
  std::erase_if(faults, [this](const sim::PlannedFault& planned) {
    return !options_.omitted_kinds.empty() &&
           options_.omitted_kinds.contains(planned.fault->kind());
  });
  if (options_.list_decisions) plan_.insert(plan_.end(), faults.begin(), faults.end());
  if (!is_withholding_) return driver_.add(source, std::move(faults));
  for (sim::PlannedFault& fault : faults) withheld_.push_back({source, std::move(fault)});
}

void FaultSchedule::release(sim::Time until) {
  is_withholding_ = is_withholding_ && until != sim::kEndOfTime;
  released_count_ += std::erase_if(withheld_, [&](const Withheld& each) {
    if (is_due(each.fault, until)) driver_.add(each.source, {each.fault});
    return is_due(each.fault, until);
  });
}

void FaultSchedule::redraw(sim::Time now, sim::Time until) {
  driver_.cancel_drawn();
  generators_->forget_after(now);
  draw(now, until);
}

bool FaultSchedule::replan(sim::Time now, sim::Time until) {
  withheld_.clear();
  plan(until);
  return released_count_ ==
         std::erase_if(withheld_, [&](const Withheld& each) { return is_due(each.fault, now); });
}

std::vector<FaultEffect> FaultSchedule::effects(sim::Time now) {
  release(sim::kEndOfTime);
  driver_.update_effects();
  if (!generators_) return fault_effects(scenario_, driver_, {}, now);
  return fault_effects(scenario_, driver_, generators_->skipped(), now);
}

}  // namespace ordeal::tools
