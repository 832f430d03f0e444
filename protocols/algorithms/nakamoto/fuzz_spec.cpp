// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

namespace ordeal::protocols::nakamoto {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.nodes = {2, 3, 3, 4, 5};
  fuzz.settings = {{"block_interval", {"100ms", "100ms", "30ms"}},
                   {"confirmations", {"1", "2", "3", "6"}},
                   {"attacker", {"none", "none", "10%", "30%"}},
                   {"head_start", {"mined", "expected"}}};
  // The ledger is a single set, and any confirmation can be undone. An attacker may undo all.
  fuzz.workloads = {{"set", kEventualConsistency, {{"attacker", "none"}}},
                    {"set", kEventualConsistency, {{"attacker", "!none"}}, "weak"}};
  for (auto& workload : fuzz.workloads) workload.numbers = {{"keys", 1}};
  fuzz.recovery_time = std::chrono::seconds(1);
  return fuzz;
}

}  // namespace ordeal::protocols::nakamoto
