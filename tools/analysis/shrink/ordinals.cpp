#include "tools/analysis/shrink/ordinals.hpp"

#include <algorithm>
#include <map>

#include "sim/faults/kinds.hpp"
#include "tools/core/sweep/reproducer.hpp"

namespace ordeal::tools {
namespace {

// Returns the path of a decision without its numbers. Those of a fault are ids, which stay valid.
std::string series_of(const std::string& decision) {
  if (decision.starts_with("faults/")) return decision;
  std::string series;
  for (std::size_t begin = 0, end = 0; begin < decision.size(); begin = end + 1) {
    end = std::min(decision.find('/', begin), decision.size());
    if (decision.find_first_not_of("0123456789", begin) < end)
      series.append(decision, begin, end + 1 - begin);
  }
  return series;
}

struct TimedDecision {
  sim::Time at;
  std::string name;
};

struct TimedRun {
  std::map<std::string, std::vector<TimedDecision>> series;
  std::vector<sim::FaultRecord> faults;
  std::vector<sim::PlannedFault> stopped;  // A fault for each message that was held or dropped.
};

void add_if_stopped(const sim::TraceEvent& event, sim::NodeNames names, TimedRun& run) {
  const bool is_held = event.kind == sim::EventKind::hold;
  if (!is_held && (event.kind != sim::EventKind::drop || event.label != "dropped")) return;
  const sim::MessageTarget message{event.payload ? std::string(event.payload.type().name) : "all",
                                   sim::Target::of_node(names.of(event.peer)),
                                   sim::Target::of_node(names.of(event.node)), 1};
  run.stopped.emplace_back().at = event.time;
  run.stopped.back().fault = is_held ? sim::hold_fault(message) : sim::drop_fault(message);
}

TimedRun timed_run(const Scenario& scenario, const protocols::ProtocolSpec& spec) {
  TimedRun run;
  std::vector<sim::Time> times;
  sim::Time now{};
  RunOptions options;
  options.part = RunPart::trace;
  options.list_decisions = true;
  options.on_slice = [&](sim::Kernel& kernel) {
    times.resize(kernel.decisions().records().size(), std::exchange(now, kernel.now()));
  };
  options.on_event = [&](std::uint64_t, const sim::TraceEvent& event, sim::NodeNames names) {
    add_if_stopped(event, names, run);
  };
  RunResult result = run_first_seed(scenario, spec, options);
  times.resize(result.choices.decisions.size(), now);
  for (std::size_t i = 0; i < times.size(); ++i) {
    const std::string& name = result.choices.decisions[i].name;
    run.series[series_of(name)].push_back({times[i], name});
  }
  run.faults = std::move(result.faults);
  return run;
}

std::optional<sim::PlannedFault> timed_fault(sim::PlannedFault planned, const TimedRun& run) {
  const auto record = std::ranges::find(run.faults, planned.id, &sim::FaultRecord::id);
  if (record == run.faults.end()) return std::nullopt;
  if (planned.trigger) {
    planned.at = record->began;
    if (std::exchange(planned.trigger->count, 1) == 1) return std::nullopt;
    return planned;
  }
  const auto is_its_message = [&](const sim::PlannedFault& stop) {
    return stop.fault->kind() == record->kind && stop.at > record->began &&
           stop.at < record->ended.value_or(sim::kEndOfTime);
  };
  if (std::ranges::count_if(run.stopped, is_its_message) != 1) return std::nullopt;
  sim::PlannedFault stop = *std::ranges::find_if(run.stopped, is_its_message);
  stop.id = planned.id;
  if (planned.lasts) stop.lasts = record->began + *planned.lasts - *stop.at;
  return stop;
}

}  // namespace

Ordinals::Ordinals(const Scenario& scenario, const protocols::ProtocolSpec& spec) : spec_(spec) {
  const TimedRun run = timed_run(scenario, spec);
  for (const sim::PlannedFault& planned : scenario.faults) {
    if (auto timed = timed_fault(planned, run)) timed_faults_.push_back(*std::move(timed));
  }
  for (const auto& [series, decisions] : run.series) {
    for (auto each = decisions.begin(); each != decisions.end(); ++each) {
      const auto given = scenario.overrides.find(each->name);
      if (given == scenario.overrides.end() || series == each->name) continue;
      const auto end = std::ranges::upper_bound(decisions, each->at, {}, &TimedDecision::at);
      overrides_.push_back({series, each->at, end - each - 1, given->second});
    }
  }
}

// An override changes the times of later decisions, so the matching is repeated.
Scenario Ordinals::renumbered(Scenario smaller) const {
  std::erase_if(smaller.overrides,
                [](const auto& given) { return series_of(given.first) != given.first; });
  const sim::Overrides unnumbered = smaller.overrides;
  for (int i = 0; i < kRunsMax && i < std::ssize(overrides_); ++i) {
    TimedRun run = timed_run(smaller, spec_);
    sim::Overrides moved = unnumbered;
    for (const TimedOverride& given : overrides_) {
      const std::vector<TimedDecision>& decisions = run.series[given.series];
      const auto nearest = std::ranges::min_element(decisions, {}, [&](const TimedDecision& each) {
        return std::chrono::abs(each.at - given.at);
      });
      if (nearest == decisions.end()) continue;
      const auto end = std::ranges::upper_bound(decisions, nearest->at, {}, &TimedDecision::at);
      moved[(end - std::min(given.later + 1, end - nearest))->name] = given.value;
    }
    if (std::exchange(smaller.overrides, moved) == moved) break;
  }
  return smaller;
}

}  // namespace ordeal::tools
