#pragma once
// Runs a Raft cluster with busy clients under random faults derived from the seed.

#include <cstdint>
#include <string>
#include <vector>

#include "tests/protocols/algorithms/raft/cluster.hpp"

namespace ordeal::tests::raft {

/// The relative weights of the fault kinds, and their timing. A weight of 0 disables a kind.
struct FaultMix {
  /// Crashes a random server and restarts it later. Unsynced writes survive at random.
  std::uint64_t crash = 3;
  std::uint64_t crash_all = 1;  ///< crashes all servers at once
  std::uint64_t partition = 3;  ///< temporarily splits the cluster in two
  std::uint64_t isolate_leader = 2;
  std::uint64_t one_way = 1;  ///< cuts one direction between two servers
  std::uint64_t pause = 2;
  std::uint64_t transfer = 0;       ///< transfers leadership to a random server
  std::uint64_t change_member = 0;  ///< adds or removes a random server
  /// A server that reaches this failpoint crashes briefly, with probability 1 /
  /// `failpoint_crash_one_in`.
  std::string target_failpoint = {};
  std::uint64_t failpoint_crash_one_in = 4;
  /// If true, the failpoint crashes all servers and every unsynced write is lost.
  bool failpoint_crashes_all = false;
  sim::Duration lasts_min = 20ms;
  sim::Duration lasts_max = 1500ms;
  sim::Duration every_max = 400ms;
};

/// The result of run_with_faults().
struct RunResult {
  std::string error_message;          ///< error message; empty on success
  std::vector<std::string> violated;  ///< see Cluster::violated()
  std::uint64_t digest = 0;
  std::size_t operations = 0;
  std::size_t ok = 0;
  bool is_available = false;  ///< a write succeeded after all faults were healed
};

/// Runs a cluster with faults for `span` and then for a few seconds without faults. Accepts any
/// `setup`.
RunResult run_with_faults(Setup setup, const FaultMix& fault_mix, sim::Duration span = 8s);

/// Returns options for a network that drops, duplicates and reorders a few percent of messages.
sim::NetworkOptions bad_network();
/// Returns options for a network that delays a tenth of the messages by up to a second, so that
/// responses arrive long out of date.
sim::NetworkOptions slow_network();

}  // namespace ordeal::tests::raft
