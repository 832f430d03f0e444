#pragma once
// Lets a regression outlive the renaming or removal of a setting, variant or property of its
// protocol. `guards.names` distinguishes such a name from a typing error, and shows which of the
// protocol's names are new.

#include <optional>
#include <string>

#include "tools/core/scenario/parsers.hpp"

namespace ordeal::tools {

/// Returns `guards.original`, or `regression` itself if it has none.
const Scenario& original_or_saved(const Scenario& regression);

/// Returns the properties that `spec` has in every run of `scenario`, or only those of safety.
Strings declared_properties(const Scenario& scenario, const protocols::ProtocolSpec& spec,
                            bool only_safety = false);
/// Adds a check of the property `name` to `scenario`, unless it has one.
void add_property(const std::string& name, Scenario& scenario);

/// Updates `guards.names`, unless the regression runs external programs. The results of the next
/// two functions do not change.
void record_names(Scenario& regression);
/// Returns the properties that are newer than the regression, except for the guarded one.
Strings added_properties(const Scenario& regression);
/// Returns true if the protocol's settings or its FuzzSpec have changed since the failure was kept.
bool has_changed_settings(const Scenario& regression);

/// Adds the settings that `source` states to `guards.names.values`. The regression keeps their
/// values, whereas its other settings follow a changed default.
void record_stated_settings(Scenario& regression, const Scenario& source);
/// Returns true if `regression` has guards, and they list this value for the setting `name`.
bool is_stated_value(const Scenario& regression, const std::string& name, const std::string& value);
/// Returns true if the regression had this value for the setting `name` when it was kept.
bool is_former_value(const ParseContext& context, const std::string& name,
                     const std::string& value);

/// Returns true if `spec` has exactly the settings and variants of `guards.names`.
bool has_former_names(const ParseContext& context, const protocols::ProtocolSpec& spec);

/// Stands for all safety properties, which replace a property without a successor.
inline constexpr const char* kAllProperties = "invariants";

/// The replacement of a name that the protocol has lost.
struct Successor {
  std::optional<std::string> name;  ///< Unset if the name seems to have been removed.
  bool is_unrelated = false;  ///< `name` is new, but neither similar nor at the same position.
};

/// Returns the replacement of `name` among `known`.
/// Returns nullopt unless `name` is missing from `known` and listed in `guards.names.<category>`.
/// The replacement is a new name: a similar one, one at the same position, or else any.
std::optional<Successor> successor_of(const ParseContext& context, const char* category,
                                      const std::string& name, const Strings& known);

/// Like successor_of(), but prefers a new variant with the same description, and rejects an
/// unrelated one.
std::optional<Successor> successor_of_variant(const ParseContext& context, const std::string& name);

/// Warns that `successor` is used for `name`, and marks the scenario as
/// repaired. `noun` is "setting", for example.
void report_successor(ParseContext& context, const std::string& noun, const Key& name,
                      const Successor& successor);

/// Updates the guard and the checks of a parsed regression whose properties have been replaced.
void follow_property_successors(ParseContext& context);

/// Makes the guard and the known failures of `scenario` follow the new name of each check in
/// `names`.
void rename_checks(const std::map<std::string, std::string>& names, Scenario& scenario);

}  // namespace ordeal::tools
