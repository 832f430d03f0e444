// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

namespace ordeal::protocols::gossip {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.settings = {
      {"type", {"counter", "set", "register", "sequence"}},
      {"rumor_interval", {"50ms", "50ms", "0s"}},
      {"rumor_stop_count", {"2", "1"}},
      {"detector", {"swim", "swim", "timeout", "phi"}},
      {"indirect_probes", {"2", "0"}},
      {"suspicion", {"500ms", "300ms"}},
  };
  fuzz.workloads = {{"counter", "counter", {}, "eventual"},
                    {"set", "set"},
                    {"register", kEventualConsistency, {}, "process-order"}};
  const std::vector<std::string> elements = {"1", "2"};
  // The history lacks the commands, so they use a key that no client does.
  fuzz.commands = {
      {"remove", {{"key", {"cart"}}, {"element", elements}}, {{"type", "set|sequence"}}},
      {"insert",
       {{"key", {"cart"}}, {"element", elements}, {"position", {"0", "1", "2"}}},
       {{"type", "set|sequence"}}},
  };
  fuzz.recovery_time = std::chrono::seconds(8);
  fuzz.latency_max = std::chrono::milliseconds(5);
  return fuzz;
}

}  // namespace ordeal::protocols::gossip
