#pragma once
// One run in short: what crosses from a worker process to its parent, what `--json` prints, what
// the campaign and the manifest of a run folder keep. Plain data; no history, no events.

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/run/run.hpp"
#include "tools/run/run_numbers.hpp"

namespace ordeal::tools {

/// JSON whose members keep the order they were given in, so that equal runs print equal bytes.
using Json = nlohmann::ordered_json;

/// The document on one line, with U+FFFD for what is no UTF-8.
std::string on_one_line(const Json& json);

/// The code of the warning that two runs of exec programs with the same seed differed.
inline constexpr std::string_view kNondeterministicCode = "EVD011";

struct RunRecord {
  /// An operation of a witness, in the words of the run's page.
  struct OperationLine {
    std::string client;
    std::string operation;
    std::string result;
    std::string node;  ///< that answered; empty where nobody says
    std::int64_t invoked_ns = 0;
    std::int64_t returned_ns = -1;  ///< -1: in doubt
  };
  struct CheckLine {
    std::string name;
    std::string verdict;  ///< "pass", "violation", "inconclusive"
    std::string code;
    std::string title;
    std::string summary;
    std::vector<OperationLine> witness;  ///< of a violation a checker found: enough to show it
    std::vector<std::string> reasons;    ///< and why it is impossible
    std::string certificate;             ///< "certificate verified: ...", if asked for
    /// Of a checker of a run that was looked at, if its border was asked for or it was violated.
    std::vector<std::string> models_violated, models_satisfied, models_undecided;
  };
  struct FaultLine {
    std::string id;
    std::string kind;
    std::string text;
    std::int64_t began_ns = 0;
    std::int64_t ended_ns = -1;       ///< -1: never
    std::optional<bool> needed = {};  ///< by the violation; empty: nobody has tried without it
    bool has_acted = true;            ///< see sim::FaultRecord
  };

  std::string scenario;
  std::uint64_t seed = 0;
  RunVerdict verdict = RunVerdict::pass;
  bool expected = true;  ///< as the scenario's `expect` wants it, this run taken alone
  Standing standing = Standing::none;  ///< of a regression
  bool died = false;  ///< it took its process with it: there is nothing but a title
  std::string code;   ///< of the violation, or of what kept the run from a verdict
  std::string title;
  /// What broke: the check or property that speaks for the run, or the failure of a broken one
  /// without its place. Of many seeds those belong together in which the same broke.
  std::string broke;
  int line = 0;  ///< of the scenario, where that check is asked for; 0: nowhere
  protocols::Determinism determinism = protocols::Determinism::full;
  std::uint64_t digest = 0;
  std::uint64_t events = 0;
  std::int64_t simulated_ns = 0;
  std::int64_t wall_ns = 0;
  std::uint64_t operations = 0;
  std::uint64_t ok = 0;
  std::vector<CheckLine> checks;
  std::vector<FaultLine> faults;
  std::vector<FaultEffect> fault_effects;
  std::vector<std::string> marks;  ///< that were reached
  std::vector<protocols::Finding> findings;
  std::vector<Number> numbers;  ///< if somebody looked at its events
  std::vector<std::string> warnings;
  std::vector<std::string> unused_overrides;
  /// name, value, what was expected
  struct BadOverride {
    std::string name;
    std::string value;
    std::string expected;
  };
  std::vector<BadOverride> bad_overrides;
};

/// The record of a finished run. Wall-clock time is the caller's to add.
RunRecord record_of(const Scenario& scenario, const RunResult& result);

/// The record of a run that took its process with it (a signal, a spinning fiber): broken.
RunRecord record_of_crash(const Scenario& scenario, std::uint64_t seed, const std::string& broke,
                          const std::string& title);

/// Adds what find_borders() has found out since.
void add_borders(const RunResult& result, RunRecord& record);

/// As `--json` prints it. record_from_json() reads it back; it throws nlohmann's exceptions on
/// anything else.
Json to_json(const RunRecord& record);
RunRecord record_from_json(const Json& json);

/// Returns the list that to_json() writes under "fault_effects".
Json fault_effects_json(const std::vector<FaultEffect>& effects);

/// "full", "lockstep", "unchecked", "recorded".
const char* determinism_text(protocols::Determinism determinism);

/// The word of run_verdict_text(), read back. False for any other word.
bool parse_run_verdict(const std::string& word, RunVerdict& verdict);

}  // namespace ordeal::tools
