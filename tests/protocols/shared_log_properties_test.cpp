#include <doctest/doctest.h>

#include "protocols/api/simple_protocol.hpp"
#include "protocols/lib/log_properties.hpp"
#include "tests/sim/small_world.hpp"

namespace ordeal::protocols {
namespace {

struct LogWorld {
  sim::World world{{}};
  sim::Node& n1 = sim::tests::add_machine(world, "n1");
  sim::Node& n2 = sim::tests::add_machine(world, "n2");
  LogProperties properties{world};

  static void apply(sim::Node& node, std::uint64_t index, std::uint64_t command) {
    node.emit(AppliedEntry{index, sim::Payload::of(sim::tests::Ping{command})});
  }
  std::string violations() const {
    std::string text;
    for (const Property& property : properties.all()) {
      if (property.is_violated())
        text += property.name + ": " + property.first_violation().description;
    }
    return text;
  }
};

TEST_CASE("LogProperties allows one leader per term") {
  LogWorld w;
  w.n1.take_role("leader", 1);
  w.n2.take_role("follower", 1);
  w.n2.take_role("leader", 2);
  CHECK(w.violations() == "");
  w.n1.take_role("leader", 2);
  CHECK(w.violations() == "one-leader-per-term: n2 and n1 both lead term 2");
}

TEST_CASE("LogProperties allows one command per index") {
  LogWorld w;
  w.apply(w.n1, 1, 7);
  w.apply(w.n2, 1, 7);
  w.apply(w.n1, 3, 8);
  CHECK(w.violations() == "");
  w.apply(w.n2, 3, 9);
  CHECK(w.violations() ==
        "one-command-per-index: at index 3, n1 applied Ping{number: 8} and n2 applied "
        "Ping{number: 9}");
}

TEST_CASE("LogProperties allows an index to be applied again only after a restart") {
  LogWorld w;
  w.apply(w.n1, 1, 7);
  w.world.crash(w.n1.id());
  w.world.start(w.n1.id());
  w.apply(w.n1, 1, 7);
  CHECK(w.violations() == "");
  w.apply(w.n1, 1, 7);
  CHECK(w.violations() == "applied-in-order: n1 applied index 1 after index 1");
}

TEST_CASE("handled_messages() lists requests and replies") {
  CHECK(handled_messages<sim::tests::Echo>() == std::vector<std::string>{"Ping", "Pong"});
}

}  // namespace
}  // namespace ordeal::protocols
