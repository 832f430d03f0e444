#include "protocols/api/property.hpp"

namespace ordeal::protocols {

std::vector<std::string> Properties::unsatisfied_liveness() {
  std::vector<Property> recorded = properties_;
  check_liveness();
  std::vector<std::string> names;
  for (std::size_t i = 0; i < recorded.size(); ++i) {
    const Property& now = properties_[i];
    if (now.pending || now.violations > recorded[i].violations) names.push_back(now.name);
  }
  properties_ = std::move(recorded);
  return names;
}

}  // namespace ordeal::protocols
