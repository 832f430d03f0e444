#pragma once
// Describes the events that the plugins of runner_plugins.hpp write to sim::process::kChannelFile.
// Unlike the text of a runner, they do not depend on its format or on the output of its tests.
//
// Each write is one event. Zero bytes separate its fields: the kind, and then the name, the suite,
// the file, the origin and the outer suites of a test. Missing fields are empty. The write fails if
// Ordeal ignores or refuses the event.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/backends/servers/test_reports.hpp"

namespace ordeal::tools {

struct RunnerEvent {
  enum class Kind : std::uint8_t {
    begin,      ///< A run begins. Jest and Vitest report only their tests.
    dry,        ///< The run only pretends to run its tests.
    buffer,     ///< The run reports the tests of a file at its end.
    imported,   ///< The tests have been imported. Only Python sends this and the next three.
    preparing,  ///< An `autouse` fixture begins, and no test asks for its value.
    prepared,   ///< That fixture has ended.
    disabled,   ///< A decorator or a mark skips the next test, which thus does not run at all.
    /// The source of the next test skips it for a reason that no request can have given.
    independent,
    abort,  ///< The run will end before its last test.
    done,   ///< No further test will run. A hook may now end the process before `end`.
    end,
    crash,  ///< An uncaught error has followed a failed run, whose exit code hides it.
    /// Asks whether all failures are known. If so, the runner ends as if their tests had passed, so
    /// that its hooks and its caller decide the exit code. Its output still lists them.
    mask,
    /// Asks whether the command has known failures. If so, the runner turns fail-fast off.
    keep_going,
    /// Asks whether an entry names this failed test. If so, the hooks and the later tests see it
    /// pass, so that they run as they will after the fix.
    known,
    known_error,  ///< Likewise, for a failure that has no site, because it is not an assertion.
    /// A failure of this test is at the site in `origin`, which is empty for an exception other
    /// than an assertion. Only the runners of Ruby send it; the others print their sites.
    site,
    /// A hook of this failed test has failed too, with the stack in `origin`. Only node:test sends
    /// it, because it prints only the first error of a test.
    hook_stack,
    /// An assertion has failed in a future of Python, and nothing has read that future. It needs no
    /// run.
    lost_assertion,
    passed,
    failed,
    skipped,  ///< Also a test that is marked as an expected failure, whatever its outcome.
    unrun,    ///< A failure has stopped the run before this test.
    error,    ///< A failure in a hook, or a further one of a test. Its name may be empty.
  };

  /// Returns nullopt if `bytes` is not an event.
  static std::optional<RunnerEvent> parse(std::string_view bytes);

  /// Returns true for a question that changes only how the runner goes on.
  bool is_query() const { return kind >= Kind::keep_going && kind <= Kind::known_error; }
  bool is_about_test() const { return kind >= Kind::passed; }
  /// Returns true if a runner may print its test with this name and suite; see is_printed_as().
  bool concerns(const std::string& name, const std::string& suite) const;

  Kind kind;
  /// Named as in the runner's usual list of failures. A test that has not run counts as skipped.
  ReportedTest test = {};
  std::string file = {};  ///< Absolute, or relative to the runner's folder. May be empty.
  /// Equal for the tests that one definition generates, such as the rows of a table. May be empty.
  /// In a query, "worker" stands for a process that runs the tests of its parent.
  std::string origin = {};
  /// The suites around that of `test`, unless its name shows them. Mocha joins titles with spaces.
  /// node:test lists only kRootSuite, to show that an empty suite of `test` is not an unknown one.
  std::vector<std::string> outer_suites = {};
};

/// The state of the runs of one process.
struct RunnerState {
  void add(const RunnerEvent& event);
  bool has_failed() const { return !failed.empty() || has_unnamed_error; }

  bool has_begun = false;
  bool is_running = false;
  bool is_dry = false;  ///< This and the next three describe the latest run.
  bool is_buffering = false;
  bool is_aborted = false;
  bool is_done = false;
  bool has_unnamed_error = false;
  bool has_crashed = false;
  bool has_failed_fast = false;  ///< A failure has kept tests from running.
  bool keeps_going = false;      ///< It has turned fail-fast off.
  bool is_masked = false;        ///< No test has failed since the event `mask`.
  std::string epilogue = {};     ///< If `is_masked`, the output since the last event.
  std::vector<ReportedTest> failed = {};
};

/// Returns true if a runner may print `printed` for the `test` of an event. Some formats join the
/// suite and the name, and pytest may omit the file or the end. An empty suite in `printed` stands
/// for any.
bool is_printed_as(const ReportedTest& test, const ReportedTest& printed);

}  // namespace ordeal::tools
