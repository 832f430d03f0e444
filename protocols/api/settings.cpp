#include "protocols/api/settings.hpp"

#include <algorithm>
#include <charconv>

#include "sim/core/failure.hpp"

namespace ordeal::protocols {
namespace {

// Each of these parsers returns false if `text` is invalid.

bool parse_duration_setting(const std::string& text, SettingKind kind, sim::Duration& duration) {
  if (!sim::parse_duration(text, duration)) return false;
  const bool is_timeout = kind == SettingKind::timeout || kind == SettingKind::timeout_range;
  return is_timeout ? duration > sim::Duration::zero() : duration >= sim::Duration::zero();
}

bool parse_range_setting(const std::string& text, SettingKind kind, sim::Distribution& range) {
  const std::size_t dots = text.find("..");
  const std::string upper = dots == std::string::npos ? text : text.substr(dots + 2);
  range.kind = sim::Distribution::Kind::uniform;
  return parse_duration_setting(text.substr(0, dots), kind, range.low) &&
         parse_duration_setting(upper, kind, range.high) && range.low <= range.high;
}

bool parse_count_setting(const std::string& text, std::uint64_t& count) {
  const char* end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, count);
  return error == std::errc{} && stop == end && count > 0;
}

bool parse_percent_setting(const std::string& text, std::uint64_t& percent) {
  const char* end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, percent);
  return error == std::errc{} && std::string_view(stop, end) == "%" && percent <= 100;
}

bool parse_flag_setting(const std::string& text, bool& flag) {
  flag = text == "true";
  return flag || text == "false";
}

}  // namespace

bool SettingSpec::accepts(const std::string& text) const {
  sim::Duration duration{};
  sim::Distribution range;
  std::uint64_t count = 0;
  bool flag = false;
  switch (kind) {
    case SettingKind::duration:
    case SettingKind::timeout:
      return parse_duration_setting(text, kind, duration);
    case SettingKind::duration_range:
    case SettingKind::timeout_range:
      return parse_range_setting(text, kind, range);
    case SettingKind::count:
      return parse_count_setting(text, count);
    case SettingKind::percent:
      return parse_percent_setting(text, count);
    case SettingKind::flag:
      return parse_flag_setting(text, flag);
    case SettingKind::text:
      return !text.empty();
    case SettingKind::choice:
      break;
  }
  return std::ranges::find(choices, text) != choices.end();
}

Setting Setting::duration(std::string_view name, sim::Duration& variable, std::string_view about) {
  return {name, SettingKind::duration, &variable, about};
}

Setting Setting::timeout(std::string_view name, sim::Duration& variable, std::string_view about) {
  return {name, SettingKind::timeout, &variable, about};
}

Setting Setting::duration_range(std::string_view name, sim::Distribution& variable,
                                std::string_view about) {
  return {name, SettingKind::duration_range, &variable, about};
}

Setting Setting::timeout_range(std::string_view name, sim::Distribution& variable,
                               std::string_view about) {
  return {name, SettingKind::timeout_range, &variable, about};
}

Setting Setting::count(std::string_view name, std::uint64_t& variable, std::string_view about) {
  return {name, SettingKind::count, &variable, about};
}

Setting Setting::percent(std::string_view name, std::uint64_t& variable, std::string_view about) {
  return {name, SettingKind::percent, &variable, about};
}

Setting Setting::flag(std::string_view name, bool& variable, std::string_view about) {
  return {name, SettingKind::flag, &variable, about};
}

Setting Setting::text(std::string_view name, std::string& variable, std::string_view about) {
  return {name, SettingKind::text, &variable, about};
}

Setting Setting::on_off(std::string_view name, bool& variable, std::string_view about) {
  return choice(name, variable, {{"off", false}, {"on", true}}, about);
}

void Setting::add_choice(Choice choice, bool is_default) {
  choices_.push_back(choice);
  if (is_default) default_choice_ = choice.name;
}

std::string Setting::text_of(std::int64_t number) const {
  if (kind_ <= SettingKind::timeout_range) return sim::duration_text(sim::Duration(number));
  if (kind_ == SettingKind::count) return std::to_string(number);
  if (kind_ == SettingKind::percent) return std::to_string(number) + '%';
  if (kind_ == SettingKind::flag) return number != 0 ? "true" : "false";
  const auto found = std::ranges::find(choices_, number, &Choice::number);
  sim::require(found != choices_.end(), "needs() takes an alternative of the setting");
  return std::string(found->name);
}

std::vector<Prerequisite> Setting::prerequisites(const std::vector<Need>& needs,
                                                 const std::vector<Setting>& table) {
  std::vector<Prerequisite> all;
  for (const Need& need : needs) {
    all.push_back({std::string(need.key), std::string(need.text)});
    if (need.variable == nullptr) continue;
    const auto setting = std::ranges::find(table, need.variable, &Setting::variable_);
    sim::require(setting != table.end(), "needs() takes a variable that is bound to a setting");
    all.back().key = setting->name_;
    for (std::size_t i = 0; i < need.value_count; ++i)
      all.back().values += (i == 0 ? "" : "|") + setting->text_of(need.values[i]);
  }
  return all;
}

std::string Setting::default_text() const {
  switch (kind_) {
    case SettingKind::duration:
    case SettingKind::timeout:
      return sim::duration_text(*static_cast<const sim::Duration*>(variable_));
    case SettingKind::duration_range:
    case SettingKind::timeout_range: {
      const auto& range = *static_cast<const sim::Distribution*>(variable_);
      sim::require(range.kind == sim::Distribution::Kind::uniform,
                   "the default of a range setting is a uniform distribution");
      return sim::duration_text(range.low) + ".." + sim::duration_text(range.high);
    }
    case SettingKind::count:
      return std::to_string(*static_cast<const std::uint64_t*>(variable_));
    case SettingKind::percent:
      return std::to_string(*static_cast<const std::uint64_t*>(variable_)) + '%';
    case SettingKind::flag:
      return *static_cast<const bool*>(variable_) ? "true" : "false";
    case SettingKind::text:
      return *static_cast<const std::string*>(variable_);
    case SettingKind::choice:
      break;
  }
  return std::string(default_choice_);
}

bool Setting::assign(const std::string& text) const {
  switch (kind_) {
    case SettingKind::duration:
    case SettingKind::timeout:
      return parse_duration_setting(text, kind_, *static_cast<sim::Duration*>(variable_));
    case SettingKind::duration_range:
    case SettingKind::timeout_range:
      return parse_range_setting(text, kind_, *static_cast<sim::Distribution*>(variable_));
    case SettingKind::count:
      return parse_count_setting(text, *static_cast<std::uint64_t*>(variable_));
    case SettingKind::percent:
      return parse_percent_setting(text, *static_cast<std::uint64_t*>(variable_));
    case SettingKind::flag:
      return parse_flag_setting(text, *static_cast<bool*>(variable_));
    case SettingKind::text:
      *static_cast<std::string*>(variable_) = text;
      return !text.empty();
    case SettingKind::choice:
      break;
  }
  const auto found = std::ranges::find(choices_, std::string_view(text), &Choice::name);
  if (found == choices_.end()) return false;
  select_(static_cast<std::size_t>(found - choices_.begin()));
  return true;
}

SettingSpec Setting::spec(const std::vector<Setting>& table) const {
  SettingSpec result{std::string(name_), kind_, default_text(), std::string(about_)};
  for (const Choice& choice : choices_) result.choices.emplace_back(choice.name);
  result.is_tunable = is_tunable_;
  result.prerequisites = prerequisites(needs_, table);
  if (!result.accepts(result.default_value)) {
    const std::string rule =
        "the default of a setting is a valid value, and counts and timeouts are positive; " +
        result.name + " is \"" + result.default_value + '"';
    sim::require(false, rule.c_str());
  }
  return result;
}

void Setting::read(const Settings& values) const {
  const auto found = values.find(std::string(name_));
  if (found == values.end()) return;
  sim::require(assign(found->second), "the value of a setting is valid for its kind");
}

std::vector<SettingSpec> setting_specs(const std::vector<Setting>& settings) {
  std::vector<SettingSpec> specs;
  specs.reserve(settings.size());
  for (const Setting& setting : settings) specs.push_back(setting.spec(settings));
  return specs;
}

}  // namespace ordeal::protocols
