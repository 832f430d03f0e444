#include "tools/embed/event_coverage.hpp"

#include <memory>
#include <string_view>
#include <utility>

#include "protocols/lib/replica.hpp"

namespace ordeal::tools {

void count_event_pairs(sim::World& world, std::span<std::uint8_t> counters) {
  if (counters.empty()) return;
  const auto count = [counters, last = std::make_shared<std::uint64_t>(0)](
                         std::string_view event_name, const sim::Node& node) {
    const std::uint64_t now = sim::fold(sim::hash_bytes(event_name), sim::hash_bytes(node.role()));
    std::uint8_t& counter = counters[sim::below(sim::fold(*last, now), counters.size())];
    if (counter < 255) ++counter;
    *last = now;
  };
  world.watch_roles([count](sim::Node& node) { count("role", node); });
  // This notification follows every command of a replica. Watchers of a type are called first.
  const auto skips_event = std::make_shared<bool>(false);
  world.watch<protocols::rsm::StateChanged>([=](const auto&, sim::Node&) { *skips_event = true; });
  world.watch_all_events([=](std::string_view type, sim::Node& node) {
    if (!std::exchange(*skips_event, false)) count(type, node);
  });
  world.watch_failpoints(
      [count, &world](std::string_view mark, sim::NodeId id) { count(mark, world.node(id)); });
  world.watch_lifecycle([count, &world](sim::NodeId id) {
    count(!world.is_up(id) ? "down" : world.is_paused(id) ? "paused" : "up", world.node(id));
  });
}

}  // namespace ordeal::tools
