// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

namespace ordeal::protocols::gfs {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.nodes = {3, 4, 4, 5};
  fuzz.settings = {
      {"mode", {"gfs", "hdfs"}},
      {"replication", {"3", "3", "2"}},
      {"chunk_size", {"64", "255", "15"}},
      {"lease", {"1s", "400ms"}},
      {"consensus", {"raft", "raft", "paxos", "viewstamped", "pbft"}},
      {"snapshot_every", {"1000", "20"}},
  };
  // In GFS, a reader may see a failed append that later readers miss, so only the final read
  // counts.
  fuzz.workloads = {{"set", "set", {{"mode", "gfs"}}},
                    {"register", kEventualConsistency, {{"mode", "gfs"}}, "", {"cas"}},
                    {"set", "set-full", {{"mode", "hdfs"}}}};
  fuzz.favor_faults({"client_crash", "client_pause", "client_isolate"}, 2);
  fuzz.recovery_time = std::chrono::seconds(7);
  // An HDFS append takes some twenty message delays and syncs, and must fit into a client timeout.
  fuzz.latency_max = std::chrono::milliseconds(5);
  fuzz.served_within = std::chrono::seconds(5);
  return fuzz;
}

}  // namespace ordeal::protocols::gfs
