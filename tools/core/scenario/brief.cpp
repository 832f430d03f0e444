#include "tools/core/scenario/brief.hpp"

#include <vector>

#include "tools/core/scenario/former_names.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/print.hpp"
#include "tools/core/scenario/settings.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using Lines = std::vector<std::string>;

std::string text_of(const Lines& lines) { return joined(lines, "\n") + '\n'; }

std::size_t indent_of(const std::string& line) { return line.find_first_not_of(" -"); }

// Returns the index of the first line after `begin` that is not nested under it.
std::size_t end_of(const Lines& lines, std::size_t begin) {
  std::size_t end = begin + 1;
  while (end < lines.size() && indent_of(lines[end]) > indent_of(lines[begin])) ++end;
  return end;
}

// Counts how often the regression `text` and its original scenario state the settings `names`.
std::size_t count_stated(const std::string& text, const Strings& names) {
  if (names.empty()) return 0;
  const Document document(SourceText("-", text), {});
  const Value* original = document.root().find("guards")->find("original");
  std::size_t count = 0;
  for (const Value* root : {&document.root(), original}) {
    for (const std::string& name : root != nullptr ? stated_settings(*root) : Strings())
      count += contains(names, name);
  }
  return count;
}

}  // namespace

std::string brief_text(const Scenario& scenario, const protocols::ProtocolSpec& spec) {
  const std::string resolved = resolved_text(scenario);
  Strings defaults;
  for (const protocols::SettingSpec& setting : spec.settings) {
    if (is_stated_value(scenario, setting.name, setting.default_value))
      defaults.push_back(setting.name);
  }
  const std::size_t stated = count_stated(resolved, defaults);
  const auto is_equivalent = [&](const Lines& lines) {
    const std::optional<Scenario> read = reload_scenario_text(text_of(lines), spec);
    return read && read->resolved == resolved && count_stated(text_of(lines), defaults) == stated;
  };
  Lines lines = split_at(resolved.substr(0, resolved.size() - 1), '\n');
  for (std::size_t i = 0; i < lines.size();) {
    Lines shorter = lines;
    const auto begin = shorter.begin() + static_cast<std::ptrdiff_t>(i);
    shorter.erase(begin, shorter.begin() + static_cast<std::ptrdiff_t>(end_of(lines, i)));
    if (is_equivalent(shorter)) {
      lines = std::move(shorter);
    } else {
      ++i;
    }
  }
  return text_of(lines);
}

}  // namespace ordeal::tools
