// Tests Raft's recovery from damaged files.
#include <doctest/doctest.h>

#include "tests/protocols/algorithms/raft/cluster.hpp"

namespace ordeal::tests::raft {
namespace {

// A cluster of three in which n1 and n2 have stored writes while n3 was down. All are stopped.
struct LaggingCluster : Cluster {
  static constexpr std::int64_t kWrites = 20;

  explicit LaggingCluster(const Setup& setup) : Cluster(setup) {
    start();
    world.crash(id(3));
    for (std::int64_t i = 1; i <= kWrites; ++i) REQUIRE(is_ok(write("k" + std::to_string(i), i)));
    world.run_for(100ms);
    stop_all();
  }
  bool is_ok(const protocols::Operation& operation) {
    return perform(0, operation).type == protocols::OutcomeType::ok;
  }
  void stop_all() {
    for (std::size_t server = 1; server <= 3; ++server) world.crash(id(server));
  }
  // Flips a bit at `percent` of the file's size.
  void flip(std::size_t server, const std::string& file, std::uint64_t percent) {
    sim::Disk& disk = node(server).disk();
    disk.flip(file, (8 * disk.durable_size(file) - 1) * percent / 100);
  }
  void check_repaired() {
    world.run_for(3s);
    CHECK(error_message() == "");
    for (std::size_t server = 1; server <= 3; ++server) {
      REQUIRE(raft(server) != nullptr);
      CHECK_FALSE(raft(server)->lost_end());
      for (std::int64_t i = 1; i <= kWrites; ++i)
        CHECK(value(server, "k" + std::to_string(i)) == i);
      for (const std::string& file : node(server).disk().list())
        CHECK(file.find("damaged") == file.npos);
    }
  }
};

const protocols::Settings kSnapshots = {{"snapshot_every", "6"}, {"snapshot_chunk_max", "50"}};

TEST_CASE("a damaged server elects no lagging one, however often it restarts") {
  for (const auto& [file, percent] : {std::pair{"log", 10U}, {"log", 100U}, {"snapshot", 50U}}) {
    for (const char* pre_vote : {"off", "on"}) {
      protocols::Settings settings =
          file == std::string("log") ? protocols::Settings{} : kSnapshots;
      settings["pre_vote"] = pre_vote;
      LaggingCluster cluster({.settings = settings});
      cluster.flip(1, file, percent);
      for (const sim::Duration span : {500us, 1500us, 2500us, 2'000'000us, 2'000'000us}) {
        for (const std::size_t server : {1U, 3U}) cluster.world.start(cluster.id(server));
        CHECK_FALSE(cluster.run_until_leader(span));
        cluster.stop_all();
      }
      cluster.start();
      cluster.check_repaired();
    }
  }
}

TEST_CASE("damaged servers repair each other without a leader") {
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    LaggingCluster cluster({.seed = seed, .settings = {{"batch_max", "2"}}});
    for (const std::uint64_t percent : {20U, 60U}) cluster.flip(1, "log", percent);
    for (const std::uint64_t percent : {40U, 80U}) cluster.flip(2, "log", percent);
    cluster.start();
    cluster.check_repaired();
  }
}

TEST_CASE("a damaged snapshot is fetched from a server that is not a leader") {
  LaggingCluster cluster({.settings = kSnapshots});
  cluster.flip(1, "snapshot", 50);
  for (const char* file : {"log", "log.2"}) cluster.flip(2, file, 0);
  cluster.start();
  cluster.check_repaired();
}

TEST_CASE("a crash between the renames of damaged files loses no entry") {
  LaggingCluster cluster({.settings = kSnapshots});
  cluster.flip(1, "snapshot", 50);
  cluster.world.start(cluster.id(1));
  cluster.world.run_for(50ms);
  cluster.stop_all();
  // Restores the state after the first rename.
  sim::Disk& disk = cluster.node(1).disk();
  const std::vector<std::string> salvaged = disk.list("log");
  REQUIRE_FALSE(salvaged.empty());
  for (const std::string& file : salvaged) disk.rename(file, file.substr(0, file.find(".damaged")));
  disk.truncate("setting_aside", 0);
  cluster.world.start(cluster.id(1));
  cluster.world.run_for(50ms);
  CHECK(disk.list("log") == salvaged);
  cluster.start();
  cluster.check_repaired();
}

TEST_CASE("a cluster that has lost every copy of an entry elects no leader") {
  LaggingCluster cluster({});
  for (const std::size_t server : {1U, 2U}) cluster.flip(server, "log", 0);
  cluster.start();
  CHECK_FALSE(cluster.run_until_leader());
  CHECK(cluster.error_message() == "");
}

TEST_CASE("a leader ends the repair of a log whose end is unknown, in the same term") {
  LaggingCluster cluster({});
  cluster.start();
  REQUIRE(cluster.is_ok(write("x", 1)));
  cluster.world.run_for(200ms);
  const std::size_t leader = cluster.leader();
  const protocols::raft::Term term = cluster.raft(leader)->current_term();
  const std::size_t victim = leader % 3 + 1;
  cluster.world.crash(cluster.id(victim));
  cluster.flip(victim, "log", 100);
  cluster.start();
  cluster.check_repaired();
  CHECK(cluster.raft(victim)->current_term() == term);
}

TEST_CASE("one copy of the vote restores the other, and a server without either stops") {
  LaggingCluster cluster({});
  for (const std::uint64_t percent : {10U, 90U}) {
    cluster.flip(1, "vote", percent);
    cluster.world.start(cluster.id(1));
    cluster.world.run_for(20ms);
    REQUIRE(cluster.raft(1) != nullptr);
    CHECK(cluster.raft(1)->current_term() >= cluster.raft(1)->log().last().term);
    cluster.stop_all();
  }
  for (const std::uint64_t percent : {10U, 90U}) cluster.flip(1, "vote", percent);
  cluster.start();
  CHECK(cluster.is_ok(read("k1")));
  CHECK(cluster.raft(1) == nullptr);
}

TEST_CASE("a server without peers stops at damage") {
  Cluster cluster({.servers = 1});
  cluster.start();
  cluster.perform(0, write("x", 1));
  cluster.world.crash(cluster.id(1));
  cluster.node(1).disk().flip("log", 100);
  const std::string bytes = cluster.node(1).disk().read("log");
  cluster.start();
  CHECK_FALSE(cluster.run_until_leader());
  CHECK(cluster.node(1).disk().read("log") == bytes);
}

}  // namespace
}  // namespace ordeal::tests::raft
