// Runs a scenario, and repeats the run for each busy loop that the tracer finds.

#include "sim/world.hpp"
#include "tools/core/run/run.hpp"

namespace ordeal::tools {

using sim::process::BusyLoopFound;

// Each attempt is the same as the previous one up to the busy loop, so the observer is shown only
// the events after those that it has seen.
RunResult run_scenario(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                       const RunOptions& options) {
  if (!scenario.traits().runs_processes) return OngoingRun(scenario, spec, options).finish();
  RunOptions attempt = options;
  sim::Overrides added;
  std::uint64_t shown = 0;
  for (std::size_t loops = 0;; ++loops) {
    const bool is_last = loops == kBusyLoopsMax;
    bool is_abandoned = false;
    if (options.on_event) {
      attempt.on_event = [&](std::uint64_t index, const sim::TraceEvent& event,
                             sim::NodeNames names) {
        is_abandoned |= !is_last && event.payload && event.payload.holds<BusyLoopFound>();
        if (!is_abandoned && index > shown) options.on_event(shown = index, event, names);
      };
    }
    std::optional<BusyLoopFound> found;
    OngoingRun run(scenario, spec, attempt);
    run.world().watch<BusyLoopFound>([&](const BusyLoopFound& loop, sim::Node&) { found = loop; });
    RunResult result = run.finish();
    result.choices.added_overrides = added;
    if (!found || is_last) return result;
    added[found->decision] = attempt.overrides[found->decision] = found->value;
  }
}

}  // namespace ordeal::tools
