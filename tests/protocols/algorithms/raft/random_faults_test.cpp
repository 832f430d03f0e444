// Tests that Raft survives random faults, and that each variant with one rule removed does not.
#include "tests/protocols/algorithms/raft/random_faults.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "tests/scale.hpp"

namespace ordeal::tests::raft {
namespace {

// Returns an adverse configuration chosen by the seed.
Setup setup_for(std::uint64_t seed) {
  Setup setup;
  setup.seed = seed;
  setup.servers = seed % 4 == 0 ? 4 : seed % 4 == 1 ? 5 : 3;
  if (seed % 2 == 0) setup.network = bad_network();
  if (seed % 3 == 0) setup.settings["batch_max"] = "1";
  if (seed % 5 == 0) setup.disk.sync_latency = sim::Distribution::uniform(1ms, 20ms);
  if (seed % 7 == 0) setup.settings["election_timeout"] = "100ms..120ms";
  if (seed % 9 == 0) {
    setup.network = slow_network();
    setup.settings["rpc_timeout"] = "1s";
  }
  if (seed % 11 == 0) {  // slow disks: timeouts must exceed the sync latency
    setup.disk.sync_latency = sim::Distribution::uniform(1ms, 300ms);
    setup.settings["election_timeout"] = "1s..2s";
    setup.settings["rpc_timeout"] = "700ms";
  }
  return setup;
}

FaultMix fault_mix_for(std::uint64_t seed) {
  FaultMix fault_mix;
  const char* const failpoints[] = {"",
                                    "vote_cast_unsynced",
                                    "vote_granted",
                                    "entry_appended_unsynced",
                                    "committed_before_reply",
                                    "committed_before_reply"};
  const std::uint64_t failpoint_index = seed / 2 % 6;
  fault_mix.target_failpoint = failpoints[failpoint_index];
  fault_mix.failpoint_crashes_all = failpoint_index == 5;
  fault_mix.failpoint_crash_one_in = 20;
  if (seed % 6 == 1) fault_mix.every_max = 100ms;
  return fault_mix;
}

TEST_CASE("Raft keeps its properties under random faults") {
  std::size_t ok = 0;
  for (std::uint64_t seed = 1; seed <= 300 * test_scale(); ++seed) {
    CAPTURE(seed);
    const RunResult result = run_with_faults(setup_for(seed), fault_mix_for(seed));
    REQUIRE(result.error_message == "");
    REQUIRE(result.is_available);
    ok += result.ok;
  }
  CHECK(ok > 10'000);
}

// Runs combinations of all optional features, with leadership transfers and membership changes.
TEST_CASE("Raft with its extensions keeps its properties under random faults") {
  std::size_t ok = 0;
  for (std::uint64_t seed = 1; seed <= 200 * test_scale(); ++seed) {
    CAPTURE(seed);
    Setup setup = setup_for(seed);
    setup.servers = 5;
    setup.settings["members"] = seed % 3 == 0 ? "3" : "5";
    setup.settings["snapshot_every"] = seed % 4 == 0 ? "100" : "7";
    setup.settings["snapshot_chunk_max"] = seed % 4 == 1 ? "10" : "1000";
    for (const char* feature : {"pre_vote", "check_quorum", "follower_reads", "leases"}) {
      setup.settings[feature] = sim::fold(seed, sim::hash_bytes(feature)) % 3 > 0 ? "on" : "off";
    }
    FaultMix fault_mix = fault_mix_for(seed);
    fault_mix.transfer = 3;
    fault_mix.change_member = seed % 2 * 4;
    const RunResult result = run_with_faults(setup, fault_mix);
    REQUIRE(result.error_message == "");
    REQUIRE(result.is_available);
    ok += result.ok;
  }
  CHECK(ok > 10'000);
}

TEST_CASE("two runs with the same seed are identical") {
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    CAPTURE(seed);
    const RunResult first = run_with_faults(setup_for(seed), fault_mix_for(seed), 3s);
    const RunResult second = run_with_faults(setup_for(seed), fault_mix_for(seed), 3s);
    CHECK(first.digest == second.digest);
    CHECK(run_with_faults(setup_for(seed + 84), fault_mix_for(seed), 3s).digest != first.digest);
  }
}

// A broken variant, the faults that expose it, and the property that it must violate within `seeds`
// seeds.
struct MissingRule {
  std::string variant;
  std::string violated;
  std::uint64_t seeds;
  Setup setup;
  FaultMix fault_mix;
};

void expect_caught(MissingRule missing) {
  CAPTURE(missing.variant);
  missing.setup.variant = missing.variant;
  for (std::uint64_t seed = 1; seed <= missing.seeds; ++seed) {
    missing.setup.seed = seed;
    const std::vector<std::string> violated =
        run_with_faults(missing.setup, missing.fault_mix).violated;
    if (std::find(violated.begin(), violated.end(), missing.violated) != violated.end()) return;
  }
  FAIL("no seed up to ", missing.seeds, " breaks ", missing.violated);
}

FaultMix only_isolated_leaders() {
  return {.crash = 0, .crash_all = 0, .partition = 0, .one_way = 0, .pause = 0};
}

TEST_CASE("a read without a round of heartbeats is stale") {
  expect_caught({"read_without_heartbeat", "history", 20, {}, only_isolated_leaders()});
}

TEST_CASE("a read before an entry of the new leader's term is committed is stale") {
  Setup slow_disks;
  slow_disks.disk.sync_latency = sim::Distribution::uniform(1ms, 20ms);
  FaultMix fault_mix;
  fault_mix.target_failpoint = "committed_before_reply";
  fault_mix.failpoint_crash_one_in = 10;
  expect_caught({"read_before_own_commit", "history", 100, slow_disks, fault_mix});
}

TEST_CASE("a vote that is not synced is given twice, and elects two leaders") {
  const FaultMix crashes{
      .crash = 10, .partition = 0, .isolate_leader = 0, .one_way = 0, .pause = 0};
  expect_caught({"vote_without_sync", "one-vote-per-term", 30, {}, crashes});
  expect_caught({"vote_without_sync", "election-safety", 100, {}, crashes});
}

TEST_CASE("an old entry that is committed by counting is lost") {
  Setup one_by_one;
  one_by_one.settings["batch_max"] = "1";
  FaultMix fault_mix = only_isolated_leaders();
  fault_mix.isolate_leader = 6;
  fault_mix.target_failpoint = "committed_before_reply";
  fault_mix.failpoint_crash_one_in = 10;
  expect_caught({"commit_counts_old_terms", "leader-completeness", 200, one_by_one, fault_mix});
}

TEST_CASE("a leader elected without the log check lacks committed entries") {
  expect_caught({"vote_without_log_check", "leader-completeness", 10, {}, {}});
  expect_caught({"vote_without_log_check", "state-machine-safety", 10, {}, {}});
  expect_caught({"vote_without_log_check", "history", 20, {}, {}});
}

TEST_CASE("a retried command that is applied twice shows in the state, and to clients") {
  expect_caught({"retry_applies_twice", "state-machine-safety", 10, {}, {}});
  expect_caught({"retry_applies_twice", "history", 100, {}, {}});
}

}  // namespace
}  // namespace ordeal::tests::raft
