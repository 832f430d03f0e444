#pragma once
// Formats the context of a violation from the data recorded during the run: the faults, the nodes'
// roles, and the events that led to the violation.

#include <optional>
#include <string>
#include <vector>

#include "tools/core/run/run.hpp"
#include "tools/core/support/style.hpp"
#include "tools/core/sweep/fault_attribution.hpp"

namespace ordeal::tools {

/// The usual names of the role that matters most in a report.
inline constexpr std::string_view kLeadingRoles[] = {"leader", "primary", "master"};

/// Returns the last instant before the failure of a run, or its end if it has not failed.
sim::Time instant_before_failure(const RunResult& result);

/// If the witness of a checker spans more than a few seconds, as that of a lost write does, returns
/// the time at which its first operation ended. A report on unmodified servers centers on that
/// time, because there are too many events to show the whole window.
std::optional<sim::Time> distant_cause_time(const RunResult& result, const CheckResult& check);

/// Testing whether a fault is necessary takes one rerun without it. The analysis is skipped for
/// runs with more faults than this returns. The limit is lower for unmodified servers.
std::size_t attributed_faults_max(const Scenario& scenario);

/// Returns the section "Faults near the violation:", which lists the faults that began before the
/// window closed, necessary faults first. At most `lines_max` faults are listed and the rest are
/// counted. If `attributions` is empty, necessity is not shown. Returns an empty string if there
/// are no such faults.
std::string faults_text(const Style& style, const RunResult& result, const Window& window,
                        const std::vector<FaultAttribution>& attributions, std::size_t lines_max);

/// Returns a description such as "leader of term 5". `role_number` is the protocol's name for the
/// number ("term"); if it is empty, the number is omitted.
std::string role_text(const RoleChange& change, const std::string& role_number);

/// Returns the section "What the nodes were doing:", which lists the roles taken shortly before and
/// during the window, and the node that served the impossible operation. Returns an empty string if
/// the protocol has no roles.
std::string roles_text(const Scenario& scenario, const RunResult& result, const CheckResult& check,
                       const Window& window, std::size_t lines_max);

/// Returns the section "What happened:", which lists faults, operations and leader changes up to
/// the end of the window, ordered by start time. For a minimal counterexample, this describes the
/// entire run. Only the last `lines_max` entries are listed; earlier entries are counted.
std::string event_summary_text(const Style& style, const RunResult& result, const Window& window,
                               std::size_t lines_max);

/// Returns the protocol's diagnostics, each under its title and limited to `lines_max` lines.
std::string protocol_diagnostics_text(const std::vector<protocols::Diagnostic>& diagnostics,
                                      std::size_t lines_max);

/// Returns the section "What led to it:", which shows the event that violated a property, preceded
/// by its causes. Returns an empty string if `TraceResult::causes` is empty.
std::string causes_text(const RunResult& result);

/// Returns a description such as "crash n1, restarted 2.000 s".
std::string fault_description(const sim::FaultRecord& fault);

}  // namespace ordeal::tools
