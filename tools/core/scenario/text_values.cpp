#include "tools/core/scenario/text_values.hpp"

#include <algorithm>
#include <array>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"

namespace ordeal::tools {
namespace {

bool expects_text(const ExpectedResult& result) {
  const std::string text = result.value.value_or("");
  return std::ranges::any_of(std::array{"\"", "true", "false"},
                             [&](const char* sign) { return text.contains(sign); });
}

void report_integer_protocol(ParseContext& context, const Value& value, const std::string& fix) {
  context.document.error(codes::kUnsupportedOperation, value.location,
                         "the client of " + context.spec->name + " supports only integer values",
                         fix +
                             "; a protocol whose client supports other values declares it with "
                             "ProtocolSpec::clients.accepts_text_values");
}

void check_step_values(ParseContext& context, const Step& step, const Value& item) {
  const bool is_accepted = context.spec->clients.accepts_text_values;
  if (!is_accepted && expects_text(step.result)) {
    report_integer_protocol(context, *item.find("result"), "expect an integer, without quotes");
  }
  if (!step.operation.has_text_values()) return;
  const Value& operation = *item.find(step.kind == StepKind::begin ? "begin" : "perform");
  const std::string& kind = context.scenario.workload.kind;
  if (!is_accepted) {
    report_integer_protocol(context, operation, "write an integer");
  } else if (!find_workload(kind)->accepts_text_values) {
    context.document.error(codes::kUnsupportedOperation, operation.location,
                           "the workload " + kind + " supports only integer values",
                           "write an integer, or use workload: {kind: register}");
  }
}

}  // namespace

bool has_text_values(const Scenario& scenario) {
  return scenario.workload.values == Workload::Values::text ||
         std::ranges::any_of(scenario.steps,
                             [](const Step& step) { return step.operation.has_text_values(); });
}

void check_text_values(ParseContext& context) {
  if (context.spec == nullptr || context.document.error_count() != 0) return;
  const Value& root = context.document.root();
  const Scenario& scenario = context.scenario;
  if (scenario.workload.values == Workload::Values::text &&
      !context.spec->clients.accepts_text_values) {
    report_integer_protocol(context, *root.find("workload")->find("values"), "remove \"values\"");
  }
  for (std::size_t i = 0; i < scenario.steps.size(); ++i) {
    check_step_values(context, scenario.steps[i], root.find("steps")->items[i]);
  }
}

}  // namespace ordeal::tools
