// Tests the Raft properties themselves. Each must detect the trace event that violates it and
// report it exactly once.
#include "protocols/algorithms/raft/properties.hpp"

#include <doctest/doctest.h>

#include <algorithm>

#include "tests/protocols/algorithms/raft/cluster.hpp"

namespace ordeal::tests::raft {
namespace {

using namespace protocols::raft;

// A healthy cluster whose servers then emit fabricated trace events.
struct CheckedCluster {
  CheckedCluster() : cluster({.servers = 3}) {
    cluster.start();
    cluster.world.run_for(1ms);
    REQUIRE(cluster.run_until_leader());
    REQUIRE(cluster.perform(0, write("x", 1)).type == protocols::OutcomeType::ok);
    cluster.world.run_for(200ms);
    REQUIRE(cluster.error_message() == "");
    leader = cluster.leader();
    follower = leader % 3 + 1;
    term = cluster.raft(leader)->current_term();
  }
  Cluster cluster;
  std::size_t leader = 0;
  std::size_t follower = 0;
  Term term = 0;
};

TEST_CASE("one vote per term") {
  CheckedCluster fixture;
  sim::Node& node = fixture.cluster.node(1);
  node.emit(Voted{9, sim::NodeId{1}});
  node.emit(Voted{9, sim::NodeId{1}});  // a duplicate
  node.emit(Voted{8, sim::NodeId{2}});  // a late event
  CHECK(fixture.cluster.error_message() == "");
  node.emit(Voted{9, sim::NodeId{2}});
  CHECK(fixture.cluster.error_message() ==
        "one-vote-per-term: n1 voted for n2 and for n3 in term 9");
}

TEST_CASE("election safety") {
  CheckedCluster fixture;
  const std::string term = std::to_string(fixture.term);
  fixture.cluster.node(fixture.follower).emit(BecameLeader{fixture.term, 2});
  CHECK(fixture.cluster.error_message() == "election-safety: n" + std::to_string(fixture.leader) +
                                               " and n" + std::to_string(fixture.follower) +
                                               " both lead term " + term);
}

TEST_CASE("a leader needs the votes of a majority") {
  CheckedCluster fixture;
  sim::Node& node = fixture.cluster.node(fixture.follower);
  node.emit(BecameLeader{9, 2});
  CHECK(fixture.cluster.error_message() ==
        "election-safety: " + node.name() + " leads term 9 with 1 of 3 votes");
}

TEST_CASE("the answer to a membership change must fit a committed configuration") {
  const sim::NodeId member{0};
  for (const auto& [event, is_justified] : {std::pair{ChangeAnswered{{member, {}}, true}, true},
                                            {ChangeAnswered{{member, {}}, false}, false},
                                            {ChangeAnswered{{{}, member}, true}, false},
                                            {ChangeAnswered{{{}, member}, false}, false}}) {
    CheckedCluster fixture;
    fixture.cluster.node(1).emit(event);
    CHECK(fixture.cluster.violated().empty() == is_justified);
  }
}

TEST_CASE("a server must not forget committed entries, even if a majority has them") {
  CheckedCluster fixture;
  Cluster& cluster = fixture.cluster;
  cluster.world.crash(cluster.id(fixture.follower));
  cluster.node(fixture.follower).disk().truncate("log", 0);
  cluster.start();
  cluster.world.run_for(10ms);
  CHECK(cluster.violated() == std::vector<std::string>{"committed-is-on-majority"});
}

TEST_CASE("leader append-only") {
  CheckedCluster removed;
  removed.cluster.node(removed.follower).emit(Truncated{2});
  CHECK(removed.cluster.error_message() == "");
  removed.cluster.node(removed.leader).emit(Truncated{2});
  CHECK(removed.cluster.violated() == std::vector<std::string>{"leader-append-only"});
  CheckedCluster overwritten;
  overwritten.cluster.node(overwritten.leader).emit(Appended{2, 2});
  CHECK(overwritten.cluster.violated() == std::vector<std::string>{"leader-append-only"});
}

TEST_CASE("log matching") {
  Cluster cluster({.servers = 3});
  preload(cluster, 1, {1, 1, 2}, 2);
  preload(cluster, 2, {1, 1, 2}, 2, 7);  // same terms, different entries
  preload(cluster, 3, {1, 3}, 2);
  cluster.start();
  cluster.world.run_for(1ms);
  cluster.node(1).emit(Appended{1, 3});
  cluster.node(1).emit(Appended{2, 3});  // the same entries again
  cluster.node(3).emit(Appended{2, 2});  // a different term at index 2
  CHECK(cluster.error_message() == "");
  cluster.node(2).emit(Appended{3, 3});
  CHECK(cluster.error_message() ==
        "log-matching: n2 has an entry of term 2 at index 3, as another log has, but they differ "
        "there or before");
}

TEST_CASE("leader completeness for entries committed in earlier terms") {
  CheckedCluster fixture;
  Cluster& cluster = fixture.cluster;
  const Term term = fixture.term;
  // Simulate a server that has none of the committed entries.
  cluster.world.crash(cluster.id(fixture.follower));
  for (const char* file : {"log", "vote"}) {
    cluster.node(fixture.follower).disk().truncate(file, 0);
  }
  const std::uint32_t cut = cluster.isolate(fixture.follower);
  cluster.world.start(cluster.id(fixture.follower));
  cluster.world.run_for(1ms);
  sim::Node& blank = cluster.node(fixture.follower);
  for (const Term each : {term - 1, term + 1})
    cluster.node(fixture.leader).emit(Voted{each, blank.id()});
  blank.emit(BecameLeader{term - 1, 0});
  CHECK(cluster.error_message() == "");
  blank.emit(BecameLeader{term + 1, 0});
  CHECK(cluster.error_message() ==
        "leader-completeness: " + blank.name() + " leads term " + std::to_string(term + 1) +
            " without the entry of term " + std::to_string(term) + " at index 1, which " +
            cluster.node(fixture.leader).name() + " committed in term " + std::to_string(term));
  cluster.heal(cut);
}

TEST_CASE("leader completeness, when the commitment comes after the election") {
  // Votes are granted without comparing logs. n2's acknowledgement of n1's entry is delayed by two
  // seconds. Meanwhile n2 elects n3, which lacks the entry.
  Setup setup{
      .servers = 3, .variant = "vote_without_log_check", .settings = {{"rpc_timeout", "5s"}}};
  setup.overrides = {{"n1/random/election_timeout/1", "10ms"}};
  setup.network.in_flight = sim::InFlightAtCut::arrives;
  Cluster cluster(setup);
  cluster.start();
  REQUIRE(cluster.run_until([&] { return cluster.leader() == 1; }));
  cluster.world.run_for(100ms);
  cluster.cut(sim::LinkSet::between({{cluster.id(1)}, {cluster.id(3)}}));
  sim::LinkRule slow;
  slow.name = "slow";
  slow.links = sim::LinkSet::one_way({cluster.id(2)}, {cluster.id(1)});
  slow.extra_delay = sim::Distribution::constant(2s);
  cluster.start_process(0, sim::Time{1s});
  REQUIRE(cluster.run_until([&] { return cluster.raft(2)->log().last_index() == 2; }));
  cluster.world.network().add_rule(slow);  // n2 is still syncing
  cluster.world.run_for(5ms);
  cluster.cut(slow.links);
  REQUIRE(cluster.run_until([&] { return cluster.leader() == 3; }, 1s));
  cluster.cut(sim::LinkSet::touching({cluster.id(3)}));
  CHECK(cluster.raft(1)->role() == Role::leader);
  CHECK(cluster.error_message() == "");
  cluster.world.run_for(2s);
  CHECK(cluster.error_message().find("leader-completeness: n3 leads term 2 without") == 0);
}

TEST_CASE("state machine safety") {
  Cluster cluster({.servers = 3});
  preload(cluster, 1, {1, 1, 2}, 2);
  preload(cluster, 2, {1, 1, 2}, 2, 7);
  cluster.start();
  cluster.world.run_for(1ms);
  cluster.node(2).emit(Voted{2, cluster.id(1)});
  cluster.node(1).emit(BecameLeader{2, 3});
  SUBCASE("entries that are not applied") {
    cluster.node(1).emit(Committed{3, 2});
    CHECK(cluster.error_message() ==
          "state-machine-safety: n1 applied the entries up to index 3 and is not in the state "
          "that they produce");
  }
  SUBCASE("entries that are not the committed ones") {
    CheckedCluster fixture;
    const std::size_t blank = fixture.follower;
    fixture.cluster.world.crash(fixture.cluster.id(blank));
    fixture.cluster.node(blank).disk().truncate("log", 0);
    const std::uint32_t cut = fixture.cluster.isolate(blank);
    preload(fixture.cluster, blank, {1, 1}, 9, 7);
    fixture.cluster.world.start(fixture.cluster.id(blank));
    fixture.cluster.world.run_for(1ms);
    fixture.cluster.node(blank).emit(Committed{2, fixture.term});
    CHECK(fixture.cluster.error_message().find("that are not the committed ones") !=
          std::string::npos);
    fixture.cluster.heal(cut);
  }
}

TEST_CASE("committed entries are on a majority") {
  Cluster cluster({.servers = 3});
  preload(cluster, 1, {1, 1, 2}, 2);
  preload(cluster, 2, {1, 1}, 2);
  preload(cluster, 3, {1}, 2);
  cluster.start();
  cluster.world.run_for(1ms);
  const auto is_broken = [&] {
    const std::vector<std::string> violated = cluster.violated();
    return std::count(violated.begin(), violated.end(), "committed-is-on-majority") == 1;
  };
  cluster.node(2).emit(Voted{2, cluster.id(1)});
  cluster.node(1).emit(BecameLeader{2, 3});
  cluster.node(1).emit(Committed{2, 2});
  CHECK_FALSE(is_broken());
  SUBCASE("one replica is not enough") {
    cluster.node(1).emit(Committed{3, 2});
    CHECK(is_broken());
  }
  SUBCASE("the log of a crashed server is unknown") {
    cluster.world.crash(cluster.id(2));
    cluster.node(1).emit(Committed{3, 2});
    CHECK_FALSE(is_broken());
  }
}

TEST_CASE("every server catches up") {
  CheckedCluster fixture;
  Cluster& cluster = fixture.cluster;
  const std::uint32_t cut = cluster.isolate(fixture.follower);
  REQUIRE(cluster.perform(0, write("x", 2)).type == protocols::OutcomeType::ok);
  cluster.properties().before_healing();
  SUBCASE("the fault is healed") {
    cluster.heal(cut);
    cluster.world.run_for(2s);
    cluster.properties().check_liveness();
    CHECK(cluster.error_message() == "");
    CHECK(cluster.checks("replicas-catch-up") == 3);
  }
  SUBCASE("the fault is not healed") {
    cluster.world.run_for(2s);
    cluster.properties().check_liveness();
    CHECK(cluster.error_message() ==
          "replicas-catch-up: n" + std::to_string(fixture.follower) +
              " has applied entries up to index 2, and those up to index 3 were committed before "
              "the faults were healed");
  }
  SUBCASE("pending until there was time to recover") {
    cluster.world.run_for(1s);
    CHECK(cluster.properties().unsatisfied_liveness() ==
          std::vector<std::string>{"replicas-catch-up"});
    CHECK(cluster.checks("replicas-catch-up") == 0);
    cluster.properties().check_liveness();
    CHECK(cluster.error_message() == "");
  }
}
TEST_CASE("coverage properties count only the events that occurred") {
  CheckedCluster fixture;
  CHECK(fixture.cluster.checks("leader-elected") == 1);
  CHECK(fixture.cluster.checks("entry-committed") > 0);
  CHECK(fixture.cluster.checks("leadership-changed") == 0);
  CHECK(fixture.cluster.checks("suffix-truncated") == 0);
  CHECK(fixture.cluster.checks("retry-deduplicated") == 0);
}

}  // namespace
}  // namespace ordeal::tests::raft
