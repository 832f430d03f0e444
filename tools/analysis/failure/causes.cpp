#include "tools/analysis/failure/causes.hpp"

#include <algorithm>
#include <deque>

#include "tools/analysis/failure/wait_graph.hpp"
#include "tools/analysis/html/load_explanation.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/run/failure_sections.hpp"
#include "tools/core/run/load_metrics.hpp"
#include "tools/core/run/program_events.hpp"

namespace ordeal::tools {
namespace {

// Passes the events of the run to `on_event`, and repeats the run for that unless it has them.
void visit_events(const ValidatedScenario& validated, const ExecuteOptions& requested,
                  const RunResult& result, const OnEvent& on_event, sim::StackPool& stacks) {
  const bool has_events =
      validated.scenario.server_traits().has_slow_runs && !result.trace.events.empty();
  if (has_events || result.determinism == protocols::Determinism::nondeterministic) {
    replay_stored_events(result, on_event);
  } else {
    retrace(validated, requested, result, on_event, stacks);
  }
}

// Inserts diagnostics after those that show the failure itself.
void add_sections(const std::vector<protocols::Diagnostic>& sections, FinishedRun& run) {
  std::vector<protocols::Diagnostic>& all = run.result.protocol.diagnostics;
  const auto shows_cause = [&](const protocols::Diagnostic& each) {
    return shows_failure(each) ||
           (each.kind == SectionKind::timeline && violated_load_check(run.result) != nullptr);
  };
  all.insert(std::stable_partition(all.begin(), all.end(), shows_cause), sections.begin(),
             sections.end());
  run.record.diagnostics = reported_sections(run.result);
}

// Adds the backend's account of the failure to the diagnostics of `run`. Returns false if the
// backend gives none.
bool add_timeline(const ValidatedScenario& validated, const ExecuteOptions& requested,
                  FinishedRun& run, sim::StackPool& stacks) {
  const auto replay = [&](const std::function<void(const sim::TraceEvent&)>& on_event) {
    const auto add = [&](std::uint64_t, const sim::TraceEvent& event, sim::NodeNames) {
      on_event(event);
    };
    if (!Watchdog::interrupted()) visit_events(validated, requested, run.result, add, stacks);
  };
  auto timeline = validated.scenario.backend->timeline(run.result, replay);
  if (timeline && !timeline->empty()) add_sections(*timeline, run);
  return timeline.has_value();
}

}  // namespace

void find_causes(const ValidatedScenario& validated, const ExecuteOptions& requested,
                 FinishedRun& run, sim::StackPool& stacks) {
  constexpr std::size_t kCausesMax = 8;
  constexpr std::size_t kRecentMax = 10'000;  // most causes lie within this many events
  if (add_timeline(validated, requested, run, stacks)) return;
  const CheckResult* leading = run.result.leading_check();
  const bool has_crashed = run.result.has_crashed();
  if (!has_crashed && (leading == nullptr || !leading->property)) return;
  std::vector<sim::TraceEvent>& causes = run.result.trace.causes;
  std::uint64_t wanted =
      has_crashed ? run.result.failure->event : leading->property->first_violation().event;
  while (wanted != 0 && causes.size() < kCausesMax && !Watchdog::interrupted()) {
    std::deque<sim::TraceEvent> recent;  // window that ends at event `wanted`
    const auto remember = [&](std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames) {
      if (index > wanted) return;
      recent.push_back(event);
      if (recent.size() > kRecentMax) recent.pop_front();
    };
    retrace(validated, requested, run.result, remember, stacks);
    if (recent.empty()) return;
    const std::uint64_t first = wanted - recent.size() + 1;
    while (wanted >= first && wanted != 0 && causes.size() < kCausesMax) {
      causes.push_back(recent[wanted - first]);
      wanted = causes.back().cause;
    }
  }
}

DiskLosses find_disk_losses(const ValidatedScenario& validated, const ExecuteOptions& requested,
                            FinishedRun& run, sim::StackPool& stacks) {
  DiskLosses losses;
  if (!validated.scenario.server_traits().is_traced ||
      run.result.verdict != RunVerdict::violation || run.result.faults.empty() ||
      Watchdog::interrupted())
    return losses;
  visit_events(validated, requested, run.result, std::bind_front(&DiskLosses::add, &losses),
               stacks);
  losses.end_at_violation(run.result);
  if (losses.total != 0) add_sections({losses_diagnostic(losses)}, run);
  return losses;
}

std::uint64_t report_loss_runs(const RunRecord& record) {
  constexpr std::uint64_t kEventsMax = 100'000;  // about 10 s
  return std::clamp<std::uint64_t>(kEventsMax / (record.events + 1), 3, 16);
}

void reduce_reported_losses(const ValidatedScenario& validated, const ExecuteOptions& requested,
                            FinishedRun& run, std::uint64_t runs_max, DiskLosses& losses) {
  if (losses.total == 0) return;
  reduce_disk_losses(validated.scenario, *validated.spec, requested.overrides, run.record, runs_max,
                     losses);
  const protocols::Diagnostic section = losses_diagnostic(losses);
  for (auto* all : {&run.result.protocol.diagnostics, &run.record.diagnostics})
    std::ranges::replace(*all, section.title, section, &protocols::Diagnostic::title);
}

void find_waits(const ValidatedScenario& validated, const ExecuteOptions& requested,
                FinishedRun& run, sim::StackPool& stacks) {
  constexpr sim::Duration kBefore = std::chrono::seconds(1);
  const CheckResult* leading = run.result.leading_check();
  if (leading == nullptr || leading->verdict != RunVerdict::violation) return;
  std::optional<Outage> span = leading->outage;
  // Exclude the end of the outage, so that the events that ended it are not reported as its cause.
  const auto* available = leading->check.get_if<AvailabilityCheck>();
  if (span && available != nullptr && available->served_within) {
    span->ended = std::min(span->ended, span->began + *available->served_within);
  }
  const auto& property = leading->property;
  if (property && property->kind == protocols::PropertyKind::eventually) {
    span = {property->first_violation().at - kBefore, property->first_violation().at};
  }
  if (!span || Watchdog::interrupted()) return;
  WaitGraph waits(run.result, validated.scenario.nodes.size(), *span);
  const auto add = [&](std::uint64_t, const sim::TraceEvent& event, sim::NodeNames) {
    waits.add(event);
  };
  visit_events(validated, requested, run.result, add, stacks);
  protocols::Diagnostic diagnostic = waits.diagnostic();
  if (diagnostic.lines.empty()) return;
  run.result.protocol.diagnostics.push_back(std::move(diagnostic));
  run.record.diagnostics = reported_sections(run.result);
}

}  // namespace ordeal::tools
