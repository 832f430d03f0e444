#pragma once
// Parses and validates the parts of a scenario that describe unmodified servers. Errors go to the
// context's document.

#include "tools/backends/servers/deployment.hpp"
#include "tools/core/scenario/parsers.hpp"

namespace ordeal::tools {

// deployment_keys.cpp
/// Returns the keys of `map`.
StatedKeySet stated_keys(const Value& map);
KeySet server_group_keys(NodeGroup& group);
/// The keys of `clients` that describe the client program.
KeySet client_program_keys(ClientProgram& client);

// deployment_parser.cpp
/// Parses the list `nodes`, and adds the nodes to the scenario. Returns no groups after an error.
std::vector<NodeGroup> read_node_groups(ParseContext& context, const Value& nodes);
/// Parses the keys of `clients`, which are bound to `client`. Leaves it empty without clients.
void read_client_program(ParseContext& context, const Fields& clients, ClientProgram& client);

// deployment_checks.cpp
/// Reports a recovery check that could not run, and a built-in driver that cannot do what the
/// scenario asks. `fields` is the whole scenario.
/// REQUIRES: all sections up to `steps` have been parsed without errors.
void check_deployment(ParseContext& context, const Fields& fields, const Deployment& deployment);

}  // namespace ordeal::tools
