#pragma once
// Validates, looks up and parses the keys of a YAML map.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/core/scenario/document.hpp"
#include "tools/core/scenario/key_set.hpp"
#include "tools/core/support/comma_list.hpp"

namespace ordeal::tools {

/// Reports that `token` is not in `known`, with a "did you mean" suggestion. `subject` starts the
/// message ("unknown key"), and `help` lists the valid choices. The returned reference is valid
/// until the next diagnostic is added.
Diagnostic& report_unknown(Document& document, std::string_view code, const YamlLocation& location,
                           const std::string& subject, const std::string& token,
                           const std::vector<std::string>& known, const std::string& help);

/// A view of a YAML map that reports unknown, missing and conflicting keys to the document.
class Fields {
 public:
  /// Reports an error if `value` is not a map, for each key that is not in `known`, and for a key
  /// that is given together with its alias. `subject` names the map in messages, e.g. "a fault".
  Fields(Document& document, const Value& value, std::string subject, KeySet known);

  /// Returns false if the value was not a valid map. All lookups then return null.
  bool is_map() const { return is_map_; }
  /// Returns true if any error has been reported since construction began.
  bool has_errors() const { return document_.error_count() != earlier_errors_; }
  const Value& value() const { return value_; }
  const YamlLocation& location() const { return value_.location; }
  const std::string& subject() const { return subject_; }
  const KeySet& keys() const { return known_; }
  /// Returns the value of `key` or of its alias, or null if both are absent.
  const Value* find(std::string_view key) const;
  /// Like find(), but reports a missing key, unless an unknown key was probably a misspelling of
  /// it. The error shows `example`.
  const Value* require(std::string_view key, const std::string& example) const;
  /// Parses and validates the value of `key` as its declaration says. Returns false if the value
  /// is invalid, or is required and absent. REQUIRES: `key` is declared.
  bool read(ParseContext& context, std::string_view key) const;
  /// Likewise for all keys that have not been read yet, in the order of their declaration.
  bool read(ParseContext& context) const;
  /// Reports an error and returns true if both of two mutually exclusive keys are present.
  bool reject_both(std::string_view one, std::string_view other) const;
  /// Returns the location of `key`, or of the map if the key is absent.
  YamlLocation location_of(std::string_view key) const;

 private:
  void report_unknown_key(const Key& key);
  void reject_alias_with_key(const Key& alias, const std::string& name) const;
  std::string_view spelling_of(std::string_view key) const;

  Document& document_;
  const Value& value_;
  std::string subject_;
  KeySet known_;
  bool is_map_ = false;
  std::size_t earlier_errors_;
  mutable Strings read_keys_;
  std::vector<std::string> suggested_keys_;  // corrections suggested for unknown keys
};

}  // namespace ordeal::tools
