// Converts a RunRecord to and from the JSON that `--json` prints. One function for each structure
// lists its members, in the order of the output, and serves both directions.

#include <array>
#include <nlohmann/json.hpp>

#include "sim/trace/trace.hpp"
#include "tools/core/run/run_record.hpp"
#include "tools/core/support/numbers.hpp"

namespace ordeal::tools {
namespace {

// Transfers the members of a JSON object from the fields of a structure, or to them.
class JsonMembers {
 public:
  JsonMembers(Json& json, bool is_reading) : json_(json), is_reading_(is_reading) {}

  bool is_reading() const { return is_reading_; }
  bool has(const char* name) const { return json_.contains(name); }

  void required(const char* name, auto& field) { member(name).transfer(field); }

  // The member is written only if `is_written` is set, and read only if it is present.
  void optional(const char* name, auto& field, bool is_written) {
    if (is_reading_ ? json_.contains(name) : is_written) required(name, field);
  }
  void unless_empty(const char* name, auto& field) { optional(name, field, !field.empty()); }

  // A member that is the `name_of` an enumerator, of which `last` is the greatest.
  template <class Enum>
  void enumerator(const char* name, Enum& field, auto name_of, Enum last, bool is_written = true) {
    std::string text(name_of(field));
    optional(name, text, is_written);
    for (int i = 0; is_reading_ && i <= static_cast<int>(last); ++i) {
      if (text == name_of(static_cast<Enum>(i))) field = static_cast<Enum>(i);
    }
  }

  template <class T>
  void transfer(T& value) {
    if constexpr (!std::is_scalar_v<T> && !std::is_same_v<T, std::string>) {
      list_members(*this, value);
    } else if (is_reading_) {
      json_.get_to(value);
    } else {
      json_ = value;
    }
  }

  template <class T>
  void transfer(std::optional<T>& value) {
    if (is_reading_) value = T();
    transfer(*value);
  }

  template <class T>
  void transfer(std::vector<T>& items) {
    if (is_reading_) items.resize(json_.size());
    if (!is_reading_) json_ = Json::array();
    for (std::size_t i = 0; i < items.size(); ++i) member(i).transfer(items[i]);
  }

  template <class T>
  void transfer(std::map<std::string, T>& items) {
    if (!is_reading_) json_ = Json::object();
    for (auto each = json_.begin(); each != json_.end(); ++each) items[each.key()];
    for (auto& [name, item] : items) required(name.c_str(), item);
  }

 private:
  template <class Key>
  JsonMembers member(Key key) {
    return {is_reading_ ? json_.at(key) : json_[key], is_reading_};
  }

  Json& json_;
  const bool is_reading_;
};

void list_members(JsonMembers& json, protocols::Warning& warning) {
  json.required("code", warning.code);
  json.required("text", warning.text);
}

void list_members(JsonMembers& json, FailureKey& key) {
  json.unless_empty("code", key.code);
  json.unless_empty("check", key.check);
  json.unless_empty("subject", key.subject);
  json.unless_empty("cause", key.cause);
  json.unless_empty("site", key.site);
}

void list_members(JsonMembers& json, RunFailure& failure) {
  json.required("key", failure.key);
  json.enumerator("verdict", failure.verdict, run_verdict_text, RunVerdict::violation);
  json.required("title", failure.description);
  json.required("at_ns", failure.at_ns);
  json.optional("line", failure.line, failure.line != 0);
  json.optional("known", failure.is_known, failure.is_known);
  json.optional("needs", failure.needs, failure.needs.has_value());
}

void list_members(JsonMembers& json, RunRecord::OperationSummary& operation) {
  json.required("client", operation.client);
  json.required("operation", operation.operation);
  json.required("result", operation.result);
  json.unless_empty("node", operation.node);
  json.required("invoked_ns", operation.invoked_ns);
  json.optional("returned_ns", operation.returned_ns, operation.returned_ns >= 0);
}

void list_members(JsonMembers& json, RunRecord::CheckSummary& check) {
  json.required("name", check.name);
  Evaluation evaluation = check.evaluation.value_or(Evaluation::held);
  // A check that does not affect the verdict of the run has not necessarily held.
  const auto verdict_text = [&](RunVerdict verdict) {
    if (verdict != RunVerdict::pass || evaluation == Evaluation::held)
      return run_verdict_text(verdict);
    return evaluation == Evaluation::violated ? "known" : evaluation_text(evaluation);
  };
  json.enumerator("verdict", check.verdict, verdict_text, RunVerdict::violation);
  json.enumerator("outcome", evaluation, evaluation_text, Evaluation::not_evaluated,
                  check.evaluation.has_value());
  if (json.is_reading() && json.has("outcome")) check.evaluation = evaluation;
  json.optional("evidence", check.evidence, check.evaluation.has_value());
  json.unless_empty("code", check.code);
  json.unless_empty("title", check.title);
  json.unless_empty("summary", check.summary);
  json.unless_empty("witness", check.witness);
  json.unless_empty("reasons", check.reasons);
  json.unless_empty("certificate", check.certificate);
  const bool has_models = !check.models_violated.empty() || !check.models_satisfied.empty();
  json.optional("models_violated", check.models_violated, has_models);
  json.optional("models_satisfied", check.models_satisfied, has_models);
  json.optional("models_undecided", check.models_undecided, has_models);
}

void list_members(JsonMembers& json, CheckTally& tally) {
  std::string outcome = evaluation_text(tally.evaluation());
  json.optional("outcome", outcome, true);
  json.required("held", tally.held);
  json.required("violated", tally.violated);
  json.required("not_evaluated", tally.not_evaluated);
  json.required("evidence", tally.evidence);
}

void list_members(JsonMembers& json, RunRecord::FaultSummary& fault) {
  json.required("id", fault.id);
  json.required("kind", fault.kind);
  json.required("text", fault.text);
  json.required("began_ns", fault.began_ns);
  json.optional("ended_ns", fault.ended_ns, fault.ended_ns >= 0);
  json.optional("needed", fault.needed, fault.needed.has_value());
  json.optional("alternative", fault.is_alternative, fault.is_alternative);
  json.optional("took_effect", fault.has_acted, !fault.has_acted);
}

void list_members(JsonMembers& json, FaultEffect& effect) {
  json.required("id", effect.id);
  json.required("kind", effect.kind);
  json.enumerator("outcome", effect.outcome, outcome_name, FaultOutcome::took_effect);
  json.required("count", effect.count);
}

void list_members(JsonMembers& json, RunRecord::Crash& crash) {
  json.required("node", crash.node);
  json.required("event", crash.event);
  json.required("time_ns", crash.time_ns);
  json.required("location", crash.location);
  json.required("stack", crash.stack);
  json.required("output", crash.output);
}

void list_members(JsonMembers& json, protocols::Diagnostic& diagnostic) {
  json.required("title", diagnostic.title);
  json.required("lines", diagnostic.lines);
}

const char* metric_unit_name(Unit unit) {
  constexpr std::array kNames = {"count", "nanoseconds", "hundredths"};
  return kNames[static_cast<std::size_t>(unit)];
}

void list_members(JsonMembers& json, Metric& metric) {
  json.required("name", metric.name);
  json.enumerator("unit", metric.unit, metric_unit_name, Unit::hundredths);
  json.required("value", metric.value);
}

void list_members(JsonMembers& json, sim::BadOverride& bad) {
  json.required("name", bad.name);
  json.required("value", bad.value);
  json.required("expected", bad.expected);
}

void list_verdict_members(JsonMembers& json, RunRecord& record) {
  json.enumerator("verdict", record.verdict, run_verdict_text, RunVerdict::violation);
  json.required("expected", record.expected);
  json.enumerator("regression", record.regression_status, regression_status_text,
                  RegressionStatus::stale, record.regression_status != RegressionStatus::none);
  json.optional("died", record.died, record.died);
  json.unless_empty("code", record.key.code);
  json.unless_empty("title", record.title);
  std::string violated = record.key.check.empty() ? record.key.cause : record.key.check;
  json.unless_empty("violated", violated);
  json.optional("key", record.key, record.key != FailureKey());
  json.unless_empty("failures", record.failures);
  json.optional("line", record.line, record.line != 0);
  json.optional("crash", record.crash, record.crash.has_value());
  json.enumerator("determinism", record.determinism, determinism_text,
                  protocols::Determinism::nondeterministic,
                  record.determinism != protocols::Determinism::full);
}

void list_members(JsonMembers& json, RunRecord& record) {
  std::string digest = sim::digest_text(record.digest);
  double wall_ms = static_cast<double>(record.wall_ns / 1000) / 1000.0;
  json.required("scenario", record.scenario);
  json.required("seed", record.seed);
  list_verdict_members(json, record);
  json.required("digest", digest);
  json.required("events", record.events);
  json.required("simulated_ns", record.simulated_ns);
  json.required("wall_ms", wall_ms);
  json.required("operations", record.operations);
  json.required("ok", record.ok);
  json.required("checks", record.checks);
  json.optional("check_totals", record.tallies, record.checks.empty() && !record.tallies.empty());
  json.required("faults", record.faults);
  json.unless_empty("fault_effects", record.fault_effects);
  json.unless_empty("failpoints", record.failpoints);
  json.unless_empty("coverage", record.coverage);
  json.unless_empty("diagnostics", record.diagnostics);
  json.unless_empty("numbers", record.metrics);
  json.required("warnings", record.warnings);
  json.unless_empty("control_overrides", record.control_overrides);
  json.unless_empty("unused_overrides", record.unused_overrides);
  json.unless_empty("bad_overrides", record.bad_overrides);
  if (!json.is_reading()) return;
  parse_digest(digest, record.digest);
  record.wall_ns = static_cast<std::int64_t>(wall_ms * 1e6);
  if (record.tallies.empty()) record.tallies = tallies_of(record.checks);
}

template <class T>
Json members_json(const T& value) {
  Json json;
  JsonMembers(json, false).transfer(const_cast<T&>(value));
  return json;
}

}  // namespace

std::string warning_text(const protocols::Warning& warning) {
  return warning.code.empty() ? warning.text : warning.code + ": " + warning.text;
}

Json tallies_json(const CheckTallies& tallies) { return members_json(tallies); }
Json fault_effects_json(const std::vector<FaultEffect>& effects) { return members_json(effects); }
Json to_json(const FailureKey& key) { return members_json(key); }
Json to_json(const RunRecord& record) { return members_json(record); }

RunRecord record_from_json(const Json& json) {
  RunRecord record;
  JsonMembers(const_cast<Json&>(json), true).transfer(record);
  return record;
}

}  // namespace ordeal::tools
