#pragma once
// Draws the nodes of a fuzzed scenario, and lists the failure domains that its faults may target.

#include <vector>

#include "protocols/api/fuzz_spec.hpp"
#include "tools/analysis/fuzz/chooser.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Replaces the nodes and groups of `scenario`. Varies the size of the main group and of each group
/// that is replicated for fault tolerance. The others may have a fixed structure, so they keep
/// their default size.
void draw_nodes(const Chooser& choose, const protocols::ProtocolSpec& spec,
                const protocols::FuzzSpec& fuzz, Scenario& scenario);

/// Returns a target for each zone and rack that contains a node.
std::vector<sim::Target> domain_targets(const Scenario& scenario);

/// Draws the number of clients. A client of external programs uses one node only, so if `base` has
/// a client for each node, so has `scenario`.
void draw_client_count(const Chooser& choose, const Scenario& base, Scenario& scenario);

/// Removes `available` if the network always loses messages and the clients send each request once,
/// as those of `exec` programs do. A few timeouts in a row are then an outage that no server
/// causes.
void remove_unsound_liveness_check(Scenario& scenario);

/// Adds the two releases of `upgrade` as the versions "old" and "new", and draws the nodes that
/// start with the new one. REQUIRES: the nodes have been drawn, and the scenario has no versions.
void draw_releases(const Chooser& choose, const protocols::FuzzUpgrade& upgrade,
                   Scenario& scenario);

/// Adds faults that restart nodes with either release. REQUIRES: draw_releases() was called.
void draw_rollout(const Chooser& choose, Scenario& scenario);

}  // namespace ordeal::tools
