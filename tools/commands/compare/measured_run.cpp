#include "tools/commands/compare/measured_run.hpp"

#include "tools/core/crash/watchdog.hpp"
#include "tools/core/session/progress.hpp"
#include "tools/core/sweep/sweep.hpp"

namespace ordeal::tools {

MeasuredRun measure(const ValidatedScenario& validated, std::uint64_t seed,
                    sim::StackPool& stacks) {
  MeasuredRun measured{{}, EventCounts(bucket_width_of(validated.scenario)), {}};
  const auto look = [&](std::uint64_t, const sim::TraceEvent& event, sim::NodeNames) {
    measured.counts.add(event);
    measured.chain.push_back(event.chain);
  };
  measured.run = execute_run(validated, {seed, {}, false, false}, stacks, look);
  measured.run.record.metrics =
      metrics_of(validated.scenario, measured.run.result, measured.counts);
  return measured;
}

std::optional<MeasuredSeeds> measure_seeds(const ValidatedScenario& validated, SeedRange seeds,
                                           const RunFlags& flags, Environment& env,
                                           bool counts_events) {
  MeasuredSeeds measured{SweepSummary(validated.scenario, seeds.first, seeds.last), {}};
  const Style style = style_for(env, flags.color, env.err_is_terminal);
  Progress progress(env, flags.progress, style.color, validated.scenario.name,
                    measured.summary.planned(), {});
  sim::StackPool stacks(validated.scenario.stack_size);
  ValidatedScenario strict = validated;  // A comparison counts every violation.
  strict.scenario.known_failures.clear();
  SweepOptions many;
  many.first = seeds.first;
  many.last = seeds.last;
  many.processes = flags.jobs;
  many.run = [&](std::uint64_t seed) {
    if (counts_events) return measure(strict, seed, stacks).run.record;
    return execute_run(strict, {seed, {}, false, false}, stacks).record;
  };
  many.stall_seconds = flags.stall_limit(validated.scenario);
  many.died = [&](std::uint64_t seed, const std::string& message) {
    return record_of_crash(validated.scenario, seed, "the process that ran it",
                           "the process that ran it " + message);
  };
  many.take = [&](const RunRecord& record) {
    measured.summary.add(record);
    measured.numbers.push_back(record.metrics);
    return true;
  };
  many.tick = [&](std::uint64_t finished) {
    progress.update(finished, measured.summary.failed(), measured.summary.simulated_ns());
    return Watchdog::interrupted() == 0;
  };
  const SweepEnd end = run_sweep(many);
  progress.finish();
  if (end == SweepEnd::interrupted) return std::nullopt;
  return measured;
}

}  // namespace ordeal::tools
