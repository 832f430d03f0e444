#pragma once
// Declares the entry point of the course's checks on Maelstrom programs.

#include <memory>
#include <string_view>

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::tools {

struct ExecState;

/// Creates properties for one run. REQUIRES: both arguments outlive the result.
using ProgramPropertiesFactory =
    std::unique_ptr<protocols::Properties> (*)(const protocols::Cluster& cluster, ExecState& state);

/// Returns the factory for a value of the setting `properties`.
/// REQUIRES: `name` is "raft_election", "raft", "paxos" or "shards".
ProgramPropertiesFactory find_program_properties(std::string_view name);

}  // namespace ordeal::tools
