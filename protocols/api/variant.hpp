#pragma once
// Provides helpers for declaring broken variants as data. A protocol defines a `Rules` struct with
// one flag per rule, all true by default, and each variant turns one flag off.

#include <string>
#include <vector>

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols {

/// A broken variant and the flag in `Rules` that it turns off.
template <class Rules>
struct Variant {
  VariantSpec spec;
  bool Rules::*rule;
};

/// Returns the descriptors of `variants`, for ProtocolSpec::variants.
template <class Rules>
std::vector<VariantSpec> variant_specs(const std::vector<Variant<Rules>>& variants) {
  std::vector<VariantSpec> specs;
  specs.reserve(variants.size());
  for (const Variant<Rules>& variant : variants) specs.push_back(variant.spec);
  return specs;
}

/// Returns the rules of the variant named `name`. All rules are enabled if `name` is empty (the
/// correct protocol) or unknown.
template <class Rules>
Rules rules_of(const std::vector<Variant<Rules>>& variants, const std::string& name) {
  Rules rules;
  for (const Variant<Rules>& variant : variants) {
    if (variant.spec.name == name) rules.*variant.rule = false;
  }
  return rules;
}

}  // namespace ordeal::protocols
