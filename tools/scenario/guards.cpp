// Parses the `guards` section of a regression: the failure that it guards against, and the
// conditions that show that a run exercised that failure's trigger.

#include <algorithm>

#include "tools/scenario/codes.hpp"
#include "tools/scenario/reading.hpp"
#include "tools/scenario/values.hpp"

namespace ordeal::tools {
namespace {

using Words = std::vector<std::string>;

constexpr const char* kExample = "reached: [{fault: cut, role: leader}]";

std::optional<std::string> read_fault_id(ParseContext& reading, const Value& value) {
  if (!is_word(reading.document, value, "the id of a fault")) return std::nullopt;
  const Words ids = fault_ids(reading.scenario);
  if (contains(ids, value.text)) return value.text;
  report_unknown(reading.document, codes::kNoSuchFault, value.place, "there is no fault",
                 value.text, ids,
                 ids.empty() ? "this scenario has no faults" : "faults: " + listed(ids));
  return std::nullopt;
}

std::optional<FailureCondition> read_fault_met(ParseContext& reading, const Value& item) {
  const Fields fields(reading.document, item, "a condition",
                      {"fault", "node", "role", "mark", "property"});
  const Value* fault = fields.need("fault", kExample);
  if (fault == nullptr) return std::nullopt;
  const auto id = read_fault_id(reading, *fault);
  FailureCondition one{FailureCondition::Kind::fault, id.value_or(""), "", ""};
  const Value* node = fields.find("node");
  const Value* role = node != nullptr ? fields.need("role", kExample) : fields.find("role");
  if (role != nullptr) one.role = read_role(reading, *role).value_or("");
  if (node != nullptr) one.node = read_machine(reading, *node, false).value_or("");
  return id ? std::optional(one) : std::nullopt;
}

std::optional<FailureCondition> read_failure_condition(ParseContext& reading, const Value& item) {
  using Kind = FailureCondition::Kind;
  const Value* failpoint = item.is_map() ? item.find("mark") : nullptr;
  const Value* property = item.is_map() ? item.find("property") : nullptr;
  if (failpoint == nullptr && property == nullptr) return read_fault_met(reading, item);
  const std::string word = failpoint != nullptr ? "mark" : "property";
  const Fields fields(reading.document, item, "a condition with a " + word, {word});
  const auto name = failpoint != nullptr ? read_failpoint(reading, *failpoint)
                                         : read_property(reading, *property);
  if (!name) return std::nullopt;
  return FailureCondition{failpoint != nullptr ? Kind::failpoint : Kind::property, *name, "", ""};
}

void read_reached(ParseContext& reading, const Value& value, Guards& guards) {
  if (value.is_reported) return;
  if (!value.is_list() || value.items.empty()) {
    reading.document.error(value.is_list() ? codes::kNoValue : codes::kWrongShape, value.place,
                           "\"reached\" is a list of conditions",
                           std::string("for example ") + kExample);
    return;
  }
  for (const Value& item : value.items) {
    if (auto one = read_failure_condition(reading, item)) guards.reached.push_back(std::move(*one));
  }
}

}  // namespace

std::vector<std::string> fault_ids(const Scenario& scenario) {
  Words ids;
  for (const sim::PlannedFault& fault : scenario.faults) ids.push_back(fault.id);
  for (const Step& step : scenario.steps) {
    if (step.kind == StepKind::fault) ids.push_back(step.fault.id);
  }
  return ids;
}

void read_guards(ParseContext& reading, const Value& value) {
  Document& document = reading.document;
  const Fields fields(document, value, "\"guards\"", {"breaks", "reached", "runs"});
  if (!fields.is_map()) return;
  const Expectation& expect = reading.scenario.expect;
  if (expect.violation || expect.inconclusive) {
    document.error(codes::kExclusiveKeys, fields.place(),
                   "a scenario with \"guards\" must expect a pass", "write expect: pass");
  }
  Guards guards;
  if (const Value* breaks = fields.need("breaks", "guards: {breaks: linearizable}")) {
    guards.breaks = read_violation(reading, *breaks, {std::string(kBrokenRun)}).value_or("");
  }
  if (const Value* reached = fields.find("reached")) read_reached(reading, *reached, guards);
  if (const Value* runs = fields.find("runs")) {
    guards.runs = read_count(document, *runs, "\"runs\"", 1, 1'000'000).value_or(1);
  }
  reading.scenario.guards = std::move(guards);
}

}  // namespace ordeal::tools
