// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

namespace ordeal::protocols::upgrades {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.nodes = {2, 3, 3, 4};
  fuzz.group_sizes = {{"caller", {0, 1, 2}}};
  // A stricter compatibility class could reject the schemas of a safe rollout.
  fuzz.settings = {{"registry", {"off", "none", "none"}},
                   {"encoding", {"protobuf", "avro", "json"}},
                   {"unknown_fields", {"default", "reject"}}};
  // `finalize` is left out, because a node that is rolled back afterwards must refuse to serve.
  const std::string id = "int64 id = 1";
  fuzz.upgrades = {
      {"gated_field",
       {{"schema", id}},
       {{"schema", id + "; optional string email = 2 [since = 2.0.0]"}, {"release", "2.0.0"}}},
      {"preserved_field",
       {{"schema", id}},
       {{"schema", id + "; optional string email = 2"}},
       {{"encoding", "protobuf"}, {"unknown_fields", "default"}}},
      {"reordered_fields",
       {{"schema", id + "; string sender = 2; string recipient = 3"}},
       {{"schema", id + "; string recipient = 3; string sender = 2"}}},
  };
  fuzz.workloads = {{"register", "linearizable"}};
  fuzz.commands = {{"backfill"}};
  fuzz.run_time = std::chrono::seconds(4);
  fuzz.recovery_time = std::chrono::seconds(2);
  fuzz.served_within = std::chrono::seconds(3);
  return fuzz;
}

}  // namespace ordeal::protocols::upgrades
