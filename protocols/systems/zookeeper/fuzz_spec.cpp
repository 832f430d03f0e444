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
  fuzz.workloads = {{"lock", "mutex"}, {"recipes", ""}};
  // As in ZooKeeper, a recreated znode restarts at version 0, so cas is not atomic across a delete.
  for (const char* left_out : {"cas", "delete"}) {
    fuzz.workloads.push_back({"register", "linearizable", {{"reads", "sync"}}, "", {left_out}});
    fuzz.workloads.push_back(
        {"register", "sequential-consistency", {{"reads", "local"}}, "", {left_out}});
  }
  // A lock holder is part of the protocol, so its failures matter as much as those of a server.
  fuzz.favor_faults({"client_pause", "client_frozen_pause"}, 4);
  fuzz.served_within = std::chrono::seconds(4);
  return fuzz;
}

}  // namespace ordeal::protocols::zookeeper
