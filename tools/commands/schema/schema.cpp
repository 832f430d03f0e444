#include "tools/commands/schema/schema.hpp"

#include <nlohmann/json.hpp>

#include "tools/core/scenario/backends.hpp"
#include "tools/core/scenario/scenario_keys.hpp"
#include "tools/core/scenario/value_types.hpp"
#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {
namespace {

// An alternative of an enumeration in the schema.
struct SchemaChoice {
  std::string name;
  std::string about;
};

// Returns the values of `run` that select `spec`. Only a node group can name a kind of machine.
std::vector<SchemaChoice> run_choices(const protocols::ProtocolSpec& spec, bool is_group) {
  std::vector<SchemaChoice> choices = {{spec.name, spec.about}};
  for (const protocols::NodeGroupSpec& kind : spec.groups) {
    if (is_group) choices.push_back({spec.name + '.' + kind.name, kind.about});
  }
  return choices;
}

// Returns the values of `run` for all protocols. Editors do not suggest the prefix "builtin:".
ValueType run_type(const protocols::ProtocolCatalog& specs, bool is_group) {
  std::vector<SchemaChoice> choices;
  std::vector<std::string> prefixed;
  for (const protocols::ProtocolEntry& entry : specs) {
    for (const SchemaChoice& choice : run_choices(entry.get(), is_group)) {
      choices.push_back(choice);
      prefixed.push_back("builtin:" + choice.name);
    }
  }
  return types::any_of({types::choice_among(choices), types::unsuggested(types::choice(prefixed))});
}

// Returns a type that `nodes` has if and only if it selects `spec`.
ValueType nodes_that_select(const protocols::ProtocolSpec& spec) {
  if (const BackendEntry* backend = find_backend(spec.name)) {
    const ValueType program = types::having(std::string(backend->key));
    return backend->has_groups ? types::list(program) : program;
  }
  std::vector<std::string> names;
  for (const SchemaChoice& choice : run_choices(spec, true)) {
    names.insert(names.end(), {choice.name, "builtin:" + choice.name});
  }
  const ValueType run = types::choice(names);
  return types::one_or_list(
      types::any_of({types::having("run", run), types::having("protocol", run)}));
}

// Returns the constraints on `variant`, `settings` and `versions`.
ValueType program_constraints(const protocols::ProtocolSpec& spec) {
  std::vector<SchemaChoice> variants = {{"none", "the correct protocol"}};
  for (const protocols::VariantSpec& each : spec.variants) {
    variants.push_back({each.name, each.about});
  }
  const KeySpec variant = {"variant", types::named("variant." + spec.name,
                                                   [=] { return types::choice_among(variants); })};
  const ValueType version =
      types::open_map({variant, {"settings", types::map(ScenarioKeys::settings(spec, false))}});
  return types::open_map({variant,
                          {"settings", types::map(ScenarioKeys::settings(spec, true))},
                          {"versions", types::dictionary(version)}});
}

ValueType workload_constraints(const protocols::ProtocolSpec& spec) {
  std::vector<WorkloadSpec> served;
  for (const std::string& name : spec.clients.workloads) {
    if (const WorkloadSpec* workload = find_workload(name)) served.push_back(*workload);
  }
  const ValueType kinds = types::open_map({{"kind", types::choice_among(served)}});
  if (served.empty()) return kinds;
  const ValueType by_default = ScenarioKeys::workload_type(*find_workload(served.front().name));
  return types::all_of({kinds, types::when(types::having("kind"), {}, by_default)});
}

ValueType step_constraints(const protocols::ProtocolSpec& spec) {
  std::vector<ValueType> parts = {
      types::open_map({{"operator", types::choice_among(spec.admin.commands)}})};
  for (const protocols::CommandSpec& command : spec.admin.commands) {
    if (command.args.empty()) continue;  // its arguments are not validated
    parts.push_back(types::when(types::having("operator", types::choice({command.name})),
                                types::map(ScenarioKeys::command(command))));
  }
  return types::all_of(parts);
}

// Returns the constraints that a scenario must meet if it runs `spec`.
ValueType protocol_constraints(const protocols::ProtocolSpec& spec) {
  std::vector<KeySpec> keys = {{"workload", workload_constraints(spec)},
                               {"steps", types::list(step_constraints(spec))}};
  const BackendEntry* backend = find_backend(spec.name);
  if (backend == nullptr || !backend->has_groups) {
    const ValueType program =
        types::named("program." + spec.name, [&spec] { return program_constraints(spec); });
    keys.push_back({"nodes", types::when(types::list({}), types::list(program), program)});
  }
  return types::when(types::having("nodes", nodes_that_select(spec)), types::open_map(keys));
}

}  // namespace

Json scenario_schema(const protocols::ProtocolCatalog& specs) {
  const ValueType group_run = types::named("group_run", [&] { return run_type(specs, true); });
  const ValueType nodes = types::when(
      types::list({}), types::list(types::open_map({{"run", group_run}, {"protocol", group_run}})),
      types::open_map({{"run", run_type(specs, false)}}));
  std::vector<ValueType> constraints = {
      types::open_map({{"nodes", nodes}}),
      types::when(types::having("services"), types::having_one({"nodes", "services"}),
                  types::having("nodes"))};
  for (const protocols::ProtocolEntry& entry : with_backends(specs))
    constraints.push_back(protocol_constraints(entry.get()));

  Json schema = {{"$schema", "http://json-schema.org/draft-07/schema#"}};
  Json definitions = Json::object();
  types::map(ScenarioKeys::scenario()).write(schema, definitions);
  types::all_of(constraints).write(schema, definitions);
  schema["definitions"] = std::move(definitions);
  return schema;
}

}  // namespace ordeal::tools
