#pragma once
// Defines the protocol of scenarios whose `nodes` are groups of unmodified Linux servers.

#include <string>

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::tools {

/// The protocol's name. Scenarios select it by their form, not by this name.
inline constexpr const char* kDeployment = "servers";

protocols::ProtocolSpec deployment_protocol();

/// Returns true if the nodes of this protocol are processes. Such runs are slow, cannot be rewound,
/// and are disabled by `--no-exec`.
bool runs_external_programs(const std::string& protocol);

}  // namespace ordeal::tools
