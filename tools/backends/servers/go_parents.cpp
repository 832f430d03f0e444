#include "tools/backends/servers/go_parents.hpp"

#include <algorithm>
#include <cstdlib>
#include <set>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// The location of a message from a helper is the call of that helper, which may have any name.
bool reports_failure(const std::string& source, std::size_t line_number) {
  static const LogPattern failure(
      "(^|[^a-z])(t|tb|b)\\.(Error|Fatal)|(assert|require)\\.|[Ll]eak|"
      "^\t*(defer )?([a-z]+\\.)?([Aa]ssert|[Cc]heck|[Ee]xpect|[Mm]ust|[Rr]equire|[Vv]erify)");
  static const LogPattern log("\\.Logf?\\(");
  const std::vector<std::string> lines = split_at(source, '\n');
  if (line_number == 0 || line_number > lines.size()) return false;
  const std::string& line = lines[line_number - 1];
  return !log.match(line) && failure.match(line);
}

}  // namespace

// A message follows the line that begins or continues its test, or is indented below its outcome.
void add_failed_go_parents(const std::vector<std::string>& lines, const SourceReader& read_sources,
                           TestReport& report) {
  static const LogPattern heading("^( *)(=== (RUN|CONT|NAME) |--- [A-Z]+:) +([^ ]+)"),
      message("^(    ( *))([^ ]+\\.go):([0-9]+): "),
      event("^\\{.*\"Test\":\"([^\"]+)\",\"Output\":\"(.*)\"}$");
  std::vector<std::string> owners;  // By the depth of indentation.
  std::set<std::string> seen;
  for (const std::string& line : lines) {
    if (const std::vector<std::string> parts = heading.groups(line); !parts.empty()) {
      owners.resize(parts[1].size() / 4);
      owners.push_back(parts[4]);
    }
    if (line.find(".go:") == line.npos) continue;
    const std::vector<std::string> json = event.groups(line);
    const std::vector<std::string> parts = message.groups(json.empty() ? line : json[2]);
    if (parts.empty() || (json.empty() && parts[2].size() / 4 >= owners.size())) continue;
    const ReportedTest test{json.empty() ? owners[parts[2].size() / 4]
                                         : without_json_escapes(json[1])};
    const auto is_failed_subtest = [&](const ReportedTest& each) {
      return each.result == ReportedTest::Result::failed && each.name.starts_with(test.name + '/');
    };
    const auto has_failure = [&](const std::string& source) {
      return reports_failure(source, std::strtoull(parts[4].c_str(), nullptr, 10));
    };
    if (!seen.insert(test.name + parts[0]).second || has_test(report.cases, test) ||
        std::ranges::none_of(report.cases, is_failed_subtest))
      continue;
    // Packages may have files with the same name.
    std::vector<std::string> sources = read_sources(parts[3]);
    const auto is_foreign = [&](const std::string& source) {
      return source.find("func " + test.name.substr(0, test.name.find('/')) + '(') == source.npos;
    };
    if (!std::ranges::all_of(sources, is_foreign)) std::erase_if(sources, is_foreign);
    if (std::ranges::any_of(sources, has_failure)) report.cases.push_back(test);
  }
}

}  // namespace ordeal::tools
