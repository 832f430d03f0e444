// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

namespace ordeal::protocols::chandy_lamport {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.nodes = {2, 3, 4, 5};
  fuzz.settings = {
      {"program", {"transfers", "token", "work", "locks", "mutex"}},
      {"snapshot_every", {"50ms..300ms", "200ms..1s"}},
      {"initiators", {"1", "2", "3"}},
  };
  fuzz.commands = {{"snapshot"}, {"move"}};
  // Processes do not fail, and channels are reliable (Chandy and Lamport 1985, section 2).
  fuzz.remove_faults({"crash", "lossy_crash", "kill", "write_error", "stall", "partition",
                      "isolate", "one_way", "ring", "drop", "loss", "duplicate", "throttle",
                      "corrupt"});
  fuzz.run_time = std::chrono::seconds(4);
  fuzz.recovery_time = std::chrono::seconds(1);
  return fuzz;
}

}  // namespace ordeal::protocols::chandy_lamport
