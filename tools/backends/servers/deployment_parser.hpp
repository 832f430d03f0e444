#pragma once
// Parses and validates the parts of a scenario that describe unmodified servers. Errors go to the
// context's document.

#include "tools/backends/servers/deployment.hpp"
#include "tools/core/scenario/parsers.hpp"

namespace ordeal::tools {

// deployment_keys.cpp
KeySet server_group_keys();
KeySet server_condition_keys();
KeySet server_version_keys();
KeySet server_recovery_keys();
/// The keys of `clients` that describe the client program.
KeySet client_program_keys();

// deployment_parser.cpp
/// Parses the list `nodes`, and adds the nodes to the scenario. Returns no groups after an error.
std::vector<NodeGroup> read_node_groups(ParseContext& context, const Value& nodes);
/// Parses the client program in `clients`. Returns nullopt if there are no clients.
std::optional<ClientProgram> read_client_program(ParseContext& context, const Fields& clients,
                                                 const std::vector<NodeGroup>& groups);

// deployment_checks.cpp
/// Reports a recovery check that could not run, and a built-in driver that cannot do what the
/// scenario asks. `fields` is the whole scenario.
/// REQUIRES: all sections up to `steps` have been parsed without errors.
void check_deployment(ParseContext& context, const Fields& fields, const Deployment& deployment);

}  // namespace ordeal::tools
