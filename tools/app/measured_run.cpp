#include "tools/app/measured_run.hpp"

#include "tools/app/crash_handler.hpp"
#include "tools/app/progress.hpp"
#include "tools/search/run_watch.hpp"
#include "tools/search/sweep.hpp"

namespace ordeal::tools {

MeasuredRun measure(const ReadyScenario& ready, std::uint64_t seed, sim::StackPool& stacks) {
  MeasuredRun measured{{}, RunCounts(part_of(ready.scenario)), {}};
  const auto look = [&](std::uint64_t, const sim::TraceEvent& event, sim::NodeNames) {
    measured.counts.add(event);
    measured.chain.push_back(event.chain);
  };
  measured.run = perform(ready, {seed, {}, false, false}, stacks, look);
  measured.run.record.numbers = numbers_of(ready.scenario, measured.run.result, measured.counts);
  return measured;
}

std::optional<MeasuredSeeds> measure_seeds(const ReadyScenario& ready, SeedRange seeds,
                                           const RunFlags& flags, Environment& env) {
  MeasuredSeeds measured{Tally(ready.scenario, seeds.first, seeds.last), {}};
  const Style style = style_for(env, flags.color, env.err_is_terminal);
  Progress progress(env, flags.progress, style.color, ready.scenario.name, measured.tally.planned(),
                    {});
  sim::StackPool stacks(ready.scenario.stack_size);
  SweepOptions many;
  many.first = seeds.first;
  many.last = seeds.last;
  many.processes = flags.jobs;
  many.run = [&](std::uint64_t seed) { return measure(ready, seed, stacks).run.record; };
  many.enter_worker = [&](int report_fd) {
    sudden_end() = {nullptr, &ready, nullptr, report_fd};
    watch_worker(flags.stall_limit(ready.scenario));
  };
  many.died = [&](std::uint64_t seed, const std::string& message) {
    return record_of_crash(ready.scenario, seed, "the process that ran it",
                           "the process that ran it " + message);
  };
  many.take = [&](const RunRecord& record) {
    measured.tally.add(record);
    measured.numbers.push_back(record.numbers);
    return true;
  };
  many.tick = [&](std::uint64_t finished) {
    progress.update(finished, measured.tally.failed(), measured.tally.simulated_ns());
    return RunWatch::interrupted() == 0;
  };
  const SweepEnd end = run_many_seeds(many);
  progress.finish();
  if (end == SweepEnd::interrupted) return std::nullopt;
  return measured;
}

}  // namespace ordeal::tools
