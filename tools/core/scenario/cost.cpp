#include "tools/core/scenario/cost.hpp"

#include <algorithm>
#include <array>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"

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

// Adds a copy of `check`, whose limit on `figure` has just been parsed, to the scenario.
void add_limit(const Input& in, const CostFigure& figure, Check& check) {
  Scenario& scenario = in.context.scenario;
  scenario.checks.push_back(check);
  scenario.checks.back().name = figure.name();
  if (!check.is<CostCheck>()) return;
  scenario.checks.back().location = in.document.source_location(in.value.location);
  *check.get_if<CostCheck>() = {};
}

KeySpec limit_key(std::string_view name, const CostFigure& figure, Check& check, Codec codec,
                  const char* about) {
  return key(name, std::move(codec), about)
      .called(figure.name())
      .printed_if(check.name == figure.name())
      .then([&](const Input& in) { add_limit(in, figure, check); });
}

void read_cost_limits(ParseContext& context, const Fields& fields) {
  fields.read(context);
  if (!fields.value().keys.empty()) return;
  context.document.error(codes::kNoValue, fields.location(), fields.subject() + " has no limit",
                         "add at least one of: " + comma_list(fields.keys().names()));
}

void read_stable_latency_limits(ParseContext& context, const Fields& fields) {
  const Workload& workload = context.scenario.workload;
  if (has_stable_latency(workload)) return read_cost_limits(context, fields);
  context.document.error(codes::kCannotCheck, fields.location(),
                         "the workload " + workload.kind + " has no stable latency",
                         "use the workload broadcast or set, or limit `latency`");
}

KeySpec percentiles_key(const char* name, CostMeasure measure, Check& check, const char* about) {
  const auto keys = [measure, &check] {
    return percentile_keys(measure, check, check.get_if<CostCheck>()->latency);
  };
  const auto read =
      measure == CostMeasure::stable_latency ? read_stable_latency_limits : read_cost_limits;
  return key(name, as::map(keys, read), about).printed_if(check.name.starts_with(name));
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
  return has_check<CostCheck>(scenario) || has_check<CostReport>(scenario);
}

KeySet percentile_keys(CostMeasure measure, Check& check, sim::Duration& limit) {
  KeySet keys;
  for (const CostFigure& figure : kCostFigures) {
    if (figure.measure != measure) continue;
    keys.add(limit_key(
        figure.percentile, figure, check, as::duration(limit),
        figure.per_mille == 0 ? "the limit on the mean" : "the limit on this percentile"));
  }
  return keys;
}

KeySet cost_keys(Check& check) {
  CostCheck& cost = *check.get_if<CostCheck>();
  const CostFigure &messages = kCostFigures[0], &bytes = kCostFigures[1];
  const auto amount = [](std::int64_t& limit) { return as::count(limit, 0, kCostPerOperationMax); };
  const auto read_bytes = [&cost, amount](const Input& in) {
    const bool is_size = in.value.text.ends_with('B');
    (is_size ? as::size(cost.bytes_per_op, 0, kCostPerOperationMax) : amount(cost.bytes_per_op))
        .read(in);
  };
  return {
      limit_key(messages.key, messages, check, amount(cost.messages_per_op).typed(as::count({}, 0)),
                "the limit on messages between servers per operation"),
      limit_key(bytes.key, bytes, check,
                as::any_of({as::count({}, 0), Form::size})
                    .with(read_bytes, amount(cost.bytes_per_op).print),
                "the limit on bytes between servers per operation"),
      percentiles_key("latency", CostMeasure::latency, check,
                      "limits on the latency of operations"),
      percentiles_key("stable_latency", CostMeasure::stable_latency, check,
                      "limits on the time until an element is in every read")};
}

void read_cost(const Input& in, Check& check) {
  as::map(check, cost_keys, read_cost_limits).read(in);
}

}  // namespace ordeal::tools
