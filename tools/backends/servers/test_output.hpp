#pragma once
// Finds the results of a test command in its reports (see test_reports.hpp), and in the text of
// pytest, unittest, Jest, Vitest, Mocha, RSpec, Minitest and `cargo test`. The exit status decides
// whether the command has failed; the results name the tests, and show whether any ran.

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/api/property.hpp"
#include "tools/backends/servers/go_parents.hpp"
#include "tools/backends/servers/prove_output.hpp"
#include "tools/backends/servers/runner_events.hpp"
#include "tools/backends/servers/test_endings.hpp"
#include "tools/backends/servers/test_reports.hpp"
#include "tools/backends/servers/test_scope.hpp"
#include "tools/backends/supervisor/exit_cause.hpp"

namespace ordeal::tools {

/// Returns the number of tests of a scope that the sources declare; see TestSources.
using TestCounter = std::function<std::size_t(const TestScope&)>;

struct TestOutput {
  /// Returns at most about 60 lines: those from the failure of `test` on, or from the first failure
  /// if that is null, and the last ones. Each omission is stated.
  std::vector<std::string> excerpt(const ReportedTest* test = nullptr) const;

  /// Returns true if the failed tests account for the exit code and the end of the output.
  /// Otherwise, the runner has died or a later step of a script has failed.
  bool explains_exit(int code) const;
  /// Returns true if the test with the key `wanted` (see key_of_test()) has passed, or a test that
  /// depends on the fixture with that key. The runner must have listed it.
  bool has_passed(
      const protocols::ViolationKey& wanted,
      const TestCounter& declared = [](const TestScope&) { return 0; }) const;
  /// Returns true if unittest warns that the test `name` has returned a value. It passes a
  /// coroutine or a generator without running its body.
  bool has_ignored_body(const std::string& name) const;
  /// Returns the number of tests with the key `wanted` that have passed or failed, or that a
  /// failure has kept from running. The numbers in a name that is not declared are ignored. Returns
  /// 0 for the key of a fixture or a file.
  std::size_t count_namesakes(const protocols::ViolationKey& wanted,
                              const TestCounter& declared) const;
  /// Returns true if a test of `failed` has the key `wanted`, at any site.
  bool has_failed(const protocols::ViolationKey& wanted) const;
  /// Returns the tests of `failed` whose failure is evident from `prefix`, a beginning of this
  /// output.
  std::vector<ReportedTest> failures_within(const TestOutput& prefix) const;
  /// Adds the failures of a runner that has not printed its summary.
  void add(const UnsummarizedFailures& unsummarized);
  /// Adds the failed tests of `run` that are not in `failed`, if that is shorter. Otherwise, it may
  /// have them under other names.
  void add_omitted(const RunnerState& run);

  std::vector<ReportedTest> cases;    ///< All results that are listed.
  std::vector<ReportedTest> failed;   ///< Without repetitions.
  bool has_run_nothing = false;       ///< The runner found no test, or skipped or cached all.
  bool is_incomplete = false;         ///< See TestReport.
  bool has_failed_fast = false;       ///< The runner has stopped at a failure, as with `pytest -x`.
  bool has_unnamed_failure = false;   ///< See UnsummarizedFailures.
  bool may_withhold_failure = false;  ///< See UnsummarizedFailures.
  /// The command has exited with 0, so it tolerates any error that is printed beside `failed`.
  bool has_succeeded = false;
  /// A step has failed with the known tests in `failed` and with others, which a retry has passed.
  bool has_retried_step = false;
  std::size_t report_files = 0;
  std::vector<RunnerEvent> site_events;  ///< See RunnerEvent::Kind::site and `hook_stack`.
  std::vector<ExitCause> script_causes;  ///< The failures of the command, apart from its tests.
  std::vector<ExitCause> masked_causes;  ///< See TestSteps::masked_causes().
  std::string text;
  std::vector<std::string> lines;  ///< Without colors and empty lines.
};

/// The files of the node on which a command has run.
struct TestFiles {
  std::set<std::string> reports =
      {};  ///< The files that it wrote and that satisfy is_report_name().
  FileReader read = {};
  TestPredicate has_run = {};      ///< True if an event of a runner names the test.
  SourceReader read_sources = {};  ///< See TestSources::read_all().
  bool has_only_skips = false;     ///< There are events about tests, and each is a skip.
  std::span<const ProveResult> prove_results = {};
  std::span<const RunnerEvent> site_events = {};
};

/// Returns the key of a failure of `test`. Its cause names the suite, if there is one.
protocols::ViolationKey key_of_test(const ReportedTest& test);
/// Returns the suite in such a key, or an empty string.
std::string suite_of(const protocols::ViolationKey& key);
/// Removes kTeardownSuffix from `name`.
std::string without_teardown(const std::string& name);
/// A fixture, a hook or a file is listed only if it fails. Returns the tests that depend on the one
/// that `failure` names, or nullopt if it names a test.
std::optional<TestScope> dependent_tests(const TestScope& failure);
/// Returns true if `scope` selects `test`.
bool is_in_scope(const ReportedTest& test, const TestScope& scope, const TestCounter& declared);

/// REQUIRES: not called from a fiber, whose stack is too small for the XML parser.
TestOutput read_test_output(std::string_view text, const TestFiles& files = {});

}  // namespace ordeal::tools
