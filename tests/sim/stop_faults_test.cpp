// Tests the faults `kill` and `shutdown` on nodes that run C++ programs.

#include <doctest/doctest.h>

#include "sim/faults/kinds.hpp"
#include "tests/sim/faults_ping.hpp"

namespace faults_test {
namespace {

// Returns a plan that stops n2 from second 2 to second 4.
std::vector<PlannedFault> stop_plan(const FaultSpec& spec) {
  FaultArguments arguments;
  arguments.own_value = Target::of_node("n2");
  PlannedFault fault;
  fault.id = "1";
  fault.at = Time{std::chrono::seconds(2)};
  fault.lasts = std::chrono::seconds(2);
  fault.fault = spec.make(arguments);
  return {fault};
}

TEST_CASE("kill and shutdown stop a program, keep its unsynced writes, and restart it") {
  for (const FaultSpec& spec : {kill_spec(), shutdown_spec()}) {
    Cluster cluster(2, stop_plan(spec));
    REQUIRE(cluster.run(std::chrono::seconds(3)));
    CHECK_FALSE(cluster.world().is_up(NodeId{1}));
    CHECK(cluster.world().kernel().machine(NodeId{1}).refuses_calls);
    CHECK(cluster.world().node(NodeId{1}).disk().size("pings") >= 19);
    REQUIRE(cluster.run(std::chrono::seconds(3)));
    CHECK(cluster.heard("n1", "n2", 2, 4) == 0);
    CHECK(cluster.heard("n2", "n1", 4, 6) >= 18);
    CHECK(cluster.records().at(0).text == std::string(spec.kind) + " n2");
  }
}

TEST_CASE("a power cut hits the machine of a killed program") {
  std::vector<PlannedFault> plan = stop_plan(kill_spec());
  plan.push_back(plan.front());
  plan.back().id = "2";
  plan.back().at = Time{std::chrono::seconds(3)};
  plan.back().fault = crash_fault(Target::of_node("n2"), UnsyncedWrites::lose);
  Cluster cluster(2, plan);
  REQUIRE(cluster.run(std::chrono::milliseconds(3500)));
  CHECK(cluster.world().node(NodeId{1}).disk().size("pings") == 0);
  CHECK_FALSE(cluster.world().kernel().machine(NodeId{1}).refuses_calls);
}

TEST_CASE("a restart waits for a slow shutdown to end") {
  Cluster cluster(2, stop_plan(shutdown_spec()));
  Node& node = cluster.world().node(NodeId{1});
  node.on_shutdown() = [&] {
    node.sleep(std::chrono::seconds(5));
    cluster.world().kill(node.id());
  };
  REQUIRE(cluster.run(std::chrono::seconds(6)));
  CHECK(cluster.world().kernel().machine(node.id()).incarnation == 1);
  REQUIRE(cluster.run(std::chrono::seconds(2)));
  CHECK(cluster.world().kernel().machine(node.id()).incarnation == 2);
  CHECK(cluster.world().is_up(node.id()));
}

}  // namespace
}  // namespace faults_test
