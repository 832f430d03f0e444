#pragma once
// Searches for the bug of a regression. That the saved run passes proves little, because an
// unrelated edit can shift messages and elections so that the run misses the bug. `sim keep`
// therefore measures how often a search finds the bug, and a replay repeats that search for long
// enough. See "Regressions" in docs/reference/scenario.md.

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "tools/analysis/shrink/regression_variations.hpp"
#include "tools/core/run/run_record.hpp"

namespace ordeal::tools {

/// Returns true if the result indicates a bug in the protocol. A deviation from the script does not
/// count.
bool has_failed(const RunResult& result);

/// Returns true if `result` has the failure that `regression` guards against, even as a known one.
bool has_guarded_failure(const Scenario& regression, const RunResult& result);

/// Returns true if the first seed of `run` has the guarded failure, and not another bug with that
/// key that needs other kinds of fault.
bool is_recurrence(const Scenario& regression, const Scenario& run);

/// Returns true if the saved run of `regression` has a fault of this kind. For C++ protocols, whose
/// faults shrinking may replace, a similar kind counts too.
bool has_fault_like(const Scenario& regression, const std::string& kind);

/// The outcome of a search in one RunFamily.
struct SearchTally {
  std::uint64_t seeds = 0;
  std::uint64_t passed = 0;       ///< The seeds that could have shown the failure, and did not.
  bool has_test_caveat = false;   ///< A run has the warning kTestCaveatCode.
  std::uint64_t unevaluated = 0;  ///< Those that may rightly lack evidence after a fix.
  std::uint64_t cut_short = 0;    ///< Those whose service or comparison stopped without a failure.
  std::uint64_t recurrences = 0;
  std::uint64_t other_failures = 0;
  std::uint64_t events = 0;
  std::uint64_t system_calls = 0;
  std::optional<std::uint64_t> failing;  ///< The k of the first recurrence, or else other failure.
  std::map<std::string, std::uint64_t> begun_faults;  ///< The number of seeds, by id.
  std::set<FailureKey> keys;                          ///< Of all failures, including known ones.
  Coverage held_rules;           ///< The rules that held in seeds without a failure, by property.
  bool is_served = false;        ///< An operation of a client has succeeded.
  std::string missing;           ///< Why the first seed without evidence gave none.
  std::string cut_short_reason;  ///< That of the first such seed.

  /// Returns true if `keys` has a failure of this check.
  bool has_failure_of(const std::string& check) const;
};

/// The number of seeds that a search tries even for a frequent bug, as long as they are cheap.
/// Programs get fewer.
inline constexpr std::uint64_t kCheapSeeds = 1'000;
/// The events of a C++ protocol that count as cheap: about a second of processor time.
inline constexpr std::uint64_t kCheapEvents = 2'000'000;

/// The limits of one search. They count no real time, so that the result is deterministic.
struct SearchBudget {
  std::uint64_t seeds = 0;
  std::uint64_t events = 0;
};

/// Returns the budget of the search in the original scenario, divided by `divisor`.
SearchBudget search_budget(const Scenario& regression, std::uint64_t divisor = 1);

/// Runs `family` from k = `first` on in `jobs` processes, until `is_enough` returns true, the
/// budget is spent, or the user interrupts.
/// With `counts_by_key`, a failure with the guarded key is a recurrence even if it needs other
/// kinds of fault. A caller that ignores other failures must set it.
SearchTally search_family(const Scenario& regression, const RunFamily& family, std::uint64_t first,
                          SearchBudget budget, int jobs,
                          const std::function<bool(const SearchTally&)>& is_enough,
                          bool counts_by_key = false);

/// Returns the run that failed when a search tried the k-th member of `family`.
Scenario failing_run_of(const Scenario& regression, const RunFamily& family, std::uint64_t k);

/// Returns the number of seeds that must pass before a bug with this rate counts as fixed, or
/// nullopt if the rate may be zero.
std::optional<std::uint64_t> seeds_for_rate(const Scenario& regression, FailureRate rate);

/// Returns the minimum number of passing seeds for the search in the original scenario, given its
/// cost so far. It is independent of the measured rate, because a larger buffer can make a frequent
/// bug rare.
std::uint64_t cheap_seeds(const Scenario& regression, const SearchTally& tally);

/// Returns the number of seeds of the original scenario, or of its stand-in, that must pass for
/// FIXED, or nullopt if no number suffices.
std::optional<std::uint64_t> seeds_for_fix(const Scenario& regression);

/// Returns true if a quarter of `budget` is spent, and the rest will not suffice for `needed`
/// passing seeds.
bool is_out_of_reach(std::uint64_t needed, const SearchTally& tally, SearchBudget budget);

/// Returns true if a fault that the bug may need has waited for its event in every seed.
/// REQUIRES: `guards->original` is set.
bool lacks_trigger(const Scenario& regression, const SearchTally& tally);

/// Returns true if a client gets a response, even a rejection, in a run without faults, or if there
/// are no requests.
bool serves_without_faults(const Scenario& regression);

/// Returns a phrase such as "8 of 40 failed with the bug".
std::string failure_rate_text(FailureRate rate);

}  // namespace ordeal::tools
