#pragma once
// Declares the figures that the check `cost` can limit.

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

class KeySet;
struct Input;

enum class CostMeasure : std::uint8_t { messages, bytes, latency, stable_latency };

/// A figure that a scenario can limit, e.g. `latency: {p99: 400ms}`.
struct CostFigure {
  CostMeasure measure;
  std::string_view key;              ///< "latency"
  std::string_view percentile = {};  ///< "p99" or "mean"; empty for an amount per operation
  std::size_t per_mille = 0;         ///< 990; 0 for the mean
  bool is_reported = true;           ///< whether `cost` without limits prints it

  /// Returns the name of the figure's check: "messages_per_op", "latency.p99".
  std::string name() const;
};

/// Returns all figures. Those with the same key are adjacent.
std::span<const CostFigure> cost_figures();

/// Returns the figure that `check` limits. REQUIRES: `check` is a `cost` or `latency` check.
const CostFigure& cost_figure_of(const Check& check);

/// Returns true if the workload adds elements to a set and reads them, as stable latency requires.
bool has_stable_latency(const Workload& workload);

/// Returns true if a run of `scenario` must measure its cost.
bool measures_cost(const Scenario& scenario);

/// Returns the keys of `cost`. Parsing one adds a copy of `check` for that limit to the scenario.
/// REQUIRES: `check` is a CostCheck, as for read_cost().
KeySet cost_keys(Check& check);
/// Likewise for the percentiles of `measure`. `limit` is a member of `check`.
KeySet percentile_keys(CostMeasure measure, Check& check, sim::Duration& limit);

/// Parses the value of `cost`, and adds a check for each valid limit to the scenario.
void read_cost(const Input& in, Check& check);

}  // namespace ordeal::tools
