#include "protocols/api/variant.hpp"

namespace ordeal::protocols {

VariantSpec Variant::spec(const std::vector<Setting>& settings) const {
  return {std::string(name_), std::string(about_), Setting::prerequisites(needs_, settings)};
}

void declare_options(ProtocolSpec& spec, const std::vector<Setting>& settings,
                     const std::vector<Variant>& variants) {
  spec.settings = setting_specs(settings);
  spec.variants.clear();
  for (const Variant& variant : variants) spec.variants.push_back(variant.spec(settings));
}

}  // namespace ordeal::protocols
