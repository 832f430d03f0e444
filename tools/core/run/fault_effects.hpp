#pragma once
// Records which of a scenario's faults took effect in a run, and why the others did not. A run that
// passes says nothing about a fault that had no effect. Recording does not change the trace.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/api/property.hpp"
#include "sim/faults/plan.hpp"
#include "sim/faults/random_plan.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// The code of the warning about a fault without effect.
inline constexpr std::string_view kNoEffectCode = "EVD004";

/// How far a requested fault got, in ascending order. The outcome of several attempts, in one run
/// or in a sweep, is the maximum.
enum class FaultOutcome : std::uint8_t {
  not_drawn,
  after_the_end,
  disabled,  ///< by an override of faults/<id>/happens, so it was not really requested
  too_few_nodes,
  no_minority,
  too_many_down,
  trigger_not_fired,
  no_target,
  no_matching_message,
  no_traffic,
  no_event,
  no_work,
  no_misbehavior,
  command_failed,
  no_sync,  ///< From here on, the fault was applied, even if nothing noticed it.
  file_not_read,
  clock_not_read,
  took_effect,
};

/// Returns the enumerator's name, as used in JSON.
std::string_view outcome_name(FaultOutcome outcome);

/// The result of one requested fault. A generator has one for each kind in its list.
struct FaultEffect {
  std::string id;    ///< the id of the scenario's `faults` entry or script step
  std::string kind;  ///< as the scenario names it
  FaultOutcome outcome = FaultOutcome::not_drawn;
  std::uint64_t count = 0;  ///< how many times it took effect
};

/// Returns the effects of all faults that the scenario requests: scripted faults, steps, then
/// generators. `skipped` comes from sim::FaultGenerators, and `ended` is when the run ended.
/// REQUIRES: the run has ended, and driver.update_effects() was called.
std::vector<FaultEffect> fault_effects(const Scenario& scenario, const sim::FaultDriver& driver,
                                       std::span<const sim::SkippedFault> skipped, sim::Time ended);

/// Adds the effects of one more run of the same scenario to `total`.
void merge_effects(const std::vector<FaultEffect>& run, std::vector<FaultEffect>& total);

/// Returns a sentence with location, fault and reason for each fault that had no effect:
/// "a.yaml: fault 1 {stall: n1, file: wal} had no effect: no sync ...".
std::vector<std::string> describe_ineffective(const Scenario& scenario,
                                              const std::vector<FaultEffect>& effects);

/// Returns the kNoEffectCode warnings of a single run. There is no warning about a kind that an
/// otherwise working generator did not inject by chance. If the run has failed, the warnings
/// cover only `hold` and `drop` faults, which may explain why a script failed.
std::vector<protocols::Warning> no_effect_warnings(const Scenario& scenario,
                                                   std::vector<FaultEffect> effects,
                                                   bool has_failed);

}  // namespace ordeal::tools
