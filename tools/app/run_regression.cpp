#include "tools/app/crash_handler.hpp"
#include "tools/app/perform.hpp"
#include "tools/app/run_seeds.hpp"
#include "tools/search/run_watch.hpp"

namespace ordeal::tools {

void run_regression(RunSession& session, const ReadyScenario& ready) {
  const sim::Overrides& overrides = session.flags().overrides;
  ReadyScenario shown = ready;
  const std::uint64_t seed = ready.scenario.seeds.first;
  const Tally nothing(ready.scenario, seed, seed);
  sudden_end() = {&session, &shown, &nothing};
  sim::StackPool stacks(ready.scenario.stack_size);
  const auto take = [&](const Scenario& run) {
    const bool is_kept = run.randomness == ready.scenario.randomness;
    shown.scenario = run;
    shown.sets = is_kept ? std::vector<std::string>{} : std::vector<std::string>{"luck=drawn"};
  };
  const Replay replay = replay_regression(ready.scenario, [&](const Scenario& run) {
    take(run);
    return perform(shown, {run.seeds.first, overrides, false, false}, stacks).result;
  });
  if (const int signal = RunWatch::interrupted()) {
    session.interrupt(signal);
    session.skip(ready, 1);
    return;
  }
  take(replay.scenario);
  run_one_seed(session, shown, shown.scenario.seeds.first, &replay);
}

}  // namespace ordeal::tools
