#pragma once
// Decides whether a violation ends a run before its time. A safety violation is permanent, so the
// rest of a long run cannot change the verdict. The run continues for a grace period, in which the
// violation can reach the clients, and for as long as the scenario waits for another violation.

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "protocols/api/property.hpp"
#include "sim/core/time.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// The simulated time for which a run continues after a violation.
inline constexpr sim::Duration kGracePeriod = std::chrono::seconds(30);

/// The code of a violated property.
inline constexpr const char* kPropertyCode = "PRP001";

/// Returns the key of a violation of the property `check`.
inline FailureKey property_failure(const std::string& check, const protocols::ViolationKey& key) {
  return {kPropertyCode, check, key.subject, key.cause, key.site};
}

/// A safety violation that was detected while the run was in progress.
struct Violation {
  FailureKey key;
  sim::Time at;
};

/// Returns the violations of the `always` properties that the scenario checks.
std::vector<Violation> violated_invariants(const Scenario& scenario,
                                           const std::vector<protocols::Property>& properties);

/// Returns the earliest of `violations` by which the scenario has seen the violations that its
/// `expect`, `guards` and `focus` name, or the earliest of all if they name none. Known failures
/// do not count. Returns nothing if there is no such violation yet.
std::optional<Violation> first_awaited(const Scenario& scenario, std::vector<Violation> violations);

}  // namespace ordeal::tools
