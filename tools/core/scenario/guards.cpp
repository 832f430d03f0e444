// Parses the `guards` section of a regression: the failure that it guards against, and the
// conditions that show that a run exercised that failure's trigger.

#include <algorithm>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/values.hpp"

namespace ordeal::tools {
namespace {

using Strings = std::vector<std::string>;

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

std::optional<FailureCondition> read_fault_condition(ParseContext& context, const Value& item) {
  const Fields fields(context.document, item, "a condition", ScenarioKeys::guard_condition());
  const Value* fault = fields.require("fault", kExample);
  if (fault == nullptr) return std::nullopt;
  const auto id = read_fault_id(context, *fault);
  FailureCondition one{FailureCondition::Kind::fault, id.value_or(""), "", ""};
  const Value* node = fields.find("node");
  const Value* role = node != nullptr ? fields.require("role", kExample) : fields.find("role");
  if (role != nullptr) one.role = read_role(context, *role).value_or("");
  if (node != nullptr) one.node = read_node_name(context, *node, false).value_or("");
  return id ? std::optional(one) : std::nullopt;
}

std::optional<FailureCondition> read_failure_condition(ParseContext& context, const Value& item) {
  using Kind = FailureCondition::Kind;
  const Value* failpoint = item.is_map() ? item.find("failpoint") : nullptr;
  const Value* property = item.is_map() ? item.find("property") : nullptr;
  if (failpoint == nullptr && property == nullptr) return read_fault_condition(context, item);
  const std::string token = failpoint != nullptr ? "failpoint" : "property";
  const Fields fields(context.document, item, "a condition with a " + token,
                      ScenarioKeys::guard_condition().only({token}));
  const auto name = failpoint != nullptr ? read_failpoint(context, *failpoint)
                                         : read_property(context, *property);
  if (!name) return std::nullopt;
  return FailureCondition{failpoint != nullptr ? Kind::failpoint : Kind::property, *name, "", ""};
}

void read_reached(ParseContext& context, const Value& value, RegressionGuard& guards) {
  if (value.is_reported) return;
  if (!value.is_list() || value.items.empty()) {
    context.document.error(value.is_list() ? codes::kNoValue : codes::kWrongShape, value.location,
                           "\"reached\" is a list of conditions",
                           std::string("for example ") + kExample);
    return;
  }
  for (const Value& item : value.items) {
    if (auto one = read_failure_condition(context, item)) guards.reached.push_back(std::move(*one));
  }
}

BinaryHashes read_binaries(ParseContext& context, const Value& value) {
  if (!value.is_map() && !value.is_reported) {
    context.document.error(codes::kWrongShape, value.location,
                           "\"binaries\" is a map from file names to hashes",
                           "sim keep writes it; you may also remove it");
  }
  BinaryHashes hashes;
  for (std::size_t i = 0; i < value.keys.size(); ++i) {
    hashes[value.keys[i].text] = read_text(context.document, value.items[i], "a hash").value_or("");
  }
  return hashes;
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

void read_guards(ParseContext& context, const Value& value) {
  Document& document = context.document;
  const bool has_binaries = context.backend->traits().hashes_binaries;
  const Fields fields(document, value, "\"guards\"", ScenarioKeys::guards(has_binaries));
  if (!fields.is_map()) return;
  const Expectation& expect = context.scenario.expect;
  if (expect.violation || expect.inconclusive) {
    document.error(codes::kExclusiveKeys, fields.location(),
                   "a scenario with \"guards\" must expect a pass", "write expect: pass");
  }
  RegressionGuard guards;
  if (const Value* breaks = fields.require("breaks", "guards: {breaks: linearizable}")) {
    guards.breaks = read_violation(context, *breaks, {std::string(kBrokenRun)}).value_or("");
  }
  if (const Value* reached = fields.find("reached")) read_reached(context, *reached, guards);
  guards.runs = fields.count("runs").value_or(guards.runs);
  if (const Value* binaries = fields.find("binaries")) {
    guards.binaries = read_binaries(context, *binaries);
  }
  context.scenario.guards = std::move(guards);
}

}  // namespace ordeal::tools
