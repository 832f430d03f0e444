// Converts a RunRecord to and from the JSON that `--json` prints.

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "sim/trace/trace.hpp"
#include "tools/core/run/run_record.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

constexpr std::int64_t kNanosecondsPerMs = 1'000'000;
constexpr std::array kUnits = {"count", "nanoseconds", "hundredths"};  // Indexed by `Unit`.

Json witness_json(const std::vector<RunRecord::OperationSummary>& witness) {
  Json list = Json::array();
  for (const RunRecord::OperationSummary& each : witness) {
    Json line = {{"client", each.client}, {"operation", each.operation}, {"result", each.result}};
    if (!each.node.empty()) line["node"] = each.node;
    line["invoked_ns"] = each.invoked_ns;
    if (each.returned_ns >= 0) line["returned_ns"] = each.returned_ns;
    list.push_back(std::move(line));
  }
  return list;
}

Json checks_json(const RunRecord& record) {
  Json list = Json::array();
  for (const RunRecord::CheckSummary& check : record.checks) {
    Json line = {{"name", check.name}, {"verdict", check.verdict}};
    if (!check.evaluation.empty()) {
      line["outcome"] = check.evaluation;
      line["evidence"] = check.evidence;
    }
    if (!check.code.empty()) line["code"] = check.code;
    if (!check.title.empty()) line["title"] = check.title;
    if (!check.summary.empty()) line["summary"] = check.summary;
    if (!check.witness.empty()) line["witness"] = witness_json(check.witness);
    if (!check.reasons.empty()) line["reasons"] = check.reasons;
    if (!check.certificate.empty()) line["certificate"] = check.certificate;
    const bool has_models = !check.models_violated.empty() || !check.models_satisfied.empty();
    if (has_models) {
      line["models_violated"] = check.models_violated;
      line["models_satisfied"] = check.models_satisfied;
      line["models_undecided"] = check.models_undecided;
    }
    list.push_back(std::move(line));
  }
  return list;
}

Json faults_json(const RunRecord& record) {
  Json list = Json::array();
  for (const RunRecord::FaultSummary& fault : record.faults) {
    Json line = {
        {"id", fault.id}, {"kind", fault.kind}, {"text", fault.text}, {"began_ns", fault.began_ns}};
    if (fault.ended_ns >= 0) line["ended_ns"] = fault.ended_ns;
    if (fault.needed) line["needed"] = *fault.needed;
    if (!fault.has_acted) line["took_effect"] = false;
    list.push_back(std::move(line));
  }
  return list;
}

Json crash_json(const RunRecord::Crash& crash) {
  return {{"node", crash.node},         {"event", crash.event}, {"time_ns", crash.time_ns},
          {"location", crash.location}, {"stack", crash.stack}, {"output", crash.output}};
}

void add_failure_json(const RunRecord& record, Json& json) {
  if (!record.code.empty()) json["code"] = record.code;
  if (!record.title.empty()) json["title"] = record.title;
  if (!record.failure_name.empty()) json["violated"] = record.failure_name;
  if (record.line != 0) json["line"] = record.line;
  if (record.crash) json["crash"] = crash_json(*record.crash);
}

RunRecord::Crash crash_from_json(const Json& json) {
  return {json.at("node"),     json.at("event"), json.at("time_ns"),
          json.at("location"), json.at("stack"), json.at("output")};
}

std::string optional_text(const Json& json, const char* member) {
  return json.value(member, std::string());
}

std::vector<RunRecord::OperationSummary> witness_from_json(const Json& check) {
  std::vector<RunRecord::OperationSummary> witness;
  for (const Json& line : check.value("witness", Json::array())) {
    witness.push_back({line.at("client"), line.at("operation"), line.at("result"),
                       optional_text(line, "node"), line.at("invoked_ns"),
                       line.value("returned_ns", std::int64_t{-1})});
  }
  return witness;
}

std::vector<FaultEffect> fault_effects_from_json(const Json& run) {
  std::vector<FaultEffect> effects;
  for (const Json& line : run.value("fault_effects", Json::array())) {
    const auto outcome = parse_outcome(line.at("outcome").get<std::string>());
    effects.push_back({line.at("id"), line.at("kind"), outcome.value_or(FaultOutcome::not_drawn),
                       line.at("count")});
  }
  return effects;
}

void add_faults_json(const RunRecord& record, Json& json) {
  json["faults"] = faults_json(record);
  if (record.fault_effects.empty()) return;
  json["fault_effects"] = fault_effects_json(record.fault_effects);
}

void read_checks_json(const Json& json, RunRecord& record) {
  for (const Json& line : json.at("checks")) {
    record.checks.push_back(
        {line.at("name"), line.at("verdict"), optional_text(line, "code"),
         optional_text(line, "title"), optional_text(line, "summary"), witness_from_json(line),
         line.value("reasons", std::vector<std::string>()), optional_text(line, "certificate"),
         line.value("models_violated", std::vector<std::string>()),
         line.value("models_satisfied", std::vector<std::string>()),
         line.value("models_undecided", std::vector<std::string>()), optional_text(line, "outcome"),
         line.value("evidence", std::uint64_t{0})});
  }
  record.tallies = tallies_of(record.checks);
  const Json tallies = json.value("check_totals", Json::object());
  for (const auto& [name, sums] : tallies.items()) {
    record.tallies[name] = {sums.at("held"), sums.at("violated"), sums.at("not_evaluated"),
                            sums.at("evidence")};
  }
}

// The inverse of warning_text(). A code has no spaces.
protocols::Warning warning_from_json(const std::string& text) {
  const std::size_t colon = text.find(": ");
  if (colon == std::string::npos || text.find(' ') < colon) return {"", text};
  return {text.substr(0, colon), text.substr(colon + 2)};
}

void read_lists(const Json& json, RunRecord& record) {
  for (const Json& line : json.at("faults")) {
    record.faults.push_back({line.at("id"), line.at("kind"), line.at("text"), line.at("began_ns"),
                             line.value("ended_ns", std::int64_t{-1})});
    if (line.contains("needed")) record.faults.back().needed = line["needed"].get<bool>();
    record.faults.back().has_acted = line.value("took_effect", true);
  }
  record.fault_effects = fault_effects_from_json(json);
  record.failpoints = json.value("failpoints", std::vector<std::string>());
  if (json.contains("coverage")) record.coverage = json["coverage"].get<Coverage>();
  if (json.contains("diagnostics")) {
    for (const Json& diagnostic : json["diagnostics"]) {
      record.diagnostics.push_back({diagnostic.at("title"), diagnostic.at("lines")});
    }
  }
  for (const Json& number : json.value("numbers", Json::array())) {
    const auto unit = std::ranges::find(kUnits, number.at("unit").get<std::string>());
    record.metrics.push_back(
        {number.at("name"), static_cast<Unit>(unit - kUnits.begin()), number.at("value")});
  }
  for (const Json& text : json.at("warnings")) record.warnings.push_back(warning_from_json(text));
  if (json.contains("unused_overrides")) {
    for (const Json& name : json["unused_overrides"]) record.unused_overrides.push_back(name);
  }
  if (json.contains("bad_overrides")) {
    for (const Json& bad : json["bad_overrides"]) {
      record.bad_overrides.push_back({bad.at("name"), bad.at("value"), bad.at("expected")});
    }
  }
}

void add_overrides_json(const RunRecord& record, Json& json) {
  if (!record.unused_overrides.empty()) json["unused_overrides"] = record.unused_overrides;
  for (const sim::BadOverride& bad : record.bad_overrides) {
    json["bad_overrides"].push_back(
        {{"name", bad.name}, {"value", bad.value}, {"expected", bad.expected}});
  }
}

}  // namespace

std::string warning_text(const protocols::Warning& warning) {
  return warning.code.empty() ? warning.text : warning.code + ": " + warning.text;
}

Json tallies_json(const CheckTallies& tallies) {
  Json json = Json::object();
  for (const auto& [name, tally] : tallies) {
    json[name] = {{"outcome", evaluation_text(tally.evaluation())},
                  {"held", tally.held},
                  {"violated", tally.violated},
                  {"not_evaluated", tally.not_evaluated},
                  {"evidence", tally.evidence}};
  }
  return json;
}

Json fault_effects_json(const std::vector<FaultEffect>& effects) {
  Json list = Json::array();
  for (const FaultEffect& effect : effects) {
    list.push_back({{"id", effect.id},
                    {"kind", effect.kind},
                    {"outcome", outcome_name(effect.outcome)},
                    {"count", effect.count}});
  }
  return list;
}

Json to_json(const RunRecord& record) {
  Json json = {{"scenario", record.scenario},
               {"seed", record.seed},
               {"verdict", run_verdict_text(record.verdict)},
               {"expected", record.expected}};
  if (record.regression_status != RegressionStatus::none)
    json["regression"] = regression_status_text(record.regression_status);
  if (record.died) json["died"] = true;
  add_failure_json(record, json);
  if (record.determinism != protocols::Determinism::full)
    json["determinism"] = determinism_text(record.determinism);
  json["digest"] = sim::digest_text(record.digest);
  json["events"] = record.events;
  json["simulated_ns"] = record.simulated_ns;
  const auto wall_us = record.wall_ns / 1000;
  json["wall_ms"] = static_cast<double>(wall_us) / 1000.0;
  json["operations"] = record.operations;
  json["ok"] = record.ok;
  json["checks"] = checks_json(record);
  if (record.checks.empty() && !record.tallies.empty())
    json["check_totals"] = tallies_json(record.tallies);
  add_faults_json(record, json);
  if (!record.failpoints.empty()) json["failpoints"] = record.failpoints;
  if (!record.coverage.empty()) json["coverage"] = record.coverage;
  for (const protocols::Diagnostic& diagnostic : record.diagnostics) {
    json["diagnostics"].push_back({{"title", diagnostic.title}, {"lines", diagnostic.lines}});
  }
  for (const Metric& number : record.metrics) {
    json["numbers"].push_back({{"name", number.name},
                               {"unit", kUnits[static_cast<std::size_t>(number.unit)]},
                               {"value", number.value}});
  }
  json["warnings"] = Json::array();
  for (const auto& warning : record.warnings) json["warnings"].push_back(warning_text(warning));
  add_overrides_json(record, json);
  return json;
}

RunRecord record_from_json(const Json& json) {
  RunRecord record;
  record.scenario = json.at("scenario");
  record.seed = json.at("seed");
  parse_run_verdict(json.at("verdict"), record.verdict);
  record.expected = json.at("expected");
  record.died = json.value("died", false);
  record.code = optional_text(json, "code");
  record.title = optional_text(json, "title");
  record.failure_name = optional_text(json, "violated");
  record.line = json.value("line", 0);
  if (json.contains("crash")) record.crash = crash_from_json(json["crash"]);
  using enum protocols::Determinism;
  for (const auto each : {same_machine, lockstep, unchecked, nondeterministic}) {
    if (optional_text(json, "determinism") == determinism_text(each)) record.determinism = each;
  }
  parse_digest(json.at("digest"), record.digest);
  record.events = json.at("events");
  record.simulated_ns = json.at("simulated_ns");
  record.wall_ns =
      static_cast<std::int64_t>(json.at("wall_ms").get<double>() * double{kNanosecondsPerMs});
  record.operations = json.at("operations");
  record.ok = json.at("ok");
  read_checks_json(json, record);
  read_lists(json, record);
  return record;
}

}  // namespace ordeal::tools
