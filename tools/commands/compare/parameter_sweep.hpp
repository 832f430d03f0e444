#pragma once
// Summarizes the runs of `sim compare --vary`: for each value of the key, the verdicts and the mean
// of each metric over the seeds, with its 95% confidence interval.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "tools/core/report/sweep_summary.hpp"
#include "tools/core/run/run_metrics.hpp"
#include "tools/core/support/json.hpp"

namespace ordeal::tools {

/// The mean of a metric over several runs, in the metric's unit.
struct Estimate {
  std::string name;
  Unit unit = Unit::count;
  double mean = 0;
  /// Half the width of the 95% confidence interval, by Student's t. Unset for a single run.
  std::optional<double> margin;
  std::uint64_t runs = 0;  ///< the number of runs that have the metric
};

/// Returns an estimate for each metric that one of `runs` has, in order of first appearance. A
/// counter that is missing from a run with other metrics is taken as 0.
std::vector<Estimate> estimates_of(const std::vector<std::vector<Metric>>& runs);

/// The number of runs with each verdict.
using VerdictCounts = std::map<RunVerdict, std::uint64_t>;
VerdictCounts verdict_counts(const SweepSummary& summary);
Json verdicts_json(const VerdictCounts& counts);

/// The results of a scenario for several values of one key.
struct ParameterSweep {
  struct Row {
    std::string value;
    VerdictCounts verdicts;
    std::vector<Estimate> estimates;

    /// Returns the estimate called `name`, or null if there is none.
    const Estimate* find(const std::string& name) const;
  };

  std::string scenario;
  std::string key;
  SeedRange seeds;
  std::vector<Row> rows;
  std::vector<std::string> main_metrics;  ///< those to show in tables and charts

  /// Adds the row of `value`, and the main metrics of its scenario that the runs have.
  void add(Row row, const Scenario& varied);
  /// Returns one line that names the scenario, the key and the seeds.
  std::string title() const;
  /// Returns the cells of the table, row by row. The first row has the headings.
  std::vector<std::vector<std::string>> cells() const;
};

/// Returns the title and the table. Columns that do not fit the terminal continue in another table.
std::string parameter_sweep_text(const ParameterSweep& sweep);

/// Returns the sweep with all its metrics, as `--json` prints it.
Json parameter_sweep_json(const ParameterSweep& sweep);

}  // namespace ordeal::tools
