// Declares the configurations and faults under which `sim fuzz` expects the protocol to be correct.
#include "protocols/api/fuzz_spec.hpp"

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::raft {

FuzzSpec fuzz_spec() {
  FuzzSpec fuzz;
  fuzz.nodes = {3, 3, 4, 5};
  fuzz.settings = {
      {"election_timeout",
       {"150ms..300ms", "100ms..200ms", "100ms..200ms", "300ms..600ms", "60ms..150ms"}},
      {"heartbeat", {"25ms"}, {{"election_timeout", "60ms..150ms"}}},
      // A client waits twice as long for one server, and must fail over within `served_within`.
      {"rpc_timeout", {"50ms", "50ms", "500ms", "500ms"}},
      {"batch_max", {"64", "1", "2"}},
      {"pipeline", {"1", "4"}},
      {"snapshot_every", {"1000000000", "1000000000", "2", "10"}},
      {"snapshot_chunk_max", {"65536", "200", "40"}},
      {"members", {"1000", "1000", "3", "3", "1"}},
      {"replacement", {"joint", "joint", "one_by_one"}},
      {"pre_vote", {"off", "on"}},
      {"check_quorum", {"off", "on"}},
      {"follower_reads", {"off", "on"}},
      {"leases", {"off", "on"}},
      {"sessions", {"preassigned", "preassigned", "preassigned", "registered"}},
      {"sessions_max", {"1024", "2", "4"}, {{"sessions", "registered"}}},
  };
  fuzz.commands = {{"transfer"}, {"add"}, {"remove"}, {"replace"}};
  fuzz.faults.push_back({"torn_crash", "crash", 1, {{"disk", "tear-unsynced"}}});
  // A damaged server may deny every vote until it is repaired, so the other voters must be a
  // majority. During a membership change, they may be unable to agree on a candidate.
  const FuzzConditions has_three_voters = {{"members", "1000|3"},
                                           {kNeedsCommand, "!add|remove|replace"}};
  fuzz.faults.push_back({"bit_flip", "bit_flip", 20, {}, false, 1, has_three_voters, 3});
  // Leases assume bounded clock drift (Ongaro 2014, section 6.4.1).
  fuzz.restrict_faults({"clock_drift", "frozen_pause"}, {"leases", "off"});
  fuzz.recovery_time = std::chrono::seconds(1);
  fuzz.served_within = std::chrono::seconds(4);
  return fuzz;
}

}  // namespace ordeal::protocols::raft
