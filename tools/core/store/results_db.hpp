#pragma once
// Records results in runs/campaign.sqlite. The table `runs` has one row per (scenario, scenario
// hash, seed, overrides) with the latest result, for ad hoc queries. The tables `sweeps`,
// `failures` and `examples` summarize each execution of a scenario, so that campaign.hpp never
// scans the runs. Several processes may write concurrently (WAL mode).

#include <chrono>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tools/core/run/run_record.hpp"
#include "tools/core/store/sqlite.hpp"
#include "tools/core/support/result.hpp"
#include "tools/core/sweep/failure_groups.hpp"

namespace ordeal::tools {

/// Describes the runs of one scenario in one command.
struct SweepOrigin {
  std::string scenario;  ///< The scenario's name.
  std::uint64_t scenario_hash = 0;
  std::string overrides;  ///< The command-line overrides: "a=1 b=2".
  std::string command;    ///< The command line.
  /// The scenario's text, with the overrides. Empty if each seed has a scenario of its own.
  std::string yaml;
};

class ResultsDatabase {
 public:
  /// Opens or creates the database. Any failure, now or later, is kept in status() and disables
  /// further writes; no exception is thrown.
  explicit ResultsDatabase(const std::filesystem::path& file);
  ResultsDatabase(const ResultsDatabase&) = delete;
  ResultsDatabase& operator=(const ResultsDatabase&) = delete;
  /// Commits the buffered rows.
  ~ResultsDatabase();

  bool has_sweep() const { return origin_.has_value(); }
  /// Starts a sweep. REQUIRES: !has_sweep().
  void begin_sweep(SweepOrigin origin);
  using ScenarioText = std::function<std::string(const std::optional<FailurePattern>& focus)>;
  /// Buffers `record` until the next commit(), which happens automatically every 1,000 rows or
  /// second. `yaml` returns the self-contained scenario of this run; it is called only for the
  /// first failures of each cause. REQUIRES: has_sweep().
  void add(const RunRecord& record, const ScenarioText& yaml);
  /// Writes all buffered rows and the sweep's totals in one transaction.
  void commit();
  /// Commits and marks the current sweep, if any, as finished.
  void end_sweep();

  /// Returns the first error of any operation.
  const Status& status() const { return status_; }

 private:
  using Row = std::vector<Sqlite::Parameter>;
  struct GroupRow {
    std::string cause;  // unique among the groups with one code
    std::uint64_t examples = 0;
    std::int64_t first_ms = 0;  // since the Unix epoch
    std::int64_t last_ms = 0;
  };
  struct Totals {
    std::int64_t id = 0;  // 0 until the sweep has a row
    std::int64_t started_ms = 0;
    std::map<RunVerdict, std::uint64_t> verdicts;
    Coverage coverage;
    FailureGroups groups;
    std::vector<GroupRow> rows;  // one for each group
    bool is_finished = false;
  };

  void attempt(const std::function<void()>& work);
  void add_failures(const RunRecord& record, const ScenarioText& yaml);
  void write_sweep();

  std::optional<Sqlite> database_;
  std::optional<SweepOrigin> origin_;
  Totals totals_;
  // Buffered, so that no database lock is held between commits.
  std::vector<Row> runs_;
  std::vector<Row> examples_;
  std::chrono::steady_clock::time_point committed_at_;
  Status status_;
};

/// Returns the wall time in milliseconds since the Unix epoch.
std::int64_t unix_time_ms();

}  // namespace ordeal::tools
