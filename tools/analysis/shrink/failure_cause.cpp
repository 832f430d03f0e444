#include "tools/analysis/shrink/failure_cause.hpp"

#include <algorithm>

#include "tools/analysis/shrink/explicit_run.hpp"
#include "tools/analysis/shrink/small_cluster_search.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/run/check_availability.hpp"
#include "tools/core/run/check_cost.hpp"
#include "tools/core/run/crash_codes.hpp"
#include "tools/core/run/early_end.hpp"
#include "tools/core/scenario/load_checks.hpp"
#include "tools/core/sweep/reproducer.hpp"

namespace ordeal::tools {
namespace {

sim::Duration longest_fault_of(const RunRecord& record) {
  std::int64_t longest_ns = 0;
  for (const RunRecord::FaultSummary& fault : record.faults) {
    const std::int64_t ended_ns = fault.ended_ns < 0 ? record.simulated_ns : fault.ended_ns;
    longest_ns = std::max(longest_ns, ended_ns - fault.began_ns);
  }
  return sim::Duration(longest_ns);
}

bool has_lost_jitter(const sim::Distribution& now, const sim::Distribution& before) {
  return now.kind == sim::Distribution::Kind::constant && now.kind != before.kind;
}

// The time bounds are halved, so that a fault that merely tips a marginal outage over the limit
// does not count as its cause.
Scenario fault_free_control(const Scenario& scenario) {
  Scenario control = without_faults(scenario);
  for (Check& check : control.checks) {
    auto* available = check.get_if<AvailabilityCheck>();
    if (available != nullptr && available->served_within) *available->served_within /= 2;
  }
  return control;
}

// The results that a script states describe the variant.
Scenario without_variant(Scenario scenario) {
  scenario.variant.clear();
  for (Step& step : scenario.steps) step.result.is_any = true;
  return scenario;
}

}  // namespace

FailureCause::FailureCause(Scenario run, const protocols::ProtocolSpec& spec,
                           const RunRecord& failure, bool compares_variant,
                           std::uint64_t family_runs_max)
    : original_(std::move(run)),
      spec_(spec),
      key_(failure.key),
      simulated_(failure.simulated_ns),
      longest_fault_(longest_fault_of(failure)) {
  if (key_.code == kStallCode) return;  // Each run takes seconds.
  sim::StackPool stacks(original_.stack_size);
  const auto control = [&](const Scenario& scenario) {
    return record_of(scenario, run_first_seed(scenario, spec_, {.stacks = &stacks}));
  };
  const RunResult listing =
      run_first_seed(original_, spec_, {.list_decisions = true, .stacks = &stacks});
  listed_ = with_effective_faults(original_, listing);
  classify(listing);
  // The properties of unmodified servers have deadlines of their own, for which a run waits.
  const bool has_own_deadline = original_.server_traits().is_traced && key_.code == kPropertyCode;
  if (kind_ == Kind::liveness && key_.code != kLivenessCode && !has_own_deadline) {
    persists_with_more_time_ = control(with_more_time(original_)).has(key_);
    if (!persists_with_more_time_) {
      kind_ = Kind::limit;
      needs_run_time_ = true;
    }
  }
  needs_faults_ = kind_ == Kind::liveness && !failure.faults.empty() &&
                  !violates_same_check(control(fault_free_control(original_)));
  needs_variant_ = compares_variant && !failure.crash && !original_.variant.empty() &&
                   !is_shrinkable(control(without_variant(original_)));
  restrict_faults(failure, family_runs_max, stacks);
}

void FailureCause::restrict_faults(const RunRecord& failure, std::uint64_t runs_max,
                                   sim::StackPool& stacks) {
  const auto without = [this](const std::set<std::string>& ids) {
    return without_faults(listed_, [&](const auto& fault) { return ids.contains(fault.id); });
  };
  const Reproducer controlled([&](const Variation& variation) -> Reproduction {
    if (Watchdog::interrupted() != 0) return {};
    const RunRecord record = run_with_controls(without(variation.disabled_faults), stacks);
    return {record.has(key_) ? Recurrence::same_failure : Recurrence::no_failure, record};
  });
  needed_ = find_needed_faults(controlled, failure, runs_max);
  reduced_ = without(needed_.unneeded);
  known_kinds_ = known_needs(original_.known_failures, key_);
  for (const RunRecord::FaultSummary& fault : failure.faults) known_kinds_.erase(fault.kind);
  families_.emplace();
  const auto allow = [this](const std::string& kind) { families_->insert(fault_family(kind)); };
  for (const sim::PlannedFault& planned : reduced_.faults) allow(planned.fault->kind());
  for (const Step& step : reduced_.steps) {
    if (step.kind == StepKind::fault) allow(step.fault.fault->kind());
  }
  for (const std::string& kind : network_fault_kinds(original_)) allow(kind);
}

bool FailureCause::allows(const std::string& fault_kind) const {
  if (known_kinds_.contains(fault_kind)) return false;
  return !families_ || families_->contains(fault_family(fault_kind));
}

Scenario FailureCause::with_needed_faults(Scenario run) const {
  if (needed_.unneeded.empty()) return run;
  run = without_faults(std::move(run));
  run.faults = reduced_.faults;
  run.steps = reduced_.steps;
  return run;
}

void FailureCause::classify(const RunResult& result) {
  for (const protocols::Property& property : result.protocol.properties) {
    if (property.kind != protocols::PropertyKind::eventually) continue;
    liveness_checks_.insert(property.name);
    has_liveness_property_ = true;
  }
  for (const CheckResult& check : result.checks) {
    if (relies_on_final_reads(check.check) || check.check.is<ProgressCheck>())
      liveness_checks_.insert(check.name);
  }
  const std::string& code = key_.code;
  const bool is_figure = code == kOutageCode || code == kCostCode || is_load_code(code);
  const auto limits_share = [](const Check& check) {
    return check.is<AvailabilityCheck>() && check.get_if<AvailabilityCheck>()->at_least_percent > 0;
  };
  needs_workload_ = is_figure || code == kLivenessCode || code == kNoProgressCode;
  needs_run_time_ =
      code == kOutageCode ? std::ranges::any_of(original_.checks, limits_share) : is_figure;
  if (is_figure) {
    kind_ = Kind::limit;
  } else if (code == kLivenessCode || liveness_checks_.contains(key_.check)) {
    kind_ = Kind::liveness;
  }
}

// The recovery gets the time that it took in the original run, and in addition the length of that
// run's fault phase, in which a slow protocol may have been starting up.
Scenario FailureCause::with_more_time(Scenario scenario) const {
  constexpr sim::Duration kAddedMax = std::chrono::seconds(30);
  const sim::Duration recovery = std::max(original_.recovery_time, simulated_ - original_.run_time);
  set_recovery_time(scenario, recovery + std::min(original_.run_time, kAddedMax));
  return scenario;
}

bool FailureCause::violates_same_check(const RunRecord& record) const {
  return std::ranges::any_of(record.checks, [&](const RunRecord::CheckSummary& check) {
    return check.name == key_.check && check.verdict == RunVerdict::violation;
  });
}

bool FailureCause::admits(const Scenario& candidate) const {
  if (kind_ == Kind::safety) return true;
  const Workload& workload = candidate.workload;
  return !has_lost_randomness(candidate) &&
         !has_lost_jitter(candidate.network.latency, original_.network.latency) &&
         !has_lost_jitter(candidate.disk.sync_latency, original_.disk.sync_latency) &&
         candidate.recovery_time >= original_.recovery_time &&
         longest_recovery(candidate) >= longest_recovery(original_) &&
         (!needs_run_time_ || candidate.run_time >= original_.run_time) &&
         (!needs_workload_ || workload.operations_max == original_.workload.operations_max) &&
         workload.final_reads == original_.workload.final_reads;
}

RunRecord FailureCause::run_with_controls(const Scenario& candidate, sim::StackPool& stacks) const {
  RunRecord record = record_of(candidate, run_first_seed(candidate, spec_, {.stacks = &stacks}));
  if (!record.has(key_)) return record;
  const auto control = [&](const Scenario& scenario) {
    RunRecord other = record_of(scenario, run_first_seed(scenario, spec_, {.stacks = &stacks}));
    record.events += other.events;
    return other;
  };
  constexpr sim::Duration kRounding = std::chrono::milliseconds(1);
  const auto is_foreign = [this](const RunRecord::FaultSummary& fault) {
    return fault.has_acted && !allows(fault.kind);
  };
  const bool has_other_cause =
      record.key != key_ || std::ranges::any_of(record.faults, is_foreign) ||
      (needed_.is_masked && recurs_without_faults(record, control(without_faults(candidate)))) ||
      (kind_ == Kind::limit && longest_fault_of(record) > longest_fault_ + kRounding) ||
      (needs_variant_ &&
       is_shrinkable(control(without_variant(with_passable_checks(candidate, record))))) ||
      (needs_faults_ && violates_same_check(control(fault_free_control(candidate)))) ||
      (persists_with_more_time_ && !control(with_more_time(candidate)).has(key_));
  if (has_other_cause) {
    record.verdict = RunVerdict::pass;
    record.crash.reset();
    record.failures.clear();
  }
  return record;
}

bool FailureCause::has_lost_randomness(const Scenario& candidate) const {
  return candidate.randomness == sim::Randomness::none &&
         original_.randomness != sim::Randomness::none;
}

RunRecord FailureCause::run_with_seeds(const Scenario& candidate, sim::StackPool& stacks) const {
  constexpr std::uint64_t kSeeds = 100;
  constexpr std::uint64_t kEventsMax = 1'000'000;
  const RunResult listed =
      run_first_seed(candidate, spec_, {.list_decisions = true, .stacks = &stacks});
  Scenario seeded = candidate;
  seeded.randomness = sim::Randomness::drawn;
  bool has_choices = false;
  for (const sim::DecisionRecord& decision : listed.choices.decisions) {
    if (!decision.name.contains("/random/")) {
      seeded.overrides.emplace(decision.name, decision.value);
    } else if (!decision.overridden) {
      has_choices = true;
    }
  }
  RunRecord record = record_of(candidate, listed);
  std::uint64_t events = record.events;
  for (std::uint64_t seed = 1; has_choices && seed <= kSeeds; ++seed) {
    seeded.seeds = {seed, seed};
    record = record_of(seeded, run_first_seed(seeded, spec_, {.stacks = &stacks}));
    events += record.events;
    if (record.has(key_) || events >= kEventsMax) break;
  }
  record.events = events;
  return record;
}

Scenario FailureCause::completed(const Scenario& counterexample, const RunRecord& record) const {
  Scenario result = with_passable_checks(counterexample, record);
  const auto fails = [&] { return record_of(result, run_first_seed(result, spec_)).has(key_); };
  const sim::Duration after_healing = sim::Duration(record.simulated_ns) - counterexample.run_time;
  if (kind_ != Kind::safety || after_healing <= counterexample.recovery_time ||
      resolved_text(result) == resolved_text(counterexample) || fails())
    return result;
  set_recovery_time(result, std::chrono::ceil<std::chrono::seconds>(after_healing));
  return fails() ? result : counterexample;
}

Scenario FailureCause::with_passable_checks(Scenario counterexample,
                                            const RunRecord& record) const {
  if (persists_with_more_time_) return with_more_time(std::move(counterexample));
  if (kind_ != Kind::safety) return counterexample;
  std::vector<Check> kept;
  for (const Check& check : counterexample.checks) {
    if (check.is<AvailabilityCheck>() || liveness_checks_.contains(check.name)) continue;
    // A scenario cannot name an assertion or a test as a check.
    if (!check.is<AllPropertiesCheck>() || !has_liveness_property_ ||
        counterexample.server_traits().has_dynamic_properties) {
      kept.push_back(check);
      continue;
    }
    // The language has no name for all safety properties, so the violated ones are listed.
    for (const RunRecord::CheckSummary& violated : record.checks) {
      if (violated.code != kPropertyCode || liveness_checks_.contains(violated.name) ||
          std::ranges::contains(kept, violated.name, &Check::name)) {
        continue;
      }
      kept.push_back(check);
      kept.back().kind = PropertyCheck{};
      kept.back().name = violated.name;
    }
  }
  if (!kept.empty()) counterexample.checks = std::move(kept);
  return counterexample;
}

}  // namespace ordeal::tools
