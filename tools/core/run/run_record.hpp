#pragma once
// Defines the summary of one run. Worker processes send it to their parent, `--json` prints it, and
// campaigns and run folder manifests store it. It is plain data and contains neither the history
// nor the trace.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/core/run/run.hpp"
#include "tools/core/run/run_metrics.hpp"
#include "tools/core/support/json.hpp"

namespace ordeal::tools {

/// The code of the warning that two runs of exec programs with the same seed differed.
inline constexpr std::string_view kNondeterministicCode = "EVD011";
/// The code of a run that fails in a sweep and passes alone.
inline constexpr std::string_view kSurvivingStateCode = "EVD014";
/// The code of a run that was ended from outside, because it took far too long.
inline constexpr std::string_view kRunawayCode = "EVD051";

/// The code of the warning that a run did not satisfy an assertion that a sweep requires.
inline constexpr std::string_view kUnmetAssertionCode = "EVD041";
/// The category of the properties that must be checked in some run of a sweep.
inline constexpr const char* kAssertionsCategory = "assertions";

/// Maps a category, such as "settings", to its items and whether each was reached.
using Coverage = std::map<std::string, std::map<std::string, bool>>;

/// Adds the items of `coverage` to `total`. An item that either has reached counts as reached.
void merge_coverage(const Coverage& coverage, Coverage& total);

/// The results of one check, summed over runs.
struct CheckTally {
  std::uint64_t held = 0;  ///< The number of runs, as are the next two.
  std::uint64_t violated = 0;
  std::uint64_t not_evaluated = 0;
  std::uint64_t evidence = 0;  ///< See CheckResult::evidence.

  Evaluation evaluation() const {
    return violated > 0 ? Evaluation::violated
           : held > 0   ? Evaluation::held
                        : Evaluation::not_evaluated;
  }
};
/// By the name of the check.
using CheckTallies = std::map<std::string, CheckTally>;

/// Adds `tallies` to `total`.
void merge_tallies(const CheckTallies& tallies, CheckTallies& total);
/// Returns an object with a member for each check.
Json tallies_json(const CheckTallies& tallies);

/// The serializable summary of one run.
struct RunRecord {
  /// One operation of a witness, worded as in the run's report.
  struct OperationSummary {
    std::string client;
    std::string operation;
    std::string result;
    std::string node;  ///< The node that responded; empty if unknown.
    std::int64_t invoked_ns = 0;
    std::int64_t returned_ns = -1;  ///< -1 if the outcome is indeterminate.
  };
  /// The result of one checker or property.
  struct CheckSummary {
    std::string name;
    RunVerdict verdict = RunVerdict::pass;
    std::string code;
    std::string title;
    std::string summary;
    std::vector<OperationSummary> witness;  ///< Operations that suffice to show the violation.
    std::vector<std::string> reasons;       ///< Why the witness is impossible.
    std::string certificate;                ///< "certificate verified: ...", if requested.
    /// The weakest violated, strongest satisfied and undecided models. Set only for a checker in a
    /// run that was examined in detail, and only if the check failed or requested them
    /// (`classify`).
    std::vector<std::string> models_violated, models_satisfied, models_undecided;
    std::optional<Evaluation> evaluation = {};  ///< Empty unless it is a scenario's check.
    std::uint64_t evidence = 0;                 ///< See CheckResult::evidence.
  };
  /// One injected fault. Times are in virtual nanoseconds.
  struct FaultSummary {
    std::string id;
    std::string kind;
    std::string text;
    std::int64_t began_ns = 0;
    std::int64_t ended_ns = -1;  ///< -1 if the fault never ended.
    /// Whether the failure requires this fault. Empty if that was not decided.
    std::optional<bool> needed = {};
    bool has_acted = true;        ///< See `sim::FaultRecord`.
    bool is_alternative = false;  ///< See FaultNeed::alternative.
  };

  /// The details of a crash of the code under test; see sim::Failure.
  struct Crash {
    std::string node;
    std::uint64_t event = 0;
    std::int64_t time_ns = 0;
    std::string location;
    std::vector<std::string> stack;
    std::string output;
    bool ends_process = false;  ///< False for an exception, which the simulator catches.
  };

  /// The observations of a trial run, from which the fuzzer selects fault targets.
  struct Trial {
    std::vector<std::string> messages, roles;
    std::int64_t start_up_ns = 0;
    bool writes_files = false;
  };

  std::string scenario;
  std::uint64_t seed = 0;
  RunVerdict verdict = RunVerdict::pass;
  bool expected = true;  ///< Whether this run by itself meets the scenario's `expect`.
  /// Status of a regression scenario.
  RegressionStatus regression_status = RegressionStatus::none;
  /// Only a title is available, because the run killed its process or cannot be repeated alone.
  bool died = false;
  /// The failure that the report leads with. For an inconclusive run, the code and the check that
  /// prevented a verdict.
  FailureKey key;
  std::string title;
  std::vector<RunFailure> failures;  ///< See RunResult::failures().
  int line = 0;                      ///< Line of the leading check in the scenario file; 0 if none.
  std::optional<Crash> crash;        ///< Set if `key` has a crash code.
  protocols::Determinism determinism = protocols::Determinism::full;
  std::uint64_t digest = 0;
  std::uint64_t events = 0;
  std::int64_t simulated_ns = 0;
  std::int64_t wall_ns = 0;
  std::uint64_t operations = 0;
  std::uint64_t ok = 0;
  std::vector<CheckSummary> checks;
  CheckTallies tallies;  ///< Sums up `checks`, which a sweep drops for a run that passes.
  std::vector<FaultSummary> faults;
  std::vector<FaultEffect> fault_effects;
  std::vector<std::string> failpoints;  ///< Failpoints that were reached.
  Coverage coverage;                    ///< Only kAssertionsCategory, except in `sim fuzz`.
  std::vector<protocols::Diagnostic> diagnostics;
  std::vector<Metric> metrics;  ///< Only those of load_metrics(), unless events were analyzed.
  std::vector<protocols::Warning> warnings;
  sim::Overrides control_overrides;  ///< See ChoiceResult.
  std::vector<std::string> unused_overrides;
  std::vector<sim::BadOverride> bad_overrides;
  std::optional<Trial> trial;      ///< Not in JSON.
  std::uint64_t system_calls = 0;  ///< Set only in the search of a regression. Not in JSON.
  Coverage held_rules;             ///< Likewise. The sites of Property::held_rules, by property.

  /// Returns true if `failures` has such a failure.
  bool has(const FailureKey& wanted) const;
  bool has(const FailurePattern& pattern) const;
  /// Returns true if the run is accepted because all of its failures are known ones.
  bool is_known_failure() const {
    return verdict == RunVerdict::pass && expected && !failures.empty();
  }
};

/// Returns the tallies of the one run that has these `checks`.
CheckTallies tallies_of(const std::vector<RunRecord::CheckSummary>& checks);

/// Returns the record of a finished run. The caller must set `wall_ns`.
RunRecord record_of(const Scenario& scenario, const RunResult& result);

/// Returns the record of a run that killed its process, for example by a signal or a spinning
/// fiber. The verdict is `broken`.
RunRecord record_of_crash(const Scenario& scenario, std::uint64_t seed, const std::string& cause,
                          const std::string& title, std::string_view code = {});

/// Returns the inconclusive record of a run that was not completed.
RunRecord record_without_verdict(const Scenario& scenario, std::uint64_t seed,
                                 const std::string& title, std::string_view code = {});

/// Returns the Scenario::focus with which the run of `record` leads with the failure `key`, or
/// nothing if it does so without one. The pattern has a site only if the run requires that.
std::optional<FailurePattern> focus_for(const RunRecord& record, const FailureKey& key);

/// Returns true if the run ended in a violation or a crash, which shrinking can preserve.
bool is_shrinkable(const RunRecord& record);

/// Adds the fields of `record` that a sweep only sums up (failpoints, fault effects, tallies) to
/// `total`.
void add_coverage(const RunRecord& record, RunRecord& total);

/// Copies the model lists computed by `classify_histories()` from `result` into `record`.
void add_model_bounds(const RunResult& result, RunRecord& record);

/// Returns "CODE: text", the form of a warning in the summary of a sweep.
std::string warning_text(const protocols::Warning& warning);

/// Returns the record as `--json` prints it.
Json to_json(const RunRecord& record);
/// Returns an object with the parts of `key` that are not empty.
Json to_json(const FailureKey& key);
/// Parses the output of `to_json()`. Throws nlohmann::json exceptions on malformed input.
RunRecord record_from_json(const Json& json);

/// Returns the list that to_json() writes under "fault_effects".
Json fault_effects_json(const std::vector<FaultEffect>& effects);

/// "full", "lockstep", "unchecked", "nondeterministic".
const char* determinism_text(protocols::Determinism determinism);

}  // namespace ordeal::tools
