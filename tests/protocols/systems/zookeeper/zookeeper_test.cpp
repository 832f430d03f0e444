// Tests the ZooKeeper-style coordination service: the guarantees of its ordering, reads and locks
// under faults, and the need for each rule.
#include <doctest/doctest.h>

#include "protocols/systems/zookeeper/spec.hpp"
#include "tests/protocols/quorums/cluster.hpp"
#include "tests/scale.hpp"

namespace ordeal::tests::zookeeper {
namespace {

using namespace quorums;
using protocols::Function;
using protocols::Operation;
using protocols::OutcomeType;

const protocols::ProtocolSpec kSpec = protocols::zookeeper::spec();

TEST_CASE("one client's write is visible to another client's read and cas") {
  Cluster cluster(kSpec, {.nodes = 3});
  cluster.start();
  CHECK(cluster.perform(0, read("x")).value == std::nullopt);
  CHECK(cluster.perform(0, write("x", 1)).type == OutcomeType::ok);
  CHECK(cluster.perform(1, read("x")).value == 1);
  CHECK(cluster.perform(1, cas(1, 2)).type == OutcomeType::ok);
  CHECK(cluster.perform(0, cas(1, 3)).is_refusal);
  CHECK(cluster.perform(0, read("x")).value == 2);
  CHECK(cluster.perform(0, {Function::remove, "x"}).type == OutcomeType::ok);
  CHECK(cluster.perform(1, read("x")).value == std::nullopt);
  CHECK(cluster.error_message() == "");
}

TEST_CASE("state survives a crash of all nodes") {
  Cluster cluster(kSpec, {.nodes = 3});
  cluster.start();
  REQUIRE(cluster.perform(0, write("x", 1)).type == OutcomeType::ok);
  for (std::size_t i = 1; i <= 3; ++i)
    cluster.world.crash(cluster.id(i), sim::UnsyncedWrites::lose);
  cluster.start();
  CHECK(cluster.perform(1, read("x")).value == 1);
  CHECK(cluster.error_message() == "");
}

TEST_CASE("a lock goes to the longest waiter, and its number is the fencing token") {
  Cluster cluster(kSpec, {.nodes = 3, .client = {5s, true}});
  cluster.start();
  const Operation acquire{Function::acquire, "x"};
  REQUIRE(cluster.perform(0, acquire).value == 1);
  const auto second = cluster.begin(1, acquire);
  cluster.world.run_for(100ms);
  const auto third = cluster.begin(2, acquire);
  cluster.world.run_for(2s);  // pings keep the lock holder's session alive
  CHECK(second->value == std::nullopt);
  CHECK(cluster.perform(0, {Function::release, "x"}).type == OutcomeType::ok);
  cluster.world.run_for(1s);
  CHECK(second->value == 2);
  CHECK(third->value == std::nullopt);
  CHECK(cluster.perform(1, {Function::write, "x", 7, 2}).type == OutcomeType::ok);
  CHECK(cluster.perform(0, {Function::write, "x", 8, 1}).error == "fenced off");
  CHECK(cluster.error_message() == "");
}

TEST_CASE("timeouts that cannot work are refused") {
  CHECK(kSpec.validate_settings({}, 5) == "");
  CHECK(kSpec.validate_settings({{"heartbeat", "100ms"}}, 5) ==
        "rpc_timeout must be longer than heartbeat, or followers time out on an idle leader");
  CHECK(kSpec.validate_settings({{"election_timeout", "100ms"}}, 5) ==
        "election_timeout must be longer than rpc_timeout, or no request is ever retried");
}

Setup setup_for(std::uint64_t seed) {
  Setup setup;
  setup.seed = seed;
  setup.nodes = 3 + seed % 3;
  if (seed % 2 == 0) setup.network = bad_network();
  if (seed % 3 != 0) setup.settings["reads"] = "local";
  if (seed % 7 == 0) setup.disk.sync_latency = sim::Distribution::uniform(1ms, 30ms);
  return setup;
}

TEST_CASE("Zab keeps its properties under random faults") {
  std::size_t ok = 0;
  std::uint64_t cut = 0;
  for (std::uint64_t seed = 1; seed <= 200 * test_scale(); ++seed) {
    CAPTURE(seed);
    Cluster cluster(kSpec, setup_for(seed));
    cluster.run_with_faults(many_faults(), read_write_or_cas, 5s, 3s);
    REQUIRE(cluster.error_message() == "");
    ok += cluster.ok;
    cut += cluster.checks("history-truncated");
  }
  CHECK(ok > 5'000);
  CHECK(cut > 0);
}

// The remaining variants need a history checker or an event order that their scenarios force.
TEST_CASE("each broken Zab variant is caught") {
  for (const BrokenVariant& broken_variant :
       {BrokenVariant{"acknowledge_without_sync", "acknowledged-writes-survive", 50},
        {"skip_truncation", "total-order", 50}}) {
    expect_caught(kSpec, broken_variant, setup_for, read_write_or_cas);
  }
}

}  // namespace
}  // namespace ordeal::tests::zookeeper
