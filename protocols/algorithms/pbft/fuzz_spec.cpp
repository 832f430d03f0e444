// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

#include "protocols/algorithms/pbft/spec.hpp"

namespace ordeal::protocols::pbft {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.nodes = {4, 4, 4, 4, 4, 5, 6};
  fuzz.settings = {{"view_timeout", {"400ms", "250ms"}},
                   {"retransmit", {"100ms", "50ms"}},
                   {"checkpoint_every", {"16", "4", "2"}}};
  // These clusters have f = 1. The other faults may affect any number of replicas.
  fuzz.faults.push_back({.name = "byzantine", .kind = "byzantine", .weight = 60, .count_max = 1});
  fuzz.run_time = std::chrono::seconds(5);
  fuzz.recovery_time = std::chrono::seconds(4);
  fuzz.served_within = std::chrono::seconds(3);
  return fuzz;
}

}  // namespace ordeal::protocols::pbft
