#include "tools/core/scenario/brief.hpp"

#include <algorithm>
#include <vector>

#include "tools/core/scenario/former_names.hpp"
#include "tools/core/scenario/load.hpp"
#include "tools/core/scenario/print.hpp"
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

// Returns true if `scenario` leaves out a setting whose value `regression` must keep.
bool omits_stated_value(const Scenario& regression, const Scenario& scenario) {
  return std::ranges::any_of(scenario.settings, [&](const auto& setting) {
    return is_stated_value(regression, setting.first, setting.second) &&
           !contains(scenario.stated_settings, setting.first);
  });
}

}  // namespace

std::string brief_text(const Scenario& scenario, const protocols::ProtocolSpec& spec) {
  const std::string resolved = resolved_text(scenario);
  const auto is_equivalent = [&](const Lines& lines) {
    const std::optional<Scenario> read = reload_scenario_text(text_of(lines), spec);
    return read && read->resolved == resolved && !omits_stated_value(*read, *read) &&
           !omits_stated_value(*read, original_or_saved(*read));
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
