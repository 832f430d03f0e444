// Generates the reference of scenario keys for `sim --reference keys`.
#include "sim/faults/registry.hpp"
#include "tools/commands/schema/schema_writer.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/scenario/backends.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

std::string type_text(const Codec& type) {
  Strings parts;
  for (const Codec& part : type.parts) parts.push_back(type_text(part));
  for (const std::string& choice : type.choices) parts.push_back('`' + choice + '`');
  const std::string text = joined(parts, " or ");
  if (type.form == Form::choice || type.form == Form::any_of) return text;
  std::string name = schema::form_name(type.form);
  std::ranges::replace(name, '_', ' ');
  if (!parts.empty()) return name + " of " + (!text.contains(" or ") ? text : '(' + text + ')');
  if (type.form != Form::count && type.form != Form::decimal) return name;
  return name + " from " + std::to_string(type.minimum) +
         (type.maximum >= INT64_MAX ? "" : " to " + std::to_string(type.maximum));
}

// A default is known if the key describes it, or if a default object prints a scalar.
std::string key_row(const KeySpec& spec, bool prints_defaults) {
  std::string initial = prints_defaults && spec.codec.print ? spec.codec.print() : "";
  const bool is_scalar = !initial.empty() && std::string("\n{[\"").find(initial[0]) == initial.npos;
  initial = spec.is_required             ? "required"
            : !spec.default_text.empty() ? spec.default_text
            : is_scalar                  ? '`' + initial + '`'
                                         : "";
  std::string row = "| `" + spec.name + "` | " + type_text(spec.codec) + " | " + initial + " | ";
  for (const char c : spec.about) row += c == '|' ? "\\|" : std::string{c};
  return row + " |\n";
}

class KeyReference {
 public:
  // Adds a table of `keys`, and one for each map within them. `path` may be empty.
  void add(const std::string& title, const std::string& path, const KeySet& keys,
           bool prints_defaults) {
    page += "\n## " + title + "\n\n| Key | Type | Default | Description |\n|---|---|---|---|\n";
    for (const KeySpec& spec : keys.keys()) {
      if (spec.alias_of.empty()) page += key_row(spec, prints_defaults);
    }
    for (const KeySpec& spec : keys.keys()) {
      if (!spec.alias_of.empty()) continue;
      add_nested(path + (path.empty() ? "" : ".") + spec.name, spec.codec, prints_defaults);
    }
  }

  void add(const std::string& path, const KeySet& keys, bool prints_defaults = false) {
    add('`' + path + '`', path, keys, prints_defaults);
  }

  void add_nested(const std::string& path, const Codec& type, bool prints_defaults) {
    // The option `per` of a checker has no effect, so it does not deserve a table.
    if (type.keys && type.keys().names() != Strings{"per"}) add(path, type.keys(), prints_defaults);
    for (const Codec& part : type.parts) {
      add_nested(type.form == Form::dictionary ? path + ".NAME" : path, part, false);
    }
  }

  std::string page =
      "# Scenario keys\n\nWritten by `sim --reference keys`. The [scenario format](scenario.md) "
      "explains the types and the keys.\n`sim list protocols NAME` lists a protocol's settings.\n";
};

void add_nodes(KeyReference& reference) {
  std::uint64_t& count = defaults<std::uint64_t>();
  reference.add("nodes", node_map_keys(defaults<Strings>(), count));
  reference.add("nodes.versions.NAME", schema::all_version_keys());
  reference.add("A group of a protocol", "", protocol_group_keys(defaults<ProtocolGroup>(), count),
                false);
  reference.add("A group of servers", "nodes.GROUP", make_server_backend()->node_keys(), false);
  reference.add("A node of a running system", "nodes.NODE", make_running_backend()->node_keys(),
                false);
  for (const char* name : {"tests", "services", "requests"}) {
    reference.add_nested(name, schema::backend_section(name).codec, false);
  }
  reference.add("clients", schema::all_client_keys(), true);
}

// The keys that all workloads share are listed once.
void add_workloads(KeyReference& reference) {
  const KeySet common =
      workload_keys(defaults<Scenario>().workload)
          .only({"kind", "rate", "arrivals", "operations", "final_reads", "distribution"});
  reference.add("workload", common, true);
  for (const WorkloadSpec& spec : workload_table()) {
    Workload workload = Workload::with_defaults(spec.name);
    KeySet keys = workload_keys(workload);
    std::erase_if(keys.keys(), [&](const KeySpec& each) { return common.find(each.name); });
    if (!keys.keys().empty())
      reference.add("The workload `" + workload.kind + '`', workload.kind, keys, true);
  }
}

void add_faults_and_steps(KeyReference& reference) {
  for (const sim::FaultSpec& spec : sim::fault_table()) {
    reference.add("The fault `" + std::string(spec.kind) + '`', "", schema::listed_fault_keys(spec),
                  false);
  }
  sim::PlannedFault planned;
  planned.trigger.emplace();
  reference.add("A trigger in `at`", "", trigger_keys(planned), true);
  sim::RandomFaults random = default_random_faults();
  reference.add("Random faults", "", random_faults_keys(random), true);
  sim::FaultEnumeration each = default_enumeration();
  reference.add("Exhaustive fault injection", "", enumeration_keys(each), true);
  for (const StepSpec& spec : step_table()) {
    Step step;
    step.kind = static_cast<StepKind>(&spec - step_table().data());
    reference.add("The step `" + std::string(spec.keyword) + '`', "", step_keys(step), false);
  }
}

}  // namespace

std::string scenario_keys_markdown() {
  KeyReference reference;
  reference.add("Top level", "", scenario_keys(defaults<Scenario>()), true);
  add_nodes(reference);
  add_workloads(reference);
  add_faults_and_steps(reference);
  reference.add("check", schema::check_keys());
  for (const std::string kind : {"constant", "uniform", "exponential", "lognormal"}) {
    reference.add("The " + kind + " distribution", "",
                  distribution_keys(kind, defaults<DistributionDraft>()), false);
  }
  return reference.page;
}

}  // namespace ordeal::tools
