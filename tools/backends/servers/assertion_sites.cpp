#include "tools/backends/servers/assertion_sites.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <span>
#include <tuple>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using Lines = std::vector<std::string>;

struct AssertionFormat {
  LogPattern failure;  // Matches a line of a failed assertion.
  LogPattern frame;    // The last two groups are the name of a file and a line.
  bool frames_follow;  // The nearest frame is the innermost in either direction.
};

// Returns the site of the first of `lines` that is a frame outside libraries, or an empty string.
std::string first_own_site(const LogPattern& frame, const std::ranges::range auto& lines) {
  static const LogPattern library(
      "[/( ](lib/python[0-9.]*|node_modules)/|node:|at "
      "(org\\.(junit|assertj|hamcrest|testng)|junit|java)\\.");
  for (const std::string& line : lines) {
    const Lines parts = frame.groups(line);
    if (!parts.empty() && !library.match(line)) return parts[parts.size() - 2] + ':' + parts.back();
  }
  return "";
}

std::string assertion_site(const Lines& section) {
  constexpr const char* kPytestFrame = "^([^ ]*/)?([^ /]+\\.py):([0-9]+):";
  static const AssertionFormat kFormats[] = {
      {LogPattern("^[^ ]+\\.py:[0-9]+: (AssertionError|Failed)$"), LogPattern(kPytestFrame), false},
      {LogPattern("^E +(AssertionError|assert |Failed:)"), LogPattern(kPytestFrame), false},
      {LogPattern("^AssertionError"), LogPattern("^ +File \"(.*/)?([^/]+)\", line ([0-9]+)"),
       false},
      {LogPattern("^[^ ]+\\.(cc|cpp|cxx|h|hpp):[0-9]+(: Failure)?$"),
       LogPattern("([^ /]+):([0-9]+)"), true},
      {LogPattern("Assertion(Failed)?Error|ERR_ASSERTION|ComparisonFailure|^ *(Error: "
                  ")?expect\\(|^    operator: "),
       LogPattern("([^ /(]+\\.[cm]?[jt]sx?|[^ /(]+\\.java|[^ /(]+\\.kt):([0-9]+)"), true}};
  for (const AssertionFormat& format : kFormats) {
    const auto failure = std::ranges::find_if(
        section, [&](const std::string& line) { return format.failure.match(line).has_value(); });
    if (failure == section.end()) continue;
    const std::string site =
        format.frames_follow
            ? first_own_site(format.frame, std::span(failure, section.end()))
            : first_own_site(format.frame,
                             Lines(std::make_reverse_iterator(failure + 1), section.rend()));
    if (!site.empty()) return site;
  }
  return "";
}

// Returns how many characters of the name and the suite of `test` the heading has, or 0 if it lacks
// the last part of the name.
std::size_t resemblance(const std::string& heading, const ReportedTest& test) {
  std::string_view name = test.name;
  const bool is_teardown = name.ends_with(kTeardownSuffix);
  if (is_teardown != (heading.find(" ERROR at teardown of ") != heading.npos)) return 0;
  if (is_teardown) name.remove_suffix(std::string_view(kTeardownSuffix).size());
  const Lines parts = split_at(test.suite + ':' + std::string(name), ':');
  if (!has_word(heading, parts.back())) return 0;
  std::size_t length = 0;
  for (const std::string& part : parts) length += has_word(heading, part) ? part.size() : 0;
  return length;
}

}  // namespace

std::string subtest_pattern(const std::string& description) {
  static const LogPattern number("[0-9]+");
  return number.replace_all(description, "N");
}

void locate_assertions(const Lines& lines, std::vector<ReportedTest>& failed) {
  if (failed.empty()) return;
  static const LogPattern heading(
      "^_+ .*[a-z].* _+$|^(FAIL|ERROR): [^ ]+ \\(|^ *(not ok|✖|●|FAIL ) |^  [0-9]+\\) ");
  std::map<const ReportedTest*, Lines> sections;
  const ReportedTest* current = nullptr;
  for (const std::string& line : lines) {
    // Mocha puts the name of a test below those of its suites.
    if (heading.match(line) ||
        (current == nullptr && line.starts_with("   ") && line.ends_with(':'))) {
      // Tests with the same name have their sections in the order of `failed`.
      current = &*std::ranges::max_element(failed, {}, [&](const ReportedTest& test) {
        const bool has_subtest =
            !test.subtest.empty() && subtest_pattern(line).ends_with(test.subtest);
        return std::tuple(resemblance(line, test), has_subtest, !sections.contains(&test));
      });
      if (resemblance(line, *current) == 0) current = nullptr;
    }
    if (current != nullptr) sections[current].push_back(line);
  }
  for (ReportedTest& test : failed) {
    test.site =
        assertion_site(test.details.empty() ? sections[&test] : split_at(test.details, '\n'));
    if (!test.subtest.empty()) test.site += (test.site.empty() ? "" : " ") + test.subtest;
  }
}

}  // namespace ordeal::tools
