#include "tools/backends/servers/test_output.hpp"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <optional>

#include "tools/backends/servers/log_pattern.hpp"
#include "tools/core/support/numbers.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using Lines = std::vector<std::string>;

struct OutputPatterns {
  // The first group of each is the name of a test.
  LogPattern failed_tests[11] = {
      LogPattern("^FAILED ([^ ]+::[^ ]+)"),                           // pytest
      LogPattern("^ERROR ([^ :]+\\.py(::[^ []+(\\[.*])?)?)( - |$)"),  // pytest
      LogPattern("^FAIL: ([^ ]+) \\("),                               // unittest
      LogPattern("^ERROR: (test[^ ]*) \\("),                          // unittest
      LogPattern("^ *not ok [0-9]+ -? ?(([^#]|\\\\#)*[^# ])$"),       // TAP; # begins a directive
      LogPattern("^ *✖ (.+) \\([0-9.]+ms\\)$"),                       // node --test
      LogPattern("^  ● (.+ › .+)$"),                                  // Jest
      LogPattern("^ *✕ (.+) \\([0-9]+ ms\\)$"),                       // Jest
      LogPattern("^ FAIL  (.+ > .+)$"),                               // Vitest
      LogPattern("^ *--- FAIL: ([^ ]+)"),                             // go test
      LogPattern("^test ([^ ]+) \\.\\.\\. FAILED$")};                 // cargo test
  // A numbered line is a failure only if Mocha's summary reports one.
  LogPattern mocha_failure{"^ {4,}[0-9]+\\) (.+)$"}, mocha_summary{"^ *[1-9][0-9]* failing$"};
  LogPattern failure_details{"^=+ (FAILURES|ERRORS) =+$"};
  // A runner that has passed no test reports one of these, and nothing that `some_tests` matches.
  LogPattern no_tests{
      "^ *--- SKIP|^(#|ℹ) pass 0$|^ *0 passing|^1\\.\\.0|^No tests found|^test result: ok\\. 0 "
      "passed|"
      "^(=+ )?(no tests ran|[0-9]+ (skipped|deselected)).* in [0-9]|^ *Tests:? +[0-9]+ skipped|"
      "^s+ +\\[100%]$|tests? collected.* in [0-9]|"
      "\\[no test files]$|no tests to run]?$|^ok .*\\(cached\\)"};
  LogPattern some_tests{
      "^ *--- PASS|^(#|ℹ) pass [1-9]|[1-9][0-9]* pass(ed|ing)|"
      "^[.sxX]*\\.[.sxX]* +\\[ *[0-9]+%]$"};
  // These summarize a package or a suite, and also appear if all of its tests were skipped.
  LogPattern go_ok{"^ok +\t.*[0-9]s($|\t)"}, go_skip{"^ *--- SKIP"}, node_summary{"^# pass 0$"};
  LogPattern tap_ok{"^ok [0-9]+( |$)"}, tap_skip{"# *[Ss][Kk][Ii][Pp]"};
  LogPattern unittest_count{"^Ran ([0-9]+) tests? in "};
  LogPattern unittest_skips{"^OK \\(skipped=([0-9]+)\\)"};
  LogPattern unittest_pass{"^[.sx]*\\.[.sx]*$| \\.\\.\\. ok$"};
};

bool has_match(const Lines& lines, const LogPattern& pattern) {
  return std::ranges::any_of(lines, [&](const auto& line) { return !!pattern.match(line); });
}

// Returns true if a test runner reports in `lines` that it has run no test, and none that it has.
bool shows_no_test(const Lines& lines, const OutputPatterns& patterns) {
  const auto has = std::bind_front(&has_match, std::cref(lines));
  if (has(patterns.some_tests) || (has(patterns.go_ok) && !has(patterns.go_skip))) return false;
  const bool is_node_empty = has(patterns.node_summary);
  bool is_empty = has(patterns.no_tests);
  std::uint64_t count = 0;  // The number of tests that unittest has found.
  for (const std::string& line : lines) {
    if (patterns.tap_ok.match(line)) {
      if (!patterns.tap_skip.match(line) && !is_node_empty) return false;
      is_empty = true;
    } else if (const auto found = patterns.unittest_count.match(line)) {
      count = std::strtoull(found->c_str(), nullptr, 10);
      is_empty |= count == 0;
    } else if (count > 0 && line.starts_with("OK")) {
      // A skipped class or subtest counts as skipped, but not as found.
      const std::string skips = patterns.unittest_skips.match(line).value_or("0");
      if (std::strtoull(skips.c_str(), nullptr, 10) < count || has(patterns.unittest_pass))
        return false;
      is_empty = true;
    }
  }
  return is_empty;
}

std::string without_colors(std::string line) {
  for (std::size_t at = 0; (at = line.find("\x1b[", at)) != std::string::npos;) {
    const std::size_t last = line.find_first_not_of("0123456789;?", at + 2);
    line.erase(at, last == std::string::npos ? last : last + 1 - at);
  }
  if (line.ends_with('\r')) line.pop_back();
  return line;
}

Lines excerpt_of(const Lines& lines, std::size_t first_failure) {
  constexpr std::size_t kLinesMax = 60, kContextLines = 3, kLastLines = 12;
  if (lines.size() <= kLinesMax) return lines;
  const std::size_t begin =
      std::min(first_failure - std::min(first_failure, kContextLines), lines.size() - kLinesMax);
  Lines excerpt;
  std::size_t next = 0;
  const auto quote = [&](std::size_t from, std::size_t count) {
    if (from > next) excerpt.push_back('(' + counted(from - next, "line") + " omitted)");
    for (next = from; next < from + count; ++next) excerpt.push_back(lines[next]);
  };
  quote(begin, kLinesMax - kLastLines);
  quote(lines.size() - kLastLines, kLastLines);
  return excerpt;
}

}  // namespace

TestOutput read_test_output(std::string_view text) {
  static const OutputPatterns patterns;
  TestOutput output;
  Lines lines;
  for (const std::string& raw : split_at(text, '\n')) {
    std::string line = without_colors(raw);
    if (line.find_first_not_of(" \t") != std::string::npos) lines.push_back(std::move(line));
  }
  const bool is_mocha_failure = has_match(lines, patterns.mocha_summary);
  std::optional<std::size_t> first_failure;
  for (std::size_t index = 0; index < lines.size(); ++index) {
    const std::string& line = lines[index];
    const auto add_failure = [&](const LogPattern& pattern) {
      const std::optional<std::string> name = pattern.match(line);
      if (name && std::ranges::count(output.failed, *name) == 0) output.failed.push_back(*name);
    };
    std::ranges::for_each(patterns.failed_tests, add_failure);
    if (is_mocha_failure) add_failure(patterns.mocha_failure);
    if (!first_failure && (!output.failed.empty() || patterns.failure_details.match(line)))
      first_failure = index;
  }
  output.has_run_nothing = output.failed.empty() && shows_no_test(lines, patterns);
  output.excerpt = excerpt_of(lines, first_failure.value_or(lines.size()));
  return output;
}

}  // namespace ordeal::tools
