#include "tools/commands/compare/parameter_sweep.hpp"

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>

#include "tools/analysis/html/metric_comparison.hpp"
#include "tools/core/report/sweep_summary.hpp"
#include "tools/core/run/load_metrics.hpp"
#include "tools/core/scenario/load_checks.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/style.hpp"

namespace ordeal::tools {
namespace {

constexpr std::array kSweptVerdicts = {RunVerdict::pass, RunVerdict::violation,
                                       RunVerdict::inconclusive, RunVerdict::broken};

// Returns the 97.5th percentile of Student's t distribution. Beyond the table, uses the expansion
// 26.7.5 of Abramowitz and Stegun, whose error there is below 0.001.
double student_t(std::size_t degrees) {
  constexpr std::array kTable = {12.706, 4.303, 3.182, 2.776, 2.571, 2.447, 2.365, 2.306, 2.262};
  if (degrees <= kTable.size()) return kTable[degrees - 1];
  const auto n = static_cast<double>(degrees);
  return 1.95996 + (2.37227 + (2.82250 + 2.55585 / n) / n) / n;
}

Estimate estimate_of(const Metric& wanted, const std::vector<std::vector<Metric>>& runs) {
  std::vector<double> values;
  for (const std::vector<Metric>& run : runs) {
    if (const auto value = metric_value(run, wanted)) values.push_back(static_cast<double>(*value));
  }
  const auto count = static_cast<double>(values.size());
  double sum = 0, squares = 0;
  for (const double value : values) sum += value;
  Estimate estimate{wanted.name, wanted.unit, sum / count, {}, values.size()};
  if (values.size() < 2) return estimate;
  for (const double value : values) squares += (value - estimate.mean) * (value - estimate.mean);
  estimate.margin = student_t(values.size() - 1) * std::sqrt(squares / (count - 1) / count);
  return estimate;
}

std::vector<std::string> main_metric_names(const Scenario& scenario) {
  if (!measures_load(scenario)) {
    return {"operations ok per second", "latency, median", "latency, 99%", "longest outage",
            "messages per operation"};
  }
  std::vector<std::string> names = {"offered per second", "goodput per second", "latency, mean",
                                    "latency, 99%"};
  for (const Check& check : scenario.checks) {
    if (check.load() != nullptr) names.push_back(load_metric_name(check));
  }
  return names;
}

// Returns e.g. "12.345 ms +- 0.210 ms", with the number of runs if some lack the metric.
std::string estimate_text(const ParameterSweep::Row& row, const std::string& name,
                          std::uint64_t runs) {
  const Estimate* estimate = row.find(name);
  if (estimate == nullptr) return "-";
  if (const Estimate* never = row.find(name + kNeverRecovered)) {
    const auto count = std::llround(never->mean * static_cast<double>(never->runs));
    return "never in " + std::to_string(count) + " of " + grouped(runs);
  }
  const auto format = [&](double value) {
    return number_text({name, estimate->unit, std::llround(value)});
  };
  std::string text = format(estimate->mean);
  if (estimate->margin) text += " +- " + format(*estimate->margin);
  return estimate->runs == runs ? text : text + " (" + counted(estimate->runs, "run") + ')';
}

Json estimate_json(const Estimate& estimate) {
  const double scale = estimate.unit == Unit::hundredths ? 100 : 1;
  Json json = {{"name", estimate.name},
               {"unit", estimate.unit == Unit::nanoseconds ? "nanoseconds" : "number"},
               {"runs", estimate.runs},
               {"mean", estimate.mean / scale}};
  if (!estimate.margin) return json;
  json["low"] = (estimate.mean - *estimate.margin) / scale;
  json["high"] = (estimate.mean + *estimate.margin) / scale;
  return json;
}

}  // namespace

std::vector<Estimate> estimates_of(const std::vector<std::vector<Metric>>& runs) {
  std::vector<Estimate> estimates;
  for (const std::vector<Metric>& run : runs) {
    for (const Metric& metric : run) {
      if (std::ranges::contains(estimates, metric.name, &Estimate::name)) continue;
      estimates.push_back(estimate_of(metric, runs));
    }
  }
  return estimates;
}

VerdictCounts verdict_counts(const SweepSummary& summary) {
  VerdictCounts counts;
  for (const RunVerdict verdict : kSweptVerdicts) counts[verdict] = summary.with(verdict);
  return counts;
}

Json verdicts_json(const VerdictCounts& counts) {
  Json json;
  for (const RunVerdict verdict : kSweptVerdicts)
    json[run_verdict_text(verdict)] = counts.at(verdict);
  return json;
}

const Estimate* ParameterSweep::Row::find(const std::string& name) const {
  const auto found = std::ranges::find(estimates, name, &Estimate::name);
  return found == estimates.end() ? nullptr : &*found;
}

void ParameterSweep::add(Row row, const Scenario& varied) {
  for (const std::string& name : main_metric_names(varied)) {
    if (row.find(name) && !std::ranges::contains(main_metrics, name)) main_metrics.push_back(name);
  }
  rows.push_back(std::move(row));
}

std::string ParameterSweep::title() const {
  return scenario + " by " + key + ", " + seeds_text(seeds) +
         (seed_count(seeds) > 1 ? ": means with 95% confidence intervals" : "");
}

std::vector<std::vector<std::string>> ParameterSweep::cells() const {
  std::vector<std::vector<std::string>> table(rows.size() + 1);
  const auto add_column = [&](const std::string& heading, const auto& cell_of) {
    table[0].push_back(heading);
    for (std::size_t i = 0; i < rows.size(); ++i) table[i + 1].push_back(cell_of(rows[i]));
  };
  add_column(key.substr(key.rfind('.') + 1), [](const Row& row) { return row.value; });
  for (const RunVerdict verdict : kSweptVerdicts) {
    const auto runs = [verdict](const Row& row) { return row.verdicts.at(verdict); };
    const bool is_usual = verdict == RunVerdict::pass || verdict == RunVerdict::violation;
    if (!is_usual && std::ranges::none_of(rows, runs)) continue;
    add_column(run_verdict_text(verdict), [&](const Row& row) { return grouped(runs(row)); });
  }
  for (const std::string& name : main_metrics) {
    add_column(name, [&](const Row& row) { return estimate_text(row, name, seed_count(seeds)); });
  }
  return table;
}

std::string parameter_sweep_text(const ParameterSweep& sweep) {
  std::vector<std::vector<std::string>> table = sweep.cells();
  const std::size_t columns = table.front().size();
  for (std::size_t column = 0; column < columns; ++column) {
    std::size_t width = 0;
    for (const auto& row : table) width = std::max(width, columns_of(row[column]));
    for (auto& row : table) row[column].insert(0, width + 2 - columns_of(row[column]), ' ');
  }
  std::string text = hanging("", sweep.title());
  for (std::size_t begin = 1, end = 1; begin < columns; begin = end) {
    std::size_t width = columns_of(table[0][0]) + columns_of(table[0][end++]);
    while (end < columns && (width += columns_of(table[0][end])) <= terminal().columns) ++end;
    text += '\n';
    for (const auto& row : table) {
      text += row[0];
      for (std::size_t column = begin; column < end; ++column) text += row[column];
      text += '\n';
    }
  }
  return text;
}

Json parameter_sweep_json(const ParameterSweep& sweep) {
  Json rows = Json::array();
  for (const ParameterSweep::Row& row : sweep.rows) {
    Json metrics = Json::array();
    for (const Estimate& estimate : row.estimates) metrics.push_back(estimate_json(estimate));
    rows.push_back(
        {{"value", row.value}, {"verdicts", verdicts_json(row.verdicts)}, {"metrics", metrics}});
  }
  return {{"scenario", sweep.scenario},
          {"key", sweep.key},
          {"seeds", {{"first", sweep.seeds.first}, {"last", sweep.seeds.last}}},
          {"rows", rows}};
}

}  // namespace ordeal::tools
