#include "tools/analysis/fuzz/environment_draw.hpp"

#include <algorithm>

#include "sim/faults/fault_text.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/settings.hpp"

namespace ordeal::tools {
namespace {

sim::Distribution draw_delay(const Chooser& choose, const std::string& purpose,
                             const sim::Distribution& usual, sim::Duration most) {
  using sim::Distribution;
  const std::vector<Distribution> choices = {
      usual, Distribution::uniform(most / 12, most / 3), Distribution::uniform(most / 12, most),
      Distribution::uniform(most / 2, most), Distribution::constant(most / 4)};
  std::vector<std::string> texts;
  for (const Distribution& choice : choices) texts.push_back(sim::distribution_text(choice));
  return choices[choose.index(purpose, texts)];
}

void draw_network(const Chooser& choose, const FuzzTemplate& base, const protocols::FuzzSpec& fuzz,
                  Scenario& scenario) {
  sim::NetworkOptions& network = scenario.network;
  if (!base.is_fixed("network.latency")) {
    network.latency = draw_delay(choose, "latency", network.latency, fuzz.latency_max);
  }
  for (const auto& [kind, share] : {std::pair{"loss", &network.loss},
                                    {"duplicate", &network.duplicate},
                                    {"reorder", &network.reorder}}) {
    if (base.is_fixed(std::string("network.") + kind)) continue;
    const bool is_tolerated =
        std::ranges::any_of(fuzz.faults, [&, name = kind](const protocols::FuzzFault& form) {
          return form.kind == name && !form.count_max &&
                 conditions_hold(form.when, scenario, *base.spec);
        });
    const auto percent = is_tolerated ? choose.number(kind, {0, 0, 0, 1, 4}) : 0;
    *share = sim::Probability::per_million(static_cast<std::uint32_t>(percent * 10'000));
  }
  if (!base.is_fixed("network.in_flight")) {
    const bool are_lost = choose.text("in_flight", {"lost", "lost", "arrives"}) == "lost";
    network.in_flight = are_lost ? sim::InFlightAtCut::lost : sim::InFlightAtCut::arrives;
  }
}

void draw_clocks(const Chooser& choose, sim::Duration most, Scenario& scenario) {
  if (most == sim::Duration::zero() || !scenario.clocks.empty()) return;
  for (const std::vector<std::string>& machines : {scenario.nodes, client_names(scenario)}) {
    for (const std::string& machine : machines) {
      const sim::Duration offset = choose.duration(machine, {-most, {}, most});
      if (offset != sim::Duration::zero()) scenario.clocks.push_back({machine, 0, offset});
    }
  }
}

}  // namespace

void draw_environment(const Chooser& choose, const FuzzTemplate& base,
                      const protocols::FuzzSpec& fuzz, Scenario& scenario) {
  draw_network(choose / "network", base, fuzz, scenario);
  if (!scenario.traits().runs_processes && !base.is_fixed("disk.sync")) {
    scenario.disk.sync_latency =
        draw_delay(choose, "disk/sync", scenario.disk.sync_latency, fuzz.latency_max);
  }
  draw_clocks(choose / "clocks", fuzz.clock_offset_max, scenario);
}

// A sync that takes longer than a round trip exposes acknowledgments that precede it.
void draw_server_environment(const Chooser& choose, const FuzzTemplate& base, Scenario& scenario) {
  if (base.is_fixed("disk.sync")) return;
  scenario.disk.sync_latency = draw_delay(choose, "disk/sync", scenario.disk.sync_latency,
                                          4 * scenario.network.latency.middle());
}

// An operation may take several rounds of consensus. If it timed out even without faults, the
// liveness checks would blame the protocol.
void draw_client_timeout(const Chooser& choose, const FuzzTemplate& base, Scenario& scenario) {
  constexpr int kHopsPerOperation = 20;
  if (scenario.clients.count == 0 || base.is_fixed("clients.timeout")) return;
  const sim::Duration usual = scenario.clients.timeout;
  const sim::Duration hop = scenario.network.latency.middle() + scenario.disk.sync_latency.middle();
  const sim::Duration shortest = scenario.server_traits().starts_slowly
                                     ? usual
                                     : std::clamp(kHopsPerOperation * hop, usual / 5, usual);
  scenario.clients.timeout = choose.duration("timeout", {shortest, usual, usual, 2 * usual});
}

}  // namespace ordeal::tools
