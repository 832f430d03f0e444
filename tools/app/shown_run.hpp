#pragma once
// Examines a single run in detail, prints its report and saves it to a run directory.

#include <optional>
#include <string>
#include <vector>

#include "tools/app/perform.hpp"
#include "tools/app/run_session.hpp"
#include "tools/report/html/space_time.hpp"
#include "tools/search/regression.hpp"
#include "tools/search/shrink.hpp"
#include "tools/store/run_folder.hpp"

namespace ordeal::tools {

class ShownRun {
 public:
  /// Executes the run. `session`, `ready` and `stacks` must outlive this object.
  ShownRun(RunSession& session, const ReadyScenario& ready, std::uint64_t seed,
           bool lists_decisions, sim::StackPool& stacks);

  const RunResult& result() const { return run_.result; }
  const RunRecord& record() const { return run_.record; }
  /// Returns true if the run passed and was expected to pass.
  bool passed() const { return record().expected && record().verdict == RunVerdict::pass; }

  /// Applies a regression's status (failing, fixed or stale) to this run's result.
  void conclude(const Replay& replay);

  /// See check_exec_determinism(). examine() includes this.
  void check_determinism() { check_exec_determinism(ready_, requested_, run_, stacks_); }

  /// Selects how much work `examine()` does.
  struct Care {
    bool makes_again;  ///< rerun to check determinism and to find the causes of a failure
    bool keeps;        ///< save the run; includes the events of a failure if `makes_again`
  };
  /// Gathers the details beyond the verdict that the report, the record and the run directory need.
  void examine(Care care);
  /// Prints the report if `is_shown`, and writes the run directory if the run is to be saved. The
  /// report of a violation includes a minimal counterexample or, failing that, says which faults
  /// were necessary. The latter takes one extra run per fault and is also stored in the record.
  void print_outcome(bool is_shown);

 private:
  bool is_recorded() const { return result().determinism == protocols::Determinism::recorded; }
  std::uint64_t trace_again(bool keeps_events);
  void make_again(bool keeps_events);
  std::vector<FaultAttribution> blames();
  void find_small_run();
  std::string page(const Style& style, const std::vector<FaultAttribution>& blames) const;
  void draw(const std::string& page, bool is_shown);

  RunSession& session_;
  const ReadyScenario& ready_;
  sim::StackPool& stacks_;
  PerformOptions requested_;
  FinishedRun run_;
  std::optional<RunFolder> folder_;
  std::optional<ShrinkResult> small_;
  std::optional<TracedRun> traced_;
};

/// Saves a run for which only a record is available, either because its process died or because a
/// sweep in progress defers the other files.
void keep_record(RunSession& session, const ReadyScenario& ready, const RunRecord& record,
                 const std::string& page);

/// Reports and saves a run whose process died.
void attend_died(RunSession& session, const ReadyScenario& ready, const RunRecord& record);

/// Prints an error for each override in `record` whose value could not be parsed. Returns false if
/// there was any, in which case the run must not be counted.
bool accept_overrides(RunSession& session, const ReadyScenario& ready, const RunRecord& record);
/// Warns about each override in `unused`, which no run consulted. Reruns `seed` to list the
/// decision names and suggest a spelling.
void warn_of_unused(RunSession& session, const ReadyScenario& ready, std::uint64_t seed,
                    const std::vector<std::string>& unused, sim::StackPool& stacks);

}  // namespace ordeal::tools
