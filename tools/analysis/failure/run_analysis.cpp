#include "tools/core/session/run_analysis.hpp"

#include "tools/analysis/failure/causes.hpp"
#include "tools/analysis/failure/minimal_run.hpp"
#include "tools/analysis/html/run_report_html.hpp"
#include "tools/analysis/shrink/counterexample_file.hpp"
#include "tools/analysis/shrink/counterexample_text.hpp"
#include "tools/core/scenario/print.hpp"

namespace ordeal::tools {
namespace {

class FailureAnalysis final : public RunAnalysis {
 public:
  FailureAnalysis(const ValidatedScenario& validated, const ExecuteOptions& requested,
                  FinishedRun& run, sim::StackPool& stacks)
      : validated_(validated), requested_(requested), run_(run), stacks_(stacks) {}

  std::uint64_t trace(const OnEvent& on_event) override {
    traced_ = traced(validated_, requested_, run_.result, stacks_, on_event,
                     validated_.scenario.determinism() == protocols::Determinism::unchecked);
    return traced_->digest;
  }

  void explain() override {
    find_causes(validated_, requested_, run_, stacks_);
    find_waits(validated_, requested_, run_, stacks_);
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
    const MinimalRun minimal(validated_, counterexample_, stacks_);
    return run_report_html({validated_.scenario, *validated_.spec, run_.result, run_.record,
                            traced_->space_time, again, report_text,
                            counterexample_ ? &*counterexample_ : nullptr, traced_->counts,
                            minimal.get()});
  }

 private:
  const ValidatedScenario& validated_;
  const ExecuteOptions& requested_;
  FinishedRun& run_;
  sim::StackPool& stacks_;
  std::optional<ShrinkResult> counterexample_;
  std::optional<TracedRun> traced_;
};

}  // namespace

std::unique_ptr<RunAnalysis> analyze_run(const ValidatedScenario& validated,
                                         const ExecuteOptions& requested, FinishedRun& run,
                                         sim::StackPool& stacks) {
  return std::make_unique<FailureAnalysis>(validated, requested, run, stacks);
}

}  // namespace ordeal::tools
