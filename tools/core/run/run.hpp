#pragma once
// Executes one run of a scenario and computes its verdict. A run is a pure function of the
// scenario, the seed and the overrides: it does not use files, the terminal or the wall clock.

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/core/verdict.hpp"
#include "checkers/history/history.hpp"
#include "protocols/api/property.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "sim/core/decision.hpp"
#include "sim/core/failure.hpp"
#include "sim/core/stack_pool.hpp"
#include "sim/faults/plan.hpp"
#include "sim/trace/trace.hpp"
#include "tools/core/run/availability.hpp"
#include "tools/core/run/fault_effects.hpp"
#include "tools/core/run/recovery.hpp"
#include "tools/core/run/request_log.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// The outcome of a run, in increasing order of precedence for the exit code. A violation is masked
/// only by a bug in Ordeal or when the run deviates from its script.
enum class RunVerdict : std::uint8_t { pass, inconclusive, broken, violation };

/// Returns "pass", "inconclusive", "broken" or "violation".
const char* run_verdict_text(RunVerdict verdict);

/// What one run showed about one check. Only evidence makes a check `held`.
enum class Evaluation : std::uint8_t { held, violated, not_evaluated };

/// Returns "held", "violated" or "not evaluated".
const char* evaluation_text(Evaluation evaluation);

/// The status of a regression scenario:
/// - `fails`: the failure still occurs.
/// - `fixed`: a search that was long enough for the failure's rate did not find it.
/// - `not_reproduced`: the search did not find it, but was too short to show a fix.
/// - `stale`: no run could have shown the failure, so the regression proves nothing.
enum class RegressionStatus : std::uint8_t { none, fails, fixed, not_reproduced, stale };

/// Returns "fails", "fixed", "not reproduced" or "stale", or an empty string for `none`.
const char* regression_status_text(RegressionStatus regression_status);

/// A callback that receives the trace events of a run in order. `index` starts at 1.
using OnEvent =
    std::function<void(std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names)>;

/// How much of a run to execute and evaluate.
enum class RunPart : std::uint8_t {
  all,        ///< the entire run, with checks and verdict
  trace,      ///< events and digest only, without checks
  beginning,  ///< like `trace`, but only the first quarter of the run
};

/// The inputs of a run other than the scenario, and the optional outputs to collect.
struct RunOptions {
  std::uint64_t seed = 1;
  sim::Overrides overrides = {};  ///< take precedence over the scenario's overrides
  std::span<const std::uint8_t> input_bytes = {};  ///< see sim::Decisions::use_input_bytes()
  bool keep_events = false;                        ///< fill TraceResult::events
  OnEvent on_event = {};                           ///< called for every event during the run
  bool list_decisions = false;  ///< fill ChoiceResult::decisions, plan and requests
  /// A long run discards its history after this many operations, if a streaming check can replace
  /// it (see streamed_check.hpp) and none of the three outputs above is requested.
  std::uint64_t history_max = 250'000;
  /// If the events of `keep_events` need more memory than about this, none are kept.
  std::uint64_t kept_bytes_max = UINT64_MAX;
  RunPart part = RunPart::all;
  /// If false, the caller ends the workload and starts the final reads, through
  /// OngoingRun::workload(). For real systems, whose steps take an unknown time.
  bool has_timed_phases = true;
  /// The crashes of C++ nodes that are replaced by kills; see find_known_crashes().
  std::vector<sim::Failure> known_crashes = {};
  std::set<std::string> omitted_kinds = {};  ///< Random faults of these kinds do not happen.
  sim::StackPool* stacks = nullptr;
  /// Called with the world before its first event and with null after its last, e.g. for a
  /// watchdog.
  std::function<void(sim::World*)> on_world = {};
  /// Called by run_guarded() before each slice; see sim::Kernel::observe_slices().
  std::function<void(sim::Kernel&)> on_slice = {};
};

/// A violation, or the error that broke a run.
struct RunFailure {
  FailureKey key;
  RunVerdict verdict = RunVerdict::violation;  ///< The verdict of a run with only this failure.
  std::string description;
  std::int64_t at_ns = 0;  ///< The simulated time at which it was complete.
  int line = 0;            ///< The line of the check in the scenario file; 0 if none.
  bool is_known = false;   ///< See Scenario::known_failures.
  /// The kinds of fault that the failure needs; see FailureClassifier. Empty if not determined.
  std::optional<std::vector<std::string>> needs = {};
  sim::Overrides without_other_faults = {};  ///< Disables the other kinds; may be empty.
};

/// One entry of the scenario's `check:` list and its result. A check that is violated in several
/// ways has a result for each.
struct CheckResult {
  Check check;
  RunVerdict verdict = RunVerdict::pass;
  std::string name;                             ///< "linearizable", "election-safety", "available"
  std::string code;                             ///< violation code: LIN001, PRP001, AVL001
  std::string title;                            ///< one-line reason, unless the check passed
  std::string summary;                          ///< shown on a pass: "3 keys", "98.1% >= 90%"
  std::optional<Outage> outage;                 ///< the longest outage; `available` only
  std::string certificate;                      ///< if requested: "certificate verified: ..."
  std::optional<checkers::Report> report;       ///< set for checkers
  std::optional<protocols::Property> property;  ///< set for properties
  /// The measured figure of a load check: nanoseconds, or hundredths of its unit.
  std::optional<std::int64_t> figure = {};
  bool is_lower_bound = false;  ///< the window ended before the service had recovered
  /// The number of observations that could have violated the check: operations for a checker, and
  /// evaluations for a property.
  std::uint64_t evidence = 0;
  /// True if this is no check of the scenario, but a reason why the run as a whole is inconclusive.
  bool is_about_run = false;

  /// True if this is a violation that the scenario lists as known. The verdict is then `pass`.
  bool is_known = false;
  std::string short_title = {};  ///< `title` without its details; empty if it has no shorter form

  Evaluation evaluation() const;
  FailureKey key() const;
};

/// A node's change of role, for the report section "what the nodes were doing".
struct RoleChange {
  sim::Time time;
  std::string node;
  std::string role;
  std::uint64_t number = 0;
  std::uint64_t event = 0;  ///< index into the trace

  /// Identifies the node or component that took the role, e.g. "n1/" or "n1/shard2". Each has one
  /// role at a time.
  std::string holder() const;
};

/// Returns the component in a qualified role ("shard2" in "shard2.leader"), or an empty string.
std::string component_of_role(const std::string& role);

/// The number of healthy nodes of one kind of machine that the protocol needs to serve requests.
struct NodesNeeded {
  std::string kind;  ///< empty if the protocol has only one kind
  std::vector<sim::NodeId> nodes;
  std::size_t count = 0;
};

/// Returns the distinct role names in `roles`, least frequent first.
std::vector<std::string> rarest_roles_first(const std::vector<RoleChange>& roles);

/// The messages that servers sent to each other, by message type.
struct MessageVolume {
  std::int64_t messages = 0;
  std::int64_t bytes = 0;
};
using Traffic = std::map<std::string, MessageVolume, std::less<>>;

/// The trace of a run.
struct TraceResult {
  std::uint64_t digest = 0;
  std::uint64_t prefix_digest = 0;  ///< digest after the first quarter of the run
  std::uint64_t event_count = 0;
  std::vector<sim::TraceEvent> events;  ///< only with `keep_events`
  std::vector<sim::TraceEvent> causes;  ///< of a property violation, most recent event first
};

/// The requests of the clients, and the service that they received.
struct ClientResult {
  std::uint64_t operations = 0;
  std::uint64_t operations_ok = 0;
  std::uint64_t operations_as_scripted = 0;  ///< ended with the result stated in the script
  bool has_requests = false;                 ///< true if any client issued a request
  UpdateCounts updates;
  RecoveryService recovery;
  std::vector<ClientWait> waits;
  RequestLog request_log;  ///< only with open-loop load, a load check or `cost`
  /// The report of the `linearizable` check if the run discarded its history. The history then has
  /// only the operations near a violation, and `waits` is complete only for an `available` check.
  std::optional<checkers::Report> streamed_report;
  /// When real clients had started. The checks of availability and load ignore the time before.
  sim::Time ready_at{};
};

struct ControlFacts;

/// The behavior of the servers as the simulator sees it, and their requirements for serving.
struct ClusterResult {
  std::vector<RoleChange> roles;
  std::string role_number;                    ///< name of a role's number, e.g. "term"
  std::set<std::string> failpoints;           ///< failpoints that were reached
  Traffic traffic;                            ///< only if the scenario has a `cost` check
  std::vector<std::uint64_t> message_counts;  ///< for each `amplification` check, at its index
  std::vector<NodesNeeded> nodes_needed;      ///< one entry for each kind of machine
  protocols::LeaderCondition leader_condition;
  std::set<std::string> log_patterns;  ///< of the servers' lines; see log_pattern_of()
  std::uint64_t system_calls = 0;      ///< of traced programs
  sim::Duration startup{};  ///< The longest time that a server took to become ready at first.
  std::optional<GuardedTest> guarded_test;  ///< Set if the test of a regression has failed.
  std::set<std::string> failed_assertions;  ///< In a regression; see RegressionGuard::assertions.
  std::shared_ptr<const ControlFacts> control_facts;  ///< For NodeBackend::settle_evidence().
};

/// The results of the protocol's own protocols::Properties.
struct ProtocolResult {
  std::vector<protocols::Property> properties;  ///< all properties, even unchecked ones
  std::vector<protocols::Diagnostic> diagnostics;
  std::vector<protocols::NodeLog> logs;
  bool had_time_to_converge = true;
};

/// The random choices of a run, and the overrides that did not apply to any.
struct ChoiceResult {
  std::vector<sim::DecisionRecord> decisions;            ///< only with `list_decisions`
  std::vector<sim::PlannedFault> plan;                   ///< likewise; includes random faults
  std::vector<Step> requests;                            ///< likewise; the workload's requests
  std::vector<sim::process::ThreadPause> thread_pauses;  ///< likewise
  /// The overrides that were added to the requested ones, such as those with which run_scenario()
  /// lets time pass in busy loops. Passing them to the same run saves the time to find them.
  sim::Overrides added_overrides;
  /// Those of them that omit the faults of a known failure; see confirm_known_failures().
  sim::Overrides control_overrides;
  std::vector<std::string> unused_overrides;
  std::vector<sim::BadOverride> bad_overrides;
};

/// Everything recorded during a run, with the check results and the verdict.
struct RunResult {
  std::uint64_t seed = 0;
  RunVerdict verdict = RunVerdict::pass;
  RegressionStatus regression_status = RegressionStatus::none;  ///< set when replaying a regression
  std::vector<CheckResult> checks;
  std::optional<sim::Failure> failure;  ///< set if the run is broken
  bool is_failure_known = false;  ///< `failure` is a known one, and does not affect the verdict
  /// The known exits of nodes after which the run went on, in chronological order.
  std::vector<sim::Failure> known_exits;
  /// For each of them, the time until its node was started again, which may be kEndOfTime.
  std::vector<Outage> known_downtimes;
  /// The known failures of the run that this one has replaced; see replace_by_control_run().
  std::vector<RunFailure> replaced_failures;
  /// True if all servers were up, and none crashed, once the workload had ended.
  bool have_servers_recovered = false;
  FailurePattern focus;  ///< the scenario's `focus`, or else `guards.breaks`; may be empty
  std::vector<protocols::Warning> warnings;
  protocols::Determinism determinism = protocols::Determinism::full;
  sim::Duration simulated{};
  sim::Duration setup_time{};   ///< see ServerTraits::has_setup_phase
  sim::Duration branch_time{};  ///< see BranchOptions; zero without a trunk
  /// The check whose violation ended the run early (see early_end.hpp), or empty if none did.
  std::string ended_by;

  std::vector<std::string> node_names;
  checkers::History history;
  std::vector<sim::FaultRecord> faults;
  std::vector<FaultEffect> fault_effects;  ///< of every requested fault, begun or not
  TraceResult trace;
  ClientResult clients;
  ClusterResult cluster;
  ProtocolResult protocol;
  ChoiceResult choices;

  /// Returns all failures, including known ones: those of `checks` in order, and then `failure`.
  std::vector<RunFailure> failures() const;
  /// Returns true if failures() has such a failure.
  bool has(const FailureKey& key) const;
  bool has(const FailurePattern& pattern) const;
  /// Returns the check that determines the verdict: the first violated check in `focus`, else the
  /// first violated, broken or inconclusive one, in this order. Returns null if all checks passed.
  const CheckResult* leading_check() const;
  /// Returns true if the verdict is due to a crash of the code under test; see crash_codes.hpp.
  bool has_crashed() const;
};

/// The time span of a violation, from its first operation to the impossible one.
struct Window {
  sim::Time begin;
  sim::Time end;
};

/// Returns the time span of the violation of `check`, or the whole run if it has none.
Window window_of(const RunResult& result, const CheckResult& check);

class KnownExits;
class WorkloadDriver;

/// A run that can be advanced in stages and reseeded in between. Use run_scenario() to execute a
/// run from start to finish.
class OngoingRun {
 public:
  /// Starts a run. The arguments are as for run_scenario() and must outlive this object.
  OngoingRun(const Scenario& scenario, const protocols::ProtocolSpec& spec,
             const RunOptions& options);
  OngoingRun(const OngoingRun&) = delete;
  OngoingRun& operator=(const OngoingRun&) = delete;
  /// If the run ended in a crash (see sim::Failure::crash_slice), it is abandoned: its nodes are
  /// never destroyed, because their destructors may crash too.
  ~OngoingRun();
  /// Returns true if this process has abandoned a run, and thereby leaked its memory.
  static bool was_any_abandoned();

  /// Processes all events up to and including `instant`, or until the run ends.
  void advance_to(sim::Time instant);
  /// Processes the events up to the branch point; see BranchOptions. Returns false if the run has
  /// none, or ends before it.
  bool advance_to_branch_point();
  /// Makes this the run for the present seed of the options, and for the present faults and times
  /// of the scenario. Returns false if that run differs before the branch point, and this one is
  /// then useless.
  /// REQUIRES: advance_to_branch_point() has just returned true. The scenario had no random faults,
  /// and its listed faults up to now have stayed the same.
  bool branch();
  /// Derives all later decisions from `seed`: delays, event order, client requests, and random
  /// faults that have not begun yet. Values fixed by the scenario or an override are unchanged.
  void change_seed(std::uint64_t seed);
  /// Returns true if an `always` property has such a violation, which is permanent.
  bool is_violated(const FailurePattern& pattern) const;
  sim::World& world();
  const protocols::Cluster& cluster() const;
  /// Returns the faults that have begun.
  const std::vector<sim::FaultRecord>& faults() const;
  KnownExits& known_exits();
  /// Stops the clients and the script, and keeps the faults as they are. The caller may then
  /// advance world() for any time, but must not advance or finish this run.
  void freeze();
  /// REQUIRES: the protocol has clients.
  WorkloadDriver& workload();
  /// Ends a run without RunOptions::has_timed_phases, after the updates of the check `progress`.
  void end_recovery();
  /// Runs to the end and returns the result. Call at most once.
  RunResult finish();

 private:
  class Run;
  const Scenario& scenario_;
  const RunOptions& options_;
  std::unique_ptr<Run> run_;
};

/// The number of busy loops for which run_scenario() repeats a run.
inline constexpr std::size_t kBusyLoopsMax = 8;

/// Runs `scenario` to the end and returns the result. If a thread of a traced program does not
/// leave a busy loop, the run is repeated so that time passes in that loop. `options.on_event` sees
/// each event once even so. REQUIRES: load_scenario() accepted `scenario` for this protocol.
RunResult run_scenario(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                       const RunOptions& options);

/// Returns true if the result of a single run satisfies the scenario's `expect`. In a sweep over
/// many seeds, an expected violation needs to occur in only one run.
bool meets_expectation(const Expectation& expectation, const RunResult& result);

}  // namespace ordeal::tools
