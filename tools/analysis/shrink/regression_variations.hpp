#pragma once
// Defines the families of runs in which a regression searches for its bug. Each is a function of
// the regression and a number `k`, so a search is deterministic. The results keep the section
// `guards`. REQUIRES, for all functions: `regression.guards` is set.

#include <cstdint>
#include <functional>

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns the k-th run of a family, as the first seed of a scenario.
using RunFamily = std::function<Scenario(const Scenario& regression, std::uint64_t k)>;

/// The saved run for k = 0. The others have another seed, and may have later faults, half or double
/// speed, pauses between steps, extra clients, and random thread pauses instead of the listed ones.
/// This compensates for edits that change timeouts, sizes, or the server that a client contacts.
Scenario near_saved_run(const Scenario& regression, std::uint64_t k);

/// The original scenario: with the seed that failed for k = 0, and otherwise with another one. If
/// its faults are not random, every other run is varied as by near_saved_run().
/// REQUIRES: `guards->original` is set.
Scenario in_original(const Scenario& regression, std::uint64_t k);

/// Like in_original(), but without the variations that exceed its FaultModel.
Scenario in_fault_model(const Scenario& regression, std::uint64_t k);

/// The original scenario with four times the rate of operations or, in turn, four times its length.
/// Its faults then begin later, but last as long as before. REQUIRES: `guards->original` is set.
Scenario with_more_work(const Scenario& regression, std::uint64_t k);

/// The original scenario exactly as `sim run` runs it, with the seeds from 1 and after its own in
/// turn. REQUIRES: `guards->original` is set.
Scenario in_plain_sweep(const Scenario& regression, std::uint64_t k);

/// Like in_original(), but each fault that waits for an event begins at a drawn time instead.
Scenario at_drawn_times(const Scenario& regression, std::uint64_t k);

/// Like in_original(), for the short episode of faults that `sim fuzz` draws for servers. It begins
/// later and repeats. This compensates for larger thresholds, which other draws would reach.
Scenario in_later_episodes(const Scenario& regression, std::uint64_t k);

/// Like in_later_episodes(), but the faults last up to twice as long. This compensates for larger
/// timeouts. REQUIRES: k > 0.
Scenario in_longer_episodes(const Scenario& regression, std::uint64_t k);

/// Like in_original(), but the fault phase lasts as long as the whole run did, and listed faults
/// begin later. This compensates for tests that have become slower. It costs a run.
Scenario over_whole_run(const Scenario& regression, std::uint64_t k);

/// Stands in for the original scenario of a file that lacks it: the operations that shrinking has
/// listed are drawn again, and the faults repeat.
Scenario in_rebuilt_original(const Scenario& regression, std::uint64_t k);

/// Returns `family` with the further properties `names`. REQUIRES: all its runs declare them.
RunFamily with_properties(const RunFamily& family, const std::vector<std::string>& names);

/// Returns the family of the scenarios that the `sim fuzz` command which found the bug draws now,
/// or null if fuzzed_scenario() fails. They have the regression's checks and the further
/// `properties`, and keep the keys `fixed` of the original scenario. REQUIRES: `guards->original`
/// is set.
RunFamily in_new_draws(const Scenario& regression, const std::vector<std::string>& properties,
                       const std::vector<std::string>& fixed);

/// Likewise, for the seeds of the scenario that `sim fuzz` was given, with its own faults and
/// length. REQUIRES: `guards->original` is set and runs external programs.
RunFamily in_fuzzed_source(const Scenario& regression, const std::vector<std::string>& fixed);

/// An edit may have made the start-up so slow that it takes up much of the run. Returns `scenario`
/// with its faults and its end postponed by that time, or nullopt if the service began early or
/// not within a minute. It begins with the first successful update, because a server may serve
/// reads earlier. If none succeeded, the start-up has taken the whole run. Without a workload, the
/// service begins when the servers are ready.
std::optional<Scenario> after_slow_start(const Scenario& scenario, const RunResult& result);

}  // namespace ordeal::tools
