// Tests primary-backup replication: its guarantees under faults, and the need for each rule.
#include <doctest/doctest.h>

#include "protocols/algorithms/primary_backup/spec.hpp"
#include "tests/protocols/quorums/cluster.hpp"
#include "tests/scale.hpp"

namespace ordeal::tests::primary_backup {
namespace {

using namespace quorums;
using protocols::Function;
using protocols::OutcomeType;

const protocols::ProtocolSpec kSpec = protocols::primary_backup::spec();

TEST_CASE("one client's write is visible to another client's read and cas") {
  for (const std::string shape : {"star", "chain"}) {
    CAPTURE(shape);
    Cluster cluster(kSpec, {.nodes = 3, .settings = {{"shape", shape}}});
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
}

// Returns the number of updates that each node sends for ten writes, after all replicas have caught
// up.
std::map<std::string, int> updates_sent(const std::string& shape) {
  Cluster cluster(kSpec, {.nodes = 5, .settings = {{"shape", shape}}});
  std::map<std::string, int> sent;
  cluster.start();
  REQUIRE(cluster.perform(0, write("x", 0)).type == OutcomeType::ok);
  cluster.world.run_for(1s);
  cluster.world.network().watch_messages(
      [&](sim::MessagePhase phase, std::string_view type, sim::NodeId from, sim::NodeId) {
        if (phase != sim::MessagePhase::sent || type != "Update") return;
        ++sent[cluster.world.node(from).name()];
      });
  for (std::int64_t i = 1; i <= 10; ++i) {
    REQUIRE(cluster.perform(0, write("x", i)).type == OutcomeType::ok);
  }
  return sent;
}

TEST_CASE("a primary sends to all backups; a chain node sends only to its successor") {
  CHECK(updates_sent("star") == std::map<std::string, int>{{"n1", 40}});
  CHECK(updates_sent("chain") ==
        std::map<std::string, int>{{"n1", 10}, {"n2", 10}, {"n3", 10}, {"n4", 10}});
}

TEST_CASE("settings that cannot work together are refused") {
  CHECK(kSpec.validate_settings({}, 3) == "");
  CHECK(kSpec.validate_settings({{"shape", "chain"}, {"reads", "tail"}}, 3) == "");
  CHECK(kSpec.validate_settings({{"reads", "tail"}}, 3) == "reads: tail needs shape: chain");
  CHECK(kSpec.validate_settings({{"shape", "chain"}, {"acknowledged_by", "one"}}, 3) ==
        "acknowledged_by needs shape: star; a chain replies when its tail has the command");
  CHECK(kSpec.validate_settings({{"failure_timeout", "200ms"}}, 3) ==
        "failure_timeout must be longer than two round_timeouts, or one lost message causes a "
        "failover");
}

Setup setup_for(std::uint64_t seed) {
  Setup setup;
  setup.seed = seed;
  setup.nodes = 3 + seed % 3;
  if (seed % 2 == 0) setup.network = bad_network();
  if (seed % 3 == 0) setup.settings["shape"] = "chain";
  if (seed % 7 == 0) setup.disk.sync_latency = sim::Distribution::uniform(1ms, 10ms);
  return setup;
}

TEST_CASE("primary-backup and chain replication keep their properties under random faults") {
  std::size_t ok = 0;
  std::uint64_t replaced = 0;
  std::uint64_t rejoined = 0;
  for (std::uint64_t seed = 1; seed <= 100 * test_scale(); ++seed) {
    CAPTURE(seed);
    Cluster cluster(kSpec, setup_for(seed));
    cluster.run_with_faults(many_faults(), read_write_or_cas, 5s, 3s);
    REQUIRE(cluster.error_message() == "");
    ok += cluster.ok;
    replaced += cluster.checks("leader-replaced");
    rejoined += cluster.checks("server-rejoined");
  }
  CHECK(ok > 2'500);
  CHECK(replaced > 0);
  CHECK(rejoined > 0);
}

}  // namespace
}  // namespace ordeal::tests::primary_backup
