// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

#include "protocols/algorithms/epaxos/spec.hpp"

namespace ordeal::protocols::epaxos {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.settings = {{"round_timeout", {"100ms", "60ms"}},
                   {"recovery_timeout", {"150ms..300ms", "50ms..300ms"}}};
  fuzz.recovery_time = std::chrono::seconds(1);
  fuzz.served_within = std::chrono::seconds(3);
  return fuzz;
}

}  // namespace ordeal::protocols::epaxos
