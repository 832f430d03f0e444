// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

namespace ordeal::protocols::spanner {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.nodes = {2, 3, 4};
  fuzz.settings = {{"uncertainty", {"7ms", "20ms", "0s"}}};
  for (const char* kind : {"list-append", "rw-register"}) {
    fuzz.workloads.push_back({kind, "strict-serializable", {{"uncertainty", "!0s"}}});
    fuzz.workloads.push_back({kind, "strong-session-serializable", {{"uncertainty", "0s"}}});
  }
  fuzz.workloads.push_back({"bank", "bank"});
  // TrueTime assumes that clock error stays within its bound (Corbett et al. 2012, section 3).
  fuzz.clock_offset_max = std::chrono::milliseconds(6);
  fuzz.restrict_faults(
      {"clock_step", "clock_drift", "frozen_pause", "client_clock", "client_frozen_pause"},
      {"uncertainty", "0s"});
  return fuzz;
}

}  // namespace ordeal::protocols::spanner
