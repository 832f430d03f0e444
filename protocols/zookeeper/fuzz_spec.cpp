// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

namespace ordeal::protocols::zookeeper {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.settings = {
      {"reads", {"sync", "sync", "local"}},
      {"election_timeout", {"300ms", "150ms", "600ms"}},
      {"session_timeout", {"1s", "400ms"}},
  };
  fuzz.workloads = {
      {"register", "linearizable", {{"reads", "sync"}}},
      {"register", "linearizable", {{"reads", "sync"}}},
      {"register", "sequential-consistency", {{"reads", "local"}}},
      {"register", "sequential-consistency", {{"reads", "local"}}},
      {"lock", "mutex"},
      {"recipes", ""},
  };
  return fuzz;
}

}  // namespace ordeal::protocols::zookeeper
