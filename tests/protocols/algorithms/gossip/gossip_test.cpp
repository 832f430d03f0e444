// Tests CRDT merging and gossip membership, including members that are declared dead and return.
#include <doctest/doctest.h>

#include "protocols/algorithms/gossip/peer.hpp"
#include "protocols/algorithms/gossip/spec.hpp"
#include "tests/protocols/quorums/cluster.hpp"

namespace ordeal::tests::gossip {
namespace {

using namespace quorums;
using namespace protocols::gossip;
using protocols::Function;
using protocols::OutcomeType;

const protocols::ProtocolSpec kSpec = protocols::gossip::spec();

Value merged(Value a, const Value& b) {
  merge(a, b);
  return a;
}

// Returns the state of a replica that has received a random subset of 24 updates from three nodes.
Value some_value(std::uint64_t seed) {
  Value value;
  for (std::uint64_t i = 0; i < 24; ++i) {
    const std::uint64_t random_bits = sim::mix(seed * 100 + i);
    if (random_bits % 2 == 0) continue;
    const sim::NodeId node{static_cast<std::uint32_t>(i % 3)};
    const auto number = static_cast<std::int64_t>(i);
    Value delta;
    delta.counters[node] = {i, i / 2};
    delta.elements[{node, i}] = {number % 5, random_bits % 3 == 0};
    delta.register_state = {number / 4, node, number};
    merge(value, delta);
  }
  return value;
}

TEST_CASE("CRDT merge is commutative, associative and idempotent") {
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    CAPTURE(seed);
    const Value a = some_value(3 * seed);
    const Value b = some_value(3 * seed + 1);
    const Value c = some_value(3 * seed + 2);
    CHECK(sim::hash_of(merged(a, b)) == sim::hash_of(merged(b, a)));
    CHECK(sim::hash_of(merged(merged(a, b), c)) == sim::hash_of(merged(a, merged(b, c))));
    Value both = merged(a, b);
    CHECK_FALSE(merge(both, a));
    CHECK_FALSE(merge(both, b));
    CHECK(sim::hash_of(both) == sim::hash_of(merged(a, b)));
  }
}

TEST_CASE("a counter includes every node's increments, even after all nodes crash") {
  Cluster cluster(kSpec, {.nodes = 3});
  cluster.start();
  REQUIRE(cluster.perform(0, add("x", 5, "n1")).type == OutcomeType::ok);
  REQUIRE(cluster.perform(1, add("x", -7, "n2")).type == OutcomeType::ok);
  for (std::size_t i = 1; i <= 3; ++i)
    cluster.world.crash(cluster.id(i), sim::UnsyncedWrites::lose);
  cluster.start();
  REQUIRE(cluster.perform(0, add("x", 1, "n1")).type == OutcomeType::ok);
  cluster.world.run_for(2s);
  for (const char* node : {"n1", "n2", "n3"}) {
    CHECK(cluster.perform(2, read("x", node)).value == -1);
  }
  CHECK(cluster.error_message() == "");
}

TEST_CASE("a set write replaces only the elements that its node has observed") {
  Cluster cluster(kSpec, {.nodes = 3, .settings = {{"type", "set"}}});
  cluster.start();
  cluster.perform(0, write("x", 1, "n1"));
  cluster.world.run_for(1s);
  const std::uint32_t cut = cluster.isolate(3);
  cluster.perform(0, write("x", 2, "n1"));
  const std::string refusal = cluster.operate({"remove", {{"key", "x"}, {"element", "one"}}});
  CHECK(refusal == "element must be a number");
  cluster.heal(cut);
  cluster.perform(1, add("x", 3, "n3"));
  cluster.world.run_for(2s);
  CHECK(cluster.perform(1, read("x", "n2")).values == std::vector<std::int64_t>{2, 3});
  cluster.perform(1, {Function::remove, "x", 0, 0, {}, "n2"});
  CHECK(cluster.perform(1, read("x", "n2")).values.empty());
  CHECK(cluster.error_message() == "");
}

TEST_CASE(
    "phi grows with the time since the last heartbeat, and more slowly if heartbeats are rare") {
  ArrivalWindow arrivals(0s, 100ms);
  CHECK_FALSE(arrivals.reaches(8, 1842ms));  // 8 * ln 10 = 18.42 intervals
  CHECK(arrivals.reaches(8, 1843ms));
  for (int i = 1; i <= 32; ++i) arrivals.add(i * 200ms, 500ms);
  arrivals.add(60s, 500ms);  // an outage
  CHECK_FALSE(arrivals.reaches(1, 60s + 460ms));
  CHECK(arrivals.reaches(1, 60s + 461ms));
}

TEST_CASE("an operation that the data type does not support is rejected") {
  Cluster cluster(kSpec, {.nodes = 1});
  cluster.start();
  CHECK(cluster.perform(0, write("x", 1)).is_refusal);
}

TEST_CASE("an isolated node is declared dead, and alive again when it reconnects") {
  Cluster cluster(kSpec, {.nodes = 4});
  cluster.start();
  const auto considers_dead = [&](std::size_t observer, std::size_t subject) {
    return cluster.node(observer).program<Peer>()->members().considers_dead(cluster.id(subject));
  };
  cluster.world.run_for(10ms);
  const std::uint32_t cut = cluster.isolate(4);
  CHECK(cluster.run_until([&] { return considers_dead(1, 4) && considers_dead(4, 1); }, 3s));
  cluster.heal(cut);
  CHECK(cluster.run_until([&] { return !considers_dead(1, 4) && !considers_dead(4, 1); }, 3s));
  CHECK_FALSE(considers_dead(1, 2));
}

TEST_CASE("a node that other nodes can reach is not suspected") {
  for (const std::string helpers : {"0", "2"}) {
    Cluster cluster(kSpec, {.nodes = 4, .settings = {{"indirect_probes", helpers}}});
    cluster.start();
    cluster.cut(sim::LinkSet::between({{cluster.id(1)}, {cluster.id(2)}}));
    cluster.world.run_for(5s);
    const auto& members = cluster.node(1).program<Peer>()->members().members();
    CHECK((members.at(cluster.id(2)).status.incarnation > 0) == (helpers == "0"));
  }
}

}  // namespace
}  // namespace ordeal::tests::gossip
