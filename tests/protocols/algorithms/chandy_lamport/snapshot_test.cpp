// Tests the Chandy-Lamport snapshot algorithm with random runs and with the step-by-step examples
// of the paper and of "Distributed Systems for Practitioners". Figure numbers refer to that book.
#include <doctest/doctest.h>

#include "tests/protocols/algorithms/chandy_lamport/processes.hpp"
#include "tests/scale.hpp"

namespace ordeal::tests::chandy_lamport {
namespace {

// Returns a setup with two processes, p and q, and one token. The processes act only on the test's
// commands.
Setup two_processes(const std::string& variant = "") {
  Setup setup;
  setup.nodes = 2;
  setup.variant = variant;
  setup.settings = {{"program", "token"}, {"step_interval", "0s"}, {"snapshot_every", "0s"}};
  setup.network = links(10ms, 10ms);
  return setup;
}
constexpr sim::Duration kLatency = 10ms;
const std::string kS0 = "TokenState{state: s0}";
const std::string kS1 = "TokenState{state: s1}";

// p sends the token and then starts a snapshot. q receives the token, sends it back and then
// receives the marker.
TEST_CASE("figure 48: the token is recorded in the return channel") {
  Processes processes(two_processes());
  processes.send_command_at(1, 10ms, kLatency, spec::Move{});          // token reaches q at 20 ms
  processes.send_command_at(1, 15ms, kLatency, spec::TakeSnapshot{});  // marker reaches q at 25 ms
  processes.send_command_at(2, 22ms, kLatency, spec::Move{});          // token reaches p at 32 ms
  processes.world.run_for(100ms);
  REQUIRE(processes.assembled.size() == 1);
  CHECK(processes.states[processes.id(1)] == kS0);
  CHECK(processes.states[processes.id(2)] == kS0);
  CHECK(processes.inputs[processes.id(2)] == "");
  CHECK(processes.inputs[processes.id(1)] == "Token{}");
  CHECK(processes.error_message() == "");
  CHECK(processes.property("channels-held-messages").checks == 1);
}

TEST_CASE("footnote to figure 48: q records its state before forwarding the token") {
  Processes processes(two_processes());
  processes.send_command_at(1, 10ms, kLatency, spec::Move{});
  processes.send_command_at(1, 15ms, kLatency, spec::TakeSnapshot{});
  processes.send_command_at(2, 27ms, kLatency, spec::Move{});
  processes.world.run_for(100ms);
  CHECK(processes.states[processes.id(1)] == kS0);
  CHECK(processes.states[processes.id(2)] == kS1);
  CHECK(processes.inputs[processes.id(1)] == "");
  CHECK(processes.inputs[processes.id(2)] == "");
  CHECK(processes.error_message() == "");
}

// Figures 46 and 47: global states that never occurred and that no execution can reach.
TEST_CASE("without its channels the snapshot has no token") {
  Processes processes(two_processes("channels_not_recorded"));
  processes.send_command_at(1, 10ms, kLatency, spec::Move{});
  processes.send_command_at(1, 15ms, kLatency, spec::TakeSnapshot{});
  processes.send_command_at(2, 22ms, kLatency, spec::Move{});
  processes.world.run_for(100ms);
  REQUIRE(processes.assembled.size() == 1);
  CHECK(processes.assembled[0].amount == 0);
  CHECK(processes.breaks("channels-are-exact"));
  CHECK(processes.breaks("start-reaches-snapshot"));
  CHECK(processes.breaks("amount-is-conserved"));
  CHECK(!processes.breaks("cut-is-consistent"));
}

TEST_CASE("with a marker behind the token the snapshot has two") {
  Processes processes(two_processes("marker_after_message"));
  processes.send_command_at(1, 10ms, kLatency, spec::TakeSnapshot{});
  processes.send_command_at(1, 15ms, kLatency, spec::Move{});
  processes.send_command_at(2, 60ms, kLatency, spec::Move{});  // makes q send its marker too
  processes.world.run_for(100ms);
  CHECK(processes.states[processes.id(1)] == kS1);
  CHECK(processes.states[processes.id(2)] == kS1);
  CHECK(processes.breaks("cut-is-consistent"));
  CHECK(!processes.breaks("cut-checks-agree"));
  CHECK(processes.breaks("start-reaches-snapshot"));
}

TEST_CASE("where a marker overtakes the token the snapshot has none") {
  Setup setup = two_processes();
  setup.network = links(10ms, 10ms, false);
  setup.overrides["net/n1>n2/Token/1/delay"] = "30ms";
  Processes processes(setup);
  processes.send_command_at(1, 10ms, kLatency, spec::Move{});          // token reaches q at 40 ms
  processes.send_command_at(1, 15ms, kLatency, spec::TakeSnapshot{});  // marker reaches q at 25 ms
  processes.world.run_for(100ms);
  REQUIRE(processes.assembled.size() == 1);
  CHECK(processes.assembled[0].amount == 0);
  CHECK(processes.breaks("channels-are-exact"));
  CHECK(processes.breaks("start-reaches-snapshot"));
}

TEST_CASE("a lost marker leaves the snapshot unfinished forever") {
  Setup setup = two_processes();
  setup.overrides["net/n1>n2/Marker/1/lost"] = "true";
  Processes processes(setup);
  processes.send_command_at(1, 10ms, kLatency, spec::TakeSnapshot{});
  processes.world.run_for(3s);
  CHECK(processes.assembled.empty());
  CHECK(processes.breaks("snapshots-complete"));
}

TEST_CASE("a process that crashes in a snapshot records twice, if it comes back in time") {
  Processes processes(two_processes());
  processes.send_command_at(1, 10ms, kLatency, spec::TakeSnapshot{});  // marker reaches q at 20 ms
  processes.world.run_for(15ms);
  processes.world.crash(processes.id(1));  // p has forgotten the snapshot when q's marker arrives
  processes.world.start(processes.id(1));
  processes.world.run_for(3s);
  CHECK(processes.breaks("recorded-once"));
}

TEST_CASE("a process that restarts too late leaves the snapshot incomplete") {
  Processes processes(two_processes());
  processes.send_command_at(1, 10ms, kLatency, spec::TakeSnapshot{});
  processes.world.run_for(15ms);
  processes.world.crash(processes.id(2));
  processes.world.run_for(10ms);
  processes.world.start(processes.id(2));
  processes.world.run_for(3s);
  CHECK(processes.assembled.empty());
  CHECK(processes.breaks("snapshots-complete"));
}

TEST_CASE("every process completes its wait if all messages are delivered") {
  Setup setup;
  setup.settings = {{"program", "mutex"}, {"snapshot_every", "0s"}};
  setup.network = links(1ms, 5ms);
  Processes processes(setup);
  SUBCASE("messages delivered") {
    processes.world.run_for(2s);
    CHECK(processes.error_message() == "");
    CHECK(processes.property("no-starvation").checks == 3);
  }
  // The first requester waits for a message from n3, and all others wait for that requester.
  SUBCASE("messages not delivered") {
    sim::LinkRule rule;
    rule.name = "test";
    rule.links = sim::LinkSet::one_way({processes.id(3)}, {processes.id(1), processes.id(2)});
    rule.cut = true;
    processes.world.network().add_rule(rule);
    processes.world.run_for(2s);
    CHECK(processes.property("no-starvation").violations == 3);
    CHECK(processes.error_message() == "no-starvation: n1 was never served (starvation)");
  }
}

// Random runs

Setup random_setup(std::uint64_t seed, const std::string& program) {
  Setup setup;
  setup.seed = seed;
  setup.nodes = program == "token" ? 2 + seed % 4 : 3 + seed % 3;
  setup.settings = {{"program", program},
                    {"initiators", seed % 2 == 0 ? "1" : "3"},
                    {"step_interval", seed % 3 == 0 ? "1ms..5ms" : "1ms..40ms"},
                    {"snapshot_every", "20ms..200ms"}};
  setup.network = links(1ms, seed % 5 == 0 ? 200ms : 20ms);
  return setup;
}

// Returns the faults that remain possible with reliable FIFO channels.
sim::RandomFaults tolerated_faults() {
  sim::RandomFaults faults;
  faults.id = "1";
  faults.every_min = 100ms;
  faults.every_max = 500ms;
  faults.kinds = {"pause", "clock", "slow", "reorder"};
  faults.lasts_min = 50ms;
  faults.lasts_max = 500ms;
  return faults;
}

TEST_CASE("Chandy-Lamport keeps its properties over many seeds") {
  std::map<std::string, std::uint64_t> looks;
  const char* const programs[] = {"transfers", "token", "work", "locks", "mutex"};
  for (std::uint64_t seed = 1; seed <= 60 * test_scale(); ++seed) {
    CAPTURE(seed);
    Processes processes(random_setup(seed, programs[seed % 5]));
    processes.run_with_faults(tolerated_faults(), 1s, 2s);
    REQUIRE(processes.error_message() == "");
    for (const char* name :
         {"snapshot-reaches-end", "channels-held-messages", "snapshots-overlapped",
          "cut-not-instantaneous", "stable-was-detected", "detection-is-complete"}) {
      looks[name] += processes.property(name).checks;
    }
  }
  for (const auto& look : looks) CHECK_MESSAGE(look.second > 20, look.first);
}

// Covers FIFO and non-FIFO links, and both the correct protocol and broken variants. The two
// definitions must find the same cuts inconsistent.
TEST_CASE("a cut is consistent by the messages exactly if it is by vector clocks") {
  const char* const programs[] = {"transfers", "token", "work", "locks", "mutex"};
  const char* const variants[] = {"", "", "marker_after_message", "snapshots_mixed_up",
                                  "channels_not_recorded"};
  std::uint64_t looks = 0;
  std::uint64_t inconsistent = 0;
  for (std::uint64_t seed = 1; seed <= 100 * test_scale(); ++seed) {
    CAPTURE(seed);
    Setup setup = random_setup(seed, programs[seed % 5]);
    setup.network.fifo = seed / 5 % 2 == 0;
    setup.variant = variants[seed / 10 % 5];
    Processes processes(setup);
    processes.world.run_for(500ms);
    REQUIRE(!processes.breaks("cut-checks-agree"));
    looks += processes.property("cut-checks-agree").checks;
    inconsistent += processes.property("cut-is-consistent").violations;
  }
  MESSAGE("cuts: " << looks << ", inconsistent: " << inconsistent);
  CHECK(inconsistent > 20);
  CHECK(looks > 10 * inconsistent / 9);
}

void expect_caught(const std::string& variant, const std::string& property, std::uint64_t within,
                   const std::string& program = "transfers") {
  CAPTURE(variant);
  for (std::uint64_t seed = 1; seed <= within; ++seed) {
    Setup setup = random_setup(seed, program);
    setup.variant = variant;
    Processes processes(setup);
    processes.world.run_for(4s);
    if (processes.breaks(property)) return;
  }
  FAIL("no seed up to ", within, " breaks ", property);
}

TEST_CASE("each broken Chandy-Lamport variant is caught") {
  expect_caught("marker_after_message", "cut-is-consistent", 3);
  expect_caught("channels_not_recorded", "channels-are-exact", 3);
  expect_caught("channels_not_recorded", "amount-is-conserved", 3);
  expect_caught("channels_not_recorded", "detection-is-sound", 50, "work");
  expect_caught("markers_not_forwarded", "snapshots-complete", 3);
  expect_caught("snapshots_mixed_up", "channels-are-exact", 10);
}

TEST_CASE("two runs with the same seed are identical") {
  for (std::uint64_t seed = 1; seed <= 4; ++seed) {
    CAPTURE(seed);
    std::uint64_t digests[2];
    for (std::uint64_t& digest : digests) {
      Processes processes(random_setup(seed, "locks"));
      processes.run_with_faults(tolerated_faults(), 500ms, 500ms);
      digest = processes.world.trace().digest();
    }
    CHECK(digests[0] == digests[1]);
  }
}

}  // namespace
}  // namespace ordeal::tests::chandy_lamport
