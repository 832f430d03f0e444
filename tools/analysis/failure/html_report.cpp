#include "tools/analysis/failure/html_report.hpp"

#include "tools/analysis/failure/causes.hpp"
#include "tools/analysis/failure/minimal_run.hpp"
#include "tools/analysis/html/run_report_html.hpp"
#include "tools/analysis/shrink/counterexample_file.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/report/run_report.hpp"
#include "tools/core/report/violation_context.hpp"
#include "tools/core/store/run_folder.hpp"
#include "tools/core/support/shell_quote.hpp"

namespace ordeal::tools {
namespace {

// Returns `shrunk` as a counterexample if it still fails like `original`.
std::optional<ShrinkResult> confirmed(const ValidatedScenario& validated, const Scenario& shrunk,
                                      const RunRecord& original, sim::StackPool& stacks) {
  const RunRecord record =
      execute_run({validated.file, shrunk, validated.spec}, {shrunk.seeds.first, {}}, stacks)
          .record;
  if (!FailureIdentity::of(original).is_reproduced_by(record)) return {};
  return ShrinkResult{shrunk, record};
}

// For a violation or a crash, tries to find a minimal counterexample. If the scenario has no
// randomness, and so is already reduced, instead marks the necessary faults in `run.record` and
// returns nullopt.
std::optional<ShrinkResult> find_need(const ValidatedScenario& validated, FinishedRun& run,
                                      const std::optional<Scenario>& shrunk, int processes,
                                      sim::StackPool& stacks) {
  if (!is_quickly_shrinkable(run.record) || Watchdog::interrupted()) return {};
  if (validated.scenario.traits().runs_processes) {
    return shrunk ? confirmed(validated, *shrunk, run.record, stacks) : std::nullopt;
  }
  if (validated.scenario.randomness == sim::Randomness::drawn) {
    return quick_shrink(single_run_scenario(validated.scenario, run.result.seed, {}),
                        *validated.spec, run.record, shrunk, processes);
  }
  if (run.result.faults.size() > attributed_faults_max(validated.scenario)) return {};
  RunOptions options;
  options.seed = run.result.seed;
  options.stacks = &stacks;
  const std::vector<FaultAttribution> attributions =
      blame_faults(validated.scenario, *validated.spec, run.result, options);
  for (std::size_t i = 0; i < attributions.size(); ++i)
    run.record.faults[i].needed = attributions[i].needed;
  return {};
}

// Runs the scenario and returns the result of `render` for the inputs of its report.
template <typename Render>
auto render_report(const ValidatedScenario& validated, std::uint64_t seed,
                   const std::optional<Scenario>& shrunk, int processes, Render render) {
  sim::StackPool stacks(validated.scenario.stack_size);
  const ExecuteOptions requested{seed, {}, false, false, true};
  FinishedRun run = execute_run(validated, requested, stacks);
  find_causes(validated, requested, run, stacks);
  classify_histories(validated, run);
  const std::optional<ShrinkResult> counterexample =
      find_need(validated, run, shrunk, processes, stacks);
  const TracedRun traced_run = traced(validated, requested, run.result, stacks);
  const Style plain{.color = false, .unicode = true};
  const std::string again =
      sim_command("run " + shell_quote(validated.file) + " --seed " + std::to_string(seed));
  const MinimalRun minimal(validated, counterexample, stacks);
  return render({validated.scenario, *validated.spec, run.result, run.record, traced_run.space_time,
                 again, run_report({plain, validated.scenario, run.result, run.record, {}, {}, ""}),
                 counterexample ? &*counterexample : nullptr, traced_run.counts, minimal.get()});
}

}  // namespace

std::string html_report_of(const ValidatedScenario& validated, std::uint64_t seed,
                           const std::optional<Scenario>& shrunk, int processes) {
  return render_report(validated, seed, shrunk, processes, &run_report_html);
}

std::optional<std::string> svg_report_of(const ValidatedScenario& validated, std::uint64_t seed,
                                         const std::optional<Scenario>& shrunk, int processes) {
  return render_report(validated, seed, shrunk, processes, &run_report_svg);
}

}  // namespace ordeal::tools
