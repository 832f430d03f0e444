#pragma once
// Parses and validates the parts of a scenario that describe unmodified servers. Errors go to the
// context's document.

#include "tools/backends/servers/deployment.hpp"
#include "tools/core/scenario/parsers.hpp"

namespace ordeal::tools {

// deployment_keys.cpp
/// Returns the keys of `map`.
StatedKeySet stated_keys(const Value& map);
/// Returns `keys`, of which only the `stated` ones are printed.
KeySet only_stated(KeySet keys, const StatedKeySet& stated);
/// Parses a list of texts with placeholders that is not empty.
Arguments read_templates(const Input& in);
KeySet server_group_keys(NodeGroup& group);
/// The keys of `clients` that describe the client program.
KeySet client_program_keys(ClientProgram& client);
KeySpec twin_key(std::optional<TwinOptions>& twin);

// application_keys.cpp
/// Returns `path`, which is relative to the scenario, as a path of a Deployment.
std::string path_from_scenario(const Document& document, const std::string& path);
/// The keys of a group that describe its files and its user.
KeySet container_keys(NodeGroup& group);
KeySpec ports_key(NodeGroup& group);
KeySet test_keys(TestPlan& plan);

// deployment_parser.cpp
/// Parses the sections `nodes`, `compose`, `tests`, `project` and `source_root` of the scenario in
/// `fields`, unpacks its images, and adds the nodes to the scenario. Returns false after an error.
bool read_deployment(ParseContext& context, const Fields& fields, Deployment& deployment);
/// Parses the keys of `clients`, which are bound to `client`. Leaves it empty without clients.
void read_client_program(ParseContext& context, const Fields& clients, ClientProgram& client);

// deployment_checks.cpp
/// Reports a recovery check or a check of time that could not run, and a built-in driver that
/// cannot do what the scenario asks. `fields` is the whole scenario. REQUIRES: all sections up to
/// `steps` have been parsed without errors.
void check_deployment(ParseContext& context, const Fields& fields, const Deployment& deployment);
/// Validates `clients.twin`, and sets the defaults under which both systems see each command at the
/// same instant. `fields` is the whole scenario. REQUIRES: the deployment has a twin, and the
/// sections up to `workload` have been parsed without errors.
void prepare_twin_run(ParseContext& context, const Fields& fields, const Deployment& deployment);

}  // namespace ordeal::tools
