#include "tools/commands/schema/schema.hpp"

#include "tools/commands/schema/schema_writer.hpp"
#include "tools/core/scenario/backends.hpp"
#include "tools/core/workload/workload_spec.hpp"

namespace ordeal::tools {
namespace schema {
namespace {

// An alternative of an enumeration in the schema.
struct SchemaChoice {
  std::string name;
  std::string about;
};

Json one_or_list(const Json& item) { return any_of({item, list(item)}); }

// Returns the values of `run` that select `spec`. Only a node group can name a kind of machine.
std::vector<SchemaChoice> run_choices(const protocols::ProtocolSpec& spec, bool is_group) {
  std::vector<SchemaChoice> choices = {{spec.name, spec.about}};
  for (const protocols::NodeGroupSpec& kind : spec.groups) {
    if (is_group) choices.push_back({spec.name + '.' + kind.name, kind.about});
  }
  return choices;
}

// Returns the values of `run` for all protocols. Editors do not suggest the prefix "builtin:".
Json run_type(const protocols::ProtocolCatalog& specs, bool is_group) {
  std::vector<SchemaChoice> choices;
  std::vector<std::string> prefixed;
  for (const protocols::ProtocolEntry& entry : specs) {
    for (const SchemaChoice& each : run_choices(entry.get(), is_group)) {
      choices.push_back(each);
      prefixed.push_back("builtin:" + each.name);
    }
  }
  return any_of({choice_among(choices), unsuggested(choice(prefixed))});
}

// Returns a type that `nodes` has if and only if it selects `spec`.
Json nodes_that_select(const protocols::ProtocolSpec& spec) {
  if (const BackendEntry* backend = find_backend(spec.name)) {
    const Json program = having(std::string(backend->key));
    return backend->has_groups ? list(program) : program;
  }
  std::vector<std::string> names;
  for (const SchemaChoice& each : run_choices(spec, true)) {
    names.insert(names.end(), {each.name, "builtin:" + each.name});
  }
  const Json run = choice(names);
  return one_or_list(any_of({having("run", run), having("protocol", run)}));
}

Json setting_type(Writer& writer, const protocols::SettingSpec& setting, bool allow_list) {
  const auto of_time = [&](const char* list_id, Form form) {
    const Json type = writer.of(form);
    return allow_list ? writer.named(list_id, [&] { return time_or(type, list(type)); }) : type;
  };
  const auto of = [&](const Codec& type) {
    return allow_list ? one_or_list(writer.of(type)) : writer.of(type);
  };
  using protocols::SettingKind;
  switch (setting.kind) {
    case SettingKind::duration:
    case SettingKind::timeout:
      return of_time("durations", Form::duration);
    case SettingKind::duration_range:
    case SettingKind::timeout_range:
      return of_time("duration_ranges", Form::duration_range);
    case SettingKind::count:
      return of(as::count({}, 1).named("positive_integer"));
    case SettingKind::percent:
      return of(Form::fraction);
    case SettingKind::flag:
      return of(Form::boolean);
    case SettingKind::text:
      return of(Form::scalar);
    case SettingKind::choice:
      break;
  }
  return of(as::choice({}, setting.choices));
}

// If `allow_lists` is true, a value may be a list from which each run draws one item.
Json settings_type(Writer& writer, const protocols::ProtocolSpec& spec, bool allow_lists) {
  Json settings = writer.map({});
  for (const protocols::SettingSpec& setting : spec.settings) {
    Json& property = settings["properties"][setting.name];
    property["description"] = setting.about + "; default: " + setting.default_value;
    property.update(setting_type(writer, setting, allow_lists));
  }
  return settings;
}

// Returns the constraints on `variant`, `settings` and `versions`.
Json program_constraints(Writer& writer, const protocols::ProtocolSpec& spec) {
  std::vector<SchemaChoice> variants = {{"none", "the correct protocol"}};
  for (const protocols::VariantSpec& each : spec.variants) {
    variants.push_back({each.name, each.about});
  }
  const Json variant = writer.named("variant." + spec.name, [&] { return choice_among(variants); });
  const Json version =
      open_map({{"variant", variant}, {"settings", settings_type(writer, spec, false)}});
  return open_map({{"variant", variant},
                   {"settings", settings_type(writer, spec, true)},
                   {"versions", dictionary(version)}});
}

Json workload_constraints(Writer& writer, const protocols::ProtocolSpec& spec) {
  std::vector<WorkloadSpec> served;
  for (const std::string& name : spec.clients.workloads) {
    if (const WorkloadSpec* workload = find_workload(name)) served.push_back(*workload);
  }
  const Json kinds = open_map({{"kind", choice_among(served)}});
  if (served.empty()) return kinds;
  return all_of(
      {kinds, when(having("kind"), {}, writer.workload(std::string(served.front().name)))});
}

Json step_constraints(Writer& writer, const protocols::ProtocolSpec& spec) {
  std::vector<Json> parts(1, open_map({{"operator", choice_among(spec.admin.commands)}}));
  for (const protocols::CommandSpec& command : spec.admin.commands) {
    if (command.args.empty()) continue;  // its arguments are not validated
    Step step;
    step.kind = StepKind::operate;
    parts.push_back(
        when(having("operator", choice({command.name})), writer.map(command_keys(step, command))));
  }
  return all_of(parts);
}

// Returns the constraints that a scenario must meet if it runs `spec`.
Json protocol_constraints(Writer& writer, const protocols::ProtocolSpec& spec) {
  Json keys = {{"workload", workload_constraints(writer, spec)},
               {"steps", list(step_constraints(writer, spec))}};
  const BackendEntry* backend = find_backend(spec.name);
  if (backend == nullptr || !backend->has_groups) {
    const Json program =
        writer.named("program." + spec.name, [&] { return program_constraints(writer, spec); });
    keys["nodes"] = when(list({}), list(program), program);
  }
  return when(having("nodes", nodes_that_select(spec)), open_map(keys));
}

}  // namespace
}  // namespace schema

Json scenario_schema(const protocols::ProtocolCatalog& specs) {
  using namespace schema;
  Writer writer;
  const Json group_run = writer.named("group_run", [&] { return run_type(specs, true); });
  const Json nodes = when(list({}), list(open_map({{"run", group_run}, {"protocol", group_run}})),
                          open_map({{"run", run_type(specs, false)}}));
  std::vector<Json> constraints = {
      open_map({{"nodes", nodes}}),
      when(having("services"), having_one({"nodes", "services"}),
           when(any_of({having("compose"), having("tests")}), Json::object(), having("nodes")))};
  for (const protocols::ProtocolEntry& entry : with_backends(specs))
    constraints.push_back(protocol_constraints(writer, entry.get()));

  Json document = {{"$schema", "http://json-schema.org/draft-07/schema#"}};
  document.update(writer.map(scenario_keys(defaults<Scenario>())));
  document.update(all_of(constraints));
  document["definitions"] = std::move(writer.definitions);
  return document;
}

}  // namespace ordeal::tools
