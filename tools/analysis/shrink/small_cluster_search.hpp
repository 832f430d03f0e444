#pragma once
// Generates small random scenarios with a few operations and a few targeted faults. Most bugs can
// be reproduced in such a scenario (the small scope hypothesis; D. Jackson, Software Abstractions,
// 2006), and a counterexample found this way is already small.

#include "protocols/api/protocol_spec.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns the base scenario for random_small_scenario(): at most two seconds long, with constant
/// network and disk latency, and no message loss, duplication or reordering except through faults.
Scenario small_base_scenario(const Scenario& scenario);

/// The faults from which random_small_scenario() chooses.
struct FaultPool {
  std::vector<std::shared_ptr<const sim::Fault>> scripted;
  /// the random kinds that have a sim::Substitute, and network_fault_kinds()
  std::vector<std::string> kinds;
};
/// Returns `hold` if the latency of `scenario` varies, and `drop` if its network loses messages.
std::vector<std::string> network_fault_kinds(const Scenario& scenario);
/// Returns true if random_small_scenario() can draw a fault in place of one of this kind.
bool has_substitute(const std::string& kind);
/// Collects the explicit faults and the random fault kinds of `scenario`.
FaultPool faults_of(const Scenario& scenario);

/// Returns a copy of `world` with up to ten of `operations` at random times and up to three faults
/// from `pool`, some of them tied to a role, a message or a failpoint. `number` determines these
/// choices and is also the scenario's seed.
/// REQUIRES: `operations` refer only to clients of `world`.
Scenario random_small_scenario(const Scenario& world, const protocols::ProtocolSpec& spec,
                               const FaultPool& pool, const std::vector<Step>& operations,
                               std::uint64_t number);

}  // namespace ordeal::tools
