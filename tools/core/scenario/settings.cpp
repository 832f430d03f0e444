// Parses protocol-specific settings. Each is a fixed value or a list from which every run chooses
// one.
#include "tools/core/scenario/settings.hpp"

#include <algorithm>

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/former_names.hpp"
#include "tools/core/scenario/parsers.hpp"
#include "tools/core/scenario/values.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

constexpr std::size_t kCombinationsMax =
    100'000;  // limit on combinations of randomized settings to validate

std::optional<std::string> read_setting(Document& document, const Value& value,
                                        const protocols::SettingSpec& row) {
  const auto is_above_zero = [&](sim::Duration span) {
    if (span > sim::Duration::zero()) return true;
    document.error(codes::kBadDuration, value.location, row.name + " has to be more than 0s",
                   "for example " + row.default_value);
    return false;
  };
  using protocols::SettingKind;
  switch (row.kind) {
    case SettingKind::duration:
    case SettingKind::timeout: {
      const std::optional<sim::Duration> duration = read_duration(document, value);
      if (!duration) return std::nullopt;
      if (row.kind == SettingKind::timeout && !is_above_zero(*duration)) return std::nullopt;
      return sim::duration_text(*duration);
    }
    case SettingKind::duration_range:
    case SettingKind::timeout_range: {
      const std::optional<DurationRange> range = read_duration_range(document, value);
      if (!range) return std::nullopt;
      if (row.kind == SettingKind::timeout_range && !is_above_zero(range->min)) {
        return std::nullopt;
      }
      return sim::duration_text(range->min) + ".." + sim::duration_text(range->max);
    }
    case SettingKind::count: {
      const auto count = read_count(document, value, row.name, 1, 1'000'000'000);
      return count ? std::optional(std::to_string(*count)) : std::nullopt;
    }
    case SettingKind::percent: {
      const std::optional<int> percent = read_percent(document, value);
      return percent ? std::optional(std::to_string(*percent) + '%') : std::nullopt;
    }
    case SettingKind::flag: {
      const std::optional<bool> flag = read_bool(document, value, row.name);
      return flag ? std::optional<std::string>(*flag ? "true" : "false") : std::nullopt;
    }
    case SettingKind::text:
      return read_text(document, value, "\"" + row.name + "\"");
    case SettingKind::choice:
      break;
  }
  return read_choice(document, value, "\"" + row.name + "\"", row.choices);
}

// Returns the present name of a setting, or nullopt if a regression must do without it.
std::optional<std::string> current_setting(ParseContext& context, const Key& name,
                                           const Value& given, const Strings& known) {
  const std::vector<Value> items = given.items.empty() ? std::vector<Value>{given} : given.items;
  const auto was_valid = [&](const Value& item) {
    return is_former_value(context, name.text, item.text);
  };
  const auto accepts_value = [&](const std::string& setting) {
    const auto row =
        std::ranges::find(context.spec->settings, setting, &protocols::SettingSpec::name);
    Document trial = context.document;
    return std::ranges::all_of(
        items, [&](const Value& item) { return read_setting(trial, item, *row).has_value(); });
  };
  if (contains(known, name.text) && given.location.set < 0 &&
      std::ranges::all_of(items, was_valid) && !accepts_value(name.text)) {
    report_successor(context, name.text, {given.is_list() ? "[...]" : given.text, given.location},
                     {});
    return std::nullopt;
  }
  std::optional<Successor> successor = successor_of(context, "settings", name.text, known);
  if (!successor) return name.text;
  if (successor->name && (successor->is_unrelated || !accepts_value(*successor->name)))
    successor->name.reset();
  report_successor(context, "setting", name, *successor);
  return successor->name;
}

}  // namespace

std::vector<std::string> choices_of(const std::string& kind) { return split_at(kind, '|'); }

void read_settings(ParseContext& context, const Value& value, protocols::Settings& settings,
                   RandomizedSettings* drawn) {
  if (value.is_reported) return;
  const std::vector<protocols::SettingSpec>& rows = context.spec->settings;
  const Strings known = spec_names(rows);
  if (!value.is_map()) {
    KeySet keys;
    for (const std::string& name : known) keys.add({name});
    const Fields checked_keys(context.document, value, "\"settings\"", keys);
    return;
  }
  for (std::size_t i = 0; i < value.keys.size(); ++i) {
    const auto current = current_setting(context, value.keys[i], value.items[i], known);
    if (!current) continue;
    const std::string& name = *current;
    const auto row = std::ranges::find(rows, name, &protocols::SettingSpec::name);
    if (row == rows.end()) {
      report_unknown(context.document, codes::kNoSuchSetting, value.keys[i].location,
                     context.spec->name + " has no setting", name, known,
                     known.empty() ? "it has no settings" : "its settings: " + comma_list(known));
      continue;
    }
    const Value& given = value.items[i];
    const bool is_drawn = drawn != nullptr && given.is_list() && !given.items.empty();
    std::vector<std::string> texts;
    for (const Value& item : is_drawn ? given.items : std::vector<Value>{given}) {
      if (const auto text = read_setting(context.document, item, *row)) texts.push_back(*text);
    }
    if (!texts.empty()) settings[name] = texts.front();
    if (texts.size() > 1) (*drawn)[name] = texts;
  }
}

bool accept_settings(ParseContext& context, const protocols::Settings& own,
                     const YamlLocation& location) {
  const Scenario& scenario = context.scenario;
  if (!context.spec->validate_settings || !context.nodes_are_known) return true;
  std::string rejection;
  for (std::size_t combination = 0; rejection.empty(); ++combination) {
    protocols::Settings settings = own;
    std::size_t rest = combination;
    for (const auto& [name, values] : scenario.randomized_settings) {
      settings.emplace(name, values[rest % values.size()]);
      rest /= values.size();
    }
    if (rest != 0) return true;
    settings.insert(scenario.settings.begin(), scenario.settings.end());
    rejection =
        combination < kCombinationsMax
            ? context.spec->validate_settings(settings, main_nodes(scenario).size())
            : "the lists have more than " + std::to_string(kCombinationsMax) + " combinations";
  }
  context.document.error(codes::kUnsupportedSettings, location,
                         context.spec->name + " rejects these settings: " + rejection);
  return false;
}

Strings names_in_every_run(const Scenario& scenario,
                           const std::function<Strings(const protocols::Settings&)>& names_under) {
  Strings names = names_under(scenario.settings);
  for (const auto& [setting, values] : scenario.randomized_settings) {
    protocols::Settings settings = scenario.settings;
    for (const std::string& value : values) {
      settings[setting] = value;
      const Strings declared = names_under(settings);
      std::erase_if(names, [&](const std::string& name) { return !contains(declared, name); });
    }
  }
  return names;
}

protocols::Settings settings_with_optional_features(const Scenario& scenario,
                                                    const protocols::ProtocolSpec& spec) {
  protocols::Settings settings = scenario.settings;
  RandomizedSettings others = scenario.randomized_settings;
  for (const NodeVersion& version : scenario.versions) {
    for (const auto& [name, value] : version.settings) others[name].push_back(value);
  }
  for (const protocols::SettingSpec& row : spec.settings) {
    for (const std::string& value : others[row.name]) {
      if (value != row.default_value) settings[row.name] = value;
    }
  }
  return settings;
}

bool conditions_hold(const protocols::FuzzConditions& conditions, const Scenario& scenario,
                     const protocols::ProtocolSpec& spec) {
  return std::ranges::all_of(conditions, [&](const protocols::FuzzCondition& condition) {
    if (condition.key == protocols::kNeedsCommand && condition.values.starts_with('!'))
      return !can_be(scenario, spec, condition.key, condition.values.substr(1));
    return can_be(scenario, spec, condition.key, condition.values);
  });
}

}  // namespace ordeal::tools
