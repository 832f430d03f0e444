// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
// The fuzzer draws no versions. To fuzz a mixed cluster, give it a scenario that has them.
#include "protocols/api/fuzz_spec.hpp"

namespace ordeal::protocols::upgrades {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.nodes = {2, 3, 3, 4};
  // A stricter compatibility class could reject the schemas of a safe rollout.
  fuzz.settings = {{"registry", {"off", "none", "none"}}};
  fuzz.workloads = {{"register", "linearizable"}};
  fuzz.commands = {{"backfill"}};
  fuzz.run_time = std::chrono::seconds(4);
  fuzz.recovery_time = std::chrono::seconds(2);
  fuzz.served_within = std::chrono::seconds(3);
  return fuzz;
}

}  // namespace ordeal::protocols::upgrades
