#include "tools/core/scenario/fields.hpp"

#include <algorithm>

#include "sim/core/failure.hpp"
#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/support/suggest.hpp"

namespace ordeal::tools {
namespace {

bool has_reported_part(const Value& value) {
  return value.is_reported || std::ranges::any_of(value.items, has_reported_part);
}

}  // namespace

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
      subject_(std::move(subject)),
      known_(std::move(known)),
      is_map_(value.is_map()),
      earlier_errors_(document.error_count()) {
  if (value.is_reported) {
    is_map_ = false;
    return;
  }
  if (!is_map_) {
    const bool is_empty = value.kind == Value::Kind::null;
    document.error(is_empty ? codes::kNoValue : codes::kWrongShape, value.location,
                   is_empty ? subject_ + " has no value" : subject_ + " is a map of keys",
                   "keys of " + subject_ + ": " + comma_list(known_.names()));
    return;
  }
  for (const Key& key : value.keys) {
    const KeySpec* spec = known_.find(key.text);
    if (spec == nullptr) {
      report_unknown_key(key);
    } else if (!spec->alias_of.empty()) {
      reject_alias_with_key(key, spec->alias_of);
    }
  }
}

// For a misspelled alias, suggests the current name of the key.
void Fields::report_unknown_key(const Key& key) {
  Diagnostic& error =
      report_unknown(document_, codes::kUnknownKey, key.location, "unknown key", key.text,
                     known_.names(), "keys of " + subject_ + ": " + comma_list(known_.names()));
  for (const KeySpec& spec : known_.keys()) {
    if (error.suggestion.empty() && !synonym_or_nearest(key.text, {spec.name}).empty()) {
      error.suggestion = spec.alias_of;
    }
  }
  suggested_keys_.push_back(error.suggestion);
}

// The two names conflict only within the file or within one `--set` option. Otherwise the later
// one replaces the value; see spelling_of().
void Fields::reject_alias_with_key(const Key& alias, const std::string& name) const {
  for (const Key* key : value_.keys_among({name})) {
    if (key->location.set != alias.location.set) continue;
    document_.error(codes::kExclusiveKeys, alias.location,
                    '"' + alias.text + "\" and \"" + name + "\" are two names of the same key",
                    "remove \"" + alias.text + '"');
  }
}

// Returns the name under which the map has `key`. If it has the alias too, the name whose value
// was set last counts.
std::string_view Fields::spelling_of(std::string_view key) const {
  const auto alias = std::ranges::find(known_.keys(), key, &KeySpec::alias_of);
  const Value* aliased = alias != known_.keys().end() ? value_.find(alias->name) : nullptr;
  if (aliased == nullptr) return key;
  const Value* own = value_.find(key);
  if (own != nullptr && own->location.set >= aliased->location.set) return key;
  return alias->name;
}

const Value* Fields::find(std::string_view key) const {
  return is_map_ ? value_.find(spelling_of(key)) : nullptr;
}

const Value* Fields::require(std::string_view key, const std::string& example) const {
  const Value* value = find(key);
  if (value == nullptr && is_map_ && !contains(suggested_keys_, std::string(key))) {
    document_.error(codes::kMissingKey, value_.location,
                    subject_ + " needs the key \"" + std::string(key) + "\"",
                    "for example " + example);
  }
  return value;
}

bool Fields::read(ParseContext& context, std::string_view key) const {
  const KeySpec* spec = known_.find(key);
  sim::require(spec != nullptr, "a key must be declared");
  read_keys_.push_back(spec->name);
  const Value* value = spec->is_required ? require(key, spec->example) : find(key);
  if (value == nullptr) return !spec->is_required;
  if (value->is_reported) return false;
  const std::size_t errors = document_.error_count();
  const Input in{context, document_, *value,
                 spec->subject.empty() ? '"' + spec->name + '"' : spec->subject};
  if (spec->codec.read) spec->codec.read(in);
  if (document_.error_count() != errors || has_reported_part(*value)) return false;
  if (spec->validate) spec->validate(in);
  return document_.error_count() == errors;
}

bool Fields::read(ParseContext& context) const {
  bool is_valid = is_map_;
  for (const KeySpec& spec : known_.keys()) {
    if (!spec.alias_of.empty() || std::ranges::contains(read_keys_, spec.name)) continue;
    is_valid = read(context, spec.name) && is_valid;
  }
  return is_valid;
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
    if (known.text == spelling_of(key)) return known.location;
  }
  return value_.location;
}

}  // namespace ordeal::tools
