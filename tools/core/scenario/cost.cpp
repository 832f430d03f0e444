#include "tools/core/scenario/cost.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/values.hpp"

namespace ordeal::tools {
namespace {

constexpr std::uint64_t kCostPerOperationMax = 1'000'000'000;

constexpr std::array kCostFigures = {
    CostFigure{CostMeasure::messages, "messages_per_op"},
    CostFigure{CostMeasure::bytes, "bytes_per_op"},
    CostFigure{CostMeasure::latency, "latency", "mean", 0, false},
    CostFigure{CostMeasure::latency, "latency", "p50", 500},
    CostFigure{CostMeasure::latency, "latency", "p95", 950},
    CostFigure{CostMeasure::latency, "latency", "p99", 990},
    CostFigure{CostMeasure::latency, "latency", "p999", 999, false},
    CostFigure{CostMeasure::latency, "latency", "max", 1000},
    CostFigure{CostMeasure::stable_latency, "stable_latency", "p50", 500},
    CostFigure{CostMeasure::stable_latency, "stable_latency", "p95", 950},
    CostFigure{CostMeasure::stable_latency, "stable_latency", "p99", 990},
    CostFigure{CostMeasure::stable_latency, "stable_latency", "max", 1000},
};

// Reports an error unless `value` is a map with at least one key, all of which are in `known`.
void validate_cost_map(Document& document, const Value& value, const std::string& name,
                       const KeySet& known) {
  const Fields fields(document, value, '"' + name + '"', known);
  if (!fields.is_map() || !value.keys.empty()) return;
  document.error(codes::kNoValue, value.location, '"' + name + "\" has no limit",
                 "add at least one of: " + comma_list(known.names()));
}

std::optional<std::int64_t> read_cost_limit(Document& document, const CostFigure& figure,
                                            const Value& value) {
  if (!figure.percentile.empty()) {
    const auto duration = read_duration(document, value);
    return duration ? std::optional(duration->count()) : std::nullopt;
  }
  const auto count = figure.measure == CostMeasure::bytes && value.text.ends_with('B')
                         ? read_size(document, value, 0, kCostPerOperationMax)
                         : read_count(document, value, figure.name(), 0, kCostPerOperationMax);
  return count ? std::optional(static_cast<std::int64_t>(*count)) : std::nullopt;
}

}  // namespace

std::string CostFigure::name() const {
  return std::string(key) + (percentile.empty() ? "" : ".") + std::string(percentile);
}

std::span<const CostFigure> cost_figures() { return kCostFigures; }

const CostFigure& cost_figure_of(const Check& check) {
  const auto found = std::ranges::find(kCostFigures, check.name, &CostFigure::name);
  sim::require(found != kCostFigures.end(), "a cost check names a figure");
  return *found;
}

bool has_stable_latency(const Workload& workload) {
  return workload.kind == "set" || workload.kind == "broadcast";
}

bool measures_cost(const Scenario& scenario) {
  return std::ranges::any_of(scenario.checks, [](const Check& check) {
    return check.kind == Check::Kind::cost || check.kind == Check::Kind::cost_report;
  });
}

std::vector<Check> read_cost(ParseContext& context, const Value* limits) {
  Document& document = context.document;
  std::vector<Check> checks;
  if (limits == nullptr) {
    checks.emplace_back().kind = Check::Kind::cost_report;
    checks.back().name = "cost";
    return checks;
  }
  validate_cost_map(document, *limits, "cost", ScenarioKeys::cost());
  if (!limits->is_map()) return checks;
  const Value* validated = nullptr;
  for (const CostFigure& figure : kCostFigures) {
    const Value* value = limits->find(figure.key);
    if (value != nullptr && !figure.percentile.empty()) {
      if (std::exchange(validated, value) != value) {
        validate_cost_map(document, *value, std::string(figure.key),
                          ScenarioKeys::cost_percentiles(figure.key));
      }
      value = value->is_map() ? value->find(figure.percentile) : nullptr;
    }
    const auto limit = value == nullptr ? std::nullopt : read_cost_limit(document, figure, *value);
    if (!limit) continue;
    const Workload& workload = context.scenario.workload;
    if (figure.measure == CostMeasure::stable_latency && !has_stable_latency(workload)) {
      document.error(codes::kCannotCheck, value->location,
                     "the workload " + workload.kind + " has no stable latency",
                     "use the workload broadcast or set, or limit `latency`");
      break;
    }
    Check& check = checks.emplace_back();
    check.kind = Check::Kind::cost;
    check.name = figure.name();
    check.at_most = *limit;
    check.location = document.source_location(value->location);
  }
  return checks;
}

std::string cost_text(const Check& check) {
  const CostFigure& figure = cost_figure_of(check);
  const std::string limit = figure.percentile.empty()
                                ? std::to_string(check.at_most)
                                : '{' + std::string(figure.percentile) + ": " +
                                      sim::duration_text(sim::Duration(check.at_most)) + '}';
  return "cost: {" + std::string(figure.key) + ": " + limit + '}';
}

}  // namespace ordeal::tools
