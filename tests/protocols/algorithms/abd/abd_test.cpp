// Tests ABD registers: the guarantees of the two majority round trips, and the need for each rule.
#include <doctest/doctest.h>

#include "protocols/algorithms/abd/replica.hpp"
#include "protocols/algorithms/abd/spec.hpp"
#include "tests/protocols/quorums/cluster.hpp"
#include "tests/scale.hpp"

namespace ordeal::tests::abd {
namespace {

using namespace quorums;
using protocols::OutcomeType;

const protocols::ProtocolSpec kSpec = protocols::abd::spec();

TEST_CASE("any client reads the written value") {
  Cluster cluster(kSpec, {.nodes = 3});
  cluster.start();
  CHECK(cluster.perform(0, read("x")).value == std::nullopt);
  CHECK(cluster.perform(0, write("x", 1)).type == OutcomeType::ok);
  CHECK(cluster.perform(1, read("x")).value == 1);
  CHECK(cluster.perform(1, write("x", 2)).type == OutcomeType::ok);
  CHECK(cluster.perform(0, read("x")).value == 2);
  CHECK(cluster.perform(0, read("y")).value == std::nullopt);
  CHECK(cluster.error_message() == "");
}

TEST_CASE("a client contacts all replicas directly, without a coordinator") {
  Cluster cluster(kSpec, {.nodes = 3});
  cluster.start();
  const auto refused = cluster.perform(0, write("x", 1, "n1"));
  CHECK(refused.type == OutcomeType::fail);
  CHECK(refused.error == "asks all replicas, not one");
  CHECK(cluster.perform(1, read("x")).value == std::nullopt);
}

TEST_CASE("the register tolerates an unavailable minority but not a majority") {
  Cluster cluster(kSpec, {.nodes = 5});
  cluster.start();
  cluster.isolate(1);
  cluster.isolate(2);
  CHECK(cluster.perform(0, write("x", 1)).type == OutcomeType::ok);
  CHECK(cluster.perform(1, read("x")).value == 1);
  cluster.isolate(3);
  const auto refused = cluster.perform(1, read("x"));
  CHECK(refused.type == OutcomeType::fail);
  CHECK(refused.error == "no majority");
  CHECK(cluster.perform(1, write("x", 2)).type == OutcomeType::fail);  // no tag was chosen yet
  CHECK(cluster.error_message() == "");
}

TEST_CASE("a process does not reuse the tag of its write that is in doubt") {
  Cluster cluster(kSpec, {.nodes = 3});
  cluster.start();
  const sim::SyncFault stall{sim::SyncFault::Kind::stalls, ""};
  for (std::size_t i = 1; i <= 3; ++i) cluster.node(i).disk().begin(stall);
  REQUIRE(cluster.perform(0, write("x", 1)).type == OutcomeType::info);
  for (std::size_t i = 1; i <= 3; ++i) {
    cluster.world.crash(cluster.id(i), sim::UnsyncedWrites::lose);
    cluster.node(i).disk().end(stall);
  }
  cluster.start();
  CHECK(cluster.perform(0, write("x", 2)).type == OutcomeType::ok);
  CHECK(cluster.error_message() == "");
}

TEST_CASE("acknowledged writes survive a replica crash") {
  Cluster cluster(kSpec, {.nodes = 3});
  cluster.start();
  REQUIRE(cluster.perform(0, write("x", 1)).type == OutcomeType::ok);
  cluster.world.run_for(1s);
  for (std::size_t i = 1; i <= 3; ++i)
    cluster.world.crash(cluster.id(i), sim::UnsyncedWrites::lose);
  cluster.start();
  CHECK(cluster.perform(1, read("x")).value == 1);
  CHECK(cluster.error_message() == "");
}

protocols::Operation read_or_write(sim::Node& machine, std::int64_t fresh) {
  const std::string key(1, static_cast<char>('x' + machine.draw_below("key", 2)));
  return machine.draw_below("function", 2) == 0 ? read(key) : write(key, fresh);
}

Setup setup_for(std::uint64_t seed) {
  Setup setup;
  setup.seed = seed;
  setup.nodes = seed % 3 == 0 ? 3 : seed % 3 == 1 ? 5 : 4;
  if (seed % 2 == 0) setup.network = bad_network();
  if (seed % 5 == 0) setup.disk.sync_latency = sim::Distribution::uniform(1ms, 50ms);
  return setup;
}

TEST_CASE("ABD keeps its properties under random faults") {
  std::size_t ok = 0;
  std::uint64_t ties = 0;
  for (std::uint64_t seed = 1; seed <= 300 * test_scale(); ++seed) {
    CAPTURE(seed);
    Cluster cluster(kSpec, setup_for(seed));
    cluster.run_with_faults(many_faults(), read_or_write, 5s, 2s);
    REQUIRE(cluster.error_message() == "");
    CHECK(cluster.ok > 0);
    ok += cluster.ok;
    ties += cluster.checks("writers-tied");
  }
  CHECK(ok > 10'000);
  CHECK(ties > 0);
}

TEST_CASE("each broken ABD variant is caught") {
  for (const BrokenVariant& broken_variant :
       {BrokenVariant{"read_without_write_back", "finished-is-on-majority", 5},
        {"read_without_write_back", "tags-follow-real-time", 200},
        {"write_without_read", "tags-follow-real-time", 5},
        {"quorum_of_half", "finished-is-on-majority", 5},
        {"quorum_of_half", "tags-follow-real-time", 50},
        {"older_replaces_newer", "tags-are-monotonic", 5},
        {"update_without_sync", "tags-are-monotonic", 50}}) {
    expect_caught(kSpec, broken_variant, setup_for, read_or_write, 2s);
  }
}

}  // namespace
}  // namespace ordeal::tests::abd
