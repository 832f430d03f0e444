#include "tools/backends/servers/server_settings.hpp"

#include "tools/core/scenario/codes.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

Strings values_of_setting(Document& document, const Value& value) {
  if (value.is_list()) {
    Strings values;
    for (const Value& item :
         list_items(document, value, "expected at least one value", "for example [1, 100]")) {
      if ((item.is_scalar() && item.is_quoted) || require_scalar(document, item, "a setting"))
        values.push_back(item.text);
    }
    return values;
  }
  if (value.is_scalar() && value.is_quoted) return {value.text};
  if (!require_scalar(document, value, "a setting")) return {};
  const std::size_t dots = value.text.find("..");
  if (dots == std::string::npos || dots == 0) return {value.text};
  const auto range = read_count_range(document, value, "a range of a setting");
  if (!range) return {};
  Strings values;
  for (std::uint64_t next = range->min; next < range->max && next < UINT64_MAX / 4;
       next = next == 0 ? 1 : 4 * next)
    values.push_back(std::to_string(next));
  values.push_back(std::to_string(range->max));
  return values;
}

}  // namespace

void read_server_settings(ParseContext& context, const Value& section) {
  Document& document = context.document;
  for (const auto& [name, value] : map_entries(document, section, "\"settings\" is a map",
                                               "for example {snapshot_count: 5..10000}")) {
    if (!read_name(document, name, "the name of a setting")) continue;
    const Strings values = values_of_setting(document, *value);
    context.scenario.settings[name.text] = values.empty() ? "" : values.front();
    if (values.size() > 1) context.scenario.randomized_settings[name.text] = values;
  }
}

void reject_unused_settings(ParseContext& context, const Value& section) {
  const std::string text = resolved_text(context.scenario);
  for (const Key& name : section.keys) {
    const std::string placeholder = "{settings." + name.text + '}';
    if (text.contains(placeholder)) continue;
    context.document.error(codes::kNoSuchSetting, name.location,
                           "the setting " + name.text + " has no effect",
                           "write " + placeholder + " in a command, a variable or a file");
  }
}

std::string server_settings_text(const Scenario& scenario) {
  std::string text;
  for (const auto& [name, value] : scenario.settings) {
    const auto drawn = scenario.randomized_settings.find(name);
    text += "\n  " + name + ": " +
            (drawn == scenario.randomized_settings.end()
                 ? yaml_quoted(value)
                 : '[' + joined(drawn->second, ", ", yaml_quoted) + ']');
  }
  return text.empty() ? "" : "settings:" + text + '\n';
}

}  // namespace ordeal::tools
