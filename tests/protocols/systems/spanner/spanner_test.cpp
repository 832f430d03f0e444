// Tests Spanner: commits in clock order, and snapshot reads.
#include <doctest/doctest.h>

#include "protocols/systems/spanner/shard.hpp"
#include "protocols/systems/spanner/spec.hpp"
#include "tests/protocols/quorums/cluster.hpp"
#include "tests/protocols/quorums/transactions.hpp"

namespace ordeal::tests::spanner {
namespace {

using namespace quorums;
using namespace protocols::spanner;
using protocols::OutcomeType;

const protocols::ProtocolSpec kSpec = protocols::spanner::spec();

TEST_CASE("a transaction sees its own writes, and others see all of them") {
  for (const std::string uncertainty : {"7ms", "0ms"}) {
    CAPTURE(uncertainty);
    Cluster cluster(kSpec, {.nodes = 3, .settings = {{"uncertainty", uncertainty}}});
    cluster.start();
    const auto outcome = cluster.perform(
        0, transaction({reads("x"), appends("x", 1), reads("x"), writes("y", 7), appends("y", 8)}));
    CHECK(outcome.parts == std::vector<Value>{{}, {}, {1}, {}, {}});
    CHECK(cluster.perform(1, transaction({reads("x"), reads("y")})).parts ==
          std::vector<Value>{{1}, {7, 8}});
    CHECK(cluster.perform(1, transaction({adds("y", 1), adds("x", -2)})).is_refusal);
    CHECK(cluster.error_message() == "");
  }
}

TEST_CASE("commit wait lasts twice the clock uncertainty") {
  Cluster cluster(kSpec, {.nodes = 3, .settings = {{"uncertainty", "300ms"}}});
  cluster.start();
  const sim::Time before = cluster.world.now();
  CHECK(cluster.perform(0, transaction({writes("x", 1)})).type == OutcomeType::ok);
  CHECK(cluster.world.now() - before > 600ms);
  CHECK(cluster.world.now() - before < 700ms);
}

TEST_CASE("committed data survives a crash of all nodes") {
  Cluster cluster(kSpec, {.nodes = 3});
  cluster.start();
  REQUIRE(cluster.perform(0, transaction({writes("x", 1), writes("y", 2)})).type ==
          OutcomeType::ok);
  for (std::size_t i = 1; i <= 3; ++i)
    cluster.world.crash(cluster.id(i), sim::UnsyncedWrites::lose);
  cluster.start();
  CHECK(cluster.perform(1, transaction({reads("x"), reads("y")})).parts ==
        std::vector<Value>{{1}, {2}});
  CHECK(cluster.error_message() == "");
}

TEST_CASE("Spanner-style transactions keep their properties under random faults") {
  std::size_t ok = 0;
  std::uint64_t asked = 0;
  sim::RandomFaults any = many_faults();
  any.minority_down = false;
  // A clock that steps, or that stops during a pause, exceeds any uncertainty bound.
  sim::RandomFaults right_clocks = any;
  std::erase(right_clocks.kinds, "clock");
  std::erase(right_clocks.kinds, "pause");
  for (std::uint64_t seed = 1; seed <= seeds(200, 20'000); ++seed) {
    CAPTURE(seed);
    Setup setup{.seed = seed, .nodes = 1 + seed % 4};
    if (seed % 2 == 0) setup.network = bad_network();
    const bool is_hybrid = seed % 3 == 0;
    if (is_hybrid) setup.settings["uncertainty"] = "0ms";
    Cluster cluster(kSpec, setup);
    cluster.run_with_faults(is_hybrid ? any : right_clocks, random_transaction, 5s, 3s);
    REQUIRE(cluster.error_message() == "");
    ok += cluster.ok;
    asked += cluster.checks("learned-by-inquiry");
  }
  CHECK(ok > 5'000);
  CHECK(asked > 0);
}

}  // namespace
}  // namespace ordeal::tests::spanner
