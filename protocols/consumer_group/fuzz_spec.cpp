// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

namespace ordeal::protocols::consumer_group {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.nodes = {1, 2, 3, 3, 4};
  fuzz.settings = {
      {"commit", {"before", "after", "with_output", "with_output"}},
      {"partitions", {"1", "3", "5"}},
      {"batch_max", {"1", "3", "10"}},
      {"session", {"600ms", "300ms"}},
  };
  fuzz.workloads = {{"set", "set", {{"commit", "with_output"}}},
                    {"set", "", {{"commit", "!with_output"}}}};
  fuzz.faults.push_back({"wipe", "crash", 1, {{"disk", "wipe"}}});  // consumers keep no files
  fuzz.recovery_time = std::chrono::seconds(8);
  return fuzz;
}

}  // namespace ordeal::protocols::consumer_group
