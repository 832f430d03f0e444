#pragma once
// One run, from scenario to verdict: run(scenario, seed, overrides) is a pure function. It knows no
// files, no terminal and no wall clock.

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "checkers/history/history.hpp"
#include "checkers/verdict.hpp"
#include "protocols/common/property.hpp"
#include "protocols/common/room.hpp"
#include "sim/core/decision.hpp"
#include "sim/core/failure.hpp"
#include "sim/core/stack_pool.hpp"
#include "sim/faults/plan.hpp"
#include "sim/trace/trace.hpp"
#include "tools/run/availability.hpp"
#include "tools/run/fault_effects.hpp"
#include "tools/scenario/scenario.hpp"

namespace ordeal::tools {

/// In the order of exit codes' weight: a violation is never masked by anything but a bug of ours.
enum class RunVerdict : std::uint8_t { pass, inconclusive, broken, violation };

/// "pass", "inconclusive", "broken", "violation".
const char* run_verdict_text(RunVerdict verdict);

/// How a regression stands: its failure is there; it is not, though the run was on its way to it;
/// or nobody can tell any more, for the run was not.
enum class Standing : std::uint8_t { none, fails, fixed, stale };

/// "fails", "fixed", "stale"; empty for none.
const char* standing_text(Standing standing);

/// Takes the events of a run one by one, in their order. `index` counts from 1.
using OnEvent =
    std::function<void(std::uint64_t index, const sim::TraceEvent& event, sim::NodeNames names)>;

/// How much of a run somebody wants.
enum class RunPart : std::uint8_t {
  all,        ///< with its verdict
  trace,      ///< its events and digest alone
  beginning,  ///< the same of its first quarter
};

struct RunOptions {
  std::uint64_t seed = 1;
  sim::Overrides overrides;               ///< beside the scenario's own, and winning over them
  std::span<const std::uint8_t> answers;  ///< see sim::Decisions::answer_by()
  bool keep_events = false;               ///< fill RunResult::events
  OnEvent on_event;                       ///< called with every event while the run goes on
  bool list_decisions = false;            ///< fill RunResult::decisions, plan and asked
  RunPart part = RunPart::all;
  sim::StackPool* stacks = nullptr;
  /// Called with the world before its first event, and with null after its last: for a watchdog.
  std::function<void(sim::World*)> on_world;
};

/// One line of `check:` and what came of it.
struct CheckResult {
  Check check;
  RunVerdict verdict = RunVerdict::pass;
  std::string name;              ///< "linearizable", "election-safety", "available"
  std::string code;              ///< of a violation: LIN001, PRP001, AVL001
  std::string title;             ///< of a violation or of an unknown: one line
  std::string summary;           ///< of a pass, for the pass line: "3 keys", "98.1% >= 90%"
  std::optional<Outage> outage;  ///< of "available": the longest
  std::string certificate;       ///< of a checker, if asked for: "certificate verified: ..."
  std::optional<checkers::Report> report;       ///< of a checker
  std::optional<protocols::Property> property;  ///< of a property
};

/// A role a node took, for "what the nodes were doing".
struct RoleChange {
  sim::Time time;
  std::string node;
  std::string role;
  std::uint64_t number = 0;
  std::uint64_t event = 0;  ///< index into the trace
};

/// Every role that was taken, the one that was taken least often first.
std::vector<std::string> rarest_roles_first(const std::vector<RoleChange>& roles);

struct RunResult {
  std::uint64_t seed = 0;
  RunVerdict verdict = RunVerdict::pass;
  Standing standing = Standing::none;  ///< of a regression that is replayed
  std::uint64_t digest = 0;
  std::uint64_t beginning_digest = 0;  ///< as it was after the first quarter
  std::uint64_t event_count = 0;
  sim::Duration simulated{};

  checkers::History history;
  std::uint64_t operations = 0;
  std::uint64_t operations_ok = 0;
  std::uint64_t operations_stated = 0;  ///< that ended as a script said they would
  bool has_asked = false;               ///< did clients ask for anything?
  bool has_final_reads = false;         ///< some client completed its final reads
  bool had_time_to_converge = true;     ///< see Properties::had_time_to_converge()
  std::vector<Waiting> waits;
  std::size_t nodes_needed = 0;  ///< so many nodes have to be whole for the protocol to serve
  protocols::LeaderCondition leader_condition;
  std::vector<sim::FaultRecord> faults;
  std::vector<FaultEffect> fault_effects;  ///< of every requested fault, begun or not
  std::vector<RoleChange> roles;
  std::set<std::string> marks;  ///< that were reached
  std::vector<CheckResult> checks;
  std::vector<protocols::Property> properties;  ///< all of them, the unchecked ones too
  std::vector<protocols::Finding> findings;     ///< what the room has to tell besides
  std::string role_number;                      ///< what the number of a role is: "term"
  protocols::Determinism determinism = protocols::Determinism::full;
  std::vector<protocols::NodeLog> logs;
  std::optional<sim::Failure> failure;  ///< of a broken run
  std::vector<std::string> warnings;    ///< "EVD001: ...", unmet sometimes-properties

  std::vector<std::string> node_names;
  std::vector<sim::TraceEvent> events;        ///< if kept
  std::vector<sim::TraceEvent> causes;        ///< of a property's break, the nearest first
  std::vector<sim::AskedDecision> decisions;  ///< if listed
  std::vector<sim::PlannedFault> plan;        ///< if listed: the drawn faults, too
  std::vector<Step> asked;                    ///< if listed: what the workload asked for
  std::vector<std::string> unused_overrides;
  std::vector<sim::BadOverride> bad_overrides;

  /// The check that speaks for the run: the first violated, broken or inconclusive; else null.
  const CheckResult* leading_check() const;
};

/// A run on its way, for whoever wants to change its luck: run_scenario() leads one to its end.
class OngoingRun {
 public:
  /// As run_scenario(). What it is given must outlive it.
  OngoingRun(const Scenario& scenario, const protocols::Room& room, const RunOptions& options);
  OngoingRun(const OngoingRun&) = delete;
  OngoingRun& operator=(const OngoingRun&) = delete;
  ~OngoingRun();

  /// Goes on until everything has happened up to and including that instant, or to the run's end.
  void go_to(sim::Time instant);
  /// From now on decisions fall as that seed has them: delays, orders, what clients ask for, and
  /// the random faults that have not begun. What the scenario or an override gives stays.
  void change_luck(std::uint64_t seed);
  /// Has the property of that name been false, which nothing can undo?
  bool has_broken(std::string_view property) const;
  /// Goes on to the end. Once.
  RunResult finish();

 private:
  class Run;
  const Scenario& scenario_;
  const RunOptions& options_;
  std::unique_ptr<Run> run_;
};

/// Runs it. Requires a scenario that load_scenario() accepted with these rooms.
RunResult run_scenario(const Scenario& scenario, const protocols::Room& room,
                       const RunOptions& options);

/// Does the result meet the scenario's `expect`? For one run; over many seeds a violation is
/// expected of one of them only.
bool meets(const Expectation& expectation, const RunResult& result);

/// Which faults the violation needs: for each fault of the result, whether the run without it (its
/// decision faults/<id>/happens overridden) still ends in a violation of the same code.
struct Blame {
  std::string id;
  bool needed = false;
};
std::vector<Blame> blame_faults(const Scenario& scenario, const protocols::Room& room,
                                const RunResult& result, const RunOptions& options);

}  // namespace ordeal::tools
