// Tests the fault plan: timing, failpoints, targets, and which parts of a run stay the same when a
// fault is added or removed.

#include <doctest/doctest.h>

#include <algorithm>

#include "sim/faults/kinds.hpp"
#include "tests/sim/faults_ping.hpp"

namespace faults_test {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

std::vector<PlannedFault> three_faults() {
  return {planned("1", 2, 2, partition_fault({{"n1"}, {"n2", "n3"}})),
          planned("2", 3, 2, crash_fault({Target::Kind::any, ""})),
          planned("3", 6, 1, loss_fault(Probability::per_million(300'000), Links::all()))};
}

// Returns the chained hashes of the events before `until`.
std::vector<std::uint64_t> chains_before(Cluster& cluster, Time until) {
  std::vector<std::uint64_t> chains;
  for (const TraceEvent& event : cluster.world().trace().events()) {
    if (event.time < until) chains.push_back(event.chain);
  }
  return chains;
}

std::map<std::string, std::string> decisions_of(Cluster& cluster) {
  std::map<std::string, std::string> values;
  for (const DecisionRecord& record : cluster.world().decisions().records()) {
    values[record.name] = record.value;
  }
  return values;
}

TEST_CASE("the same plan and seed give the same trace") {
  Cluster first(3, three_faults(), 7);
  Cluster two(3, three_faults(), 7);
  REQUIRE(first.run(seconds(8)));
  REQUIRE(two.run(seconds(8)));
  CHECK(first.world().trace().digest() == two.world().trace().digest());
  Cluster other(3, three_faults(), 8);
  REQUIRE(other.run(seconds(8)));
  CHECK(first.world().trace().digest() != other.world().trace().digest());
}

TEST_CASE("disabling a fault by override gives the run without it") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    for (std::size_t away = 0; away < 3; ++away) {
      CAPTURE(seed);
      CAPTURE(away);
      std::vector<PlannedFault> fewer = three_faults();
      const std::string name = fewer[away].name() + "/happens";
      fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(away));
      Cluster overridden(3, three_faults(), seed, {{name, "false"}});
      Cluster without(3, fewer, seed);
      REQUIRE(overridden.run(seconds(8)));
      REQUIRE(without.run(seconds(8)));
      CHECK(overridden.world().trace().digest() == without.world().trace().digest());
      CHECK(overridden.records().size() == 2);
      CHECK(overridden.world().decisions().unused().empty());
    }
  }
}

TEST_CASE("a fault does not affect the trace before it starts") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    CAPTURE(seed);
    Cluster with(3, three_faults(), seed);
    Cluster without(3, {}, seed);
    REQUIRE(with.run(seconds(8)));
    REQUIRE(without.run(seconds(8)));
    const Time first{seconds(2)};
    CHECK(chains_before(with, first) == chains_before(without, first));
    CHECK(chains_before(with, first + Duration{1}) != chains_before(without, first + Duration{1}));
  }
}

TEST_CASE("adding a fault leaves every other decision unchanged") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    CAPTURE(seed);
    std::vector<PlannedFault> more = three_faults();
    more.insert(more.begin() + 1, planned("extra", 4, 1, pause_fault(Target::of_node("n2"))));
    Cluster few(3, three_faults(), seed);
    Cluster many(3, more, seed);
    few.world().decisions().start_recording();
    many.world().decisions().start_recording();
    REQUIRE(few.run(seconds(8)));
    REQUIRE(many.run(seconds(8)));
    const auto before = decisions_of(few);
    const auto after = decisions_of(many);
    std::size_t shared = 0;
    for (const auto& [name, value] : before) {
      const auto found = after.find(name);
      if (found == after.end()) continue;
      ++shared;
      CHECK(found->second == value);
    }
    CHECK(shared > before.size() / 2);
    CHECK(chains_before(few, Time{seconds(4)}) == chains_before(many, Time{seconds(4)}));
  }
}

TEST_CASE("at one instant, faults end before others start, in plan order") {
  Cluster cluster(3, {planned("b", 2, 2, isolate_fault(Target::of_node("n1"))),
                      planned("c", 4, 2, isolate_fault(Target::of_node("n2"))),
                      planned("a", 2, 2, isolate_fault(Target::of_node("n3")))});
  REQUIRE(cluster.run(seconds(5)));
  std::vector<std::string> labels;
  for (const TraceEvent& event : cluster.world().trace().events()) {
    if (event.kind == EventKind::fault) labels.push_back(event.label);
  }
  CHECK(labels == std::vector<std::string>{"isolate n1", "isolate n3", "isolate n1: healed",
                                           "isolate n3: healed", "isolate n2"});
}

TEST_CASE("a fault acts first in its instant and is the cause of its effects") {
  // The nodes wake at every multiple of 100 ms, including the instant of the fault.
  Cluster cluster(3, {planned("1", 2, 1, crash_fault(Target::of_node("n1")))});
  REQUIRE(cluster.run(seconds(4)));
  const auto& events = cluster.world().trace().events();
  const auto first = std::find_if(events.begin(), events.end(), [](const TraceEvent& event) {
    return event.time == Time{seconds(2)};
  });
  REQUIRE(first != events.end());
  CHECK(first->kind == EventKind::fault);
  CHECK(first->cause == 0);
  const FaultRecord& record = cluster.records()[0];
  const auto begun = static_cast<std::uint64_t>(first - events.begin()) + 1;
  CHECK(record.began_event == begun);
  CHECK((first + 1)->kind == EventKind::crash);
  CHECK((first + 1)->cause == begun);
  CHECK(events[record.ended_event - 1].cause == begun);
  CHECK(events[record.ended_event].kind == EventKind::start);
  CHECK(events[record.ended_event].cause == record.ended_event);
}

TEST_CASE("a fault that targets a vacant role is recorded and has no effect") {
  Cluster cluster(3, {planned("1", 2, 2, isolate_fault(Target::of_role("captain"))),
                      planned("2", 3, 2, crash_fault(Target::of_role("captain")))});
  Cluster quiet(3, {});
  REQUIRE(cluster.run(seconds(6)));
  REQUIRE(quiet.run(seconds(6)));
  REQUIRE(cluster.records().size() == 2);
  CHECK_FALSE(cluster.records()[0].affected_any_node);
  CHECK(cluster.records()[0].text == "isolate the captain: no matching node");
  CHECK(cluster.records()[1].text == "crash the captain: no matching node");
  CHECK_FALSE(cluster.records()[0].ended.has_value());
  CHECK(cluster.heard("n1", "n2", 0, 6) == quiet.heard("n1", "n2", 0, 6));
}

TEST_CASE("a machine that is down already is not crashed again") {
  Cluster cluster(2, {planned("1", 1, 3, crash_fault(Target::of_node("n1"))),
                      planned("2", 2, 1, crash_fault(Target::of_node("n1")))});
  REQUIRE(cluster.run(milliseconds(3500)));
  CHECK(cluster.records()[1].text == "crash n1: down already");
  CHECK_FALSE(cluster.world().is_up(NodeId{0}));
}

TEST_CASE("a role resolves to its holder with the highest term; a decision breaks ties") {
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    Cluster cluster(4, {planned("1", 1, 1, isolate_fault(Target::of_role("follower")))}, seed);
    REQUIRE(cluster.run(seconds(2)));
    CHECK(cluster.records()[0].text == "isolate n4");
  }

  const auto chosen = [](const Overrides& overrides) {
    Cluster equals(4, {planned("x", 1, 1, isolate_fault(Target::of_role("peer")))}, 3, overrides);
    REQUIRE(equals.run(milliseconds(500)));
    for (std::uint32_t i = 0; i < 4; ++i) equals.world().node(NodeId{i}).take_role("peer", 1);
    REQUIRE(equals.run(seconds(1)));
    return equals.records()[0].text;
  };
  CHECK(chosen({{"faults/x/target", "n3"}}) == "isolate n3");
  CHECK(chosen({{"faults/x/target", "n2"}}) == "isolate n2");
}

TEST_CASE("named decisions pick one node for any and the largest minority for minority") {
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    CAPTURE(seed);
    Cluster cluster(5,
                    {planned("1", 1, 1, crash_fault({Target::Kind::any, ""})),
                     planned("2", 3, 1, crash_fault({Target::Kind::minority, ""}))},
                    seed);
    cluster.world().decisions().start_recording();
    REQUIRE(cluster.run(milliseconds(1500)));
    int down = 0;
    for (std::uint32_t i = 0; i < 5; ++i) down += cluster.world().is_up(NodeId{i}) ? 0 : 1;
    CHECK(down == 1);
    REQUIRE(cluster.run(seconds(2)));
    down = 0;
    for (std::uint32_t i = 0; i < 5; ++i) down += cluster.world().is_up(NodeId{i}) ? 0 : 1;
    CHECK(down == 2);
    const auto decided = decisions_of(cluster);
    CHECK(decided.contains("faults/1/happens"));
    CHECK(decided.contains("faults/1/target"));
    CHECK(decided.contains("faults/2/target/1"));
    CHECK(decided.contains("faults/2/target/2"));
  }
}

PlannedFault at_failpoint(const std::string& failpoint, std::uint64_t count, Target target) {
  PlannedFault fault;
  fault.id = "marked";
  fault.trigger = Trigger{Trigger::Kind::failpoint, failpoint, "", count};
  fault.lasts = seconds(1);
  fault.fault = crash_fault(std::move(target));
  return fault;
}

TEST_CASE("a failpoint fault starts once, at the specified hit count") {
  // Two nodes reach the failpoint every 100 ms, so the seventh hit is at 400 ms.
  Cluster cluster(2, {at_failpoint("pinged", 7, Target::of_node("n1"))});
  REQUIRE(cluster.run(seconds(5)));
  REQUIRE(cluster.records().size() == 1);
  CHECK(cluster.records()[0].began == Time{milliseconds(400)});
  CHECK(cluster.records()[0].ended == Time{milliseconds(1400)});
  CHECK(cluster.world().kernel().machine(NodeId{0}).incarnation == 2);
  const auto& events = cluster.world().trace().events();
  CHECK(events[cluster.records()[0].began_event - 2].kind == EventKind::failpoint);
}

TEST_CASE("a failpoint fault may crash the incarnation that reached the failpoint") {
  Cluster cluster(1, {at_failpoint("pinged", 3, Target::of_node("n1"))});
  REQUIRE(cluster.run(seconds(5)));
  CHECK(cluster.records().size() == 1);
  CHECK(cluster.world().kernel().machine(NodeId{0}).incarnation == 2);
  CHECK_FALSE(cluster.world().failure().has_value());
}

TEST_CASE("an unreached failpoint starts no fault, and watching it changes nothing") {
  Cluster watched(2, {at_failpoint("nowhere", 1, Target::of_node("n1"))});
  Cluster baseline(2, {});
  REQUIRE(watched.run(seconds(3)));
  REQUIRE(baseline.run(seconds(3)));
  CHECK(watched.records().empty());
  CHECK(watched.world().trace().digest() == baseline.world().trace().digest());
}

// Returns an event-triggered crash that is armed at 2 s.
PlannedFault at_trigger(Trigger trigger, std::optional<Duration> trigger_timeout) {
  PlannedFault fault = planned("1", 2, 1, crash_fault({Target::Kind::trigger_node, ""}));
  fault.trigger = std::move(trigger);
  fault.trigger_timeout = trigger_timeout;
  return fault;
}

TEST_CASE("a triggered fault targets the triggering node after its current action") {
  for (const Trigger::Kind kind : {Trigger::Kind::sent, Trigger::Kind::delivered}) {
    CAPTURE(static_cast<int>(kind));
    Cluster cluster(3, {at_trigger({kind, "Ping", "n2", 1}, std::nullopt)});
    REQUIRE(cluster.run(seconds(5)));
    REQUIRE(cluster.records().size() == 1);
    const FaultRecord& record = cluster.records()[0];
    CHECK(record.text == "crash n2 (POSIX semantics)");
    CHECK(record.began >= Time{seconds(2)});
    CHECK(record.began < Time{milliseconds(2200)});
    const auto& events = cluster.world().trace().events();
    const bool is_sent = kind == Trigger::Kind::sent;
    std::size_t before = record.began_event - 2;
    while (events[before].kind != (is_sent ? EventKind::send : EventKind::deliver)) --before;
    CHECK(events[before].time == record.began);
  }
}

TEST_CASE("a fault whose trigger never fires times out or waits forever") {
  const Trigger never{Trigger::Kind::role, "king", "", 1};
  Cluster waits_forever(2, {at_trigger(never, std::nullopt)});
  REQUIRE(waits_forever.run(seconds(5)));
  CHECK(waits_forever.records().empty());
  Cluster times_out(2, {at_trigger(never, milliseconds(300))});
  REQUIRE(times_out.run(seconds(5)));
  REQUIRE(times_out.records().size() == 1);
  CHECK(times_out.records()[0].began == Time{milliseconds(2300)});
  CHECK(times_out.records()[0].affected_any_node);
}

TEST_CASE("end_all heals active faults, and no fault starts afterwards") {
  PlannedFault forever = planned("1", 1, 1, crash_fault(Target::of_node("n1")));
  forever.lasts.reset();
  Cluster cluster(3, {forever, planned("2", 2, 60, partition_fault({{"n2"}, {"n3"}})),
                      planned("3", 5, 1, crash_fault(Target::of_node("n2"))),
                      at_failpoint("pinged", 1'000, Target::of_node("n3"))});
  REQUIRE(cluster.run(seconds(4)));
  CHECK_FALSE(cluster.world().is_up(NodeId{0}));
  cluster.driver().end_all();
  CHECK(cluster.world().is_up(NodeId{0}));
  REQUIRE(cluster.run(seconds(60)));
  CHECK(cluster.records().size() == 2);
  CHECK(cluster.records()[0].ended == Time{seconds(4)});
  CHECK(cluster.records()[1].ended == Time{seconds(4)});
  CHECK(cluster.heard("n2", "n3", 2, 4) == 0);
  CHECK(cluster.heard("n2", "n3", 4, 6) >= 18);
}

TEST_CASE("a fault that is not in the table is injected and healed like any other") {
  const auto prepare = [](const FaultContext& context, const std::string&) -> PreparedFault {
    const NodeId victim = context.nodes().front();
    const auto inject = [victim](World& world) -> ActiveFault {
      world.kill(victim);
      return {.heal = [victim, &world] { world.start(victim); }};
    };
    return {"unplug " + context.text({victim}), {{victim}, {}}, inject};
  };
  Cluster cluster(2, {planned("1", 1, 2, make_fault({{"unplug", "n1"}}, prepare))});
  REQUIRE(cluster.run(seconds(2)));
  CHECK_FALSE(cluster.world().is_up(NodeId{0}));
  REQUIRE(cluster.run(seconds(2)));
  CHECK(cluster.world().is_up(NodeId{0}));
  CHECK(cluster.records()[0].kind == "unplug");
  CHECK(cluster.records()[0].heal_verb == "ended");
  CHECK(cluster.records()[0].has_acted);
  CHECK_THROWS_AS(make_fault({}, prepare), ContractFailed);
}

TEST_CASE("two faults of one id are refused") {
  CHECK_THROWS_AS(Cluster(2, {planned("1", 1, 1, crash_fault(Target::of_node("n1"))),
                              planned("1", 2, 1, crash_fault(Target::of_node("n1")))}),
                  ContractFailed);
}

}  // namespace
}  // namespace faults_test
