#pragma once
// Declares the broken variants of a protocol. Its options have one flag per rule, all true by
// default, and each variant turns one flag off. A table binds the variants to the flags, as the
// table of settings.hpp binds the settings:
//
//   std::vector<Variant> variants(Options& options) {
//     return {Variant("vote_without_sync", options.rules.vote_is_synced, "a crash loses a vote")};
//   }
//   declare_options(spec, settings, variants);
//   const Options options = parse_options(settings, variants, cluster);

#include <string>
#include <string_view>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "protocols/api/settings.hpp"

namespace ordeal::protocols {

/// A broken variant bound to the flag that it turns off. It refers to the flag and to all strings,
/// which must outlive it. See needs.hpp for its prerequisites.
class Variant : public WithNeeds<Variant> {
 public:
  /// `about` describes the omitted rule and the consequence.
  Variant(std::string_view name, bool& rule, std::string_view about)
      : name_(name), rule_(&rule), about_(about) {}

  /// Returns the description of this variant. `settings` holds the settings that it needs.
  VariantSpec spec(const std::vector<Setting>& settings) const;
  /// Turns the rule off if `name` is the name of this variant.
  void read(std::string_view name) const {
    if (name == name_) *rule_ = false;
  }

 private:
  std::string_view name_;
  bool* rule_;
  std::string_view about_;
};

/// A function that binds the variants of a protocol to the flags in its argument.
template <class Options>
using VariantsTable = std::vector<Variant> (*)(Options&);

/// Sets ProtocolSpec::settings and ProtocolSpec::variants from two lists that are bound to the same
/// options, or from two tables.
void declare_options(ProtocolSpec& spec, const std::vector<Setting>& settings,
                     const std::vector<Variant>& variants);
template <class Options>
void declare_options(ProtocolSpec& spec, SettingsTable<Options> settings,
                     VariantsTable<Options> variants) {
  Options defaults{};
  declare_options(spec, settings(defaults), variants(defaults));
}

/// Turns off the rule of the variant `name` in `options`. All rules stay enabled if `name` is empty
/// (the correct protocol) or unknown.
template <class Options>
void apply_variant(VariantsTable<Options> variants, const std::string& name, Options& options) {
  if (name.empty()) return;
  for (const Variant& variant : variants(options)) variant.read(name);
}

/// Returns the options that the cluster's settings and variant select.
template <class Options>
Options parse_options(SettingsTable<Options> settings, VariantsTable<Options> variants,
                      const Cluster& cluster) {
  Options options = parse_settings(settings, cluster.settings);
  apply_variant(variants, cluster.variant, options);
  return options;
}

}  // namespace ordeal::protocols
