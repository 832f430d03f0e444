#include "tools/backends/servers/go_parents.hpp"

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <map>
#include <set>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using Lines = std::vector<std::string>;

// Returns the source of the function or the method `name`, or an empty string.
std::string find_function(const std::string& name, const Lines& sources) {
  const LogPattern head("^func (\\([^)]*\\) )?" + name + "[[(]");
  std::string text;
  for (const std::string& source : sources) {
    for (const std::string& line : split_at(source, '\n')) {
      if (text.empty() && !head.match(line)) continue;
      text += line + '\n';
      if (line.ends_with('}') && !line.starts_with('\t')) return text;
    }
  }
  return text;
}

// Returns true if `statement` may fail the test. A function outside `sources` may do so if it gets
// the test as an argument or has the name of an assertion; otherwise it is taken for a logger.
bool may_fail_test(const std::string& statement, const Lines& sources) {
  static const LogPattern log("\\.Logf?\\("), call("([A-Za-z_][A-Za-z0-9_]*)\\("),
      failure(
          "(^|[^a-z])(t|tb|b|T\\(\\))\\.(Error|Fatal|Fail)|[(,] ?(t|tb|b|[a-z]+\\.t)[,)]|"
          "(^|[\t\n .])([Aa]ssert|[Cc]heck|[Ee]xpect|[Mm]ust|[Rr]equire|[Vv]erify)[A-Za-z]*[.(]");
  if (log.match(statement)) return false;
  if (const std::optional<std::string> name = call.match(statement)) {
    const std::string helper = find_function(*name, sources);
    if (!helper.empty())
      return !log.match(helper) || failure.match(helper.substr(helper.find('{') + 1));
  }
  return failure.match(statement).has_value();
}

// The location of a message from a helper is the call of that helper. That of a deferred call is
// the end of its function.
bool reports_failure(const std::string& source, std::size_t line_number, const Lines& sources) {
  static const LogPattern deferred("^[\t ]*defer ([^f]|f[^u])");
  const Lines lines = split_at(source, '\n');
  if (line_number == 0 || line_number > lines.size()) return false;
  if (lines[line_number - 1].find('(') != std::string::npos)
    return may_fail_test(lines[line_number - 1], sources);
  for (std::size_t i = line_number - 1; i > 0 && !lines[i].starts_with("func "); --i) {
    if (deferred.match(lines[i]) && may_fail_test(lines[i], sources)) return true;
  }
  return false;
}

struct GoMessage {
  std::string test;
  std::size_t run;  // The number of earlier tests with that name that have failed.
  std::string file;
  std::string line;

  std::string site() const { return file.substr(file.rfind('/') + 1) + ':' + line; }
};

// A message follows the line that begins or continues its test, or is indented below its outcome.
std::vector<GoMessage> go_messages(const Lines& lines) {
  static const LogPattern heading("^( *)(=== (RUN|CONT|NAME) |--- [A-Z]+:) +([^ ]+)"),
      message("^(    ( *))([^ ]+\\.go):([0-9]+): "),
      event("^\\{.*\"Test\":\"([^\"]+)\",\"Output\":\"(.*)\"}$");
  std::vector<GoMessage> messages, owners;  // The latter are by the depth of indentation.
  std::map<std::string, std::size_t> failures;
  for (const std::string& line : lines) {
    const Lines json = line.starts_with('{') ? event.groups(line) : Lines();
    const std::string& text = json.empty() ? line : json[2];
    if (const Lines parts = heading.groups(text); !parts.empty()) {
      const std::string name = json.empty() ? parts[4] : without_json_escapes(json[1]);
      owners.resize(parts[1].size() / 4);
      owners.push_back({name, failures[name], "", ""});
      failures[name] += parts[2] == "--- FAIL:";
    }
    const Lines parts = text.contains(".go:") ? message.groups(text) : Lines();
    if (parts.empty()) continue;
    if (!json.empty()) {
      const std::string name = without_json_escapes(json[1]);
      messages.push_back({name, failures[name], parts[3], parts[4]});
    } else if (const std::size_t depth = parts[2].size() / 4; depth < owners.size()) {
      messages.push_back({owners[depth].test, owners[depth].run, parts[3], parts[4]});
    }
  }
  return messages;
}

// Packages may have files with the same name.
bool is_failure_message(const GoMessage& message, const SourceReader& read_sources) {
  Lines sources = read_sources(message.file);
  const auto is_foreign = [&](const std::string& source) {
    return !source.contains("func " + message.test.substr(0, message.test.find('/')) + '(');
  };
  if (sources.empty()) return false;
  if (!std::ranges::all_of(sources, is_foreign)) std::erase_if(sources, is_foreign);
  Lines helpers = sources;
  std::ranges::copy(read_sources(""), std::back_inserter(helpers));
  return std::ranges::any_of(sources, [&](const std::string& source) {
    return reports_failure(source, std::strtoull(message.line.c_str(), nullptr, 10), helpers);
  });
}

// `messages` are those of one failed test. Returns at least one site, which may be empty.
Lines failure_sites(const std::vector<GoMessage>& messages, const SourceReader& read_sources) {
  Lines all, failures;
  for (const GoMessage& message : messages) {
    if (std::ranges::contains(all, message.site())) continue;
    all.push_back(message.site());
    if (read_sources && is_failure_message(message, read_sources)) failures.push_back(all.back());
  }
  return failures.empty() ? Lines{joined(all, " ")} : failures;
}

}  // namespace

void locate_go_failures(const std::vector<std::string>& lines, const SourceReader& read_sources,
                        TestReport& report) {
  if (!std::ranges::contains(report.cases, ReportedTest::Result::failed, &ReportedTest::result))
    return;
  std::map<std::pair<std::string, std::size_t>, std::vector<GoMessage>> messages;
  for (const GoMessage& each : go_messages(lines)) messages[{each.test, each.run}].push_back(each);
  std::map<std::string, std::size_t> failures;
  std::vector<ReportedTest> cases;
  for (const ReportedTest& test : report.cases) {
    const bool has_failed = test.result == ReportedTest::Result::failed;
    const Lines sites =
        has_failed ? failure_sites(messages[{test.name, failures[test.name]++}], read_sources)
                   : Lines{""};
    for (const std::string& site : sites) cases.emplace_back(test).site = site;
  }
  report.cases = std::move(cases);
}

void add_failed_go_parents(const std::vector<std::string>& lines, const SourceReader& read_sources,
                           TestReport& report) {
  std::set<std::string> seen;
  for (const GoMessage& message : go_messages(lines)) {
    const ReportedTest test{.name = message.test, .site = message.site()};
    const auto is_failed_subtest = [&](const ReportedTest& each) {
      return each.result == ReportedTest::Result::failed && each.name.starts_with(test.name + '/');
    };
    if (!seen.insert(test.name + test.site).second || has_test(report.cases, test) ||
        std::ranges::none_of(report.cases, is_failed_subtest))
      continue;
    if (is_failure_message(message, read_sources)) report.cases.push_back(test);
  }
}

}  // namespace ordeal::tools
