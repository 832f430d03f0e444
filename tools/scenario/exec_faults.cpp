// Rejects faults that cannot act on `exec` programs. Such a program uses the files and the clock of
// the host, not the simulated ones, and its clients send plain messages instead of calls.
#include <algorithm>

#include "sim/faults/registry.hpp"
#include "tools/exec/exec_protocol.hpp"
#include "tools/scenario/codes.hpp"
#include "tools/scenario/parsers.hpp"

namespace ordeal::tools {
namespace {

constexpr std::string_view kRealFiles =
    "they write real files, which survive every crash as they were written";
constexpr std::string_view kRealClock = "they read the clock of the host";
constexpr std::string_view kNoCalls = "their requests are plain messages, not calls";

// Returns the reason why a fault that needs `facility` cannot act on `targets`, or nullopt if it
// can. The clocks of clients are simulated regardless of the program that the nodes run.
std::optional<std::string_view> unsupported_reason(const ParseContext& context,
                                                   sim::Facility facility,
                                                   const std::vector<std::string>& targets) {
  if (context.scenario.protocol != kExec) return std::nullopt;
  const auto is_client = [&](const std::string& name) {
    return contains(context.client_names(), name);
  };
  switch (facility) {
    case sim::Facility::none:
      return std::nullopt;
    case sim::Facility::disk:
      return kRealFiles;
    case sim::Facility::calls:
      return kNoCalls;
    case sim::Facility::clock:
      if (!targets.empty() && std::ranges::all_of(targets, is_client)) return std::nullopt;
      return kRealClock;
  }
  return std::nullopt;
}

void report_unsupported(ParseContext& context, const YamlLocation& location,
                        const std::string& what, std::string_view reason) {
  context.document.error(
      codes::kNoChange, location,
      '`' + what + "` cannot act on exec programs: " + std::string(reason),
      "remove it; crashes, pauses, slow nodes and network faults do act on them");
}

}  // namespace

bool accept_fault_kind(ParseContext& context, const std::string& kind,
                       const std::vector<std::string>& targets, const YamlLocation* location) {
  const sim::FaultSpec* spec = sim::find_fault(kind);
  if (spec == nullptr) return true;  // An alias, such as "split".
  const auto reason = unsupported_reason(context, spec->facility, targets);
  if (reason && location != nullptr) report_unsupported(context, *location, kind, *reason);
  return !reason;
}

bool accept_fault(ParseContext& context, const std::string& kind, const Fields& fields) {
  const std::vector<std::string> targets = {fields.find(kind)->text};
  for (const sim::FaultParameter& option : sim::find_fault(kind)->options) {
    const Value* value = fields.find(option.key);
    if (value == nullptr || !contains(option.facility_choices, value->text)) continue;
    const auto reason = unsupported_reason(context, option.facility, targets);
    if (!reason) continue;
    report_unsupported(context, value->location, option.key + ": " + value->text, *reason);
    return false;
  }
  const YamlLocation location = fields.location_of(kind);
  return accept_fault_kind(context, kind, targets, &location);
}

void check_exec_environment(ParseContext& context, const Fields& fields) {
  const Scenario& scenario = context.scenario;
  if (scenario.protocol != kExec) return;
  if (scenario.disk != sim::DiskOptions{}) {
    report_unsupported(context, fields.location_of("disk"), "disk", kRealFiles);
  }
  const auto is_of_node = [&](const auto& clock) { return contains(scenario.nodes, clock.node); };
  if (std::ranges::any_of(scenario.clocks, is_of_node)) {
    report_unsupported(context, fields.location_of("clocks"), "clocks", kRealClock);
  }
}

}  // namespace ordeal::tools
