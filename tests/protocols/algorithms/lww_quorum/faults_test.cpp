// Tests that the store survives random faults, and that each variant with one rule removed does
// not.
#include <doctest/doctest.h>

#include "protocols/algorithms/lww_quorum/spec.hpp"
#include "tests/protocols/quorums/cluster.hpp"
#include "tests/scale.hpp"

namespace ordeal::tests::lww_quorum {
namespace {

using namespace quorums;

const protocols::ProtocolSpec kStore = protocols::lww_quorum::spec();

protocols::Operation read_write_or_add(sim::Node& machine, std::int64_t fresh) {
  const std::uint64_t which = machine.draw_below("key", 3);
  const std::uint64_t function = machine.draw_below("function", 3);
  if (which == 2) return function == 0 ? read("cart") : add("cart", fresh);
  const std::string key(1, static_cast<char>('x' + which));
  return function == 0 ? read(key) : write(key, fresh);
}

// Returns a store configuration chosen by the seed. Wall-clock ordering guarantees too little to be
// tested here; see the scenarios.
Setup setup_for(std::uint64_t seed) {
  const char* const orders[] = {"siblings", "lamport", "clients", "siblings"};
  const char* const repairs[] = {"after", "before", "none"};
  const char* const quorums[][2] = {{"2", "2"}, {"1", "1"}, {"3", "1"}, {"1", "3"}, {"2", "1"}};
  Setup setup;
  setup.seed = seed;
  setup.nodes = seed % 3 == 0 ? 3 : 5;
  setup.settings["order"] = orders[seed % 4];
  setup.settings["read_repair"] = repairs[seed / 2 % 3];
  setup.settings["r"] = quorums[seed / 3 % 5][0];
  setup.settings["w"] = quorums[seed / 3 % 5][1];
  if (seed % 2 == 0) setup.network = bad_network();
  if (seed % 5 == 0) setup.disk.sync_latency = sim::Distribution::uniform(1ms, 30ms);
  return setup;
}

TEST_CASE("the store keeps its properties under random faults") {
  std::size_t ok = 0;
  std::uint64_t met = 0;
  for (std::uint64_t seed = 1; seed <= 200 * test_scale(); ++seed) {
    CAPTURE(seed);
    Cluster cluster(kStore, setup_for(seed));
    cluster.run_with_faults(many_faults(), read_write_or_add, 4s, 7s);
    REQUIRE(cluster.error_message() == "");
    CHECK(cluster.checks("replicas-converge") > 0);
    ok += cluster.ok;
    met += cluster.checks("siblings-observed");
  }
  CHECK(ok > 10'000);
  CHECK(met > 100);
}

// Keys are deleted continually, and tombstones are garbage-collected as early as possible: the
// grace period only slightly exceeds the longest message delay or pause.
TEST_CASE("deleted keys stay deleted under any faults") {
  std::uint64_t forgotten = 0;
  for (std::uint64_t seed = 1; seed <= 100 * test_scale(); ++seed) {
    CAPTURE(seed);
    Setup setup = setup_for(seed);
    setup.settings["grace"] = "4s";
    Cluster cluster(kStore, setup);
    sim::Node& admin = cluster.client_machine(50);
    admin.spawn("operator", [&cluster, &admin] {
      while (cluster.world.now() < sim::Time{4s}) {
        admin.sleep(admin.draw("pause", sim::Distribution::uniform(50ms, 500ms)));
        const char* const keys[] = {"x", "y", "cart"};
        kStore.admin.run_command(cluster.inside(), admin,
                                 {"delete", {{"key", keys[admin.draw_below("key", 3)]}}});
      }
    });
    cluster.run_with_faults(many_faults(), read_write_or_add, 4s, 14s);
    REQUIRE(cluster.error_message() == "");
    forgotten += cluster.checks("tombstones-purged");
  }
  CHECK(forgotten > 20);
}

TEST_CASE("two runs with the same seed are identical") {
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    CAPTURE(seed);
    std::uint64_t digests[2];
    for (std::uint64_t& digest : digests) {
      Cluster cluster(kStore, setup_for(seed));
      cluster.run_with_faults(many_faults(), read_write_or_add, 2s, 1s);
      digest = cluster.world.trace().digest();
    }
    CHECK(digests[0] == digests[1]);
  }
}

void expect_caught(const std::string& variant, const std::string& property, std::uint64_t within,
                   const protocols::Settings& settings, const sim::RandomFaults& faults) {
  CAPTURE(variant);
  for (std::uint64_t seed = 1; seed <= within; ++seed) {
    Setup setup;
    setup.seed = seed;
    setup.nodes = 3;
    setup.variant = variant;
    // A slow sync leaves time for a crash.
    setup.disk.sync_latency = sim::Distribution::uniform(2ms, 20ms);
    setup.settings = settings;
    Cluster cluster(kStore, setup);
    cluster.run_with_faults(faults, read_write_or_add, 4s, 7s);
    if (cluster.broken(property) > 0) return;
  }
  FAIL("no seed up to ", within, " breaks ", property);
}

sim::RandomFaults only(const std::vector<std::string>& kinds) {
  sim::RandomFaults faults = many_faults();
  faults.kinds = kinds;
  faults.every_min = 20ms;
  faults.every_max = 200ms;
  faults.lasts_min = 20ms;
  faults.lasts_max = 200ms;
  return faults;
}

TEST_CASE("each broken variant of the store is caught") {
  const protocols::Settings siblings{{"order", "siblings"}};
  protocols::Settings alone = siblings;
  alone.insert({{"handoff", "0s"}, {"read_repair", "none"}});
  expect_caught("per_server_vectors", "siblings-are-not-lost", 3, siblings, many_faults());
  expect_caught("repair_overwrites", "siblings-are-not-lost", 3, siblings, many_faults());
  expect_caught("acknowledge_without_quorum", "write-quorum-reached", 3, siblings, many_faults());
  expect_caught("acknowledge_without_quorum", "quorums-intersect", 20, siblings, many_faults());
  expect_caught("store_without_sync", "replica-acks-are-durable", 20, siblings, only({"crash"}));
  expect_caught("dot_without_sync", "dots-are-unique", 100, siblings, only({"crash"}));
  expect_caught("hints_never_delivered", "hints-are-handed-off", 5, siblings, many_faults());
  expect_caught("first_child_only", "replicas-converge", 5, alone, many_faults());
  expect_caught("timestamp_ignores_read", "causal-order-respected", 20, {{"order", "lamport"}},
                only({"partition", "isolate", "one_way"}));
}

}  // namespace
}  // namespace ordeal::tests::lww_quorum
