// Tests log replication: how followers converge to the leader's log, and when an entry is
// committed.
#include <doctest/doctest.h>

#include "tests/protocols/algorithms/raft/cluster.hpp"

namespace ordeal::tests::raft {
namespace {

using protocols::OutcomeType;
using protocols::raft::LogIndex;
using protocols::raft::Term;

TEST_CASE("follower logs converge to the leader's log (figure 7)") {
  using SettingValues = std::pair<std::string, std::string>;
  for (const SettingValues& sizes :
       {SettingValues{"1", "1"}, {"2", "1"}, {"64", "1"}, {"1", "4"}}) {
    CAPTURE(sizes.first);
    CAPTURE(sizes.second);
    Cluster cluster({.servers = 7,
                     .settings = {{"batch_max", sizes.first},
                                  {"pipeline", sizes.second},
                                  {"election_timeout", "2s..3s"}},
                     .overrides = {{"n1/random/election_timeout/1", "10ms"}}});
    preload(cluster, 1, {1, 1, 1, 4, 4, 5, 5, 6, 6, 6}, 7);
    preload(cluster, 2, {1, 1, 1, 4, 4, 5, 5, 6, 6}, 7);           // (a) one missing
    preload(cluster, 3, {1, 1, 1, 4}, 7);                          // (b) many missing
    preload(cluster, 4, {1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6}, 7);     // (c) one extra
    preload(cluster, 5, {1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7}, 7);  // (d) two of a later term
    preload(cluster, 6, {1, 1, 1, 4, 4, 4, 4}, 7);                 // (e) missing and extra
    preload(cluster, 7, {1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3}, 7);     // (f) both; led terms 2, 3
    cluster.start();
    REQUIRE(cluster.run_until_leader());
    REQUIRE(cluster.leader() == 1);
    REQUIRE(cluster.raft(1)->current_term() == 8);
    cluster.world.run_for(500ms);
    for (std::size_t i = 1; i <= 7; ++i) {
      CAPTURE(i);
      CHECK(terms(cluster.raft(i)->log()) == std::vector<Term>{1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8});
      CHECK(cluster.raft(i)->log().checksum(11) == cluster.raft(1)->log().checksum(11));
      CHECK(cluster.raft(i)->commit_index() == 11);
    }
    CHECK(cluster.checks("suffix-truncated") == 4);
    CHECK(cluster.error_message() == "");
  }
}

TEST_CASE("a conflicting term is skipped in one step, however long") {
  Cluster cluster({.servers = 3,
                   .settings = {{"batch_max", "1000"}, {"election_timeout", "2s..3s"}},
                   .overrides = {{"n1/random/election_timeout/1", "10ms"}}});
  preload(cluster, 1, std::vector<Term>(500, 3), 3);
  preload(cluster, 2, std::vector<Term>(499, 2), 3);
  preload(cluster, 3, std::vector<Term>(500, 3), 3);
  cluster.start();
  REQUIRE(cluster.run_until([&] { return cluster.leader() == 1; }));
  CHECK(cluster.run_until([&] { return cluster.raft(2)->commit_index() >= 501; }, 80ms));
}

// Reproduces figure 8 of the Raft paper. S1 led term 2 and replicated entry 2 only to S2. S5 led
// term 3 and has its own entry 2. S1 leads term 4, replicates its entry 2 to S3, reaching a
// majority, and crashes before replicating any entry of term 4. S5 wins term 5 with the votes of
// servers whose last term is 2, and overwrites entry 2.
std::string figure_8(const std::string& variant) {
  Cluster cluster({.servers = 5,
                   .variant = variant,
                   .settings = {{"batch_max", "1"}, {"election_timeout", "2s..3s"}},
                   .overrides = {{"n1/random/election_timeout/1", "10ms"},
                                 {"n5/random/election_timeout/1", "500ms"}}});
  preload(cluster, 1, {1, 2}, 3);
  preload(cluster, 2, {1, 2}, 3);
  preload(cluster, 3, {1}, 3);
  preload(cluster, 4, {1}, 3);
  preload(cluster, 5, {1, 3}, 4);  // has seen S1's candidacy
  // S4 and S5 receive nothing in S1's term. S2 and S3 receive its messages until S3 has entry 2.
  const std::uint32_t cut = cluster.cut(sim::LinkSet::between(
      {{cluster.id(1), cluster.id(2), cluster.id(3)}, {cluster.id(4), cluster.id(5)}}));
  cluster.start();
  REQUIRE(cluster.run_until([&] { return cluster.leader() == 1; }));
  REQUIRE(cluster.run_until([&] { return cluster.raft(3)->log().last_index() == 2; }));
  const std::uint32_t time_since_contact =
      cluster.cut(sim::LinkSet::one_way({cluster.id(1)}, {cluster.id(2), cluster.id(3)}));
  cluster.world.run_for(20ms);  // S3's reply reaches S1, but S1's next messages are lost
  REQUIRE(cluster.leader() == 1);
  REQUIRE(cluster.raft(1)->current_term() == 4);
  REQUIRE(terms(cluster.raft(3)->log()) == std::vector<Term>{1, 2});
  CHECK(cluster.raft(1)->commit_index() == (variant.empty() ? 0 : 2));
  cluster.world.crash(cluster.id(1));
  cluster.heal(time_since_contact);
  cluster.heal(cut);
  REQUIRE(cluster.run_until([&] { return cluster.leader() == 5; }));
  cluster.world.run_for(500ms);
  CHECK(cluster.raft(3)->log().term_at(2) == 3);
  return cluster.error_message();
}

TEST_CASE("an entry of an earlier term is not committed by counting (figure 8)") {
  CHECK(figure_8("") == "");
}

TEST_CASE("committing by counting lets a leader overwrite a committed entry") {
  CHECK(figure_8("commit_counts_old_terms").find("leader-completeness") == 0);
}

TEST_CASE("a leader that crashes with unsynced entries loses only unacknowledged writes") {
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    CAPTURE(seed);
    Cluster cluster({.seed = seed, .servers = 3});
    bool crashed = false;
    bool armed = false;
    cluster.world.watch_failpoints([&](std::string_view failpoint, sim::NodeId node) {
      const bool leads = cluster.leader() != 0 && cluster.id(cluster.leader()) == node;
      if (!armed || crashed || !leads || failpoint != "entry_appended_unsynced") return;
      crashed = true;
      cluster.world.crash(node, sim::UnsyncedWrites::lose);
    });
    cluster.start();
    REQUIRE(cluster.run_until_leader());
    REQUIRE(cluster.perform(0, write("x", 1)).type == OutcomeType::ok);
    const std::size_t old = cluster.leader();
    armed = true;
    CHECK(cluster.perform(0, write("x", 2)).type == OutcomeType::ok);  // served by the next leader
    CHECK(crashed);
    cluster.world.start(cluster.id(old));
    cluster.world.run_for(2s);
    CHECK(cluster.perform(0, read("x")).value == 2);
    const LogIndex last = cluster.raft(1)->log().last_index();
    for (std::size_t i = 2; i <= 3; ++i) {
      REQUIRE(cluster.raft(i)->log().last_index() == last);
      CHECK(cluster.raft(i)->log().checksum(last) == cluster.raft(1)->log().checksum(last));
    }
    CHECK(cluster.error_message() == "");
  }
}

// Returns the time that two empty followers need to receive 40 entries, with one entry per message
// and a latency of 10 ms.
sim::Duration time_to_catch_up(const std::string& pipeline) {
  sim::NetworkOptions network;
  network.latency = sim::Distribution::constant(10ms);
  Cluster cluster(
      {.servers = 3,
       .settings = {{"batch_max", "1"}, {"pipeline", pipeline}, {"election_timeout", "2s..3s"}},
       .network = network,
       .overrides = {{"n1/random/election_timeout/1", "10ms"}}});
  preload(cluster, 1, std::vector<Term>(40, 1), 1);
  cluster.start();
  REQUIRE(cluster.run_until_leader());
  const sim::Time elected = cluster.world.now();
  REQUIRE(cluster.run_until([&] {
    return cluster.raft(2)->log().last_index() == 41 && cluster.raft(3)->log().last_index() == 41;
  }));
  CHECK(cluster.error_message() == "");
  return cluster.world.now() - elected;
}

TEST_CASE("with pipelining, entries are sent before earlier ones are acknowledged") {
  CHECK(time_to_catch_up("1") > 40 * 20ms);
  CHECK(time_to_catch_up("8") < 40 * 20ms / 3);
}

TEST_CASE("a follower that was down for a long time catches up in batches") {
  Cluster cluster({.servers = 3, .settings = {{"batch_max", "7"}}});
  cluster.start();
  REQUIRE(cluster.run_until_leader());
  const std::size_t away = cluster.leader() % 3 + 1;
  cluster.world.crash(cluster.id(away));
  for (int i = 1; i <= 100; ++i) REQUIRE(cluster.perform(0, write("x", i)).type == OutcomeType::ok);
  cluster.world.start(cluster.id(away));
  cluster.world.run_for(1s);
  CHECK(cluster.raft(away)->commit_index() == cluster.raft(cluster.leader())->commit_index());
  CHECK(cluster.value(away, "x") == 100);
  CHECK(cluster.error_message() == "");
}

TEST_CASE("nothing is acknowledged before a majority has it on disk") {
  // All servers crash as soon as the client has its response. The write must be in their synced
  // state.
  for (std::uint64_t seed = 1; seed <= 60; ++seed) {
    CAPTURE(seed);
    Cluster cluster({.seed = seed, .servers = 5});
    cluster.start();
    REQUIRE(cluster.run_until_leader());
    REQUIRE(cluster.perform(0, write("x", 1)).type == OutcomeType::ok);
    for (std::size_t i = 1; i <= 5; ++i) {
      cluster.world.crash(cluster.id(i), sim::UnsyncedWrites::lose);
    }
    cluster.start();
    REQUIRE(cluster.run_until_leader());
    CHECK(cluster.perform(0, read("x")).value == 1);
    CHECK(cluster.error_message() == "");
  }
}

TEST_CASE("message loss, duplication and reordering only delay replication") {
  for (std::uint64_t seed = 1; seed <= 10; ++seed) {
    CAPTURE(seed);
    sim::NetworkOptions network;
    network.loss = sim::Probability::per_million(100'000);
    network.duplicate = sim::Probability::per_million(200'000);
    network.reorder = sim::Probability::per_million(200'000);
    network.reorder_by = sim::Distribution::uniform({}, 100ms);
    Cluster cluster({.seed = seed, .servers = 3, .network = network});
    cluster.start();
    for (int process = 0; process < 3; ++process) cluster.start_process(process, sim::Time{10s});
    cluster.world.run_for(12s);
    CHECK(cluster.history.size() > 100);
    CHECK(cluster.checks("retry-deduplicated") > 0);
    CHECK(cluster.error_message() == "");
  }
}

}  // namespace
}  // namespace ordeal::tests::raft
