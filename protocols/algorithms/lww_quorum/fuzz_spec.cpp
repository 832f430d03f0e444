// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

namespace ordeal::protocols::lww_quorum {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  const FuzzConditions sloppy = {{"sloppy_quorum", "on"}};
  fuzz.settings = {
      {"order", {"wall", "lamport", "siblings", "clients"}},
      {"handoff", {"200ms", "20ms", "0s"}},
      {"durable_hints", {"off", "on"}},
      {"sloppy_quorum", {"off", "on"}},
      // Fallbacks take writes only if N is less than the number of nodes and W exceeds 1.
      {"n", {"2", "2", "3"}, sloppy},
      {"n", {"3", "3", "2", "5"}},
      {"r", {"1", "2", "2", "3"}},
      {"w", {"2", "3"}, sloppy},
      {"w", {"1", "2", "2", "3"}},
      {"tokens", {"8", "1"}},
      {"read_repair", {"none", "after", "before"}},
      {"anti_entropy", {"500ms", "100ms"}},
      {"grace", {"10s", "1s", "300ms"}, sloppy},
      {"grace", {"10s", "10s", "1s", "300ms"}},
  };
  // Only version vectors keep concurrent adds to a set; with timestamps, one of them wins.
  fuzz.workloads = {{"set", "set", {{"order", "siblings|clients"}}},
                    {"set", kEventualConsistency, {{"order", "wall|lamport"}}, "process-order"}};
  for (int weight = 0; weight < 2; ++weight) {
    fuzz.workloads.push_back({"register", kEventualConsistency, {{"order", "wall"}}, "real-time"});
    fuzz.workloads.push_back(
        {"register", kEventualConsistency, {{"order", "!wall"}}, "process-order"});
  }
  // Last-writer-wins by wall clock respects causality only if the clocks agree.
  fuzz.restrict_faults({"clock_step", "clock_drift", "frozen_pause"}, {"order", "!wall"});
  // Tombstones must be kept for longer than any message is delayed.
  fuzz.restrict_faults({"hold", "pause", "frozen_pause", "stall", "slow", "slow_node", "throttle"},
                       {"grace", "10s"});
  fuzz.restrict_faults({"reorder"}, {"grace", "!300ms"});
  fuzz.recovery_time = std::chrono::seconds(2);
  return fuzz;
}

}  // namespace ordeal::protocols::lww_quorum
