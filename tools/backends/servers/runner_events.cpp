#include "tools/backends/servers/runner_events.hpp"

#include <algorithm>
#include <iterator>

#include "tools/backends/servers/test_scope.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

// The TAP of Node.js escapes `#` and the backslash.
bool is_spelled_as(const std::string& title, const std::string& printed) {
  std::string escaped;
  for (const char each : title)
    escaped += each == '#' || each == '\\' ? std::string{'\\', each} : std::string{each};
  return printed == title || printed == escaped;
}

}  // namespace

std::optional<RunnerEvent> RunnerEvent::parse(std::string_view bytes) {
  using Result = ReportedTest::Result;
  constexpr std::string_view kKinds[] = {
      "begin",          "dry",         "buffer", "imported",    "preparing", "prepared",
      "disabled",       "independent", "abort",  "done",        "end",       "crash",
      "mask",           "keep_going",  "known",  "known_error", "site",      "hook_stack",
      "lost_assertion", "passed",      "failed", "skipped",     "unrun",     "error"};
  std::vector<std::string> fields = split_at(bytes, '\0');
  constexpr std::size_t kFixedFields = 5;
  fields.resize(std::max(fields.size(), kFixedFields));
  const auto name = std::ranges::find(kKinds, fields[0]);
  if (name == std::end(kKinds)) return std::nullopt;
  const auto kind = static_cast<Kind>(name - kKinds);
  const Result result = kind == Kind::passed                          ? Result::passed
                        : kind == Kind::failed || kind == Kind::error ? Result::failed
                                                                      : Result::skipped;
  return RunnerEvent{kind,
                     {fields[1], fields[2], result},
                     fields[3],
                     fields[4],
                     {fields.begin() + kFixedFields, fields.end()}};
}

bool RunnerEvent::concerns(const std::string& name, const std::string& suite) const {
  const bool is_outermost = test.suite.empty() && !outer_suites.empty();
  return (suite.empty() || !is_outermost) && is_printed_as(test, {name, suite});
}

void RunnerState::add(const RunnerEvent& event) {
  using enum RunnerEvent::Kind;
  if (event.kind == begin) {
    has_begun = is_running = true;
    is_dry = is_buffering = is_aborted = is_done = false;
  }
  is_running &= event.kind != end;
  is_dry |= event.kind == dry;
  is_buffering |= event.kind == buffer;
  is_aborted |= event.kind == abort;
  has_crashed |= event.kind == crash;
  is_done |= event.kind == done;
  has_failed_fast |= event.kind == unrun || (event.kind == abort && has_failed());
  is_masked |= event.kind == mask;
  keeps_going |= event.kind == keep_going;
  epilogue.clear();
  if (event.test.result != ReportedTest::Result::failed) return;
  is_masked &= event.test.name.empty();
  has_unnamed_error |= event.test.name.empty();
  if (!event.test.name.empty() && !has_test(this->failed, event.test))
    this->failed.push_back(event.test);
}

bool is_printed_as(const ReportedTest& test, const ReportedTest& printed) {
  static const LogPattern separator(" › "), pytest_id("^[^ ]+\\.[A-Za-z]+::[^ ]+$");
  const std::string name = without_spec_ordinal(printed.name);
  const bool may_differ_in_suite = printed.suite.empty() || test.suite.empty();
  if (is_spelled_as(without_spec_ordinal(test.name), name))
    return may_differ_in_suite || is_spelled_as(test.suite, printed.suite);
  if (!may_differ_in_suite) return false;
  // The reports of Vitest have the file as the suite, and omit the project.
  if (name.contains(" > ") || !printed.suite.empty()) {
    const std::string path = printed.suite.empty() ? name : printed.suite + " > " + name;
    if (test.name == path || test.name.ends_with("| " + path)) return true;
  }
  if (name.starts_with(
          "Minitest::Result#"))  // Old versions of minitest-reporters print this class.
    return without_spec_ordinal(test.name).ends_with(name.substr(name.find('#')));
  const std::string suite = test.suite.empty() || test.suite == kRootSuite ? "" : test.suite + ' ';
  return test.name.ends_with(".py::" + name) ||
         (test.name.starts_with(name + ' ') &&
          pytest_id.match(name)) ||  // See leading_pytest_id().
         (test.name.contains(" › ") ? name == separator.replace_all(test.name, " ")
                                    : name == suite + test.name);
}

}  // namespace ordeal::tools
