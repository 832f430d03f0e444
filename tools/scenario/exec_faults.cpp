// Rejects faults that cannot act on `exec` programs. Such a program uses the files and the clock of
// the host, not the simulated ones, and its clients send plain messages instead of calls.
#include <algorithm>
#include <array>

#include "tools/exec/exec_protocol.hpp"
#include "tools/scenario/codes.hpp"
#include "tools/scenario/reading.hpp"

namespace ordeal::tools {
namespace {

constexpr std::string_view kRealFiles =
    "they write real files, which survive every crash as they were written";
constexpr std::string_view kRealClock = "they read the clock of the host";

struct ExecLimit {
  std::string_view kind;
  std::string_view option;  // empty: the whole kind is unsupported
  std::string_view values;  // the unsupported values of the option
  std::string_view reason;
};

constexpr std::array kExecLimits = {
    ExecLimit{"stall", "", "", kRealFiles},
    ExecLimit{"write_error", "", "", kRealFiles},
    ExecLimit{"bit_flip", "", "", kRealFiles},
    ExecLimit{"clock", "", "", kRealClock},
    ExecLimit{"crash", "disk", "lose-unsynced|tear-unsynced|wipe", kRealFiles},
    ExecLimit{"crash", "calls", "refused", "their requests are plain messages, not calls"},
};

// The clocks of clients are simulated whatever the nodes run.
bool applies(const ParseContext& reading, const ExecLimit& limit, const std::string& kind,
             const std::vector<std::string>& targets) {
  if (reading.scenario.protocol != kExec || limit.kind != kind) return false;
  const auto is_client = [&](const std::string& name) {
    return contains(reading.client_names(), name);
  };
  return limit.reason != kRealClock || targets.empty() || !std::ranges::all_of(targets, is_client);
}

void report_unsupported(ParseContext& reading, const Place& place, const std::string& what,
                        std::string_view reason) {
  reading.document.error(
      codes::kNoChange, place, '`' + what + "` cannot act on exec programs: " + std::string(reason),
      "remove it; crashes, pauses, slow nodes and network faults do act on them");
}

}  // namespace

bool accept_fault_kind(ParseContext& reading, const std::string& kind,
                       const std::vector<std::string>& targets, const Place* place) {
  for (const ExecLimit& limit : kExecLimits) {
    if (!limit.option.empty() || !applies(reading, limit, kind, targets)) continue;
    if (place != nullptr) report_unsupported(reading, *place, kind, limit.reason);
    return false;
  }
  return true;
}

bool accept_fault(ParseContext& reading, const std::string& kind, const Fields& fields) {
  const std::vector<std::string> targets = {fields.find(kind)->text};
  for (const ExecLimit& limit : kExecLimits) {
    const Value* option = limit.option.empty() ? nullptr : fields.find(limit.option);
    if (option == nullptr || !applies(reading, limit, kind, targets)) continue;
    if (!contains(choices_of(std::string(limit.values)), option->text)) continue;
    report_unsupported(reading, option->place, std::string(limit.option) + ": " + option->text,
                       limit.reason);
    return false;
  }
  const Place place = fields.place_of(kind);
  return accept_fault_kind(reading, kind, targets, &place);
}

void check_exec_environment(ParseContext& reading, const Fields& fields) {
  const Scenario& scenario = reading.scenario;
  if (scenario.protocol != kExec) return;
  if (scenario.disk != sim::DiskOptions{}) {
    report_unsupported(reading, fields.place_of("disk"), "disk", kRealFiles);
  }
  const auto is_of_node = [&](const auto& clock) { return contains(scenario.nodes, clock.node); };
  if (std::ranges::any_of(scenario.clocks, is_of_node)) {
    report_unsupported(reading, fields.place_of("clocks"), "clocks", kRealClock);
  }
}

}  // namespace ordeal::tools
