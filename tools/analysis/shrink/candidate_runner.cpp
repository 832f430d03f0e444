#include "tools/analysis/shrink/candidate_runner.hpp"

#include "tools/core/crash/symbolizer.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/run/crash_codes.hpp"
#include "tools/core/scenario/print.hpp"

namespace ordeal::tools {

bool CandidateRunner::is_over() const {
  return events_ >= limits_.events_max || runs_ >= limits_.runs_max || Watchdog::interrupted() != 0;
}

void CandidateRunner::begin_stage(std::uint64_t end_percent, std::uint64_t runs,
                                  std::uint64_t events) {
  stage_ = {runs_, events_, percent(), end_percent};
  limits_.runs_max = runs_ + runs;
  limits_.events_max =
      events_ + std::min(events, total_events_max_ - std::min(events_, total_events_max_));
}

void CandidateRunner::count_run() {
  ++runs_;
  if (on_progress_) on_progress_(runs_, percent());
}

std::uint64_t CandidateRunner::percent() const {
  const std::uint64_t width = stage_.end_percent - stage_.percent;
  const auto used = [&](std::uint64_t begin, std::uint64_t now, std::uint64_t end) {
    return now >= end ? width : width * (now - begin) / (end - begin);
  };
  return stage_.percent + std::max(used(stage_.runs, runs_, limits_.runs_max),
                                   used(stage_.events, events_, limits_.events_max));
}

std::optional<CandidateRunner::Failure> CandidateRunner::first(std::uint64_t count,
                                                               const Make& make) {
  std::optional<Failure> found;
  each(count, make, [&](const Failure& failure) {
    found = failure;
    return false;
  });
  return found;
}

std::optional<ShrinkResult> CandidateRunner::first(const std::vector<Scenario>& candidates) {
  const auto found = first(candidates.size(), [&](std::uint64_t i) { return candidates[i]; });
  if (!found) return std::nullopt;
  return ShrinkResult{candidates[found->number], found->record};
}

// Returns a sweep over `count` candidates, without `run`, `take` and `tick`.
SweepOptions CandidateRunner::sweep_of(std::uint64_t count) const {
  constexpr int kCandidateStallSeconds = 2;
  SweepOptions many;
  many.first = 0;
  many.last = count - 1;
  many.processes = limits_.processes;
  many.stall_seconds = kCandidateStallSeconds;
  many.probes = is_crash_code(cause_.key().code);
  if (many.probes) load_symbols();
  many.died = [](std::uint64_t number, const std::string&) {
    RunRecord record;
    record.seed = number;
    record.verdict = RunVerdict::broken;
    return record;
  };
  return many;
}

void CandidateRunner::each(std::uint64_t count, const Make& make,
                           const std::function<bool(const Failure&)>& take,
                           std::uint64_t events_max, bool are_failures_rare) {
  constexpr std::uint64_t kProbeEvents = 2'000;  // The cost of forking a probe.
  if (count == 0 || is_over() || events_ >= events_max) return;
  const Scenario sample = make(0);
  sim::StackPool stacks(sample.stack_size);
  SweepOptions many = sweep_of(count);
  const bool is_crash = many.probes;
  many.probes &= !are_failures_rare;
  many.run = [&](std::uint64_t number) {
    RunRecord record = run(make(number), stacks);
    record.seed = number;
    return record;
  };
  many.take = [&](const RunRecord& record) {
    const bool reproduces = record.has(cause_.key());
    if (!reproduces && sample.server_traits().has_slow_runs &&
        !rejected_.insert(resolved_text(make(record.seed))).second)
      return true;
    const bool has_run = record.events != 0 || record.verdict != RunVerdict::pass;
    if (has_run) ++runs_;
    if (has_run && many.probes) events_ += kProbeEvents;
    events_ += cost_factor_ * record.events + (record.key.code == kStallCode ? kStallEvents : 0);
    if (reproduces && !take({record.seed, record})) return false;
    return events_ < limits_.events_max && events_ < events_max && runs_ < limits_.runs_max;
  };
  many.tick = [this](std::uint64_t) {
    if (on_progress_) on_progress_(runs_, percent());
    return Watchdog::interrupted() == 0;
  };
  // Steps and listed pauses belong to the trunk, so candidates that remove them share none.
  if (!has_trunk(sample) || !sample.steps.empty() || !sample.thread_pauses.empty() || is_crash ||
      (count > 2 && many.processes > 2)) {
    branches_.reset();
    return void(run_sweep(many));
  }
  if (!branches_) branches_.emplace();
  for (std::uint64_t i = 0; i < count; ++i) {
    RunRecord record = many.run(i);
    if (!many.tick(i) || !many.take(std::move(record))) return;
  }
}

// A snapshot can only reject a candidate. One that fails is run again from its start, and so is the
// first, which tests the snapshot.
RunRecord CandidateRunner::run(const Scenario& candidate, sim::StackPool& stacks) {
  if (!cause_.admits(candidate) ||
      (!rejected_.empty() && rejected_.contains(resolved_text(candidate))))
    return {};
  RunOptions options;
  options.seed = candidate.seeds.first;
  const auto summarize = [&](const RunResult& result) { return record_of(candidate, result); };
  const std::optional<RunRecord> branch =
      branches_ ? branches_->run(candidate, spec(), options, summarize) : std::nullopt;
  if (branch && runs_ > 0 && branch->verdict != RunVerdict::broken && !branch->has(cause_.key()))
    return *branch;
  RunRecord record = cause_.run_with_controls(candidate, stacks);
  if (branch && branch->digest != record.digest) branches_->disable();
  return record;
}

bool CandidateRunner::is_plausible(const Scenario& candidate) {
  if (!cause_.has_lost_randomness(candidate)) return true;
  sim::StackPool stacks(candidate.stack_size);
  bool reproduces = false;
  SweepOptions single = sweep_of(1);
  single.run = [&](std::uint64_t number) {
    RunRecord record = cause_.run_with_seeds(candidate, stacks);
    record.seed = number;
    return record;
  };
  single.take = [&](const RunRecord& record) {
    events_ += record.events;
    reproduces = record.has(cause_.key());
    return true;
  };
  single.tick = [](std::uint64_t) { return true; };
  run_sweep(single);
  return reproduces;
}

}  // namespace ordeal::tools
