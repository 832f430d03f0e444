// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

namespace ordeal::protocols::viewstamped {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.settings = {
      {"log", {"disk", "memory"}},
      {"view_timeout", {"150ms..300ms", "100ms..200ms", "300ms..600ms"}},
      {"checkpoint_every", {"1000", "1000", "2", "10"}},
  };
  // A majority must keep their logs. A recovery may take any time, so there is only one crash.
  fuzz.restrict_faults({"crash", "lossy_crash", "kill", "write_error"}, {"log", "disk"});
  fuzz.faults.push_back({"single_crash", "crash", 20, {}, false, 1, {{"log", "memory"}}, 3});
  fuzz.recovery_time = std::chrono::seconds(1);
  fuzz.served_within = std::chrono::seconds(4);
  return fuzz;
}

}  // namespace ordeal::protocols::viewstamped
