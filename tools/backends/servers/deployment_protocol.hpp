#pragma once
// Defines the protocol of scenarios whose `nodes` are groups of unmodified Linux servers.

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::tools {

/// The protocol's name. Scenarios select it by their form, not by this name.
inline constexpr const char* kDeployment = "servers";

/// Returns the specification. Its callbacks require a cluster that has a DeploymentState.
protocols::ProtocolSpec deployment_protocol();

}  // namespace ordeal::tools
