#pragma once
// Compares the metrics of two runs, or their medians over many seeds.

#include <array>
#include <optional>
#include <string>
#include <vector>

#include "tools/core/run/run_metrics.hpp"

namespace ordeal::tools {

/// Formats a metric according to its unit: "11,791", "2.014 ms", "36.21".
std::string number_text(const Metric& number);

/// Returns the value of the metric `wanted` in `run`. A missing counter is 0, unless the run has no
/// metrics at all. Returns nullopt for any other missing metric.
std::optional<std::int64_t> metric_value(const std::vector<Metric>& run, const Metric& wanted);

/// One row of a comparison: a metric that at least one side has.
struct ComparedMetric {
  std::string name;
  std::array<std::string, 2> values;  ///< Medians; empty if no run of that side has it.
  /// Second divided by first, such as "x 2.51". Empty if they are equal or the ratio is undefined.
  std::string ratio;
  /// With several seeds, the number of seeds in which the second side is higher and lower: "49
  /// more, 1 less".
  std::string seeds;
  Unit unit = Unit::count;
  std::array<std::optional<std::int64_t>, 2> medians = {};  ///< `values` as numbers in `unit`
};

/// Returns one row per metric. `a[i]` and `b[i]` are the metrics of the two runs with the same
/// seed. A run whose process died has no metrics. A counter missing from any other run is taken as
/// 0 (for example, no message of that type was sent).
/// REQUIRES: `a` and `b` are non-empty and have the same size.
std::vector<ComparedMetric> compare_metrics(const std::vector<std::vector<Metric>>& a,
                                            const std::vector<std::vector<Metric>>& b);

}  // namespace ordeal::tools
