// Tests the single-node transactional store: each concurrency control method under faults, and that
// its rules, variants and scenarios match.
#include <doctest/doctest.h>

#include "protocols/algorithms/isolation/spec.hpp"
#include "protocols/algorithms/isolation/store.hpp"
#include "tests/protocols/quorums/cluster.hpp"
#include "tests/protocols/quorums/transactions.hpp"
#include "tests/scale.hpp"

namespace ordeal::tests::isolation {
namespace {

using namespace quorums;
using namespace protocols::isolation;
using protocols::OutcomeType;

const protocols::ProtocolSpec kSpec = protocols::isolation::spec();

TEST_CASE("a transaction sees its own writes, in their order, however it is isolated") {
  for (const Isolation& isolation : kIsolations) {
    const std::string name(isolation.name);
    CAPTURE(name);
    Cluster cluster(kSpec, {.nodes = 1, .settings = {{"isolation", name}}});
    cluster.start();
    const auto outcome =
        cluster.perform(0, transaction({reads("k"), appends("k", 1), reads("k"), writes("k", 7),
                                        appends("k", 8), reads("k")}));
    CHECK(outcome.parts == std::vector<Value>{{}, {}, {1}, {}, {}, {7, 8}});
    const auto overdrawn = cluster.perform(1, transaction({adds("k", -8)}));
    CHECK(overdrawn.is_refusal);
    CHECK(cluster.perform(1, transaction({reads("k")})).parts == std::vector<Value>{{7, 8}});
    CHECK(cluster.error_message() == "");
  }
}

TEST_CASE("only committed data survives a crash") {
  Cluster cluster(kSpec, {.nodes = 1});
  cluster.start();
  REQUIRE(cluster.perform(0, transaction({appends("x", 1), appends("y", 1)})).type ==
          OutcomeType::ok);
  cluster.begin(1, transaction({appends("x", 2), appends("y", 2)}));
  const auto has_begun = [&] {
    const Store* store = cluster.node(1).program<Store>();
    return store != nullptr && !store->active().empty();
  };
  REQUIRE(cluster.run_until(has_begun));
  cluster.world.crash(cluster.id(1), sim::UnsyncedWrites::lose);
  cluster.world.run_for(2s);  // the client times out
  cluster.start();
  CHECK(cluster.perform(0, transaction({reads("x"), reads("y")})).parts ==
        std::vector<Value>{{1}, {1}});
  CHECK(cluster.error_message() == "");
}

TEST_CASE("the store is one node") {
  CHECK(kSpec.validate_settings({}, 1) == "");
  CHECK(kSpec.validate_settings({}, 3) == "the store needs exactly one node, but there are 3");
}

Setup setup_for(std::uint64_t seed) {
  Setup setup;
  setup.seed = seed;
  setup.nodes = 1;
  setup.settings["isolation"] = kIsolations[seed % kIsolations.size()].name;
  if (seed % 2 == 0) setup.network = bad_network();
  if (seed % 7 == 0) setup.disk.sync_latency = sim::Distribution::uniform(1ms, 30ms);
  return setup;
}

TEST_CASE("every concurrency control method keeps its properties under random faults") {
  std::size_t ok = 0;
  std::uint64_t waited = 0;
  std::uint64_t found = 0;
  sim::RandomFaults faults = many_faults();
  std::erase(faults.kinds, "partition");  // a single node cannot be partitioned
  faults.minority_down = false;
  for (std::uint64_t seed = 1; seed <= 200 * test_scale(); ++seed) {
    CAPTURE(seed);
    Cluster cluster(kSpec, setup_for(seed));
    cluster.run_with_faults(faults, random_transaction, 5s, 3s);
    REQUIRE(cluster.error_message() == "");
    ok += cluster.ok;
    waited += cluster.checks("waited-for-a-lock");
    found += cluster.checks("pivot-was-found");
  }
  CHECK(ok > 5'000);
  CHECK(waited > 0);
  CHECK(found > 0);
}

}  // namespace
}  // namespace ordeal::tests::isolation
