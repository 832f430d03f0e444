// Tests each extension from the Raft dissertation separately: leader stability, follower reads,
// lease reads, leadership transfer and membership changes.
#include <doctest/doctest.h>

#include "tests/protocols/algorithms/raft/cluster.hpp"

namespace ordeal::tests::raft {
namespace {

using protocols::OutcomeType;
using protocols::raft::Role;

// Returns a setup in which n1 wins the first election.
Setup led_by_n1(protocols::Settings settings) {
  Setup setup{.servers = 3, .settings = std::move(settings), .client = {1s, true}};
  setup.overrides = {{"n1/random/election_timeout/1", "160ms"},
                     {"n2/random/election_timeout/1", "280ms"},
                     {"n3/random/election_timeout/1", "290ms"}};
  return setup;
}

TEST_CASE("with pre-vote, a rejoining server does not depose the leader") {
  for (const std::string pre_vote : {"off", "on"}) {
    CAPTURE(pre_vote);
    Cluster cluster(led_by_n1({{"pre_vote", pre_vote}}));
    cluster.start();
    REQUIRE(cluster.run_until([&] { return cluster.leader() == 1; }));
    const std::uint32_t cut = cluster.isolate(3);
    cluster.world.run_for(3s);
    cluster.heal(cut);
    cluster.world.run_for(1s);
    CHECK((cluster.raft(1)->current_term() == 1) == (pre_vote == "on"));
    CHECK(cluster.error_message() == "");
  }
}

TEST_CASE("with check quorum, a leader that is cut off steps down by itself") {
  Cluster cluster(led_by_n1({{"check_quorum", "on"}}));
  cluster.start();
  REQUIRE(cluster.run_until([&] { return cluster.leader() == 1; }));
  cluster.world.run_for(5s);
  CHECK(cluster.leader() == 1);  // stays leader while connected
  cluster.isolate(1);
  CHECK(cluster.run_until([&] { return cluster.raft(1)->role() != Role::leader; }, 400ms));
}

TEST_CASE("a follower reads what was written before, and not while it is cut off") {
  Cluster cluster(led_by_n1({{"follower_reads", "on"}}));
  cluster.start();
  REQUIRE(cluster.run_until([&] { return cluster.leader() == 1; }));
  for (std::int64_t i = 1; i <= 20; ++i) {
    REQUIRE(cluster.perform(0, through("n1", write("x", i))).type == OutcomeType::ok);
    const protocols::Outcome read_there = cluster.perform(1, through("n3", read("x")));
    CHECK(read_there.value == i);
    CHECK(read_there.served_by == "n3, follower in term 1");
  }
  cluster.cut(sim::LinkSet::between({{cluster.id(1), cluster.id(2)}, {cluster.id(3)}}));
  CHECK(cluster.perform(1, through("n3", read("x"))).type == OutcomeType::fail);
}

TEST_CASE("a leader serves reads locally until its lease expires") {
  for (const std::string leases : {"off", "on"}) {
    CAPTURE(leases);
    Cluster cluster(led_by_n1({{"leases", leases}}));
    cluster.start();
    REQUIRE(cluster.run_until([&] { return cluster.leader() == 1; }));
    REQUIRE(cluster.perform(0, through("n1", write("x", 1))).type == OutcomeType::ok);
    cluster.cut(sim::LinkSet::between({{cluster.id(1)}, {cluster.id(2), cluster.id(3)}}));
    const OutcomeType expected = leases == "on" ? OutcomeType::ok : OutcomeType::fail;
    CHECK(cluster.perform(0, through("n1", read("x"))).type == expected);
    cluster.world.run_for(150ms);
    CHECK(cluster.perform(0, through("n1", read("x"))).type == OutcomeType::fail);
  }
}

TEST_CASE("leadership transfers immediately to the specified server") {
  Cluster cluster(led_by_n1({{"pre_vote", "on"}, {"leases", "on"}}));
  cluster.start();
  REQUIRE(cluster.run_until([&] { return cluster.leader() == 1; }));
  for (const std::size_t next : {3U, 2U, 1U}) {
    cluster.world.run_for(500ms);
    cluster.operate({"transfer", {{"to", "n" + std::to_string(next)}}});
    CHECK(cluster.run_until([&] { return cluster.leader() == next; }, 60ms));
  }
  CHECK(cluster.error_message() == "");
}

TEST_CASE("a learner replicates the log but does not vote until promoted") {
  Cluster cluster(led_by_n1({{"members", "2"}}));
  cluster.start();
  REQUIRE(cluster.run_until([&] { return cluster.leader() == 1; }));
  REQUIRE(cluster.perform(0, write("x", 1)).type == OutcomeType::ok);
  cluster.world.run_for(100ms);
  CHECK(cluster.value(3, "x") == 1);
  const std::uint32_t cut = cluster.isolate(2);
  CHECK(cluster.perform(0, write("x", 2)).type ==
        OutcomeType::info);  // n1 and n3 are not a majority
  cluster.heal(cut);
  REQUIRE(cluster.run_until_leader());
  cluster.operate({"add", {{"server", "n3"}}});
  cluster.world.run_for(2s);
  CHECK(cluster.raft(2)->membership().members().size() == 3);
  cluster.isolate(2);
  CHECK(cluster.perform(0, write("x", 3)).type == OutcomeType::ok);
  CHECK(cluster.error_message() == "");
}

TEST_CASE("a leader that is removed leads until that is committed, and never again") {
  Cluster cluster(led_by_n1({{"snapshot_every", "3"}}));
  cluster.start();
  REQUIRE(cluster.run_until([&] { return cluster.leader() == 1; }));
  cluster.operate({"remove", {{"server", "n1"}}});
  CHECK(cluster.run_until([&] { return cluster.leader() > 1; }, 2s));
  for (std::int64_t i = 1; i <= 9; ++i)
    REQUIRE(cluster.perform(0, write("x", i)).type == OutcomeType::ok);
  cluster.world.run_for(100ms);
  for (std::size_t i = 1; i <= 3; ++i) {  // no log contains the change any more
    cluster.world.crash(cluster.id(i));
    cluster.world.start(cluster.id(i));
  }
  cluster.world.run_for(5s);
  CHECK(cluster.leader() > 1);
  CHECK(cluster.raft(1)->membership().members().size() == 2);
  CHECK(cluster.value(1, "x") == 9);
  CHECK(cluster.error_message() == "");
}

TEST_CASE("a member is replaced in one change, or in two, and the leader may be that member") {
  for (const std::string replacement : {"joint", "one_by_one"}) {
    CAPTURE(replacement);
    Cluster cluster(led_by_n1({{"members", "2"}, {"replacement", replacement}}));
    cluster.start();
    REQUIRE(cluster.run_until([&] { return cluster.leader() == 1; }));
    REQUIRE(cluster.perform(0, write("x", 1)).type == OutcomeType::ok);
    cluster.operate({"replace", {{"server", "n1"}, {"by", "n3"}}});
    CHECK(cluster.run_until([&] { return cluster.leader() > 1; }, 3s));
    cluster.world.run_for(1s);
    const protocols::raft::Membership& members = cluster.raft(2)->membership();
    CHECK(members.members() == std::vector{cluster.id(2), cluster.id(3)});
    CHECK(!members.is_joint());
    CHECK(members.changed_at() == 4);
    cluster.isolate(1);
    CHECK(cluster.perform(0, write("x", 2)).type == OutcomeType::ok);
    CHECK(cluster.error_message() == "");
  }
}

TEST_CASE("a leader elected during joint consensus completes the change") {
  Cluster cluster(led_by_n1({{"members", "2"}}));
  cluster.start();
  REQUIRE(cluster.run_until([&] { return cluster.leader() == 1; }));
  cluster.operate({"replace", {{"server", "n1"}, {"by", "n3"}}});
  REQUIRE(cluster.run_until([&] { return cluster.raft(2)->membership().is_joint(); }));
  cluster.world.crash(cluster.id(1));
  cluster.world.run_for(2s);
  CHECK(cluster.raft(2)->membership().is_joint());  // needs both old members
  cluster.world.start(cluster.id(1));
  CHECK(cluster.run_until([&] { return !cluster.raft(2)->membership().is_joint(); }, 3s));
  cluster.world.run_for(1s);
  CHECK(cluster.leader() > 1);
  CHECK(cluster.error_message() == "");
}

}  // namespace
}  // namespace ordeal::tests::raft
