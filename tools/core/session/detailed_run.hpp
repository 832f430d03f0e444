#pragma once
// Examines a single run in detail, prints its report and saves it to a run directory.

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tools/core/report/run_report.hpp"
#include "tools/core/session/run_analysis.hpp"
#include "tools/core/session/run_seeds.hpp"
#include "tools/core/session/run_session.hpp"
#include "tools/core/store/run_folder.hpp"
#include "tools/core/sweep/fault_attribution.hpp"

namespace ordeal::tools {

class DetailedRun {
 public:
  /// Executes the run. `session`, `validated` and `stacks` must outlive this object.
  DetailedRun(RunSession& session, const ValidatedScenario& validated, std::uint64_t seed,
              bool lists_decisions, sim::StackPool& stacks);
  /// Takes over a run that was executed with the session's overrides.
  DetailedRun(RunSession& session, const ValidatedScenario& validated, FinishedRun run,
              sim::StackPool& stacks);

  const RunResult& result() const { return run_.result; }
  const RunRecord& record() const { return run_.record; }
  /// Returns true if the run passed and was expected to pass.
  bool passed() const { return record().expected && record().verdict == RunVerdict::pass; }

  /// Applies a regression's status to this run's result. `replay` must outlive this object.
  void conclude(const RegressionResult& replay);

  /// Repeats a failed run of unmodified servers, and marks it as broken if the traces differ. Does
  /// nothing for other runs. examine() includes this.
  void confirm_failure();

  /// Repeats a run, and marks it as broken if the traces differ. For untraced programs, this is
  /// check_exec_determinism().
  void sample_determinism();

  /// Selects how much work `examine()` does.
  struct ExamineOptions {
    bool reruns;  ///< rerun to check determinism and to find the causes of a failure
    bool saves;   ///< save the run; includes the events of a failure if `reruns`
  };
  /// Gathers the details beyond the verdict that the report, the record and the run directory need.
  void examine(ExamineOptions examine_options);
  /// Prints the report if `is_shown`, and writes the run directory if the run is to be saved. The
  /// report of a violation includes a minimal counterexample or, failing that, says which faults
  /// were necessary. The latter takes one extra run per fault and is also stored in the record.
  void print_outcome(bool is_shown);
  /// Saves a failure with its logs and text report, in place of examine() and print_outcome().
  /// Needs no further run if the events were kept.
  void save_report();

 private:
  void create_folder();
  bool is_nondeterministic() const {
    return result().determinism == protocols::Determinism::nondeterministic;
  }
  RunAnalysis& analysis();
  std::uint64_t trace_again(bool keeps_events);
  void rerun(bool keeps_events);
  std::vector<FaultAttribution> attributions();
  void find_counterexample();
  std::vector<NextCommand> next_commands() const;
  std::string report_text(const Style& style,
                          const std::vector<FaultAttribution>& attributions) const;
  void draw(const std::string& report_text, bool is_shown);

  RunSession& session_;
  const ValidatedScenario& validated_;
  sim::StackPool& stacks_;
  ExecuteOptions requested_;
  FinishedRun run_;
  const RegressionResult* replay_ = nullptr;
  std::optional<RunFolder> folder_;
  std::unique_ptr<RunAnalysis> analysis_;  // see analysis()
  std::string counterexample_;             // its description; empty if there is none
  bool is_traced_ = false;                 // whether analysis_ has the data for the diagram
};

/// Returns true if this run has been saved with more than its record, and with the same outcome.
bool is_saved(const RunSession& session, const ValidatedScenario& validated,
              const RunRecord& record);

/// Saves a run for which only a record is available, either because its process died or because a
/// sweep in progress defers the other files.
void save_record(RunSession& session, const ValidatedScenario& validated, const RunRecord& record,
                 const std::string& report_text);

/// Reports and saves a run for which only a record is available. `sweep` has the seeds of its
/// sweep.
void report_crashed_run(RunSession& session, const ValidatedScenario& validated,
                        const RunRecord& record, SeedRange sweep);

/// Prints an error for each override in `record` whose value could not be parsed. Returns false if
/// there was any, in which case the run must not be counted.
bool accept_overrides(RunSession& session, const ValidatedScenario& validated,
                      const RunRecord& record);
/// Warns about each override in `unused`, which no run consulted. Reruns `seed` to list the
/// decision names and suggest a spelling.
void warn_about_unused_overrides(RunSession& session, const ValidatedScenario& validated,
                                 std::uint64_t seed, const std::vector<std::string>& unused,
                                 sim::StackPool& stacks);

}  // namespace ordeal::tools
