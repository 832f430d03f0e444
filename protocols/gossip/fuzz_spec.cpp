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
  fuzz.workloads = {{"counter", "counter", {}, "eventual"}, {"set", "set"}, {"register", ""}};
  const std::vector<std::string> elements = {"1", "2"};
  fuzz.commands = {
      {"remove", {{"key", {"x"}}, {"element", elements}}, {{"type", "set|sequence"}}},
      {"insert",
       {{"key", {"x"}}, {"element", elements}, {"position", {"0", "1", "2"}}},
       {{"type", "set|sequence"}}},
  };
  fuzz.recovery_time = std::chrono::seconds(8);
  fuzz.latency_max = std::chrono::milliseconds(5);
  return fuzz;
}

}  // namespace ordeal::protocols::gossip
