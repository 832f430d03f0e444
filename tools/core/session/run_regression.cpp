#include <algorithm>

#include "tools/core/crash/watchdog.hpp"
#include "tools/core/session/crash_handler.hpp"
#include "tools/core/session/run_seeds.hpp"

namespace ordeal::tools {

void run_regression(RunSession& session, const ValidatedScenario& validated) {
  const RunFlags& flags = session.flags();
  ValidatedScenario shown = validated;
  const std::uint64_t saved_seed = validated.scenario.seeds.first;
  const std::uint64_t seed = flags.replays(validated.scenario)
                                 ? flags.seeds_for(validated.scenario).range.first
                                 : saved_seed;
  const SweepSummary nothing(validated.scenario, seed, seed);
  crash_context() = {&session, &shown, &nothing};
  for (const auto& [name, value] : flags.overrides) shown.scenario.overrides[name] = value;
  ReplayOptions options{flags.jobs, flags.sets};
  std::erase_if(options.sets, [](const std::string& set) { return set.starts_with("guards."); });
  if (seed != saved_seed) {
    shown.scenario.seeds = {seed, seed};
    options.sets.push_back("seeds=" + std::to_string(seed));
  }
  const RegressionResult replay = replay_regression(shown.scenario, options);
  if (const int signal = Watchdog::interrupted()) {
    session.interrupt(signal);
    session.skip(validated, 1);
    return;
  }
  shown.scenario = replay.scenario;
  shown.spec = &shown.scenario.backend->spec();
  run_one_seed(session, shown, shown.scenario.seeds.first, &replay);
}

}  // namespace ordeal::tools
