// Runs a scenario, and repeats the run for each busy loop that the tracer finds.

#include "sim/world.hpp"
#include "tools/core/run/retried_run.hpp"

namespace ordeal::tools {

using sim::process::BusyLoopFound;

// Each attempt is the same as the previous one up to the busy loop, so the observer is shown only
// the events after those that it has seen.
RetriedRun::RetriedRun(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                       const RunOptions& options, const std::function<void(OngoingRun&)>& advance)
    : attempt_(options) {
  if (options.on_event) {
    attempt_.on_event = [this, &options](std::uint64_t index, const sim::TraceEvent& event,
                                         sim::NodeNames names) {
      is_abandoned_ |=
          loops_ < kBusyLoopsMax && event.payload && event.payload.holds<BusyLoopFound>();
      if (!is_abandoned_ && index > shown_) options.on_event(shown_ = index, event, names);
    };
  }
  for (;; ++loops_) {
    run_.emplace(scenario, spec, attempt_);
    run_->world().watch<BusyLoopFound>(
        [this](const BusyLoopFound& loop, sim::Node&) { found_ = loop; });
    advance(*run_);
    if (!found_ || loops_ == kBusyLoopsMax) return;
    run_.reset();
    added_[found_->decision] = attempt_.overrides[found_->decision] = found_->value;
    found_.reset();
    is_abandoned_ = false;
  }
}

RunResult run_scenario(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                       const RunOptions& options) {
  if (!scenario.traits().runs_processes) return OngoingRun(scenario, spec, options).finish();
  RunResult result;
  const RetriedRun retried(scenario, spec, options,
                           [&](OngoingRun& run) { result = run.finish(); });
  result.choices.added_overrides = retried.added_overrides();
  return result;
}

}  // namespace ordeal::tools
