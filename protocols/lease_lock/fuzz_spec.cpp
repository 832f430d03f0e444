// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

namespace ordeal::protocols::lease_lock {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.nodes = {2, 2, 3};
  fuzz.settings = {{"lease", {"100ms", "300ms", "1s"}}};
  fuzz.recovery_time = std::chrono::seconds(2);
  // A lock holder is part of the protocol, so its failures matter as much as those of a server.
  fuzz.favor_faults({"client_pause", "client_frozen_pause"}, 6);
  return fuzz;
}

}  // namespace ordeal::protocols::lease_lock
