// Tests Raft's guarantees to clients: reads are never stale, and commands are applied once.
#include <doctest/doctest.h>

#include "tests/protocols/algorithms/raft/cluster.hpp"

namespace ordeal::tests::raft {
namespace {

using protocols::Outcome;
using protocols::OutcomeType;

TEST_CASE("read, write and cas have register semantics") {
  Cluster cluster({.servers = 3});
  cluster.start();
  CHECK(cluster.perform(0, read("x")).value == std::nullopt);
  CHECK(cluster.perform(0, cas("x", 0, 1)).type == OutcomeType::fail);
  CHECK(cluster.perform(0, write("x", 1)).type == OutcomeType::ok);
  CHECK(cluster.perform(1, read("x")).value == 1);
  CHECK(cluster.perform(1, cas("x", 1, 2)).type == OutcomeType::ok);
  const Outcome mismatch = cluster.perform(2, cas("x", 1, 3));
  CHECK(mismatch.type == OutcomeType::fail);
  CHECK(mismatch.error == "not the expected value");
  CHECK(cluster.perform(2, read("x")).value == 2);
  CHECK(cluster.perform(2, read("y")).value == std::nullopt);
  const std::size_t leader = cluster.leader();
  CHECK(cluster.perform(0, read("x")).served_by ==
        "n" + std::to_string(leader) + ", leader of term " +
            std::to_string(cluster.raft(leader)->current_term()));
  CHECK(cluster.error_message() == "");
}

// Reads from a leader that is cut off from its peers but not from clients, after a new leader has
// accepted a write.
Outcome read_from_deposed_leader(const std::string& variant) {
  Cluster cluster({.servers = 3, .variant = variant});
  cluster.start();
  REQUIRE(cluster.run_until_leader());
  const std::size_t old = cluster.leader();
  const int its_client = static_cast<int>(old) - 1;
  REQUIRE(cluster.perform(its_client, write("x", 1)).type == OutcomeType::ok);
  std::vector<sim::NodeId> others;
  for (std::size_t i = 1; i <= 3; ++i) {
    if (i != old) others.push_back(cluster.id(i));
  }
  cluster.cut(sim::LinkSet::between({{cluster.id(old)}, others}));
  REQUIRE(cluster.run_until([&] { return cluster.leader() != old; }));
  REQUIRE(cluster.perform(static_cast<int>(cluster.leader()) - 1, write("x", 2)).type ==
          OutcomeType::ok);
  return cluster.perform(its_client, read("x"));
}

TEST_CASE("a deposed leader does not answer reads") {
  const Outcome outcome = read_from_deposed_leader("");
  CHECK(outcome.type == OutcomeType::ok);  // eventually served by the new leader
  CHECK(outcome.value == 2);
}

TEST_CASE("a client pinned to a server stays with it, leader or not") {
  Cluster cluster({.servers = 3, .client = {1s, true}});
  cluster.start();
  REQUIRE(cluster.run_until_leader());
  const std::size_t leader = cluster.leader();
  const std::string follower = "n" + std::to_string(leader % 3 + 1);
  REQUIRE(cluster.perform(0, through("n" + std::to_string(leader), write("x", 1))).type ==
          OutcomeType::ok);
  CHECK(cluster.perform(0, through(follower, read("x"))).type == OutcomeType::fail);
  CHECK(cluster.perform(0, through(follower, write("x", 2))).type == OutcomeType::info);
  CHECK(cluster.perform(0, read("x")).value == 1);  // no server specified: finds the leader
  CHECK(cluster.error_message() == "");
}

TEST_CASE("without a quorum check, a deposed leader serves stale reads") {
  CHECK(read_from_deposed_leader("read_without_heartbeat").value == 1);
}

TEST_CASE("a heartbeat response confirms no read that arrived after its request") {
  // The followers' replies to a heartbeat are delayed by two seconds. Before they arrive, a new
  // leader is elected and accepts a write, and a read is sent to the old leader.
  Setup setup{.servers = 3, .settings = {{"rpc_timeout", "5s"}}, .client = {3s, true}};
  setup.overrides = {{"n1/random/election_timeout/1", "10ms"}};
  setup.network.in_flight = sim::InFlightAtCut::arrives;
  Cluster cluster(setup);
  cluster.start();
  REQUIRE(cluster.run_until([&] { return cluster.leader() == 1; }));
  REQUIRE(cluster.perform(0, write("x", 1)).type == OutcomeType::ok);
  const sim::LinkSet answers =
      sim::LinkSet::one_way({cluster.id(2), cluster.id(3)}, {cluster.id(1)});
  sim::LinkRule slow;
  slow.name = "slow";
  slow.links = answers;
  slow.extra_delay = sim::Distribution::constant(2s);
  cluster.world.network().add_rule(slow);
  cluster.world.run_for(60ms);  // one heartbeat to each follower
  cluster.cut(answers);
  REQUIRE(cluster.run_until([&] { return cluster.leader() > 1; }, 1s));
  REQUIRE(cluster.perform(1, write("x", 2)).type == OutcomeType::ok);
  REQUIRE(cluster.raft(1)->role() == protocols::raft::Role::leader);
  CHECK(cluster.perform(0, read("x")).type == OutcomeType::fail);
}

// Commits and acknowledges a write, crashes the leader before any follower learns of the commit,
// and elects n2. Returns the number of syncs that n2 has done by then.
std::size_t change_leader(Cluster& cluster) {
  cluster.world.decisions().start_recording();
  cluster.start();
  REQUIRE(cluster.run_until([&] { return cluster.leader() == 1; }));
  REQUIRE(cluster.perform(0, write("x", 1)).type == OutcomeType::ok);
  cluster.world.crash(cluster.id(1));
  REQUIRE(cluster.run_until([&] { return cluster.leader() == 2; }));
  std::size_t syncs = 0;
  for (const sim::DecisionRecord& asked : cluster.world.decisions().records()) {
    if (asked.name.starts_with("n2/disk/sync/")) ++syncs;
  }
  return syncs;
}

// The new leader's disk is slow, so a majority confirms its leadership before its no-op is
// committed.
Outcome read_from_new_leader(const std::string& variant) {
  Setup setup;
  setup.variant = variant;
  setup.settings = {{"election_timeout", "300ms..400ms"}};
  setup.overrides = {{"n1/random/election_timeout/1", "10ms"},
                     {"n2/random/election_timeout/1", "100ms"}};
  Cluster rehearsal(setup);
  const std::size_t syncs = change_leader(rehearsal);
  for (const std::size_t later : {1U, 2U, 3U}) {
    setup.overrides["n2/disk/sync/" + std::to_string(syncs + later) + "/delay"] = "50ms";
  }
  Cluster cluster(setup);
  CHECK(change_leader(cluster) == syncs);  // the runs are identical until the slow syncs
  CHECK(cluster.world.now() == rehearsal.world.now());
  CHECK(cluster.raft(2)->commit_index() < 2);
  return cluster.perform(1, read("x"));
}

TEST_CASE("a new leader answers no read before an entry of its own term is committed") {
  const Outcome outcome = read_from_new_leader("");
  CHECK(outcome.type == OutcomeType::ok);
  CHECK(outcome.value == 1);
}

TEST_CASE("a new leader that reads before committing misses its predecessor's last entries") {
  const Outcome outcome = read_from_new_leader("read_before_own_commit");
  CHECK(outcome.type == OutcomeType::ok);
  CHECK(outcome.value == std::nullopt);
}

TEST_CASE("many reads share one round of heartbeats") {
  Cluster cluster({.servers = 3});
  cluster.start();
  REQUIRE(cluster.run_until_leader());
  REQUIRE(cluster.perform(0, write("x", 1)).type == OutcomeType::ok);
  const auto last_index = cluster.raft(cluster.leader())->log().last_index();
  for (int process = 0; process < 5; ++process) {
    CHECK(cluster.perform(process, read("x")).value == 1);
  }
  CHECK(cluster.raft(cluster.leader())->log().last_index() == last_index);
}

// The result of a run in which the leader crashes after committing and applying a CAS, but before
// responding.
struct Retried {
  Outcome outcome;
  std::string error_message;
  std::uint64_t deduplicated = 0;
};
Retried cas_whose_answer_is_lost(const std::string& variant) {
  Cluster cluster({.servers = 3, .variant = variant});
  bool armed = false;
  cluster.world.watch_failpoints([&](std::string_view failpoint, sim::NodeId node) {
    if (!armed || failpoint != "committed_before_reply") return;
    armed = false;
    cluster.world.crash(node);
  });
  cluster.start();
  REQUIRE(cluster.perform(0, write("x", 1)).type == OutcomeType::ok);
  armed = true;
  Retried retried;
  retried.outcome = cluster.perform(0, cas("x", 1, 2));
  CHECK(!armed);
  retried.error_message = cluster.error_message();
  retried.deduplicated = cluster.checks("retry-deduplicated");
  return retried;
}

TEST_CASE("a retried command is applied once and gets its original response") {
  const Retried retried = cas_whose_answer_is_lost("");
  CHECK(retried.outcome.type == OutcomeType::ok);
  CHECK(retried.error_message == "");
  CHECK(retried.deduplicated > 0);
}

TEST_CASE("without the session table, a retried command sees its own effect and fails") {
  CHECK(cas_whose_answer_is_lost("retry_applies_twice").outcome.type == OutcomeType::fail);
}

TEST_CASE("without retries, a lost response makes the operation indeterminate") {
  for (const bool retries : {true, false}) {
    CAPTURE(retries);
    Cluster cluster({.servers = 3, .client = {5s, retries}});
    bool armed = false;
    cluster.world.watch_failpoints([&](std::string_view failpoint, sim::NodeId node) {
      if (!armed || failpoint != "committed_before_reply") return;
      armed = false;
      cluster.world.crash(node);
    });
    cluster.start();
    REQUIRE(cluster.run_until_leader());
    REQUIRE(cluster.perform(0, write("x", 1)).type == OutcomeType::ok);
    armed = true;
    const Outcome outcome = cluster.perform(0, write("x", 2));
    CHECK(!armed);
    CHECK(outcome.type == (retries ? OutcomeType::ok : OutcomeType::info));
    CHECK(outcome.error == (retries ? "" : "timeout"));
  }
}

TEST_CASE("a client that starts at a follower finds the leader") {
  for (int process = 0; process < 5; ++process) {
    Cluster cluster({.servers = 5, .client = {100ms, true}});
    cluster.start();
    REQUIRE(cluster.run_until_leader());
    cluster.world.run_for(100ms);
    CHECK(cluster.perform(process, write("x", 1)).type == OutcomeType::ok);
  }
}

}  // namespace
}  // namespace ordeal::tests::raft
