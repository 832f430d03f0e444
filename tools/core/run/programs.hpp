#pragma once
// Sets up the world of a run and the programs that its nodes execute: randomly chosen settings and
// alternative software versions.

#include <deque>

#include "protocols/api/protocol_spec.hpp"
#include "tools/core/run/run.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns the options for the world of one run.
sim::WorldOptions world_options(const Scenario& scenario, const RunOptions& options);

/// Returns the scenario's settings, with one value chosen at random from each list of values.
protocols::Settings draw_settings(const Scenario& scenario, sim::Decisions& decisions);

/// Chooses the cluster's settings and adds the scenario's nodes, not yet started, to the cluster
/// and its world. Returns one copy of the cluster per software version. Node programs may refer to
/// these copies, so the caller must keep them alive while the world runs.
[[nodiscard]] std::deque<protocols::Cluster> add_nodes(const Scenario& scenario,
                                                       const protocols::ProtocolSpec& spec,
                                                       protocols::Cluster& cluster);

/// Gives the nodes and clients of `world` their zones and racks.
void place_machines(const Scenario& scenario, sim::World& world);

/// Applies the drift and the offsets of the scenario's `clocks`. REQUIRES: those nodes exist.
void set_clocks(const Scenario& scenario, sim::World& world);

}  // namespace ordeal::tools
