#pragma once
// Defines the declaration of a YAML key. The parser (fields.hpp) and the JSON Schema (`sim schema`)
// both work from these declarations; scenario_keys.hpp has those of the scenario format.

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/core/support/json.hpp"

namespace ordeal::tools {

/// The type of a YAML value. value_types.hpp has the functions that create one.
struct ValueType {
  /// Adds the type's JSON Schema keywords to `schema`, and the named types that it refers to to
  /// `definitions`. If null, any value is allowed.
  std::function<void(Json& schema, Json& definitions)> write = {};
  std::vector<std::string> choices = {};  ///< The values of a types::choice().
  std::uint64_t minimum = 0;              ///< The inclusive bounds of a types::count().
  std::uint64_t maximum = 0;
};

/// Declares one key of a map.
struct KeySpec {
  std::string name;
  ValueType type = {};
  std::string about = {};  ///< A one-line description, which editors show.
  /// True if the map is never valid without the key. The parser must call Fields::require().
  bool is_required = false;
  /// If not empty, `name` is a former name of this key. It is accepted, but never listed or
  /// suggested.
  std::string alias_of = {};
};
inline constexpr bool kRequiredKey = true;

/// The keys that a map may have, in the order in which error messages list them. Keys are
/// declared by ScenarioKeys and by NodeBackend::keys(), from both of which the schema follows.
class KeySet {
 public:
  KeySet() = default;
  KeySet(std::initializer_list<KeySpec> keys) : keys_(keys) {}
  /// Returns untyped keys for a YAML file that is not a scenario and has no schema.
  static KeySet of_other_format(const std::vector<std::string>& names);
  /// Returns the union of `sets`. A key is required if all sets require it. If several sets have a
  /// key, the first one supplies its type and description.
  static KeySet merged(const std::vector<KeySet>& sets);

  /// Returns the keys called `names`, in that order. REQUIRES: all of them are in this set.
  KeySet only(const std::vector<std::string>& names) const;
  /// Returns the key or alias called `name`, or null if there is none.
  const KeySpec* find(std::string_view name) const;
  /// Returns the names of the keys, without the aliases.
  std::vector<std::string> names() const;
  const std::vector<KeySpec>& keys() const { return keys_; }

  void add(KeySpec key) { keys_.push_back(std::move(key)); }
  void add_all(const std::vector<KeySpec>& keys);
  // REQUIRES: the key `name` is in this set, is optional, and has no other alias.
  void add_alias(std::string_view alias, const std::string& name);

 private:
  std::vector<KeySpec> keys_;
};

}  // namespace ordeal::tools
