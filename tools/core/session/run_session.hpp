#pragma once
// Holds the state of one `sim run` invocation, from the loaded scenarios to the summary line:
// options, output, saved results and running totals.

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/core/report/sweep_summary.hpp"
#include "tools/core/report/test_case.hpp"
#include "tools/core/run/run_record.hpp"
#include "tools/core/session/run_config.hpp"
#include "tools/core/session/validated_scenario.hpp"
#include "tools/core/store/results_db.hpp"
#include "tools/core/store/shard_results.hpp"
#include "tools/core/support/environment.hpp"
#include "tools/core/support/result.hpp"

namespace ordeal::tools {

class RunSession {
 public:
  RunSession(const RunFlags& flags, std::vector<std::string> arguments, Environment& env);

  const RunFlags& flags() const { return flags_; }
  /// A suite is a session that runs several scenarios.
  bool is_suite() const { return is_suite_; }
  void set_suite(bool is_suite) { is_suite_ = is_suite; }
  const Style& style() const { return style_; }
  /// Returns the colorless style used for reports that are written to files.
  Style plain_style() const { return {.color = false, .unicode = style_.unicode}; }
  Environment& env() { return env_; }
  const std::vector<std::string>& arguments() const { return arguments_; }

  // Output
  bool is_human() const { return flags_.format == Format::human; }
  /// Prints a report or part of one. Long reports are set off by blank lines.
  void show(const std::string& report_text);
  /// Appends `report_text` to the current scenario's text for JUnit and CI output; see `TestCase`.
  void explain(const std::string& report_text);
  /// Calls show(), if the output is for humans, and explain() with the report that `text` formats.
  /// Returns the report in plain_style().
  std::string report(const std::function<std::string(const Style&)>& text);
  /// Appends `lines` to the current scenario's warnings for JUnit output. Prints nothing.
  void record_warnings(const std::string& lines) { warnings_ += lines; }
  /// Reports the outcome of writing the `--diagram` file; see warn_if_failed().
  void report_diagram(const Status& written);
  /// Warns about the error, if any, of something that does not change the verdict.
  void warn_if_failed(const Status& status);
  /// Prints a warning to stderr, suppressing duplicates.
  void warn(const std::string& text);
  /// Returns the command that reruns `seeds` with this session's settings, e.g. "sim run FILE
  /// --seed N".
  std::string rerun_command(const ValidatedScenario& validated, SeedRange seeds) const;
  /// Returns a command that operates on a saved run, e.g. "sim replay raft@17".
  std::string saved_run_command(const std::string& verb, const std::string& reference) const;

  // Results from other machines
  ShardResults& shard_results() { return shard_results_; }
  /// Returns the seeds of `scenario` whose results from shards this command merges instead of
  /// running anything, in ascending order. Empty if the command specifies the seeds itself.
  std::vector<std::uint64_t> merged_seeds(const Scenario& scenario);
  /// Returns the scenario hash, overrides and sim version that identify this session's runs of
  /// `scenario`.
  const RunOrigin& origin_of(const Scenario& scenario);
  /// Reports the shards of `scenarios` that are missing from `--results`, and failures there that
  /// come from another version of them. A sweep with `--for` cannot be repeated, so both make the
  /// command inconclusive. So do results of seeds that the command would ignore.
  void check_results(const std::vector<ValidatedScenario>& scenarios);

  // Totals
  /// Adds a finished run to the campaign database and the JSON output. `decisions` is null unless
  /// `--decisions` was given.
  void add_run(const ValidatedScenario& validated, const RunRecord& record,
               const Json& decisions = {});
  /// Adds a finished scenario's counts to the session's totals and exit code.
  void close(const ValidatedScenario& validated, const SweepSummary& summary);
  /// Reports a directory that contains no scenario. This counts as inconclusive, not as a pass.
  void report_empty(const std::string& folder);
  /// Counts a scenario as skipped, with `runs` runs that were not executed. If the time limit has
  /// ended it, the session is inconclusive.
  void skip(const ValidatedScenario& validated, std::uint64_t runs);
  /// Raises the exit code to `exit` if that is more severe.
  void end_with(ExitCode exit) { exit_ = worse(exit_, exit); }
  /// Records that `signal` requested an early exit. Completed runs are still reported.
  /// Ignores Watchdog::kTimeIsUp, which ends only the current scenario.
  void interrupt(int signal);
  bool is_interrupted() const { return interrupted_by_ != 0; }
  /// Writes pending results to the campaign database or, in a shard, to the output.
  /// An error only produces a warning.
  void commit();

  /// Writes the JUnit and CI output, prints the summary line or JSON document, and returns the exit
  /// code.
  ExitCode finish();

 private:
  std::string overrides_text() const;
  void add_to_database(const ValidatedScenario& validated, const RunRecord& record);
  TestCase& add_case(const ValidatedScenario& validated, TestCase::Status status);
  void report_cases();
  bool exchanges_results() const;
  std::string hash_own_code() const;
  bool lacks_results(const Scenario& scenario);
  void check_omitted_failures(const ValidatedScenario& validated);
  void check_unused_failures(const std::vector<ValidatedScenario>& scenarios);
  void check_shards(const std::vector<ValidatedScenario>& scenarios);
  void report_unchecked(const std::string& path, const std::string& text);
  void count_known_failures(const Scenario& scenario, const RunRecord& record);
  Json report_unmatched_known_failures();

  const RunFlags& flags_;
  std::vector<std::string> arguments_;
  Environment& env_;
  Style style_;
  std::unique_ptr<ResultsDatabase> database_;
  ShardResults shard_results_;
  bool has_unchecked_input_ = false;
  ShardWriter shard_writer_;
  std::map<std::uint64_t, RunOrigin> origins_;  // By the hash of the scenario.
  std::string own_code_;                        // Hashed before a report can load further modules.
  std::set<std::string> warned_;
  bool last_was_long_ = false;
  bool is_suite_ = false;
  bool shown_anything_ = false;
  bool has_diagram_ = false;
  std::uint64_t passed_ = 0;
  std::uint64_t failed_ = 0;
  std::uint64_t skipped_ = 0;
  std::uint64_t stale_ = 0;
  std::uint64_t not_reproduced_ = 0;
  std::uint64_t inconclusive_ = 0;
  std::uint64_t known_ = 0;
  struct KnownFailureUse {
    KnownFailure entry;
    std::uint64_t runs = 0;
    bool has_matched = false;
    std::size_t test_case = 0;  // the index of the last scenario that lists it
  };
  std::map<std::string, KnownFailureUse> known_failures_;  // by location and pattern
  ExitCode exit_ = ExitCode::ok;
  int interrupted_by_ = 0;
  Json runs_ = Json::array();
  Json scenarios_ = Json::array();
  std::vector<std::string> empty_folders_;
  TestCases cases_;
  std::string report_;    // text for the next test case
  std::string warnings_;  // warnings for the next test case
  std::chrono::steady_clock::time_point opened_ = std::chrono::steady_clock::now();
};

/// Returns "N passed, N failed", followed by any nonzero other counts.
std::string counts_line(std::uint64_t passed, std::uint64_t failed, std::uint64_t skipped,
                        std::uint64_t stale = 0, std::uint64_t inconclusive = 0,
                        std::uint64_t known = 0, std::uint64_t not_reproduced = 0);

}  // namespace ordeal::tools
