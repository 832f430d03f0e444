#include "tools/commands/shell/stopped_run.hpp"

#include <fstream>

#include "tools/core/cli/flags.hpp"
#include "tools/core/cli/run_flags.hpp"
#include "tools/core/report/violation_context.hpp"
#include "tools/core/run/early_end.hpp"
#include "tools/core/run/operation_cells.hpp"
#include "tools/core/run/program_events.hpp"
#include "tools/core/session/execute_run.hpp"
#include "tools/core/store/events_file.hpp"
#include "tools/core/support/comma_list.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

bool is_saved_unchanged(const WatchedRun& run) {
  const Scenario& scenario = run.scenario.scenario;
  return run.stored &&
         run.stored->scenario_hash == single_run_scenario(scenario, run.seed, {}).hash &&
         changed_binaries_text(run.stored->binaries, scenario).empty();
}

}  // namespace

Status check_node_name(const Scenario& scenario, const Invocation& call) {
  if (call.has(flag::kNode) || scenario.nodes.size() == 1) return {};
  return usage_error("CLI008", "--node is missing: the servers are " + comma_list(scenario.nodes));
}

Result<StopPoint> selected_stop_point(const WatchedRun& run, const Invocation& call) {
  sim::Time instant{};
  ORDEAL_TRY(read_instant(call, flag::kAt, instant));
  if (call.has(flag::kAt)) return StopPoint{instant};
  if (is_saved_unchanged(run) && run.stored->before_failure)
    return StopPoint{*run.stored->before_failure, run.stored->violated == kNoCrashProperty,
                     run.stored->code == kPropertyCode ||
                         run.stored->verdict == run_verdict_text(RunVerdict::broken)};
  sim::StackPool stacks(run.scenario.scenario.stack_size);
  const FinishedRun finished = execute_run(run.scenario, {run.seed, {}, false, false}, stacks);
  return StopPoint{
      instant_before_failure(finished.result), finished.record.key.check == kNoCrashProperty,
      finished.record.key.code == kPropertyCode || finished.record.verdict == RunVerdict::broken};
}

Result<std::unique_ptr<StoppedRun>> StoppedRun::create(const WatchedRun& run,
                                                       const Invocation& call,
                                                       std::optional<sim::Time> instant) {
  if (!instant) instant = ORDEAL_TRY(selected_stop_point(run, call)).instant;
  std::unique_ptr<StoppedRun> stopped(new StoppedRun(run.scenario));
  if (Watchdog::interrupted() == 0) stopped->advance_to(*instant, run, call.env);
  if (const int signal = Watchdog::interrupted()) return Error{interrupted_by(signal)};
  // Reports round times to milliseconds.
  if (const sim::Time end = stopped->world().now(); end + std::chrono::milliseconds(1) < *instant)
    return usage_error("CLI006", "--at is too late: the run ends at " + instant_text(end));
  return stopped;
}

void StoppedRun::advance_to(sim::Time instant, const WatchedRun& run, Environment& env) {
  const Scenario& scenario = validated_.scenario;
  options_.seed = run.seed;
  options_.stacks = &stacks_;
  options_.part = RunPart::trace;
  std::ifstream saved(run.stored ? run.stored->events_file().string() : "", std::ios::binary);
  std::optional<EventsComparison> comparison;
  if (saved)
    options_.on_event = std::bind_front(&EventsComparison::add, &comparison.emplace(saved));
  run_.emplace(scenario, *validated_.spec, options_, [&](OngoingRun& attempt) {
    Watchdog::watch(&attempt.world(), scenario.server_traits().stall_seconds_min);
    attempt.advance_to(instant);
    Watchdog::watch(nullptr);
  });
  options_.on_event = [](auto&&...) {};
  const auto difference = comparison ? comparison->finish() : std::nullopt;
  const std::string changed =
      run.stored ? changed_binaries_text(run.stored->binaries, scenario) : "";
  if (!changed.empty())
    env.err << list_item_line("warning: ", "changed since the run was saved: " + changed);
  if (difference && !difference->now.empty()) {
    env.err << list_item_line("warning: ", "this run differs from the saved one from event " +
                                               grouped(difference->index) +
                                               " on; see `sim replay`");
  }
}

Result<sim::Node*> StoppedRun::selected_node(const Invocation& call) {
  ORDEAL_TRY(check_node_name(validated_.scenario, call));
  Args names;
  for (std::uint32_t id = 0; id < world().node_count(); ++id)
    names.push_back(world().node({id}).name());
  const std::string name =
      read_process_name(call.value(flag::kNode).value_or(names.front())).client;
  ORDEAL_TRY(check_choice(flag::kNode.name, name, names));
  return world().find(name);
}

Status require_traced_programs(const WatchedRun& run, const std::string& subject) {
  if (run.scenario.scenario.determinism() == protocols::Determinism::same_machine) return {};
  return usage_error("CLI007", subject + " needs nodes that are traced external programs");
}

}  // namespace ordeal::tools
