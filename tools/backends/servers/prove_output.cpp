#include "tools/backends/servers/prove_output.hpp"

#include <algorithm>
#include <cstdlib>
#include <map>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

std::string prove_name(const std::string& number, const std::string& file) {
  return "test " + number + " of " + file;
}

// A command may run files with the same relative path in several folders.
void add_failures_at(const std::string& position, std::span<const ProveResult> results,
                     std::vector<ReportedTest>& cases) {
  const std::size_t count = cases.size();
  for (const ProveResult& each : results) {
    if (each.position == position && each.test.result == ReportedTest::Result::failed)
      cases.push_back(each.test);
  }
  if (cases.size() == count) cases.push_back({position});
}

// Test2 opens a buffered subtest with a brace.
std::string plain_description(const std::string& description) {
  static const LogPattern brace(" \\{$"), escape("\\\\#");
  return escape.replace_all(brace.replace_all(description, ""), "#");
}

// Perl computes descriptions while the test runs, so their numbers may be data.
std::string description_pattern(const std::string& description) {
  static const LogPattern number("0x[0-9a-f]+|[0-9]+");
  return number.replace_all(description, "N");
}

// Test::More exits with the number of its failures unless it dies. Other programs exit with 1.
bool is_status_of_failures(const std::string& wait_status, const std::string& failures) {
  const std::uint64_t status = std::strtoull(wait_status.c_str(), nullptr, 10),
                      count = std::strtoull(failures.c_str(), nullptr, 10);
  return status == 0 || (count > 0 && (status >> 8 == 1 || status >> 8 == count || count >= 254));
}

}  // namespace

void read_prove_summary(const std::vector<std::string>& lines, std::span<const ProveResult> results,
                        TestReport& report) {
  constexpr std::uint64_t kRangeMax = 1'000;
  static const LogPattern heading("^([^ ]+) +\\(Wstat: ([0-9]+) .*Failed: ([0-9]+)\\)"),
      list("^  Failed tests?: +([-0-9, ]+)$"), more("^ +([0-9][-0-9, ]*)$"),
      tap("^((not )?ok |1\\.\\.|TAP version|# )"), verbose("^[^ ]+ \\.\\.+ ?$"),
      death("^# Looks like your test exited with "),
      abnormal("^  (Parse errors|Non-zero wait status):");
  // With -v, it has printed the TAP of each file after a line with only the file's name.
  const auto is_verbose = [](const std::string& name, const std::string& next) {
    return verbose.match(name) && tap.match(next);
  };
  const bool has_tap =
      report.is_present && std::ranges::adjacent_find(lines, is_verbose) != lines.end();
  std::string file;
  bool is_in_list = false;
  for (auto line = std::ranges::find(lines, "Test Summary Report"); line != lines.end(); ++line) {
    if (const std::vector<std::string> parts = heading.groups(*line); !parts.empty()) {
      file = parts[1];
      report.is_incomplete |= !is_status_of_failures(parts[2], parts[3]) || has_match(lines, death);
    }
    report.is_incomplete |= abnormal.match(*line).has_value();
    if (has_tap) continue;
    std::optional<std::string> ranges = list.match(*line);
    if (!ranges && is_in_list) ranges = more.match(*line);
    is_in_list = ranges.has_value();
    for (const std::string& range : split_at(ranges.value_or(""), ',')) {
      char* end = nullptr;
      const std::uint64_t first = std::strtoull(range.c_str(), &end, 10);
      const std::uint64_t last = *end == '-' ? std::strtoull(end + 1, nullptr, 10) : first;
      for (std::uint64_t number = first; number > 0 && number <= last && number - first < kRangeMax;
           ++number)
        add_failures_at(prove_name(std::to_string(number), file), results, report.cases);
    }
  }
}

std::vector<ProveResult> read_prove_file(const std::vector<std::string>& arguments,
                                         std::string_view tap) {
  using enum ReportedTest::Result;
  static const LogPattern result("^(ok|not ok) ([0-9]+)( - (.+))?"),
      directive(" *# *([Ss][Kk][Ii][Pp]|[Tt][Oo][Dd][Oo]).*");
  const auto path =
      std::ranges::find_if(arguments, [](auto& each) { return each.ends_with(".t"); });
  if (path == arguments.end()) return {};
  std::vector<ProveResult> results = {{*path, {*path, "", skipped}}};
  std::map<std::string, int> counts, pattern_counts;
  for (const std::string& line : visible_lines(tap)) {
    const std::vector<std::string> parts = result.groups(directive.replace_all(line, ""));
    if (parts.empty()) continue;
    const auto outcome = directive.match(line) ? skipped : parts[1] == "ok" ? passed : failed;
    results.push_back({prove_name(parts[2], *path), {plain_description(parts[4]), *path, outcome}});
    ++counts[results.back().test.name];
    ++pattern_counts[description_pattern(results.back().test.name)];
  }
  for (auto& [position, test] : results) {
    if (test.name.empty() || counts[test.name] > 1) {
      test = {position, "", test.result};
    } else if (pattern_counts[description_pattern(test.name)] == 1) {
      test.name = description_pattern(test.name);
    }
  }
  return results;
}

std::optional<bool> has_passed_with_file(const std::string& name,
                                         const std::vector<ReportedTest>& cases,
                                         const std::vector<std::string>& lines) {
  static const LogPattern test("^test [0-9]+ of (.+\\.t)$");
  const std::optional<std::string> file = test.match(name);
  if (!file) return std::nullopt;
  // `cases` has the file if it has all of its results.
  return !has_test(cases, {*file}) && std::ranges::any_of(lines, [&](const std::string& line) {
    return (' ' + line).find(' ' + *file + " .") != line.npos && line.contains(". ok");
  });
}

std::vector<ReportedTest> failed_perl_tests(const std::vector<std::vector<std::string>>& streams) {
  static const LogPattern diagnostic("^# +Failed test( '(.*)'$| at )");
  TestReport tap;
  std::vector<ReportedTest> diagnosed;
  for (const std::vector<std::string>& lines : streams) {
    read_tap(lines, tap);
    for (const std::string& line : lines) {
      if (const auto parts = diagnostic.groups(line); !parts.empty())
        diagnosed.push_back({parts[2]});
    }
  }
  // Test2 writes its TAP through another descriptor, which is not observed if it is a file.
  if (tap.cases.empty()) return diagnosed;
  std::erase_if(tap.cases, [](const ReportedTest& test) {
    return test.result != ReportedTest::Result::failed;
  });
  return tap.cases;
}

bool is_explained_by_tap(std::string_view bytes, std::string_view earlier_text) {
  static const LogPattern todo("# *[Tt][Oo][Dd][Oo]"),
      end_of_file("^Failed [0-9]+/[0-9]+ subtests"),
      count("^(Dubious, test returned|Failed) ([0-9]+)");
  const std::vector<std::string> mark = count.groups(without_colors(std::string(bytes)));
  if (mark.empty()) return false;
  const std::vector<std::string> lines = visible_lines(earlier_text);
  int failures = 0;
  for (auto line = lines.rbegin(); line != lines.rend() && !end_of_file.match(*line); ++line)
    failures += line->starts_with("not ok ") && !todo.match(*line);
  return mark[2] == std::to_string(failures);
}

}  // namespace ordeal::tools
