// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

namespace ordeal::protocols::saga {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.nodes = {1, 2, 3, 3, 4, 4, 5};
  const FuzzConditions isolated = {{"semantic_lock", "on"}};
  fuzz.settings = {
      {"coordination", {"orchestration", "orchestration", "choreography"}},
      {"pivot", {"none", "none", "1", "2", "3", "4"}},
      {"optional_step", {"none", "none", "1", "2"}},
      {"semantic_lock", {"off", "on"}},
      {"compensation", {"subtract", "restore"}, isolated},
      {"check_isolation", {"on"}, isolated},
      {"stock", {"1000000000", "1000000000", "50"}},
      {"rejections", {"0%", "10%", "25%", "50%"}},
      {"attempts", {"1", "2", "3"}},
      {"request_timeout", {"200ms", "100ms"}},
      {"retry_delay", {"50ms", "10ms"}},
  };
  // Without semantic locks, a read may include an add that fails later. If the first step is
  // optional, a read may lack an add that succeeded.
  const FuzzConditions dirty_reads = {{"semantic_lock", "off"}, {"optional_step", "!1"}};
  fuzz.workloads = {{"counter", "counter", {{"semantic_lock", "on"}, {"optional_step", "!1"}}},
                    {"counter", "counter", dirty_reads, "eventual", {"read"}},
                    {"counter", kEventualConsistency, dirty_reads, "weak"},
                    {"counter", kEventualConsistency, {{"optional_step", "1"}}, "weak"}};
  fuzz.served_within = std::chrono::seconds(5);
  return fuzz;
}

}  // namespace ordeal::protocols::saga
