#pragma once
// Creates the types with which scenario keys are declared. Each type can write itself as JSON
// Schema (draft-07). A type accepts everything that its parser in values.hpp accepts, and may
// accept more. The parser ignores quotes, so a number or a boolean may also be a string.

#include <cstdint>
#include <functional>
#include <limits>
#include <string>
#include <vector>

#include "tools/core/scenario/key_set.hpp"

namespace ordeal::tools::types {

/// Returns the JSON Schema of `type`, and adds the named types that it uses to `definitions`.
Json schema_of(const ValueType& type, Json& definitions);

// Scalars
ValueType null();
ValueType scalar();  ///< Any scalar, even an empty string.
ValueType text();    ///< Any scalar except an empty string.
ValueType name();
ValueType boolean();
ValueType count(std::uint64_t minimum,
                std::uint64_t maximum = std::numeric_limits<std::uint64_t>::max());
ValueType count_range();
ValueType decimal(double minimum, double maximum);
ValueType fraction();
ValueType duration();
ValueType offset();  ///< A duration that may be negative.
ValueType duration_range();
ValueType rate();
ValueType size();
ValueType bandwidth();
ValueType drift();
/// A string that matches the regular expression `regex`. `expected` describes it in errors.
ValueType pattern(const std::string& regex, const std::string& expected);
/// One of `choices`. `descriptions` is empty or has one item for each choice.
ValueType choice(const std::vector<std::string>& choices,
                 const std::vector<std::string>& descriptions = {});
/// One of the names in a registry, whose entries have the members `name` and `about`.
template <class Entries>
ValueType choice_among(const Entries& entries) {
  std::vector<std::string> names;
  std::vector<std::string> descriptions;
  for (const auto& entry : entries) {
    names.emplace_back(entry.name);
    descriptions.emplace_back(entry.about);
  }
  return choice(names, descriptions);
}

// Collections
/// A list of at least `size_min` items.
ValueType list(const ValueType& item, std::size_t size_min = 1);
/// One `item`, or a list of them.
ValueType one_or_list(const ValueType& item);
/// A map that has no keys other than `keys`.
ValueType map(const KeySet& keys);
/// A map that has exactly one of `keys`.
ValueType single_key(const KeySet& keys);
/// A map that may have keys other than `keys`, with values of the type `others`.
ValueType open_map(const std::vector<KeySpec>& keys, const ValueType& others = {});
/// A map whose keys the scenario's author chooses.
ValueType dictionary(const ValueType& value);
/// A map that has `key`, with a value of the type `value`.
ValueType having(const std::string& key, const ValueType& value = {});
/// A map that has exactly one of `keys`, and possibly other keys.
ValueType having_one(const std::vector<std::string>& keys);

// Combinations
ValueType any_of(const std::vector<ValueType>& alternatives);
/// Like any_of(), for a `time` that is a duration or a range. For a number without a unit, editors
/// then show the error of `time` instead of a list of JSON types.
ValueType time_or(const ValueType& time, const ValueType& other);
ValueType all_of(const std::vector<ValueType>& parts);
/// A value of the type `then` if it is of the type `condition`, and of the type `otherwise` if not.
ValueType when(const ValueType& condition, const ValueType& then, const ValueType& otherwise = {});
/// A map with several forms, each of which is identified by the presence of one key. `forms` has
/// that key and the form's type. `all_keys` applies as long as none of those keys is present.
ValueType by_key(const std::vector<KeySpec>& forms, const KeySet& all_keys);
/// The same values as `type`, but editors do not suggest them.
ValueType unsuggested(const ValueType& type);
/// The same values as `type`. Editors also suggest `examples`.
ValueType suggesting(const ValueType& type, const std::vector<std::string>& examples);
/// The type that `make` returns, which the schema defines once under the unique name `id`. Only
/// the schema calls `make`, so the type may be large or recursive.
ValueType named(const std::string& id, const std::function<ValueType()>& make);

}  // namespace ordeal::tools::types
