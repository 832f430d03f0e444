#include "tools/core/scenario/fields.hpp"

#include <algorithm>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/support/suggest.hpp"

namespace ordeal::tools {

Diagnostic& report_unknown(Document& document, std::string_view code, const YamlLocation& location,
                           const std::string& subject, const std::string& token,
                           const std::vector<std::string>& known, const std::string& help) {
  Diagnostic& error = document.error(code, location, subject + " \"" + token + "\"", help);
  error.suggestion = synonym_or_nearest(token, known);
  return error;
}

Fields::Fields(Document& document, const Value& value, std::string subject, KeySet known)
    : document_(document),
      value_(value),
      what_(std::move(subject)),
      known_(std::move(known)),
      is_map_(value.is_map()) {
  if (value.is_reported) {
    is_map_ = false;
    return;
  }
  if (!is_map_) {
    const bool is_empty = value.kind == Value::Kind::null;
    document.error(is_empty ? codes::kNoValue : codes::kWrongShape, value.location,
                   is_empty ? what_ + " has no value" : what_ + " is a map of keys",
                   "keys of " + what_ + ": " + comma_list(known_.names()));
    return;
  }
  for (const Key& key : value.keys) {
    if (known_.find(key.text) != nullptr) continue;
    report_unknown(document, codes::kUnknownKey, key.location, "unknown key", key.text,
                   known_.names(), "keys of " + what_ + ": " + comma_list(known_.names()));
    suggested_keys_.push_back(document.diagnostics().back().suggestion);
  }
}

const Value* Fields::require(std::string_view key, const std::string& example) const {
  const Value* value = find(key);
  const bool is_misspelt =
      std::find(suggested_keys_.begin(), suggested_keys_.end(), key) != suggested_keys_.end();
  if (value == nullptr && is_map_ && !is_misspelt) {
    document_.error(codes::kMissingKey, value_.location,
                    what_ + " needs the key \"" + std::string(key) + "\"",
                    "for example " + example);
  }
  return value;
}

std::optional<std::string> Fields::choice(std::string_view key, const std::string& subject) const {
  const KeySpec* spec = known_.find(key);
  if (spec == nullptr || find(key) == nullptr) return std::nullopt;
  return read_choice(document_, *find(key), subject.empty() ? '"' + spec->name + '"' : subject,
                     spec->type.choices);
}

std::optional<std::uint64_t> Fields::count(std::string_view key, const std::string& subject) const {
  const KeySpec* spec = known_.find(key);
  if (spec == nullptr || find(key) == nullptr) return std::nullopt;
  return read_count(document_, *find(key), subject.empty() ? '"' + spec->name + '"' : subject,
                    spec->type.minimum, spec->type.maximum);
}

bool Fields::reject_both(std::string_view one, std::string_view other) const {
  if (find(one) == nullptr || find(other) == nullptr) return false;
  const YamlLocation first = location_of(one);
  const YamlLocation second = location_of(other);
  const bool in_order =
      std::make_pair(first.line, first.column) < std::make_pair(second.line, second.column);
  document_.error(
      codes::kExclusiveKeys, in_order ? second : first,
      "\"" + std::string(one) + "\" and \"" + std::string(other) + "\" are mutually exclusive");
  return true;
}

YamlLocation Fields::location_of(std::string_view key) const {
  for (const Key& known : value_.keys) {
    if (known.text == key) return known.location;
  }
  return value_.location;
}

}  // namespace ordeal::tools
