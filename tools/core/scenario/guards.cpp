// Declares the `guards` section of a regression: the failure that it guards against, and the
// conditions that show that a run exercised that failure's trigger.

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"

namespace ordeal::tools {
namespace {

constexpr const char* kExample = "reached: [{fault: cut, role: leader}]";

std::optional<std::string> read_fault_id(ParseContext& context, const Value& value) {
  if (!require_scalar(context.document, value, "the id of a fault")) return std::nullopt;
  const Strings ids = fault_ids(context.scenario);
  if (contains(ids, value.text)) return value.text;
  report_unknown(context.document, codes::kNoSuchFault, value.location, "there is no fault",
                 value.text, ids,
                 ids.empty() ? "this scenario has no faults" : "faults: " + comma_list(ids));
  return std::nullopt;
}

std::optional<std::string> read_reached_property(ParseContext& context, const Value& value) {
  if (!context.scenario.server_traits().has_dynamic_properties)
    return read_property(context, value);
  return read_text(context.document, value, "the name of a property");
}

KeySet condition_keys(FailureCondition& condition) {
  using Kind = FailureCondition::Kind;
  const bool is_fault = condition.kind == Kind::fault;
  KeySet keys = {
      key("fault", as::reference(condition.name, read_fault_id),
          "the fault with this id took effect")
          .printed_if(is_fault),
      key("node", as::node(condition.node, false), "the node that had `role` when the fault began")
          .printed_if(is_fault),
      key("role", as::reference(condition.role, read_role, Form::name),
          "the role that the node had when the fault began")
          .printed_if(is_fault),
      key("failpoint", as::quoted(as::reference(condition.name, read_failpoint)),
          "the protocol reached this failpoint")
          .printed_if(condition.kind == Kind::failpoint),
      key("property", as::check_name(condition.name, read_reached_property),
          "this property became true or was exercised")
          .printed_if(condition.kind == Kind::property)};
  keys.set_print_order({"role", "node"});
  return keys;
}

void read_condition(ParseContext& context, const Value& item, FailureCondition& condition) {
  using Kind = FailureCondition::Kind;
  const bool is_failpoint = item.find("failpoint") != nullptr;
  if (is_failpoint || item.find("property") != nullptr) {
    condition.kind = is_failpoint ? Kind::failpoint : Kind::property;
    const std::string name = is_failpoint ? "failpoint" : "property";
    Fields(context.document, item, "a condition with a " + name,
           condition_keys(condition).only({name}))
        .read(context);
    return;
  }
  const Fields fields(context.document, item, "a condition", condition_keys(condition));
  if (fields.require("fault", kExample) == nullptr) return;
  if (fields.find("node") != nullptr) fields.require("role", kExample);
  fields.read(context);
}

void read_reached(const Input& in) {
  for (const Value& item : list_items(in.document, in.value, "\"reached\" is a list of conditions",
                                      std::string("for example ") + kExample)) {
    read_condition(in.context, item, in.context.scenario.guards->reached.emplace_back());
  }
}

Codec hashes_codec(std::map<std::string, std::string>& hashes) {
  return as::texts_by_name(hashes, [&hashes](const Input& in) {
    for (const auto& [name, hash] :
         map_entries(in.document, in.value, in.subject + " is a map from names to hashes",
                     "sim keep writes it; you may also remove it")) {
      require_scalar(in.document, *hash, "a hash");
      hashes[name.text] = hash->text;
    }
  });
}

KeySet protocol_name_keys(ProtocolNames& names) {
  return {
      key("settings", texts_codec(names.settings, {}), "the settings of the protocol"),
      key("variants", texts_codec(names.variants, {}), "its variants"),
      key("properties", texts_codec(names.properties, {}), "its properties"),
      key("values", texts_codec(names.values, {}), "the settings of the regression, as NAME=VALUE"),
      key("variant_about", as::quoted(as::text(names.variant_about)),
          "the description of its variant"),
      key("digest", as::quoted(as::text(names.digest)), "a hash of its settings and its FuzzSpec")};
}

KeySet failure_rate_keys(FailureRate& rate) {
  constexpr const char* kShown = "rate: {failed: 10, seeds: 40}";
  return {
      key("failed", as::count(rate.failed, 0, 1'000'000'000), "the seeds that showed the failure")
          .required(kShown),
      key("seeds", as::count(rate.seeds, 1, 1'000'000'000), "the seeds that were tried")
          .required(kShown)};
}

// load_scenario_text() reads the contents.
void check_original(const Input& in) {
  if (in.value.is_map() && in.value.find("guards") == nullptr) return;
  in.error(codes::kWrongShape, "\"original\" is a scenario without \"guards\"",
           "sim keep writes it");
}

KeySet guard_keys(Scenario& scenario) {
  RegressionGuard& guards = scenario.guards ? *scenario.guards : defaults<RegressionGuard>();
  return {key("breaks", failure_pattern_codec(guards.breaks),
              "the failure: a code, a checker, a property, or a pattern over its key")
              .required("guards: {breaks: linearizable}"),
          key("site", as::quoted(as::text(guards.site)),
              "the source location of the failure when it was kept"),
          key("site_source", texts_codec(guards.site_source, {}), "the code at that location"),
          key("rules", as::count(guards.rules, 0, 1'000'000),
              "the number of rules of the guarded property that a search must evaluate")
              .printed_if(guards.rules != 0),
          key("tests", as::count(guards.test.namesakes, 1, 1'000'000'000),
              "the number of tests that must have the guarded test's name, if numbers are ignored")
              .printed_if(guards.test.namesakes != 1),
          key("skipped", as::count(guards.test.skipped, 0, 1'000'000'000),
              "the number of such tests, and of the guarded test's subtests, that may be skipped")
              .printed_if(guards.test.skipped != 0),
          key("test_file", as::quoted(as::text(guards.test.file)),
              "the file in which the guarded test must pass, while that file exists"),
          key("steps", texts_codec(guards.test.steps, {}),
              "the programs of the guarded check, or the inner tests of the guarded test, that "
              "must run"),
          key("skips", texts_codec(guards.test.skips, {}),
              "the skips that a script may announce beside the guarded check"),
          key("assertions", texts_codec(guards.assertions, {}),
              "the expressions of assert(3) that the programs must contain"),
          key("will_fail", as::boolean(guards.test.is_inverted),
              "whether the guarded test is declared to fail")
              .printed_if(guards.test.is_inverted),
          key("others", failure_patterns_codec(guards.others),
              "the failures that are known to be other bugs"),
          key("reached", as::maps(guards.reached, condition_keys, read_reached),
              "the conditions which show that a run exercised the path to the failure"),
          key("runs", as::count(guards.runs, 1, 1'000'000),
              "the number of runs in the search around the saved run"),
          key("rate", as::map(guards.rate, failure_rate_keys),
              "how often a search in `original` found the failure")
              .printed_if(guards.rate.seeds != 0),
          key("budget", as::count(guards.budget, 1, 1'000'000'000),
              "the most seeds that a search may try"),
          key("binaries", hashes_codec(guards.binaries),
              "for unmodified servers: the hash of each program"),
          key("source", as::quoted(as::text(guards.source)),
              "the scenario file of the failure, relative to this file"),
          key("source_keys", hashes_codec(guards.source_keys),
              "the hash of each key of `source` that affects a run"),
          key("idle_faults", texts_codec(guards.idle_faults, {}),
              "the faults of `original` whose events rarely or never occurred with the bug"),
          key("held", texts_codec(guards.held, {}),
              "the other properties and checkers that `original` checked and did not violate"),
          key("names", as::map(guards.names, protocol_name_keys),
              "the names that a C++ protocol declared when the failure was kept")
              .printed_if(guards.names != ProtocolNames()),
          key("original",
              as::dictionary(Form::any).with(
                  check_original, [&] { return guards.original ? original_text(scenario) : ""; }),
              "the scenario in which the failure was found")};
}

void read_guards(const Input& in) {
  Scenario& scenario = in.context.scenario;
  scenario.guards.emplace();
  KeySet keys = guard_keys(scenario);
  if (!scenario.server_traits().hashes_binaries)
    keys =
        keys.only({"breaks", "site", "site_source", "rules", "others", "reached", "runs", "rate",
                   "budget", "source", "source_keys", "idle_faults", "held", "names", "original"});
  const Fields fields(in.document, in.value, in.subject, keys);
  if (fields.is_map() && (scenario.expect.violation || scenario.expect.inconclusive)) {
    in.error(codes::kExclusiveKeys, "a scenario with \"guards\" must expect a pass",
             "write expect: pass");
  }
  fields.read(in.context);
}

}  // namespace

std::vector<std::string> fault_ids(const Scenario& scenario) {
  Strings ids;
  for (const sim::PlannedFault& fault : scenario.faults) ids.push_back(fault.id);
  for (const Step& step : scenario.steps) {
    if (step.kind == StepKind::fault) ids.push_back(step.fault.id);
  }
  return ids;
}

Codec guards_codec(Scenario& scenario) {
  return as::map(scenario, guard_keys).named("guards").with(read_guards, [&scenario] {
    return scenario.guards ? guard_keys(scenario).block() : "";
  });
}

}  // namespace ordeal::tools
