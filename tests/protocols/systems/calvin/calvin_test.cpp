// Tests Calvin, in which all nodes execute transactions in one agreed order.
#include <doctest/doctest.h>

#include "protocols/systems/calvin/spec.hpp"
#include "protocols/systems/calvin/transaction.hpp"
#include "tests/protocols/quorums/cluster.hpp"
#include "tests/protocols/quorums/transactions.hpp"
#include "tests/scale.hpp"

namespace ordeal::tests::calvin {
namespace {

using namespace quorums;
using namespace protocols::calvin;
using protocols::OutcomeType;

const protocols::ProtocolSpec kSpec = protocols::calvin::spec();

TEST_CASE("a transaction sees its own writes and those before it, on every node") {
  for (const std::string kind : {"declared", "dependent", "interactive"}) {
    for (const std::string reads_are : {"log", "snapshot"}) {
      CAPTURE(kind);
      CAPTURE(reads_are);
      Cluster cluster(kSpec,
                      {.nodes = 2, .settings = {{"transactions", kind}, {"reads", reads_are}}});
      cluster.start();
      const auto outcome = cluster.perform(0, transaction({reads("x"), appends("x", 1), reads("x"),
                                                           writes("y", 7), appends("y", 8)}));
      CHECK(outcome.parts == std::vector<Value>{{}, {}, {1}, {}, {}});
      CHECK(cluster.perform(0, transaction({reads("x"), reads("y")})).parts ==
            std::vector<Value>{{1}, {7, 8}});
      CHECK(cluster.error_message() == "");
    }
  }
}

TEST_CASE("a transaction that fails on one node aborts everywhere, without voting") {
  Cluster cluster(kSpec, {.nodes = 3});
  cluster.start();
  REQUIRE(cluster.perform(0, transaction({writes("x", 5), writes("y", 5)})).type ==
          OutcomeType::ok);
  CHECK(cluster.perform(1, transaction({adds("y", 6), adds("x", -6)})).is_refusal);
  CHECK(cluster.perform(1, transaction({adds("y", 5), adds("x", -5)})).type == OutcomeType::ok);
  CHECK(cluster.perform(0, transaction({reads("x"), reads("y")})).parts ==
        std::vector<Value>{{0}, {10}});
  CHECK(cluster.error_message() == "");
}

TEST_CASE("a node that lost its state replays the log from the start") {
  Cluster cluster(kSpec, {.nodes = 2});
  cluster.start();
  REQUIRE(cluster.perform(0, transaction({writes("x", 1), writes("y", 2)})).type ==
          OutcomeType::ok);
  cluster.world.run_for(100ms);
  for (const sim::NodeId node : cluster.inside().all_nodes())
    cluster.world.crash(node, sim::UnsyncedWrites::lose);
  cluster.start();
  CHECK(cluster.perform(1, transaction({reads("x"), reads("y")})).parts ==
        std::vector<Value>{{1}, {2}});
  CHECK(cluster.checks("log-was-replayed") == 2);
  CHECK(cluster.error_message() == "");
}

TEST_CASE("all partitions must have the same number of replicas") {
  CHECK(kSpec.validate_settings({}, 1) == "");
  CHECK(kSpec.validate_settings({{"replicas", "2"}}, 4) == "");
  CHECK(kSpec.validate_settings({{"replicas", "2"}}, 3) ==
        "3 schedulers cannot form partitions of 2 replicas each: make the count a multiple of "
        "replicas");
}

TEST_CASE("Calvin keeps its properties under random faults") {
  std::size_t ok = 0;
  std::uint64_t reordered = 0;
  sim::RandomFaults faults = many_faults();
  faults.minority_down = false;
  for (std::uint64_t seed = 1; seed <= 100 * test_scale(); ++seed) {
    CAPTURE(seed);
    Setup setup{.seed = seed, .nodes = 1 + seed % 3};
    if (seed % 2 == 0) setup.network = bad_network();
    if (seed % 3 == 0) setup.settings["reads"] = "snapshot";
    Cluster cluster(kSpec, setup);
    cluster.run_with_faults(faults, random_transaction, 5s, 3s);
    REQUIRE(cluster.error_message() == "");
    ok += cluster.ok;
    reordered += cluster.checks("finished-out-of-order");
  }
  CHECK(ok > 2'500);
  CHECK(reordered > 0);
}

}  // namespace
}  // namespace ordeal::tests::calvin
