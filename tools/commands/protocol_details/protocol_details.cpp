// Describes one protocol for `sim list protocols NAME`. It is not a part of commands/list, which
// needs the checkers of transactions and all history formats.

#include "protocols/api/protocol_spec.hpp"
#include "tools/core/cli/commands.hpp"
#include "tools/core/support/comma_list.hpp"

namespace ordeal::tools {
namespace {

// Lists a protocol's settings with their defaults and allowed values.
ListEntry settings_of(const protocols::ProtocolSpec& spec) {
  ListEntry settings{"settings", "the keys of nodes.settings, with their defaults"};
  for (const protocols::SettingSpec& setting : spec.settings) {
    const bool is_choice = !setting.choices.empty();
    settings.parts.push_back(
        {setting.name + ": " + setting.default_value,
         setting.about + (is_choice ? " (" + comma_list(setting.choices) + ")" : "")});
  }
  return settings;
}

// Appends the operator commands, messages, failpoints and roles that script steps and
// event-triggered faults can refer to.
void add_script_names(const protocols::ProtocolSpec& spec, ListEntry& entry) {
  for (const protocols::CommandSpec& command : spec.admin.commands) {
    entry.parts.push_back({"operator: " + command.name, command.about});
  }
  if (!spec.vocabulary.messages.empty())
    entry.parts.push_back({"messages", comma_list(spec.vocabulary.messages)});
  if (!spec.vocabulary.failpoints.empty())
    entry.parts.push_back({"failpoints", comma_list(spec.vocabulary.failpoints)});
  if (spec.vocabulary.roles && !spec.vocabulary.roles->empty()) {
    entry.parts.push_back({"roles", comma_list(*spec.vocabulary.roles)});
  }
}

// Appends the kinds of machine, and the components that exist with the default settings.
void add_structure(const protocols::ProtocolSpec& spec, ListEntry& entry) {
  if (!spec.groups.empty()) {
    ListEntry groups{"groups", "the kinds of machine, for `run` in a list of node groups"};
    for (const protocols::NodeGroupSpec& kind : spec.groups) {
      const bool is_main = groups.parts.empty();
      groups.parts.push_back(
          {spec.name + '.' + kind.name,
           kind.about + (is_main ? " (the main group)"
                                 : " (default: " + std::to_string(kind.default_count) + ')')});
    }
    entry.parts.push_back(std::move(groups));
  }
  if (!spec.vocabulary.components) return;
  protocols::Settings defaults;
  for (const protocols::SettingSpec& setting : spec.settings)
    defaults[setting.name] = setting.default_value;
  const std::vector<std::string> components = spec.vocabulary.components(defaults);
  if (!components.empty()) entry.parts.push_back({"components", comma_list(components)});
}

}  // namespace

ListEntry protocol_details(const protocols::ProtocolSpec& spec) {
  ListEntry entry{spec.name, spec.about + (spec.paper.empty() ? "" : " (" + spec.paper + ')')};
  for (const protocols::VariantSpec& variant : spec.variants) {
    entry.parts.push_back({variant.name, variant.about});
  }
  if (!spec.settings.empty()) entry.parts.push_back(settings_of(spec));
  if (spec.availability.min_healthy_nodes) {
    constexpr std::size_t kNodes = 5;
    entry.parts.push_back(
        {"promises",
         "to serve while " + std::to_string(spec.availability.min_healthy_nodes({}, kNodes)) +
             " of " + std::to_string(kNodes) + " nodes are healthy" +
             (spec.availability.leader_condition ? ", unless a leader has a gray failure" : "")});
  }
  add_structure(spec, entry);
  add_script_names(spec, entry);
  return entry;
}

}  // namespace ordeal::tools
