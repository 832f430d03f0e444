// Tests components: parts of one node with their own messages, files, decisions and roles.
#include <doctest/doctest.h>

#include "sim/core/qualified_name.hpp"
#include "sim/faults/fault.hpp"
#include "sim/world.hpp"

namespace ordeal::sim {
namespace {

using namespace std::chrono_literals;

struct PartName {
  std::string name;
};
BOOST_DESCRIBE_STRUCT(PartName, (), (name))
struct GetPartName {
  using Reply = PartName;
  std::int64_t padding = 0;
};
BOOST_DESCRIBE_STRUCT(GetPartName, (), (padding))

struct NamedPart {
  using Handles = sim::Handles<GetPartName>;
  explicit NamedPart(Node& own) : node(own) {}
  PartName on(const GetPartName&, NodeId) { return {node.component_name()}; }
  Node& node;
  Attachment attachment{node, *this};
};

struct TwoParts {
  explicit TwoParts(Node& node) : a(node.component("a")), b(node.component("b")) {}
  NamedPart a;
  NamedPart b;
};

struct ComponentWorld {
  static WorldOptions options() {
    WorldOptions options;
    options.keep_events = true;
    return options;
  }
  ComponentWorld() {
    for (const Node* node : {&n1, &n2, &client}) world.start(node->id());
    world.run_for(1ms);
  }
  // Returns the reply of the component `name` on n1, or "none".
  std::string call(const std::string& name) {
    std::string reply;
    client.spawn("call", [&] {
      reply =
          client.component(name).call(n1.id(), GetPartName{}, 1s).value_or(PartName{"none"}).name;
    });
    world.run_for(2s);
    return reply;
  }
  World world{options()};
  Node& n1 = world.add_node("n1", runs<TwoParts>());
  Node& n2 = world.add_node("n2", runs<TwoParts>());
  Node& client = world.add_node("c1");
};

TEST_CASE("a name matches in every component unless it is qualified") {
  CHECK(matches_name("Vote", "Vote"));
  CHECK(matches_name("Vote", "a.Vote"));
  CHECK(matches_name("a.Vote", "a.Vote"));
  CHECK_FALSE(matches_name("Vote", "a.RequestVote"));
  CHECK_FALSE(matches_name("a.Vote", "ba.Vote"));
  CHECK_FALSE(matches_name("a.Vote", "Vote"));
}

TEST_CASE("a message reaches the component of the same name, also after a restart") {
  ComponentWorld test;
  CHECK(test.call("a") == "a");
  test.world.crash(test.n1.id());
  CHECK(test.n1.component("b").program<NamedPart>() == nullptr);
  test.world.start(test.n1.id());
  CHECK(test.call("b") == "b");
  CHECK(test.call("c") == "none");
  REQUIRE(test.world.unhandled().size() == 1);
  CHECK(test.world.unhandled()[0].message == "c.GetPartName");
}

TEST_CASE("a component's messages have qualified names in traces and gates") {
  ComponentWorld test;
  MessagePattern pattern;
  pattern.type = "a.PartName";
  test.world.network().close_gate(pattern, GateAction::drop, 0);
  CHECK(test.call("a") == "none");
  CHECK(test.call("b") == "b");
  const auto& events = test.world.trace().events();
  const Payload& sent = std::ranges::find(events, EventKind::send, &TraceEvent::kind)->payload;
  CHECK(sent.text({}) == "a.GetPartName{padding: 0}");
  CHECK(sent.text({nullptr, true}) == R"({"type": "GetPartName", "padding": 0, "component": "a"})");
  Wire wire;
  CHECK(sent.transmit(wire).type().name == "a.GetPartName");
}

TEST_CASE("components have separate files on one disk") {
  ComponentWorld test;
  Disk& a = test.n1.component("a").disk();
  test.n1.spawn("write", [&] {
    a.append("log.new", "synced");
    a.rename("log.new", "log");
    a.sync("log");
    test.n1.component("b").disk().append("log", "unsynced");
  });
  test.world.run_for(1s);
  test.world.crash(test.n1.id(), UnsyncedWrites::lose);
  CHECK(a.read("log") == "synced");
  CHECK(a.list() == std::vector<std::string>{"log"});
  CHECK(test.n1.disk().read("a.log") == "synced");
  CHECK(test.n1.component("b").disk().read("log").empty());
}

TEST_CASE("a component's decisions do not depend on those of another") {
  ComponentWorld alone;
  ComponentWorld together;
  const std::uint64_t other = together.n1.component("a").draw_below("x", 1'000'000);
  const std::uint64_t drawn = together.n1.component("b").draw_below("x", 1'000'000);
  CHECK(drawn == alone.n1.component("b").draw_below("x", 1'000'000));
  CHECK(drawn != other);
}

TEST_CASE("a role target compares terms only within a component") {
  ComponentWorld test;
  const std::vector<NodeId> first{test.n1.id()};
  const std::vector<NodeId> second{test.n2.id()};
  const FaultContext faults(test.world, {test.n1.id(), test.n2.id()});
  const auto holders = [&](const char* role) { return faults.resolve(Target::of_role(role), "f"); };
  test.n1.component("a").take_role("leader", 1);
  test.n2.component("a").take_role("leader", 2);
  test.n1.component("b").take_role("leader", 9);
  CHECK(holders("a.leader") == second);
  CHECK(holders("b.leader") == first);
  CHECK(holders("leader").size() == 1);
  test.n1.take_role("follower", 1);  // Now the unqualified name refers to the nodes' own roles.
  CHECK(holders("leader").empty());
  test.world.crash(test.n1.id());
  CHECK(holders("b.leader").empty());
}

}  // namespace
}  // namespace ordeal::sim
