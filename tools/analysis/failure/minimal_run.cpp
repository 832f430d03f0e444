#include "tools/analysis/failure/minimal_run.hpp"

#include "tools/core/crash/watchdog.hpp"

namespace ordeal::tools {

MinimalRun::MinimalRun(const ValidatedScenario& original,
                       const std::optional<ShrinkResult>& counterexample, sim::StackPool& stacks) {
  if (!counterexample || Watchdog::interrupted()) return;
  validated_ = {original.file, counterexample->scenario, original.spec};
  const ExecuteOptions requested{counterexample->scenario.seeds.first, {}};
  run_.emplace(execute_run(validated_, requested, stacks));
  if (run_->record.code != counterexample->record.code || Watchdog::interrupted()) return;
  traced_.emplace(traced(validated_, requested, run_->result, stacks));
  const FailedRun failed{validated_.scenario, run_->result, run_->record, traced_->space_time};
  if (is_explainable(failed)) failed_.emplace(failed);
}

}  // namespace ordeal::tools
