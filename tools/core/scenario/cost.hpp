#pragma once
// Declares the figures that the check `cost` can limit, and parses and prints its limits.

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

struct ParseContext;
struct Value;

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

/// Parses the value of `cost` and returns one check for each valid limit, or a `cost_report` if
/// `limits` is null. Reports errors to the context's document.
std::vector<Check> read_cost(ParseContext& context, const Value* limits);

/// Formats `check` as an item of `check:`. REQUIRES: `check` has kind `cost`.
std::string cost_text(const Check& check);

}  // namespace ordeal::tools
