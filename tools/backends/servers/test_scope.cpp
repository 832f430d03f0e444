#include "tools/backends/servers/test_scope.hpp"

#include <algorithm>
#include <string_view>

#include "tools/backends/supervisor/log_pattern.hpp"

namespace ordeal::tools {
namespace {

// Removes `title` from the front of `name`, with the separator that a runner puts before it.
bool remove_title(std::string_view& name, const std::string& title) {
  for (const std::string separator : {"", " ", " > ", " › "}) {
    if (!name.starts_with(separator + title)) continue;
    name.remove_prefix(separator.size() + title.size());
    return true;
  }
  return false;
}

// Returns the names that a runner may give to a file: a relative path, or none.
std::vector<std::string> names_of_file(const std::string& path) {
  std::vector<std::string> names = {""};
  for (std::size_t slash = 0; (slash = path.find('/', slash)) != path.npos;)
    names.push_back(path.substr(++slash));
  return names;
}

}  // namespace

bool TestPath::is_in(const TestScope& scope) const {
  static const LogPattern after_project("^\\|[^|]*\\| (.*)");  // of Vitest
  const std::string own = after_project.match(scope.name).value_or(scope.name);
  const std::string suite = scope.suite == kRootSuite ? "" : scope.suite;
  const std::string wanted = scope.is_nested ? suite : (suite.empty() ? "" : suite + ' ') + own;
  if (scope.suite.empty() && scope.name == title) return true;
  if (scope.is_nested && !scope.name.empty() && scope.name != title) return false;
  return std::ranges::any_of(names_of_file(file), [&](const std::string& name) {
    std::string_view rest = wanted;
    if (!remove_title(rest, name)) return false;
    for (const std::string& each : suites) {
      if (rest.empty() || !remove_title(rest, each)) return rest.empty() && scope.is_nested;
    }
    return (scope.is_nested || remove_title(rest, title)) && rest.empty();
  });
}

std::string without_spec_ordinal(const std::string& name) {
  static const LogPattern ordinal("#test_([0-9]{4})?_");  // It may be unnumbered already.
  return ordinal.replace_all(name, "#");
}

std::string unnumbered_name(const std::string& name) {
  static const LogPattern number("#?[0-9]+");
  return number.replace_all(name, "");
}

}  // namespace ordeal::tools
