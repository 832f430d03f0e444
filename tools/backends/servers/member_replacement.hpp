#pragma once
// Replaces a member of a cluster, as an operator does after a disk has failed. A command with the
// key `rejoin` removes its node from the cluster. The node then restarts with an empty disk, runs
// RejoinOptions::add, starts its server, and runs RejoinOptions::promote once that is ready.
//
// Each step is repeated until it succeeds, even across crashes: after a step with an unknown
// outcome, the node could neither keep its disk nor lose it safely. Only one member is replaced at
// a time, because two could take the quorum with them. The progress is in
// DeploymentState::replacement.

#include <string>

#include "tools/backends/servers/deployment_state.hpp"

namespace ordeal::tools {

/// Begins to replace `node` by its group's command `name`. Only logs the reason if another
/// replacement is in progress, or if the group has no other node.
void begin_replacement(sim::Node& node, DeploymentState& state, const std::string& name,
                       sim::Time requested_at);

/// Continues the replacement of `node`, if there is one, in a new incarnation. Blocks until the
/// server may start. REQUIRES: called from a fiber of `node`, whose disk is prepared.
void resume_replacement(sim::Node& node, DeploymentState& state);

/// Returns true if the server of `node` may exit: it is being removed, or has not joined again yet.
bool is_between_memberships(const sim::Node& node, const DeploymentState& state);

/// Describes the step that is not complete. REQUIRES: a replacement is in progress.
std::string pending_replacement_text(const sim::World& world, const DeploymentState& state);

}  // namespace ordeal::tools
