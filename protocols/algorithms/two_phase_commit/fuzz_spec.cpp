// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

namespace ordeal::protocols::two_phase_commit {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.nodes = {2, 3, 4, 4};
  // The command `decide` is left out: a heuristic decision gives up atomicity by design.
  fuzz.settings = {
      {"roles", {"all", "all", "separate"}},
      {"deadlocks", {"detection", "detection", "wound_wait", "ordered"}},
      {"termination", {"cooperative", "coordinator"}},
      {"rpc_timeout", {"100ms", "60ms", "300ms"}},
      {"inquiry_interval", {"200ms", "100ms", "20ms"}},
      {"log_max", {"1000000000", "1000000000", "1000000000", "61"}},
      {"checkpoint_interval", {"0s", "0s", "30ms", "300ms"}},
      {"one_phase", {"off", "on"}},
  };
  fuzz.recovery_time = std::chrono::seconds(1);
  return fuzz;
}

}  // namespace ordeal::protocols::two_phase_commit
