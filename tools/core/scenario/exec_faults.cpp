// Rejects faults that cannot act on `exec` programs. Their clients send plain messages instead of
// calls, and without the tracer the programs use the files and the clock of the host. Also rejects
// Byzantine faults for a protocol that does not implement them.
#include <algorithm>

#include "sim/faults/byzantine.hpp"
#include "sim/faults/registry.hpp"
#include "sim/process/host.hpp"
#include "tools/backends/maelstrom/exec_protocol.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"

namespace ordeal::tools {
namespace {

constexpr std::string_view kRealFiles =
    "untraced, they write real files, which survive every crash as they were written";
constexpr std::string_view kRealClock = "untraced, they read the clock of the host";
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
      if (is_traced(context.scenario.settings)) return std::nullopt;
      return kRealFiles;
    case sim::Facility::calls:
      return kNoCalls;
    case sim::Facility::clock:
      if (!targets.empty() && std::ranges::all_of(targets, is_client)) return std::nullopt;
      if (is_traced(context.scenario.settings)) return std::nullopt;
      return kRealClock;
  }
  return std::nullopt;
}

void report_unsupported(ParseContext& context, const YamlLocation& location,
                        const std::string& what, std::string_view reason) {
  std::string advice = "remove it; crashes, pauses, slow nodes and network faults do act on them";
  if (reason != kNoCalls) {
    advice = requests_tracing(context.scenario.settings)
                 ? "remove it, or make tracing available: " + sim::process::tracing_obstacle()
                 : "remove it, or remove the setting `time` so that the programs are traced";
  }
  context.document.error(codes::kNoChange, location,
                         '`' + what + "` cannot act on exec programs: " + std::string(reason),
                         advice);
}

// Traced and untraced programs keep their files in different places, and are repeated differently.
void reject_mixed_tracing(ParseContext& context, const YamlLocation& location) {
  const Scenario& scenario = context.scenario;
  const auto drawn = scenario.randomized_settings.find(kTimeSetting);
  if (drawn != scenario.randomized_settings.end() && contains(drawn->second, "traced")) {
    context.document.error(codes::kNoChange, location,
                           "the seed cannot choose between `time: traced` and another mode",
                           "give `time` one value");
  }
  for (const NodeVersion& version : scenario.versions) {
    if (!version.settings.contains(kTimeSetting)) continue;
    if (requests_tracing(version.settings) == requests_tracing(scenario.settings)) continue;
    context.document.error(codes::kNoChange, location,
                           "version " + version.name + " cannot turn the tracer on or off",
                           "set `time` in nodes.settings, for all versions");
  }
}

// Returns false if the protocol implements no Byzantine behavior, and then reports an error at
// `location`, unless that is null.
bool accept_byzantine_fault(ParseContext& context, const YamlLocation* location) {
  if (context.spec == nullptr || contains(context.spec->failpoints, sim::kMisbehaving)) return true;
  if (location == nullptr) return false;
  context.document.error(
      codes::kNoChange, *location,
      "`byzantine` cannot act on " + context.spec->name + ", which has no Byzantine behavior",
      "remove it, or run a protocol such as pbft");
  return false;
}

}  // namespace

bool accept_fault_kind(ParseContext& context, const std::string& kind,
                       const std::vector<std::string>& targets, const YamlLocation* location) {
  const sim::FaultSpec* spec = sim::find_fault(kind);
  if (spec == nullptr) return true;  // An alias, such as "split".
  if (kind == sim::kByzantineKind) return accept_byzantine_fault(context, location);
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
  reject_mixed_tracing(context, fields.location_of("nodes"));
  if (is_traced(scenario.settings)) return;
  if (scenario.disk != sim::DiskOptions{}) {
    report_unsupported(context, fields.location_of("disk"), "disk", kRealFiles);
  }
  const auto is_of_node = [&](const auto& clock) { return contains(scenario.nodes, clock.node); };
  if (std::ranges::any_of(scenario.clocks, is_of_node)) {
    report_unsupported(context, fields.location_of("clocks"), "clocks", kRealClock);
  }
}

}  // namespace ordeal::tools
