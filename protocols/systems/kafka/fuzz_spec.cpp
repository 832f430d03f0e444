// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

namespace ordeal::protocols::kafka {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  // With acks other than `all`, Kafka does not promise to keep acknowledged records.
  fuzz.settings = {
      {"partitions", {"1", "1", "2"}},       {"replicas", {"3", "3", "2", "4"}},
      {"min_insync", {"1", "2", "2", "3"}},  {"flush", {"always", "never"}},
      {"session", {"400ms", "150ms", "1s"}}, {"lag_max", {"500ms", "150ms"}},
  };
  // Without flushing, Kafka tolerates min_insync - 1 unclean shutdowns (KIP-966).
  fuzz.restrict_faults({"crash", "lossy_crash", "kill", "write_error"}, {"flush", "always"});
  fuzz.faults.push_back({.name = "unclean_shutdown",
                         .kind = "crash",
                         .weight = 18,
                         .choices = {{"disk", "lose-unsynced"}},
                         .count_max = 1,
                         .when = {{"flush", "never"}, {"min_insync", "!1"}}});
  return fuzz;
}

}  // namespace ordeal::protocols::kafka
