// Tests that traffic which grows without bound stops a run, and that heavy traffic does not.

#include "tools/core/run/storm_detector.hpp"

#include <doctest/doctest.h>

#include "sim/world.hpp"

namespace storm_test {
namespace {

using namespace ordeal;
using namespace std::chrono_literals;

struct Rumor {
  int hops_left = 0;  // negative: unlimited
};
BOOST_DESCRIBE_STRUCT(Rumor, (), (hops_left))

// Each node starts `count` rumors in each of `rounds` rounds, and forwards a rumor `copies` times.
struct Traffic {
  sim::Duration period = 100ms;
  int rounds = 1'000;
  int count = 4;
  int hops = -1;
  int copies = 1;
};

class Forwarder {
 public:
  using Handles = sim::Handles<Rumor>;
  Forwarder(sim::Node& node, const Traffic& traffic) : node_(node), traffic_(traffic) {}

  void start() {
    for (int round = 0; round < traffic_.rounds; ++round) {
      node_.sleep(traffic_.period);
      forward(traffic_.count, traffic_.hops);
    }
  }
  void on(const Rumor& rumor, sim::NodeId /*from*/) {
    if (rumor.hops_left != 0) forward(traffic_.copies, rumor.hops_left - 1);
  }

 private:
  void forward(int count, int hops) {
    for (int i = 0; i < count; ++i) node_.send({(node_.id().value + 1) % 3}, Rumor{hops});
  }

  sim::Node& node_;
  Traffic traffic_;
};

// Runs three nodes and returns the message of the failure, or an empty string.
std::string failure_of(const Traffic& traffic, sim::Duration span, tools::Scenario scenario = {}) {
  sim::WorldOptions options;
  options.network = scenario.network;
  options.limits = scenario.limits;
  sim::World world(options);
  tools::StormDetector detector(world, scenario);
  for (const char* name : {"n1", "n2", "n3"}) world.add_node(name, sim::runs<Forwarder>(traffic));
  for (std::uint32_t i = 0; i < 3; ++i) world.start({i});
  world.run_until(sim::Time{} + span);
  std::optional<sim::Failure> failure = world.failure();
  if (failure) detector.explain_livelock(*failure);
  return failure ? failure->full_message() : "";
}

constexpr std::string_view kStorm = "NODE009: message storm: the number of Rumor messages";

TEST_CASE("linear and exponential growth are storms, also after a quiet start") {
  CHECK(failure_of({}, 3s).starts_with(kStorm));
  CHECK(failure_of({}, 3s) == failure_of({}, 3s));
  CHECK(failure_of({.period = 1s}, 8s).starts_with(kStorm));
  CHECK(failure_of({.period = 10s, .copies = 2}, 10s + 18ms).starts_with(kStorm));
}

TEST_CASE("a high constant rate, bursts and a finite cascade are not storms") {
  CHECK(failure_of({.period = 1ms, .rounds = 1, .count = 100}, 1500ms) == "");
  CHECK(failure_of({.period = 1s, .count = 40'000, .hops = 1}, 2500ms) == "");
  CHECK(failure_of({.period = 1s, .count = 100, .hops = 2, .copies = 24}, 2500ms) == "");
  CHECK(failure_of({.count = 100, .hops = 150}, 1s) == "");
}

TEST_CASE("a raised event limit disables the detector") {
  tools::Scenario scenario;
  scenario.limits.events_max *= 2;
  CHECK(failure_of({}, 2s) != "");
  CHECK(failure_of({}, 2s, scenario) == "");
}

TEST_CASE("without latency, the livelock names the message type") {
  tools::Scenario scenario;
  scenario.network.latency = sim::Distribution::constant({});
  scenario.limits.events_per_instant_max = 150'000;
  CHECK(failure_of({}, 1s, scenario).ends_with("; most messages were Rumor"));
}

}  // namespace
}  // namespace storm_test
