// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

namespace ordeal::protocols::services {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.nodes = {2, 3, 3, 4};
  fuzz.recovery_time = std::chrono::seconds(1);
  fuzz.remove_faults({"stall", "write_error"});  // Services have no disk.
  return fuzz;
}

}  // namespace ordeal::protocols::services
