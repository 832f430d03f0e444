#include "protocols/api/protocol_spec.hpp"

#include <algorithm>

namespace ordeal::protocols {

const std::vector<sim::NodeId>& Cluster::group(const std::string& name) const {
  const auto found = groups.find(name);
  sim::require(found != groups.end(), "ProtocolSpec::groups must declare each node group");
  return found->second;
}

bool Cluster::is_in(const std::string& name, sim::NodeId node) const {
  return std::ranges::find(group(name), node) != group(name).end();
}

std::vector<sim::NodeId> Cluster::all_nodes() const {
  if (groups.empty()) return nodes;
  std::vector<sim::NodeId> all;
  for (const auto& [name, members] : groups) all.insert(all.end(), members.begin(), members.end());
  std::ranges::sort(all);
  return all;
}

std::vector<std::string> names_enabled_by(const ProtocolSpec& spec, const Settings& settings,
                                          std::vector<std::string> names) {
  const auto is_enabled = [&](const ConditionalNames& conditional) {
    const auto setting = std::ranges::find(spec.settings, conditional.setting, &SettingSpec::name);
    if (setting == spec.settings.end()) return false;  // Needs an admin command or damage.
    const auto found = settings.find(conditional.setting);
    const std::string& value = found == settings.end() ? setting->default_value : found->second;
    return conditional.value.empty() ? value != setting->default_value : value == conditional.value;
  };
  for (const ConditionalNames& conditional : spec.conditional_names) {
    if (is_enabled(conditional)) continue;
    std::erase_if(names, [&](const std::string& name) {
      return std::ranges::find(conditional.names, name) != conditional.names.end();
    });
  }
  return names;
}

}  // namespace ordeal::protocols
