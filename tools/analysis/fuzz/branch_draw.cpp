#include "tools/analysis/fuzz/branch_draw.hpp"

#include <algorithm>

#include "sim/faults/kinds.hpp"
#include "sim/faults/operate.hpp"

namespace ordeal::tools {
namespace {

using std::chrono::milliseconds;

// The author of a scenario knows how long a fault must last until the servers react.
sim::Duration reaction_time(const Scenario& scenario) {
  sim::Duration longest{};
  for (const sim::RandomFaults& generator : scenario.random_faults)
    longest = std::max(longest, generator.lasts_max);
  for (const sim::PlannedFault& fault : scenario.faults)
    longest = std::max(longest, fault.lasts.value_or(longest));
  // A twin needs many commands before a fault, to build up state, and after it, to read that.
  if (scenario.server_traits().has_twin) longest = std::max(longest, scenario.run_time / 3);
  const sim::Duration unit = longest != sim::Duration::zero() ? longest : scenario.run_time / 5;
  return std::max<sim::Duration>(std::min(unit, scenario.run_time), milliseconds(50));
}

// On a slow network, a fault meets more requests in flight, at no cost. The network becomes slow
// only after the start-up, whose length was measured without the delay.
void draw_slow_network(const Chooser& choose, const FaultSpace& space, sim::Time begin,
                       Scenario& scenario) {
  const sim::Duration delay = std::min(space.time_scale, space.client_timeout) / 50;
  if (!std::ranges::contains(space.faults, "slow", &protocols::FuzzFault::kind) ||
      delay < 2 * scenario.network.latency.middle() || !choose.chance("slow_network", 35))
    return;
  sim::PlannedFault& slow = scenario.faults.emplace_back();
  slow.id = "t0";
  slow.at = std::chrono::ceil<milliseconds>(begin);
  slow.fault = sim::slow_fault(sim::Distribution::uniform(delay / 4, delay), sim::Links::all());
}

// A command that the scenario repeats, such as a compaction, is routine. Its effect depends on the
// state that it meets, so it runs often, and overlaps the faults.
void draw_maintenance(const Chooser& choose, const Scenario& base, sim::Duration unit,
                      Scenario& scenario) {
  std::size_t count = 0;
  for (const sim::RandomFaults& generator : base.random_faults) {
    if (!generator.repeated || generator.repeated->kind() != sim::kOperateKind) continue;
    for (sim::Duration at = *scenario.branch.at;;) {
      const std::string id = std::to_string(++count);
      at += choose.between(id, unit / 10, unit / 2);
      if (at >= scenario.run_time) break;
      sim::PlannedFault& command = scenario.faults.emplace_back();
      command.id = "m/" + id;
      command.at = sim::Time{at};
      command.fault = generator.repeated;
    }
  }
}

}  // namespace

bool draws_episodes(const FuzzTemplate& base) {
  const Scenario& scenario = base.scenario;
  return has_trunk(scenario) && !scenario.branch.at && scenario.clients.count > 0 &&
         scenario.thread_pauses.empty() && !scenario.workload.operations_max &&
         !scenario.workload.arrivals && !scenario.branch.from && !base.is_fixed("faults") &&
         !base.is_fixed("steps") && !base.is_fixed("time.run");
}

// Most bugs need a certain configuration, so a search begins with many small trunks. Later ones are
// larger, which spends less time on start-ups.
std::uint64_t fuzz_trunk_seed(std::uint64_t seed) {
  return first_seed_of_block(seed, seed <= 512 ? 8 : seed <= 2048 ? 16 : kSeedsPerTrunk);
}

void draw_group_sizes(const Chooser& choose, const FuzzTemplate& base, Scenario& scenario) {
  const auto is_of_groups = [](const std::string& path) {
    return path == "nodes" || (path.starts_with("nodes") && path.ends_with("count"));
  };
  if (scenario.fuzz.counts.empty() || std::ranges::any_of(base.fixed, is_of_groups)) return;
  std::map<std::string, std::size_t> sizes;
  for (const auto& [group, counts] : scenario.fuzz.counts) {
    sizes[group] = static_cast<std::size_t>(choose.number(group, {counts.begin(), counts.end()}));
  }
  scenario.backend = scenario.backend->resized(sizes, scenario.nodes);
}

// Half of the trunks have faults of their own, so that their branches begin in a deeper state. A
// branch goes on after its faults, because most anomalies need operations during the recovery.
void draw_branch(const Chooser& choose, const FuzzTemplate& base, FaultSpace space,
                 const std::function<void()>& leave_trunk, Scenario& scenario) {
  const sim::Duration unit = space.time_scale = reaction_time(base.scenario);
  space.client_timeout = scenario.clients.timeout;
  const Chooser trunk = choose / "trunk";
  sim::Time point{base.observed.start_up_time * 3 / 2};
  draw_slow_network(trunk, space, point, scenario);
  point += trunk.between("warm_up", unit / 2, 2 * unit);
  const std::int64_t episodes = trunk.number("episodes", {0, 0, 1, 2});
  for (std::int64_t k = 1; k <= episodes; ++k) {
    const Episode episode =
        draw_episode(trunk, 't' + std::to_string(k), space, point, scenario.faults);
    scenario.faults.insert(scenario.faults.end(), episode.faults.begin(), episode.faults.end());
    point = episode.end + trunk.between("rest" + std::to_string(k), unit / 2, 2 * unit);
  }
  point = std::chrono::ceil<milliseconds>(point);
  scenario.branch.at = point.time_since_epoch();
  if (!base.is_fixed("time.recover"))
    scenario.recovery_time = std::max<sim::Duration>(unit / 20, milliseconds(20));
  const bool has_maintenance =
      std::ranges::contains(space.faults, sim::kOperateKind, &protocols::FuzzFault::kind) &&
      trunk.chance("maintenance", 40);
  leave_trunk();
  const Episode episode = draw_episode(choose / "faults", "f1", space, point, scenario.faults);
  scenario.faults.insert(scenario.faults.end(), episode.faults.begin(), episode.faults.end());
  const sim::Duration tail = scenario.server_traits().has_twin
                                 ? unit
                                 : unit / choose.number("tail_divisor", {1, 4, 4, 10});
  scenario.run_time = std::chrono::ceil<milliseconds>(episode.end + tail).time_since_epoch();
  if (!has_maintenance) return;
  draw_maintenance(choose / "maintenance", base.scenario, unit, scenario);
  std::ranges::stable_sort(scenario.faults, {}, &sim::PlannedFault::at);
}

}  // namespace ordeal::tools
