#pragma once
// Translates the types of scenario keys into JSON Schema (draft-07). A schema accepts everything
// that the parser accepts, and may accept more. The parser ignores quotes, so a number or a boolean
// may also be a string. `enumDescriptions` and `errorMessage` are extensions that
// yaml-language-server displays. Other validators ignore them.

#include <functional>
#include <nlohmann/json.hpp>

#include "tools/core/scenario/parsers.hpp"
#include "tools/core/support/json.hpp"

namespace ordeal::tools::schema {

// These functions combine schemas. Where a schema is optional, null allows any value.

/// One of `choices`. `descriptions` is empty or has one item for each choice.
Json choice(const Strings& choices, const Strings& descriptions = {});
/// One of the names in a registry, whose entries have the members `name` and `about`.
template <class Entries>
Json choice_among(const Entries& entries) {
  Strings names, descriptions;
  for (const auto& entry : entries) {
    names.emplace_back(entry.name);
    descriptions.emplace_back(entry.about);
  }
  return choice(names, descriptions);
}
Json list(const Json& item, std::uint64_t size_min = 1);
/// A map whose keys the scenario's author chooses.
Json dictionary(const Json& value);
/// A map that may have other keys than those of the object `properties`.
Json open_map(const Json& properties);
/// A map that has `name`, whose value is a `value`.
Json having(const std::string& name, const Json& value = {});
/// A map that has exactly one of `names`, and possibly other keys.
Json having_one(const Strings& names);
Json any_of(const std::vector<Json>& alternatives);
Json all_of(const std::vector<Json>& parts);
Json when(const Json& condition, const Json& then, const Json& otherwise = {});
/// Like any_of(), for a `time` that is a duration or a range. For a number without a unit, editors
/// then show the error of `time` instead of a list of JSON types.
Json time_or(const Json& time, const Json& other);
/// The same values as `type`, but editors do not suggest them.
Json unsuggested(const Json& type);

/// Returns the name of a form, such as "duration_range".
std::string form_name(Form form);

/// Translates types, and collects the definitions to which their schemas refer.
class Writer {
 public:
  Json of(const Codec& type);
  /// A map that has no other keys than `keys`, or, if `others` is set, has such values for them.
  Json map(const KeySet& keys, const Json& others = false);
  Json single_key(const KeySet& keys);
  /// Returns a reference to the definition `id`. Calls `make` if that does not exist yet.
  Json named(const std::string& id, const std::function<Json()>& make);
  /// Returns a reference to the keys of the workload `kind`.
  Json workload(const std::string& kind);

  Json definitions = Json::object();

 private:
  Json unnamed(const Codec& type);

  // composite_forms.cpp
  Json composite(const Codec& type);
  Json by_key(const Json& forms, const KeySet& all_keys);
  Json distribution();
  Json nodes();
  Json any_workload();
  Json fault();
  Json step();
  Json check();
};

// composite_forms.cpp. These functions return keys that are bound to objects with default values.

/// Returns the keys of `clients`, or of a version, with those of all backends.
KeySet all_client_keys();
KeySet all_version_keys();
/// Returns the keys that a fault can have in the list `faults`.
KeySet listed_fault_keys(const sim::FaultSpec& spec);
/// Returns the keys of `check:`, with the types of their values.
KeySet check_keys();
/// Returns the section `services` or `requests`.
KeySpec backend_section(const std::string& name);

}  // namespace ordeal::tools::schema
