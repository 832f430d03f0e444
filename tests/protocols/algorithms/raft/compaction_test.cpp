// Tests log compaction and the transfer of snapshots to servers that need discarded entries.
#include <doctest/doctest.h>

#include "tests/protocols/algorithms/raft/cluster.hpp"

namespace ordeal::tests::raft {
namespace {

using protocols::OutcomeType;

TEST_CASE("the snapshot interval bounds the log length, in memory and on disk") {
  Cluster cluster({.servers = 3, .settings = {{"snapshot_every", "100"}}});
  cluster.start();
  for (std::int64_t i = 1; i <= 3000; ++i) {
    REQUIRE(cluster.perform(0, write("x", i)).type == OutcomeType::ok);
  }
  cluster.world.run_for(200ms);
  for (std::size_t i = 1; i <= 3; ++i) {
    const protocols::raft::Log& log = cluster.raft(i)->log();
    CHECK(log.last_index() >= 3000);
    CHECK(log.last_index() - log.before_first() < 220);
    CHECK(cluster.node(i).disk().size("log") + cluster.node(i).disk().size("log.2") < 220 * 72);
    CHECK(cluster.value(i, "x") == 3000);
  }
  CHECK(cluster.checks("snapshot-installed") == 0);  // no server fell far behind
  CHECK(cluster.error_message() == "");
}

TEST_CASE("a lagging follower receives the snapshot in chunks, then the later entries") {
  for (const std::string snapshot_chunk_max : {"7", "1000"}) {
    CAPTURE(snapshot_chunk_max);
    Cluster cluster(
        {.servers = 3,
         .settings = {{"snapshot_every", "10"}, {"snapshot_chunk_max", snapshot_chunk_max}}});
    cluster.start();
    REQUIRE(cluster.run_until_leader());
    const std::size_t away = cluster.leader() % 3 + 1;
    cluster.world.crash(cluster.id(away));
    for (std::int64_t i = 1; i <= 45; ++i) {
      REQUIRE(cluster.perform(0, write(i % 2 == 0 ? "x" : "y", i)).type == OutcomeType::ok);
    }
    cluster.world.start(cluster.id(away));
    cluster.world.run_for(500ms);
    CHECK(cluster.raft(away)->log().before_first() >= 30);
    CHECK(cluster.value(away, "x") == 44);
    CHECK(cluster.value(away, "y") == 45);
    CHECK(cluster.checks("snapshot-installed") == 1);
    // The snapshot survives a crash, without any help from other servers.
    cluster.world.crash(cluster.id(away), sim::UnsyncedWrites::lose);
    cluster.isolate(away);
    cluster.world.start(cluster.id(away));
    cluster.world.run_for(1ms);
    CHECK(cluster.value(away, "x").value_or(0) >= 30);
    CHECK(cluster.error_message() == "");
  }
}

}  // namespace
}  // namespace ordeal::tests::raft
