#pragma once
// Declares what a sweep needs from the fuzzer that draws its scenarios. The module analysis/fuzz
// defines these functions.

#include <cstdint>
#include <string>

#include "tools/core/run/run_record.hpp"
#include "tools/core/session/validated_scenario.hpp"

namespace ordeal::tools {

/// Returns a fuzzer with the constraints of the one that drew `drawn`, which also keeps the keys
/// `fixed`. Returns null if Scenario::drawn is unset, or if the FuzzSpec is invalid. For external
/// programs, `drawn` must be the scenario that was fuzzed, with the constraints of a draw.
std::shared_ptr<const Fuzzer> fuzzer_like(const Scenario& drawn, std::vector<std::string> fixed);

/// Returns the scenario that `fuzzer` draws for `seed`.
Scenario drawn_scenario(const Fuzzer& fuzzer, std::uint64_t seed);

/// Returns true if each seed has faults of its own.
bool varies_faults(const Fuzzer& fuzzer);

/// Adds the fuzzer's choices to the result of a run of `drawn`: the configuration if the run did
/// not pass, and the decisions if `lists_decisions` is set.
void describe_draw(const ValidatedScenario& drawn, bool lists_decisions, RunResult& result);

/// Returns the `--faults` flag that `fuzzer` was given, after a space, or else an empty string.
/// Adds the overrides of its decisions to `overrides`.
std::string fuzzer_flags(const Fuzzer& fuzzer, sim::Overrides& overrides);

/// Returns the failpoints, setting values and kinds of fault that `fuzzer` can reach, all marked as
/// not reached.
Coverage reachable_by(const Fuzzer& fuzzer);

/// Returns what one run of the drawn `scenario` has reached, and its `sometimes` properties.
Coverage reached_in(const Fuzzer& fuzzer, const Scenario& scenario, const RunResult& result);

/// Returns the lines of the summary about `coverage`, and about what `fuzzer` never varies.
/// `last_discovery` is the number of the last run that reached a new function or log pattern.
std::string coverage_text(const Fuzzer& fuzzer, const Coverage& coverage,
                          std::uint64_t last_discovery);

}  // namespace ordeal::tools
