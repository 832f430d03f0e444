#include "tools/backends/servers/assertion_sites.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <span>
#include <tuple>
#include <utility>

#include "tools/backends/supervisor/log_pattern.hpp"
#include "tools/core/scenario/failure_key.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

using Lines = std::vector<std::string>;

// A frame of JavaScript or of the JVM.
constexpr const char* kStackFrame = "([^ /(]+\\.[cm]?[jt]sx?|[^ /(]+\\.java|[^ /(]+\\.kt):([0-9]+)";

struct AssertionFormat {
  LogPattern failure;  // Matches a line of a failed assertion.
  LogPattern frame;    // The last two groups are the name of a file and a line.
  bool frames_follow;  // The nearest frame is the innermost in either direction.
};

// Returns the site of the first of `lines` that is a frame outside libraries, or an empty string. A
// test may call one helper for several checks, so the site of a helper includes its caller. The
// frames of Python end at the heading of their traceback; any others are consecutive.
std::string first_own_site(const AssertionFormat& format, const std::ranges::range auto& lines) {
  constexpr std::size_t kGapMax = 3;  // Frames of libraries may lie between the two.
  static const LogPattern library(
      "[/( ](lib/python[0-9.]*|node_modules)/|node:|at "
      "(org\\.(junit|assertj|hamcrest|testng)|junit|java|jdk|sun)\\."),
      helper("^ *(at (async )?|❯ )[A-Za-z_$][A-Za-z0-9_$.]* ?[ (][^ ]*:[0-9]"),
      any_frame("^[ \t]*(at|❯) "), heading("^(Traceback |During handling|The above exception)");
  std::string site;
  std::size_t gap = 0;
  for (const std::string& line : lines) {
    if (!site.empty() &&
        (format.frames_follow ? !any_frame.match(line) || ++gap > kGapMax : !!heading.match(line)))
      break;
    const Lines parts = format.frame.groups(line);
    if (parts.empty() || library.match(line)) continue;
    const std::string location = parts[parts.size() - 2] + ':' + parts.back();
    if (!site.empty()) return location == site ? site : site_with_caller(site, location);
    site = location;
    if (format.frames_follow && !helper.match(line)) break;
  }
  return site;
}

// A pattern without the caller must still match.
std::string with_subtest(const std::string& site, const std::string& subtest) {
  const std::string location = without_caller(site);
  return location + (site.empty() || subtest.empty() ? "" : " ") + subtest +
         site.substr(location.size());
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
      {LogPattern("^# +\\(?in test file "), LogPattern("([^ /]+\\.bats), line ([0-9]+)"), true},
      {LogPattern("Assertion(Failed)?Error|ERR_ASSERTION|ComparisonFailure|^ *(Error: "
                  ")?expect\\(|^    operator: "),
       LogPattern(kStackFrame), true}};
  for (const AssertionFormat& format : kFormats) {
    const auto failure = std::ranges::find_if(
        section, [&](const std::string& line) { return format.failure.match(line).has_value(); });
    if (failure == section.end()) continue;
    const std::string site =
        format.frames_follow ? first_own_site(format, std::span(failure, section.end()))
                             : first_own_site(format, Lines(std::make_reverse_iterator(failure + 1),
                                                            section.rend()));
    if (!site.empty()) return site;
  }
  return "";
}

// Returns the contents of the files of Python in `traceback`, other than those of libraries.
std::string source_of(const Lines& traceback, const FileReader& read_file) {
  static const LogPattern frame("^( +File \")?([^ \":]+\\.py)(\", line |:)[0-9]");
  std::set<std::string> paths;
  for (const std::string& line : traceback) {
    if (const Lines parts = frame.groups(line); !parts.empty() && !line.contains("/lib/python"))
      paths.insert(parts[2]);
  }
  std::string source;
  for (const std::string& path : paths) source += read_file ? read_file(path).value_or("") : "";
  return source;
}

// Replaces each number in the description of a subtest by "N", unless it is a constant of `source`.
// A constant may select a case, whereas counters and other numbers vary between runs.
std::string subtest_pattern(const std::string& description, const std::string& source) {
  static const LogPattern parameter("([A-Za-z_]+)[= ]$");
  std::string pattern;
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  const auto are_alike = [&](char left, char right) { return is_digit(left) == is_digit(right); };
  for (const auto& chunk : description | std::views::chunk_by(are_alike)) {
    const std::string text(std::from_range, chunk);
    const std::string name = parameter.match(pattern).value_or("");
    const bool is_constant =
        has_word(source, text) && !source.contains("for " + name + " in range(");
    pattern += is_digit(text.front()) && !is_constant ? "N" : text;
  }
  return pattern;
}

// Returns how many characters of the name and the suite of `test` the heading has, or 0 if it lacks
// the last part of the name.
std::size_t resemblance(const std::string& heading, const ReportedTest& test) {
  std::string_view name = test.name;
  const bool is_teardown = name.ends_with(kTeardownSuffix);
  if (is_teardown != (heading.contains(" ERROR at teardown of "))) return 0;
  if (is_teardown) name.remove_suffix(std::string_view(kTeardownSuffix).size());
  const Lines parts = split_at(test.suite + ':' + std::string(name), ':');
  if (!has_word(heading, parts.back())) return 0;
  std::size_t length = 0;
  for (const std::string& part : parts) length += has_word(heading, part) ? part.size() : 0;
  return length;
}

// Returns the distinct sites in the `sections` of one test, which has several after soft
// assertions, subtests or a failed tear-down. An empty site stands for any other exception.
Lines assertion_sites(const ReportedTest& test, const std::vector<Lines>& sections,
                      const FileReader& read_file) {
  static const LogPattern pytest_subtest("^_+ [^ []+(\\[[^]]*])? ([[(].*[])]) _+$"),
      full_heading("^_|^ FAIL "), rule("^-----"),
      exception("^E  |^[A-Za-z_.]*(Error|Exception)(:|$)");
  Lines sites;
  for (const Lines& section : sections) {
    std::string site = with_row(assertion_site(section), section, read_file);
    const Lines parts = pytest_subtest.groups(section.front());
    const std::string subtest =
        !parts.empty() && !test.name.ends_with(parts[2]) ? parts[2] : test.subtest;
    if (!subtest.empty())
      site = with_subtest(site, subtest_pattern(subtest, source_of(section, read_file)));
    const bool is_error = (section.front().starts_with("ERROR: ") && has_match(section, rule)) ||
                          (full_heading.match(section.front()) && has_match(section, exception));
    if ((!site.empty() || is_error) && !std::ranges::contains(sites, site)) sites.push_back(site);
  }
  return sites.empty() ? Lines{subtest_pattern(test.subtest, "")} : sites;
}

// Returns the sites of the failed `test`, and then those of the failures of its hooks. An error
// other than an assertion has a site only if the test has one, because an outage may cause both. A
// clean-up may also miss what the test would have created.
Lines reported_sites(std::span<const RunnerEvent> events, const ReportedTest& test) {
  Lines sites, hooks;
  for (const RunnerEvent& event : events) {
    if (!event.concerns(test.name, test.suite)) continue;
    if (event.kind == RunnerEvent::Kind::hook_stack) {
      hooks.push_back(event.origin);
    } else if (test.site.empty() && !std::ranges::contains(sites, event.origin)) {
      sites.push_back(event.origin);
    }
  }
  if (sites.empty()) sites.push_back(test.site);
  for (const std::string& stack : hooks) {
    const Lines lines = split_at(stack, '\n');
    std::string site = assertion_site(lines);
    static const LogPattern unprepared("properties of (undefined|null)|ENOENT|is not iterable");
    if (site.empty() && !sites.front().empty() && !unprepared.match(lines.front())) {
      static const AssertionFormat any_error{LogPattern(""), LogPattern(kStackFrame), true};
      site = first_own_site(any_error, lines | std::views::drop(1));
      if (site.empty()) site = "hook";  // The stack of a promise or a callback may have no frame.
    }
    if (!site.empty() && !std::ranges::contains(sites, site)) sites.push_back(site);
  }
  return sites;
}

}  // namespace

std::string with_row(const std::string& site, const Lines& traceback, const FileReader& read_file) {
  static const LogPattern statement("^[ >]+assert .*, f[\"']\\{[A-Za-z_.]+(!r)?}: "),
      message("^(E +)?AssertionError: ([^:0-9]+): ");
  const auto last = std::ranges::find_last_if(
      traceback, [](const std::string& line) { return !!message.match(line); });
  constexpr std::ptrdiff_t kDistanceMax = 2;  // A line may underline the statement.
  const Lines before(last.begin() - std::min(last.begin() - traceback.begin(), kDistanceMax),
                     last.begin());
  if (site.empty() || last.empty() || !has_match(before, statement)) return site;
  const std::string row = message.groups(last.front())[2], source = source_of(traceback, read_file);
  const bool is_constant = source.contains('"' + row + '"') || source.contains('\'' + row + '\'');
  return is_constant ? with_subtest(site, '[' + row + ']') : site;
}

void locate_assertions(const Lines& lines, std::vector<ReportedTest>& failed,
                       const FileReader& read_file) {
  if (failed.empty()) return;
  static const LogPattern heading(
      "^_+ .*[a-z].* _+$|^(FAIL|ERROR): [^ ]+ \\(|^ *(not ok|✖|●|FAIL ) |^  [0-9]+\\) ");
  // These headings, and those of unittest after a rule, begin the section of a single failure.
  static const LogPattern separate_heading("^_|^  ● |^ FAIL |^ *(not ok|✖) "),
      todo(" # [Tt][Oo][Dd][Oo]|[0-9]ms\\) # "),
      pytest_part("^=+ .* =+$|^[0-9]+ (passed|failed|x[a-z]+).* in [0-9]");
  std::map<const ReportedTest*, std::vector<Lines>> sections;
  const ReportedTest* current = nullptr;
  bool follows_rule = false, is_about_others = false;
  for (const std::string& line : lines) {
    const bool is_separate =
        std::exchange(follows_rule, line.starts_with("=====") && !pytest_part.match(line)) ||
        separate_heading.match(line);
    if (pytest_part.match(line))
      is_about_others = line.contains("PASSES =") || line.contains("XFAILURES =");
    if (is_about_others) continue;
    // Mocha puts the name of a test below those of its suites.
    if (heading.match(line) ||
        (current == nullptr && line.starts_with("   ") && line.ends_with(':'))) {
      // Tests with the same name have their sections in the order of `failed`, in each list.
      current = &*std::ranges::max_element(failed, {}, [&](const ReportedTest& test) {
        const bool has_subtest = !test.subtest.empty() && line.ends_with(test.subtest);
        const auto count = sections.contains(&test) ? std::ssize(sections.at(&test)) : 0;
        return std::tuple(resemblance(line, test), has_subtest, -count);
      });
      if (resemblance(line, *current) == 0 || todo.match(line)) current = nullptr;
      if (current != nullptr && (is_separate || sections[current].empty()))
        sections[current].emplace_back();
    }
    if (current != nullptr) sections[current].back().push_back(line);
  }
  std::vector<ReportedTest> located;
  for (const ReportedTest& test : failed) {
    const Lines sites = !test.site.empty() ? Lines{test.site}
                        : test.details.empty()
                            ? assertion_sites(test, sections[&test], read_file)
                            : Lines{assertion_site(split_at(test.details, '\n'))};
    for (const std::string& site : sites) {
      const auto is_same = [&](const ReportedTest& each) {
        return has_test({each}, test) && each.site == site;
      };
      if (test.subtest.empty() || std::ranges::none_of(located, is_same))
        located.emplace_back(test).site = site;
    }
  }
  failed = std::move(located);
}

void add_reported_sites(std::span<const RunnerEvent> events, std::vector<ReportedTest>& failed) {
  std::vector<ReportedTest> located;
  for (const ReportedTest& test : failed) {
    for (const std::string& site : reported_sites(events, test)) {
      const auto is_same = [&](const ReportedTest& each) {
        return each.name == test.name && each.suite == test.suite && each.site == site;
      };
      if (site == test.site || std::ranges::none_of(located, is_same))
        located.emplace_back(test).site = site;
    }
  }
  failed = std::move(located);
}

}  // namespace ordeal::tools
