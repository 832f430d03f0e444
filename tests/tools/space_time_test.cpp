// Tests which events a space-time diagram includes and how it renders them.

#include "tools/analysis/html/space_time.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <chrono>
#include <nlohmann/json.hpp>
#include <set>

#include "tools/analysis/html/explanation.hpp"

namespace ordeal::tools {
namespace {

using namespace std::chrono_literals;
using nlohmann::json;

sim::TraceEvent event_at(sim::Duration time, sim::EventKind kind, std::uint32_t node,
                         std::uint64_t cause = 0, const std::string& label = "") {
  sim::TraceEvent event;
  event.time = sim::Time{} + time;
  event.kind = kind;
  event.node = sim::NodeId{node};
  event.cause = cause;
  event.label = label;
  return event;
}

json data_of(const SpaceTime& space_time) {
  Scenario scenario;
  scenario.nodes = {"n1", "n2"};
  RunResult result;
  result.node_names = {"n1", "n2", "c1"};
  protocols::ProtocolSpec spec;
  return json::parse(space_time.data(scenario, spec, result));
}

TEST_CASE("events that only relay a cause are hidden, and their effects inherit the cause") {
  using enum sim::EventKind;
  SpaceTime space_time({sim::Time{} + 5ms, 4});
  space_time.add(1, event_at(1ms, start, 0));
  space_time.add(2, event_at(2ms, timer, 0, 1));
  space_time.add(3, event_at(2ms, wake, 0, 2));
  space_time.add(4, event_at(3ms, emit, 0, 3, "</script>"));
  const std::string text = space_time.data({}, {}, {});
  CHECK(text.find('<') == std::string::npos);
  const json run = data_of(space_time);
  CHECK(run["number"] == json({1, 3}));
  CHECK(run["at"] == json({1'000'000, 2'000'000}));
  CHECK(run["cause"] == json({0, 1}));
  CHECK(run["texts"] == json({"</script>"}));
  CHECK(run["focus"] == 1);
}

TEST_CASE("a long run keeps the events around the focus point and the state before them") {
  using enum sim::EventKind;
  constexpr std::uint64_t kAll = 200'000;
  SpaceTime space_time({sim::Time{} + 100s, 100'000});
  space_time.add(1, event_at(1ms, role, 1, 0, "leader"));
  space_time.add(2, event_at(1ms, crash, 0));
  for (std::uint64_t i = 3; i <= kAll; ++i) space_time.add(i, event_at(i * 1ms, emit, 1));
  CHECK(space_time.all() == kAll);
  CHECK(space_time.kept() == 50'000);
  const json run = data_of(space_time);
  CHECK(run["number"][0] == 60'001);
  CHECK(run["focus"] == 39'999);
  CHECK(run["lanes"][0]["up"] == "down");
  CHECK(run["lanes"][1]["role"] == "leader");
  CHECK(run["lanes"][2]["client"] == true);
}

TEST_CASE("node state is reported once, with the event that changed it") {
  sim::World world({});
  sim::Node& node = world.add_node("n1");
  SpaceTime space_time({sim::Time{} + 1s, 0});
  space_time.add_state(1, node, {{"log", {"1", "1", "2"}, 2}, {"x", {}, 0}});
  space_time.add_state(2, node, {{"log", {"1", "1", "2"}, 2}, {"x", {}, 0}});
  space_time.add_state(3, node, {{"log", {"1"}, 1}});
  for (std::uint64_t i = 1; i <= 3; ++i) space_time.add(i, event_at(1ms, sim::EventKind::emit, 0));
  const json run = data_of(space_time);
  REQUIRE(run["states"].size() == 2);
  CHECK(run["states"][1][1] == 3);
  CHECK(run["texts"] == json({"log\t1 1\t2\nx\t", "log\t1"}));
}

TEST_CASE("a fault is reported with the lanes and links that it affected") {
  SpaceTime space_time({sim::Time{} + 1s, 0});
  space_time.add(1, event_at(3s, sim::EventKind::emit, 0));
  RunResult result;
  sim::FaultRecord cut, pause;
  cut.victims.links = {sim::LinkSet::one_way({sim::NodeId{0}}, {sim::NodeId{2}})};
  pause.victims.nodes = {sim::NodeId{1}};
  result.faults = {cut, pause};
  const json run = json::parse(space_time.data({}, {}, result));
  CHECK(run["faults"][0]["links"] == json::parse(R"([{"side": [1, 0, 2], "hit": [[1, 2]]}])"));
  CHECK(run["faults"][1]["nodes"] == json({1}));
}

TEST_CASE("a clock is reported with its reading and its rate") {
  sim::World world({});
  sim::Node& node = world.add_node("n1");
  SpaceTime space_time({sim::Time{} + 1s, 0});
  world.watch_clocks([&](const sim::Node& watched) { space_time.add_clock(world.now(), watched); });
  world.run_for(1s);
  world.step_wall(node.id(), 5s);
  world.set_drift(node.id(), 200);
  world.start(node.id());
  world.pause(node.id(), sim::ClocksInPause::freeze);
  world.run_for(1s);
  world.resume(node.id());
  const json clocks = data_of(space_time)["clocks"];
  REQUIRE(clocks.size() == 4);
  CHECK(clocks[0] == json({0, 1'000'000'000, 6'000'000'000, 0}));
  CHECK(clocks[1] == json({0, 1'000'000'000, 6'000'000'000, 200}));
  CHECK(clocks[2] == json({0, 1'000'000'000, 6'000'000'000, -1'000'000}));
  CHECK(clocks[3] == json({0, 2'000'000'000, 6'000'000'000, 200}));
}

struct Word {
  std::string text;
};
BOOST_DESCRIBE_STRUCT(Word, (), (text))

TEST_CASE("a message altered in transit is marked as damaged and shows its new content") {
  using enum sim::EventKind;
  SpaceTime space_time({sim::Time{} + 1s, 0});
  const auto add = [&](std::uint64_t index, sim::EventKind kind, std::uint64_t cause,
                       const std::string& text) {
    sim::TraceEvent event = event_at(1ms, kind, 0, cause);
    event.payload = sim::Payload::of(Word{text});
    space_time.add(index, event);
  };
  add(1, send, 0, "yes");
  add(2, deliver, 1, "yes");
  add(3, deliver, 1, "yet");
  const json run = data_of(space_time);
  CHECK(run["damaged"] == json({2}));
  CHECK(run["text"] == json({1, 0, 2}));
}

TEST_CASE("when a response and the next request coincide, the response is the key event") {
  using enum sim::EventKind;
  SpaceTime space_time({sim::Time{} + 1s, 0, sim::NodeId{0}});
  space_time.add(1, event_at(1s, deliver, 0));
  space_time.add(2, event_at(1s, emit, 0, 1, "Completed"));
  space_time.add(3, event_at(1s, emit, 0, 2, "Invoked"));
  space_time.add(4, event_at(1s, send, 0, 3));
  CHECK(space_time.focus_event()->label == "Completed");
}

TEST_CASE("messages whose times print alike are all drawn at distinct positions") {
  using enum sim::EventKind;
  SpaceTime space_time({sim::Time{} + 2s, 0});
  for (std::uint64_t i = 0; i < 4; ++i) {
    const sim::Duration sent = 1s + 2ns * i;
    space_time.add(2 * i + 1, event_at(sent, send, 0));
    sim::TraceEvent arrival = event_at(sent + 1ns, deliver, 1, 2 * i + 1);
    arrival.peer = sim::NodeId{0};
    space_time.add(2 * i + 2, arrival);
  }
  CHECK(space_time.last_arrows(9).size() == 4);
  CHECK(space_time.last_arrows(3).size() == 3);
  const Explanation drawn = last_messages(space_time, {"n1", "n2"}, 2);
  CHECK(std::ranges::count(drawn.rows, SequenceRow::Kind::message, &SequenceRow::kind) == 4);
  CHECK(drawn.lane_names == std::vector<std::string>{"n1", "n2"});
  CHECK(data_of(space_time)["at"] == json({1'000'000'000, 1, 1, 1, 1, 1, 1, 1}));
}

TEST_CASE("the static diagram shows messages that led to the key event, and lost messages") {
  using enum sim::EventKind;
  SpaceTime space_time({sim::Time{} + 2s, 6});
  const auto add = [&](std::uint64_t index, sim::EventKind kind, std::uint32_t node,
                       std::uint32_t peer, std::uint64_t cause) {
    sim::TraceEvent event = event_at(1ms * index, kind, node, cause);
    event.peer = sim::NodeId{peer};
    space_time.add(index, event);
  };
  add(1, send, 0, 1, 0);
  add(2, deliver, 1, 0, 1);
  add(3, send, 0, 2, 0);
  add(4, deliver, 2, 0, 3);  // n3 does not affect n2
  add(5, drop, 2, 1, 2);     // n2's message to n3 is lost
  add(6, emit, 1, 1, 2);
  const auto arrows = space_time.last_arrows(9);
  REQUIRE(arrows.size() == 2);
  CHECK((arrows[0].to == sim::NodeId{1} && !arrows[0].is_lost));
  CHECK((arrows[1].to == sim::NodeId{2} && arrows[1].is_lost));
}

TEST_CASE("a cut includes only retained events") {
  using enum sim::EventKind;
  SpaceTime space_time({sim::Time{} + 1s, 0});
  space_time.add(1, event_at(1ms, emit, 0));
  space_time.add_cut(1, "n1/1", "commits");
  space_time.add_cut(2, "n1/1", "aborts");
  const json run = data_of(space_time);
  REQUIRE(run["cuts"].size() == 1);
  CHECK(run["texts"] == json({"n1/1", "commits"}));
}

}  // namespace
}  // namespace ordeal::tools
