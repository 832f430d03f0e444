// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

namespace ordeal::protocols::hbase {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.nodes = {2, 3, 3};
  fuzz.settings = {
      {"reads", {"sync", "sync", "local"}}, {"regions", {"1", "2", "3"}},
      {"flush_after", {"20", "4"}},         {"compact_after", {"3", "2"}},
      {"roll_after", {"100", "15"}},        {"session_timeout", {"1s", "400ms"}},
  };
  // With local reads, a server that has lost its regions returns stale values.
  fuzz.workloads = {{"register", "linearizable", {{"reads", "sync"}}},
                    {"register", kEventualConsistency, {{"reads", "local"}}, "real-time"}};
  fuzz.commands = {{"move", {{"key", {"x", "y", "z"}}}}};
  // An append to the log takes some ten message delays and syncs.
  fuzz.latency_max = std::chrono::milliseconds(5);
  fuzz.recovery_time = std::chrono::seconds(7);
  fuzz.served_within = std::chrono::seconds(6);
  return fuzz;
}

}  // namespace ordeal::protocols::hbase
