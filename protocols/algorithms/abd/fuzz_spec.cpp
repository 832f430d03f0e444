// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

namespace ordeal::protocols::abd {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.nodes = {2, 3, 3, 4, 5};
  fuzz.settings = {{"round_timeout", {"100ms", "50ms", "400ms"}}};
  fuzz.recovery_time = std::chrono::seconds(1);
  // These cut only the links between replicas, which are unused.
  fuzz.remove_faults({"isolate", "ring"});
  return fuzz;
}

}  // namespace ordeal::protocols::abd
