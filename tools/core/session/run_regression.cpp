#include "tools/core/crash/guarded_run.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/session/crash_handler.hpp"
#include "tools/core/session/execute_run.hpp"
#include "tools/core/session/run_seeds.hpp"

namespace ordeal::tools {

void run_regression(RunSession& session, const ValidatedScenario& validated) {
  const sim::Overrides& overrides = session.flags().overrides;
  ValidatedScenario shown = validated;
  const std::uint64_t seed = validated.scenario.seeds.first;
  const SweepSummary nothing(validated.scenario, seed, seed);
  crash_context() = {&session, &shown, &nothing};
  sim::StackPool stacks(validated.scenario.stack_size);
  const auto take = [&](const Scenario& run) {
    const bool is_kept = run.randomness == validated.scenario.randomness;
    shown.scenario = run;
    shown.sets =
        is_kept ? std::vector<std::string>{} : std::vector<std::string>{"randomness=seeded"};
    if (run.thread_pauses.size() != validated.scenario.thread_pauses.size())
      shown.sets.emplace_back("thread_pauses=random");
  };
  const RunFirstSeed run_first = [&](const Scenario& run) {
    take(run);
    return execute_run(shown, {run.seeds.first, overrides, false, false}, stacks).result;
  };
  RegressionResult replay;
  run_rehearsed(validated.scenario,
                [&] { replay = replay_regression(validated.scenario, run_first); });
  if (const int signal = Watchdog::interrupted()) {
    session.interrupt(signal);
    session.skip(validated, 1);
    return;
  }
  take(replay.scenario);
  run_one_seed(session, shown, shown.scenario.seeds.first, &replay);
}

}  // namespace ordeal::tools
