// Analyzes a run and renders its report, for `sim run` and on demand.

#include "tools/analysis/failure/html_report.hpp"

#include "tools/analysis/failure/causes.hpp"
#include "tools/analysis/html/load_explanation.hpp"
#include "tools/analysis/html/run_report_html.hpp"
#include "tools/analysis/shrink/counterexample_file.hpp"
#include "tools/analysis/shrink/counterexample_text.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/report/run_report.hpp"
#include "tools/core/report/violation_context.hpp"
#include "tools/core/run/run_metrics.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/session/run_analysis.hpp"
#include "tools/core/store/run_folder.hpp"
#include "tools/core/support/shell_quote.hpp"

namespace ordeal::tools {
namespace {

// The data collected from a run's events for its diagram.
struct TracedRun {
  SpaceTime space_time;
  EventCounts counts;
  std::uint64_t digest = 0;  // of the events that were collected
};

// Installs observers that add to `space_time` the diagram data that trace events lack: node states,
// clock readings and cuts. A cut is a set of events on different nodes that the diagram connects
// with a line, such as a global snapshot (see protocols::CutCallback).
void record_node_states(const protocols::ProtocolSpec& spec, sim::World& world,
                        SpaceTime& space_time) {
  if (spec.diagrams.watch_states) {
    spec.diagrams.watch_states(world, [&](const sim::Node& node, const auto& rows) {
      space_time.add_state(world.trace().count(), node, rows);
    });
  }
  if (spec.diagrams.watch_cuts) {
    spec.diagrams.watch_cuts(world, [&](const std::string& cut, const std::string& words) {
      space_time.add_cut(world.trace().count(), cut, words);
    });
  }
  const auto look = [&](const sim::Node& node) { space_time.add_clock(world.now(), node); };
  world.watch_clocks(look);
  for (std::uint32_t id = 0; id < world.node_count(); ++id) look(world.node(sim::NodeId{id}));
}

// Repeats the run that produced `result`, or reads its stored events if a repetition may differ.
// Passes each event to `on_event`, if set.
TracedRun traced(const ValidatedScenario& validated, const ExecuteOptions& requested,
                 const RunResult& result, sim::StackPool& stacks,
                 const OnEvent& on_event = nullptr) {
  TracedRun run{SpaceTime(focus_point(validated.scenario, result),
                          validated.scenario.server_traits().has_transport_events),
                EventCounts(bucket_width_of(validated.scenario))};
  const auto add = [&](std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names) {
    run.space_time.add(index, event);
    run.counts.add(event);
    if (on_event) on_event(index, event, names);
  };
  const auto watch = [&](sim::World* world) {
    if (world != nullptr) record_node_states(*validated.spec, *world, run.space_time);
  };
  using enum protocols::Determinism;
  run.digest = result.determinism == lockstep || result.determinism == nondeterministic
                   ? replay_stored_events(result, add)
                   : retrace(validated, requested, result, add, stacks, watch);
  return run;
}

class FailureAnalysis final : public RunAnalysis {
 public:
  FailureAnalysis(const ValidatedScenario& validated, const ExecuteOptions& requested,
                  FinishedRun& run, sim::StackPool& stacks)
      : validated_(validated), requested_(requested), run_(run), stacks_(stacks) {}

  std::uint64_t trace(const OnEvent& on_event) override {
    // The events of a slow run are kept, which spares explain() further runs.
    constexpr std::uint64_t kKeptEventsMax = 2'000'000;
    const bool keeps = validated_.scenario.server_traits().has_slow_runs &&
                       run_.result.trace.event_count <= kKeptEventsMax;
    std::vector<sim::TraceEvent> events;
    const auto add = [&](std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names) {
      if (keeps) events.push_back(event);
      if (on_event) on_event(index, event, names);
    };
    traced_ = traced(validated_, requested_, run_.result, stacks_, add);
    if (keeps) run_.result.trace.events = std::move(events);
    return traced_->digest;
  }

  void explain() override {
    find_causes(validated_, requested_, run_, stacks_);
    find_waits(validated_, requested_, run_, stacks_);
    losses_ = find_disk_losses(validated_, requested_, run_, stacks_);
  }

  void reduce_losses() override {
    reduce_reported_losses(validated_, requested_, run_, report_loss_runs(run_.record), losses_);
  }

  std::string shrink(RunFolder* folder, int processes) override {
    if (!is_quickly_shrinkable(run_.record)) return "";
    const protocols::ProtocolSpec& spec = *validated_.spec;
    // `sim shrink` searches for longer, so its file is replaced only by a better one.
    std::optional<Scenario> known;
    if (folder != nullptr)
      known = read_counterexample_file(folder->path() / kCounterexampleFile, spec);
    counterexample_ = quick_shrink(
        single_run_scenario(validated_.scenario, requested_.seed, requested_.overrides), spec,
        run_.record, known, processes);
    if (!counterexample_) return "";
    const bool is_new = !known || known->resolved != resolved_text(counterexample_->scenario);
    if (folder != nullptr && is_new) {
      folder->add_file(kCounterexampleFile, counterexample_file_text(*counterexample_, spec));
    }
    return counterexample_text(*counterexample_);
  }

  std::string html_report(const std::string& again, const std::string& report_text) override {
    return render(&run_report_html, again, report_text);
  }

  // For a violation or a crash, tries to find a minimal counterexample. If the scenario has no
  // randomness, and so is already reduced, instead marks the necessary faults in the record.
  void find_need(const std::string& shrunk_file, int processes) {
    if (!is_quickly_shrinkable(run_.record) || Watchdog::interrupted()) return;
    const Scenario& scenario = validated_.scenario;
    const std::optional<Scenario> shrunk = read_counterexample_file(shrunk_file, *validated_.spec);
    if (scenario.traits().runs_processes) {
      if (!shrunk) return;
      const RunRecord record = execute_run({validated_.file, *shrunk, validated_.spec},
                                           {shrunk->seeds.first, {}}, stacks_)
                                   .record;
      if (record.has(run_.record.key)) counterexample_ = ShrinkResult{*shrunk, record};
    } else if (scenario.randomness == sim::Randomness::drawn) {
      counterexample_ = quick_shrink(single_run_scenario(scenario, run_.result.seed, {}),
                                     *validated_.spec, run_.record, shrunk, processes);
    } else if (run_.result.faults.size() <= attributed_faults_max(scenario)) {
      add_attributions(blame_faults({scenario, *validated_.spec, run_.record, {}}, run_.record),
                       run_.record);
    }
    if (!counterexample_ || !shrunk) return;
    restore_minimality(*shrunk, *counterexample_);
    counterexample_->changed_settings = changed_settings(
        single_run_scenario(scenario, run_.result.seed, {}), counterexample_->scenario);
  }

  // Calls `write` with the inputs of the report. They include the run of the counterexample, if
  // that fails again in the same way.
  template <class Text>
  Text render(Text (*write)(const RunHtmlInput&), const std::string& again,
              const std::string& text) {
    if (!traced_) traced_ = traced(validated_, requested_, run_.result, stacks_);
    traced_->space_time.decode_packets();
    RunHtmlInput input{validated_.scenario,
                       *validated_.spec,
                       run_.result,
                       run_.record,
                       traced_->space_time,
                       again,
                       text,
                       counterexample_ ? &*counterexample_ : nullptr,
                       traced_->counts};
    input.losses = &losses_;
    const bool opens_on_charts = violated_load_check(run_.result) != nullptr;
    if (!counterexample_ || opens_on_charts || Watchdog::interrupted()) return write(input);
    const ValidatedScenario small{validated_.file, counterexample_->scenario, validated_.spec};
    const ExecuteOptions options{small.scenario.seeds.first, {}};
    FinishedRun run = execute_run(small, options, stacks_);
    if (run.record.key != counterexample_->record.key || Watchdog::interrupted())
      return write(input);
    TracedRun events = traced(small, options, run.result, stacks_);
    events.space_time.decode_packets();
    find_waits(small, options, run, stacks_);
    DiskLosses losses = find_disk_losses(small, options, run, stacks_);
    reduce_reported_losses(small, options, run, 4 * report_loss_runs(run.record), losses);
    const FailedRun minimal{small.scenario,    run.result, run.record,
                            events.space_time, &losses,    true};
    if (is_explainable(minimal)) input.minimal_run = &minimal;
    return write(input);
  }

 private:
  const ValidatedScenario& validated_;
  const ExecuteOptions& requested_;
  FinishedRun& run_;
  sim::StackPool& stacks_;
  std::optional<ShrinkResult> counterexample_;
  std::optional<TracedRun> traced_;
  DiskLosses losses_;
};

}  // namespace

std::optional<std::string> render_run_report(ReportFormat format,
                                             const ValidatedScenario& validated, std::uint64_t seed,
                                             const std::string& shrunk_file, int processes,
                                             std::uint64_t* digest) {
  sim::StackPool stacks(validated.scenario.stack_size);
  const ExecuteOptions requested{seed,  {},   false,
                                 false, true, keeps_events_for_report(validated.scenario)};
  FinishedRun run = execute_run(validated, requested, stacks);
  if (digest != nullptr) *digest = run.record.digest;
  FailureAnalysis analysis(validated, requested, run, stacks);
  analysis.explain();
  classify_histories(validated, run);
  analysis.reduce_losses();
  analysis.find_need(shrunk_file, processes);
  if (format == ReportFormat::svg) return analysis.render(&run_report_svg, "", "");
  const Style plain{.color = false, .unicode = true};
  return analysis.html_report(
      validated.file.empty()
          ? ""
          : sim_command("run " + shell_quote(validated.file) + " --seed " + std::to_string(seed)),
      run_report({plain, validated.scenario, run.result, run.record, {}, {}, ""}));
}

std::unique_ptr<RunAnalysis> analyze_run(const ValidatedScenario& validated,
                                         const ExecuteOptions& requested, FinishedRun& run,
                                         sim::StackPool& stacks) {
  return std::make_unique<FailureAnalysis>(validated, requested, run, stacks);
}

}  // namespace ordeal::tools
