#include "protocols/api/protocol_spec.hpp"

#include <algorithm>

namespace ordeal::protocols {

std::vector<Prerequisite> prerequisites_of(const ProtocolSpec& spec, const std::string& name) {
  for (const SettingSpec& setting : spec.settings) {
    if (setting.name == name) return setting.prerequisites;
  }
  for (const VariantSpec& variant : spec.variants) {
    if (variant.name == name) return variant.prerequisites;
  }
  for (const auto& [kind, prerequisite] : spec.clients.prerequisites) {
    if ("workload " + kind == name) return {prerequisite};
  }
  return {};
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
  for (const ConditionalNames& conditional : spec.vocabulary.conditional_names) {
    if (is_enabled(conditional)) continue;
    std::erase_if(names, [&](const std::string& name) {
      // Entries with the same setting are alternatives.
      const auto enables_name = [&](const ConditionalNames& other) {
        return other.setting == conditional.setting && is_enabled(other) &&
               std::ranges::count(other.names, name) != 0;
      };
      return std::ranges::count(conditional.names, name) != 0 &&
             std::ranges::none_of(spec.vocabulary.conditional_names, enables_name);
    });
  }
  return names;
}

}  // namespace ordeal::protocols
