#pragma once
// Decides whether a run that violated nothing gave enough evidence to pass. `sim run`, `sim fuzz`,
// `sim cluster`, `sim record` and the grader all use these rules. A run is inconclusive if:
// - a check that the scenario names was not evaluated or not decided, or none of its checks was;
// - no operation succeeded, a checker saw no update, or the service was down at the end;
// - none of the requested faults acted, or none could reach the protocol's main nodes.
// Only the scenario can ask for less; see RequiredEvidence.

#include <cstdint>
#include <optional>
#include <string>

#include "tools/core/run/run.hpp"

namespace ordeal::tools {

inline constexpr const char* kNotEvaluatedCode = "EVD002";     ///< a named check had no evidence
inline constexpr const char* kNoFaultCode = "EVD010";          ///< no requested fault acted
inline constexpr const char* kNoFinalStateCode = "EVD012";     ///< the final reads are missing
inline constexpr const char* kLittleEvidenceCode = "EVD015";   ///< a sweep is inconclusive
inline constexpr const char* kUndecidedCode = "EVD016";        ///< recovery ended too early
inline constexpr const char* kNoUpdateCode = "EVD033";         ///< no update took effect
inline constexpr const char* kTestCaveatCode = "EVD042";       ///< e.g. a test outlasted the faults
inline constexpr const char* kUnusedSetupCode = "EVD043";      ///< e.g. test templates did not run
inline constexpr const char* kWeakComparisonCode = "EVD047";   ///< too little was compared
inline constexpr const char* kUnrunTestCode = "EVD062";        ///< a regression's test did not run
inline constexpr const char* kNotSimulatedCode = "EVD020";     ///< e.g. an unsupported system call
inline constexpr const char* kBusyLoopCode = "EVD024";         ///< a thread waits in a busy loop
inline constexpr const char* kInexactSnapshotCode = "EVD045";  ///< a snapshot changed a run
// A warning with one of the next three codes makes a run inconclusive, unless it has failed.
inline constexpr const char* kFailingCommandCode = "EVD027";     ///< a command never succeeded
inline constexpr const char* kUnreadyProgramCode = "EVD029";     ///< a restart was not seen to work
inline constexpr const char* kUncheckedRefusalsCode = "EVD040";  ///< the search budget ran out
/// The service, or one system of a twin run, stopped responding although no fault was active.
inline constexpr const char* kNoResponseCode = "EVD053";
/// The service, or a part of it, did not return after the faults were healed.
inline constexpr const char* kNoRecoveryCode = "EVD054";
/// The run shows a failure that no check confirms, such as a failed test of a successful command.
inline constexpr const char* kUnconfirmedFailureCode = "EVD055";
/// A command of a twin run that is pending for longer at its end leaves the comparison incomplete.
inline constexpr sim::Duration kTwinCommandTimeMax = std::chrono::milliseconds(100);
/// Ends the title of a result that more time would decide.
inline constexpr const char* kLongerRecoveryAdvice = "; raise time.recover, or remove it";

/// Returns the result of `check`, without evidence. By default it has passed.
CheckResult check_result(const Check& check, RunVerdict verdict = RunVerdict::pass,
                         std::string_view code = {}, std::string title = {});
/// Sets the verdict of `result` and the reason for it.
void set_verdict(CheckResult& result, RunVerdict verdict, std::string_view code, std::string title);

/// Makes the checks without evidence inconclusive, and adds a result for each reason why the run as
/// a whole is.
/// REQUIRES: `result.checks` has the results of the scenario's checks.
void require_evidence(const Scenario& scenario, RunResult& result);

/// Returns the reason why a valid history of these clients proves nothing, or nullopt if an update
/// took effect or none had to.
std::optional<std::string> missing_update_reason(const Scenario& scenario,
                                                 const ClientResult& clients);

/// Returns true if a run of `scenario` must show that its clients are still served at the end.
bool needs_final_service(const Scenario& scenario);

/// Returns true if the run had settings, a fault or a command with which a correct system may stay
/// down.
bool may_stay_down(const Scenario& scenario, const RunResult& result);

/// Returns the reason for doubt if the requests of WorkloadDriver::test_service() were not served.
std::optional<std::string> missing_service_reason(const ClientResult& clients);

/// Returns the reason why the run says nothing about the requested faults, or nullopt if the
/// scenario is satisfied. The flags indicate whether any fault was applied or noticed.
std::optional<std::string> missing_fault_reason(const Scenario& scenario, bool was_applied,
                                                bool was_noticed);

/// Returns true if a correct system that serves its clients can get this inconclusive result with
/// an unlucky seed.
bool depends_on_seed(const CheckResult& check);

/// Returns true for the codes of inconclusive runs that point to a bug. `known_failures` can list
/// them. A warning with such a code makes a run inconclusive.
inline bool is_suspected_failure(std::string_view code) {
  return code == kNoResponseCode || code == kNoRecoveryCode || code == kUnconfirmedFailureCode;
}

/// Returns the code of a stopped service in this run.
const char* hang_code(const Scenario& scenario, const RunResult& result);

/// Returns advice on how to turn a run with this code into a violation, or an empty string.
inline std::string violation_advice(std::string_view code) {
  return code == kNoResponseCode || code == kNoRecoveryCode
             ? "; add `progress` to the checks to make a stopped service a violation"
             : "";
}

/// Returns true if an inconclusive run with this code suggests a bug. A sweep does not set it
/// aside.
bool suggests_bug(std::string_view code);

/// Adds a reason why the run as a whole is inconclusive, and updates `result.verdict`.
void add_inconclusive_reason(const std::string& code, std::string title, RunResult& result);

/// Returns true if so many of `runs` were inconclusive that the sweep cannot pass: a third or more.
inline bool are_too_many_inconclusive(std::uint64_t inconclusive, std::uint64_t runs) {
  return inconclusive > 0 && 3 * inconclusive >= runs;
}

}  // namespace ordeal::tools
