#include "tools/core/scenario/load_checks.hpp"

#include <algorithm>
#include <array>

#include "sim/faults/fault_text.hpp"
#include "tools/core/scenario/arrivals.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/cost.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

std::optional<sim::Duration> read_optional_duration(ParseContext& context, const Fields& fields,
                                                    std::string_view key,
                                                    sim::Duration minimum = {}) {
  const Value* value = fields.find(key);
  return value == nullptr ? std::nullopt : read_duration(context.document, *value, minimum);
}

std::string optional_duration_text(const std::string& key, std::optional<sim::Duration> value) {
  return value ? ", " + key + ": " + sim::duration_text(*value) : "";
}

// Parses a time of the run, and warns if no generated request arrives after it.
std::optional<sim::Duration> read_window_start(ParseContext& context, const Fields& fields,
                                               std::string_view key) {
  const auto time = read_optional_duration(context, fields, key);
  if (time >= context.scenario.run_time) {
    context.document.warning(codes::kAfterTheEnd, fields.find(key)->location,
                             "the check has no requests to measure: they stop after time.run (" +
                                 sim::duration_text(context.scenario.run_time) + ')');
  }
  return time;
}

void read_goodput_target(Document& document, const Value* value, LoadLimit& limit) {
  if (value == nullptr) return;
  if (value->text.find('/') != std::string::npos) {
    limit.per_minute = read_rate(document, *value).value_or(0);
  } else {
    limit.share_ppm = read_fraction(document, *value).value_or(0);
  }
}

std::vector<Check> read_goodput_check(ParseContext& context, const Fields& fields, Check check) {
  read_goodput_target(context.document, fields.require("at_least", "at_least: 90%"), check.load);
  check.load.deadline = read_optional_duration(context, fields, "within");
  return {check};
}

std::string goodput_check_text(const Check& check) {
  return "at_least: " + goodput_target_text(check.load) +
         optional_duration_text("within", check.load.deadline);
}

std::vector<Check> read_latency_check(ParseContext& context, const Fields& fields, Check check) {
  std::vector<Check> checks;
  const std::size_t errors = context.document.error_count();
  for (const CostFigure& figure : cost_figures()) {
    if (figure.measure != CostMeasure::latency) continue;
    const auto limit = read_optional_duration(context, fields, figure.percentile);
    if (!limit) continue;
    check.name = figure.name();
    check.at_most = limit->count();
    checks.push_back(check);
  }
  if (checks.empty() && context.document.error_count() == errors) {
    context.document.error(
        codes::kNoValue, fields.location(), "\"latency\" has no limit",
        "add at least one of: " + comma_list(ScenarioKeys::cost_percentiles("latency").names()));
  }
  return checks;
}

std::string latency_check_text(const Check& check) {
  return std::string(cost_figure_of(check).percentile) + ": " +
         sim::duration_text(sim::Duration(check.at_most));
}

std::vector<Check> read_amplification_check(ParseContext& context, const Fields& fields,
                                            Check check) {
  const bool has_messages = context.spec != nullptr && !context.spec->vocabulary.messages.empty();
  const std::string example = has_messages ? context.spec->vocabulary.messages.front() : "all";
  if (const Value* message = fields.require("message", "message: " + example)) {
    check.load.message = read_message_type(context, *message).value_or("");
  }
  if (const Value* at = fields.find("at")) {
    Value list = *at;
    if (at->is_scalar()) {
      list.kind = Value::Kind::list;
      list.items = {*at};
    }
    if (auto nodes = read_node_names(context, list, "\"at\"", false)) check.load.nodes = *nodes;
  }
  if (const Value* most = fields.require("at_most", "at_most: 3")) {
    check.at_most = read_hundredths(context.document, *most, "\"at_most\"").value_or(0);
  }
  return {check};
}

std::string amplification_check_text(const Check& check) {
  const LoadLimit& limit = check.load;
  return "message: " + yaml_quoted(limit.message) +
         (limit.nodes.empty() ? "" : ", at: " + sim::names_text(limit.nodes)) +
         ", at_most: " + sim::factor_text(check.at_most);
}

std::vector<Check> read_recovery_check(ParseContext& context, const Fields& fields, Check check) {
  if (const Value* within = fields.require("within", "within: 10s")) {
    check.at_most = read_duration(context.document, *within).value_or(sim::Duration()).count();
  }
  LoadLimit& limit = check.load;
  limit.share_ppm = fields.find("goodput") == nullptr ? 900'000 : 0;
  read_goodput_target(context.document, fields.find("goodput"), limit);
  fields.reject_both("after", "from");
  limit.after = read_window_start(context, fields, "after");
  limit.deadline = read_optional_duration(context, fields, "latency");
  limit.interval = read_optional_duration(context, fields, "interval", std::chrono::milliseconds(1))
                       .value_or(limit.interval);
  return {check};
}

std::string recovery_check_text(const Check& check) {
  return "within: " + sim::duration_text(sim::Duration(check.at_most)) +
         ", goodput: " + goodput_target_text(check.load) +
         optional_duration_text("latency", check.load.deadline) +
         optional_duration_text("interval", check.load.interval) +
         optional_duration_text("after", check.load.after);
}

// The mix of a transactional workload names micro-operations, which have no latency of their own.
std::string read_load_function(ParseContext& context, const Value& value) {
  const Workload& workload = context.scenario.workload;
  std::vector<std::string> names;
  for (const auto& [name, percent] : workload.mix) names.push_back(name);
  const WorkloadSpec& spec = *find_workload(workload.kind);
  if (spec.records == "txn") names = {"txn"};
  return read_choice(context.document, value, "the function", names).value_or("");
}

constexpr std::array kLoadChecks = {
    LoadCheckSpec{LoadLimit::Figure::goodput, "goodput", "SLO001",
                  "requires a share or a rate of requests to be served in time",
                  "{at_least: 90%, within: 200ms}", &ScenarioKeys::goodput_check,
                  &read_goodput_check, &goodput_check_text},
    LoadCheckSpec{LoadLimit::Figure::latency, "latency", "SLO002",
                  "limits the time from the arrival of a request to its end", "{p99: 200ms}",
                  &ScenarioKeys::latency_check, &read_latency_check, &latency_check_text},
    LoadCheckSpec{LoadLimit::Figure::amplification, "amplification", "SLO003",
                  "limits the messages of one type per request", "{message: all, at_most: 3}",
                  &ScenarioKeys::amplification_check, &read_amplification_check,
                  &amplification_check_text},
    LoadCheckSpec{LoadLimit::Figure::recovery, "recovery", "SLO004",
                  "limits the time until goodput returns after a fault or a surge",
                  "{within: 10s, goodput: 90%}", &ScenarioKeys::recovery_check,
                  &read_recovery_check, &recovery_check_text}};

}  // namespace

std::span<const LoadCheckSpec> load_check_table() { return kLoadChecks; }

const LoadCheckSpec* find_load_check(std::string_view name) {
  const auto found = std::ranges::find(kLoadChecks, name, &LoadCheckSpec::name);
  return found == kLoadChecks.end() ? nullptr : &*found;
}

const LoadCheckSpec& load_check_of(const Check& check) {
  return kLoadChecks[static_cast<std::size_t>(check.load.figure)];
}

bool is_load_code(std::string_view code) {
  return std::ranges::count(kLoadChecks, code, &LoadCheckSpec::code) != 0;
}

bool measures_load(const Scenario& scenario) {
  return scenario.workload.arrivals ||
         std::ranges::count(scenario.checks, Check::Kind::load, &Check::kind) != 0;
}

std::vector<Check> read_load_check(ParseContext& context, const LoadCheckSpec& spec,
                                   const Value* value, const YamlLocation& location) {
  Check check;
  check.kind = Check::Kind::load;
  check.name = spec.name;
  check.location = context.document.source_location(location);
  if (value == nullptr) {
    context.document.error(codes::kNoValue, location, '"' + check.name + "\" needs a value",
                           "for example - " + check.name + ": " + std::string(spec.example));
    return {};
  }
  const KeySet keys = spec.keys();
  const Fields fields(context.document, *value, '"' + check.name + '"', keys);
  if (!fields.is_map()) return {};
  LoadLimit& limit = check.load;
  limit.figure = spec.figure;
  limit.from = read_window_start(context, fields, "from");
  limit.to = read_optional_duration(context, fields, "to");
  if (limit.to && *limit.to <= limit.from.value_or(sim::Duration())) {
    context.document.error(codes::kOutOfBounds, fields.find("to")->location,
                           "the window is empty: \"to\" must be later than \"from\"");
  }
  if (const Value* function = fields.find("function"); function && keys.find("function")) {
    limit.function = read_load_function(context, *function);
  }
  limit.accepts_degraded = fields.choice("degraded") != "bad";
  return spec.read(context, fields, std::move(check));
}

std::string load_check_text(const Check& check) {
  const LoadCheckSpec& spec = load_check_of(check);
  const LoadLimit& limit = check.load;
  return std::string(spec.name) + ": {" + spec.text(check) +
         (limit.accepts_degraded ? "" : ", degraded: bad") +
         (limit.function.empty() ? "" : ", function: " + yaml_quoted(limit.function)) +
         optional_duration_text("from", limit.from) + optional_duration_text("to", limit.to) + '}';
}

std::string goodput_target_text(const LoadLimit& limit) {
  if (limit.per_minute != 0) return per_minute_text(limit.per_minute);
  return sim::percent_text(sim::Probability::per_million(limit.share_ppm));
}

std::string load_scope_text(const LoadLimit& limit) {
  return (limit.function.empty() ? "" : " of " + limit.function) +
         (limit.accepts_degraded ? "" : " without degraded responses") +
         (limit.from ? " from " + sim::duration_text(*limit.from) : "") +
         (limit.to ? " to " + sim::duration_text(*limit.to) : "");
}

std::string amplified_messages_text(const LoadLimit& limit) {
  constexpr std::size_t kNamedMax = 3;
  if (limit.nodes.empty()) return limit.message;
  return limit.message + " to " +
         (limit.nodes.size() > kNamedMax ? limit.nodes.front() + ".." + limit.nodes.back()
                                         : enumerated(limit.nodes));
}

}  // namespace ordeal::tools
