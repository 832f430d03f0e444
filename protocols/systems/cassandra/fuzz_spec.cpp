// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

namespace ordeal::protocols::cassandra {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.nodes = {3, 4, 4, 5, 5};
  fuzz.settings = {
      {"members", {"3", "4", "4"}},
      {"replicas", {"3", "3", "3", "2"}},
      {"tokens", {"16", "1"}},
      {"write", {"serial", "serial", "serial", "quorum", "quorum", "one", "all"}},
      {"read", {"serial"}, {{"write", "serial"}}},
      {"read", {"quorum", "quorum", "quorum", "one", "all", "serial"}},
      {"view", {"off", "off", "on"}},
      {"repair", {"500ms", "500ms", "0s"}},
  };
  fuzz.workloads = {{"register", "linearizable", {{"write", "serial"}, {"read", "serial"}}}};
  // Timestamps come from clocks that may be wrong, so any write may win. The only replica of a
  // write at ONE may be removed.
  for (const char* kind : {"register", "rw-register"}) {
    fuzz.workloads.push_back(
        {kind, kEventualConsistency, {{"write", "quorum|all"}, {"repair", "!0s"}}});
    fuzz.workloads.push_back(
        {kind, kEventualConsistency, {{"write", "quorum|all"}, {"repair", "0s"}}, "weak"});
    fuzz.workloads.push_back({kind, kEventualConsistency, {{"write", "one"}}, "weak"});
  }
  fuzz.commands = {{"join"},
                   {"decommission"},
                   {"remove_node"},
                   {"select", {{"digit", {"1", "2", "3"}}, {"using", {"index"}}}}};
  return fuzz;
}

}  // namespace ordeal::protocols::cassandra
