#pragma once
// Describes the test runners whose progress RunnerProgress follows.

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/process/command.hpp"
#include "tools/backends/servers/test_reports.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"

namespace ordeal::tools {

/// The observations of a runner.
struct RunnerFacts {
  const sim::process::ExecutedProgram& program;
  std::string output = {};       ///< Of all of its streams, since its last summary.
  bool has_written_dot = false;  ///< One write was the mark of a passed or skipped test.
  bool has_written_empty_line = false;
  bool has_created_file = false;
  bool has_children = false;
  bool has_concurrent_children = false;
  bool is_nested = false;  ///< Its parent is the same runner.
  /// No program can have sent its output to a file without a name, which `output` would lack.
  bool is_observed = false;
  /// The elements of runner_libraries() that its process has loaded, and those of any process of
  /// the command.
  const std::set<std::string_view>& libraries;
  const std::set<std::string_view>& command_libraries;
  FileReader read_file;  ///< Relative paths begin at its current folder.
};

/// Returns the options in the `variable` of `program` and then its arguments, each between spaces.
std::string options_of(const sim::process::ExecutedProgram& program, const std::string& variable);

/// Returns the contents of those `paths` that can be read, each followed by a line break.
std::string contents_of(const RunnerFacts& facts, const std::vector<std::string>& paths);

/// A runner is identified by its files, because a script may call it as a library. Once its plugin
/// has reported the beginning of a run, the events take the place of the functions below.
struct RunnerSpec {
  std::string_view command = {};                 ///< The name of its script or module, if any.
  std::vector<std::string_view> libraries = {};  ///< Parts of paths. It loads one of these files.
  std::vector<std::string_view> mode_libraries = {};  ///< Those that its functions ask for.
  /// Matches a write that marks a failure. Runners flush each mark, so it ends a write even amid
  /// the output of tests. Writes and lines are not empty, so the default matches none.
  LogPattern mark{"^$"};
  LogPattern summary{"^$"};  ///< Matches a line.
  /// Returns true if it has begun to run tests, in a format that ends with a summary. May be null.
  bool (*has_begun_run)(const RunnerFacts&) = nullptr;
  /// Returns true if it only pretends to run its tests. May be null.
  bool (*is_dry_run)(const RunnerFacts&) = nullptr;
  /// Returns true if a test may have failed without any mark so far. Null if that cannot happen.
  bool (*withholds_results)(const RunnerFacts&) = nullptr;
  /// Reads the visible lines of one of its streams, if their format names each test as it ends.
  void (*read)(const std::vector<std::string>& lines, TestReport& report) = nullptr;
  bool begins_with_empty_line = false;  ///< Its other formats have no marks.
  bool writes_tap = false;              ///< It is prove, or a test file of Perl.
  /// The program that may start it and print its output later, in the order of its children.
  std::string_view buffering_parent = {};
  /// "NAME=value". With this variable, its parent prints its TAP, but holds back the last line.
  std::string_view verbose_variable = {};
  /// The line with which it ends a failed run. It fails for good even if a later run passes.
  std::string_view final_failure = {};
};

/// Each is defined in the file of its language, such as python_specs.cpp.
const RunnerSpec& pytest_spec();
const RunnerSpec& unittest_spec();
const RunnerSpec& rspec_spec();
const RunnerSpec& minitest_spec();
const RunnerSpec& mocha_spec();
const RunnerSpec& mocha_worker_spec();
const RunnerSpec& jest_spec();
const RunnerSpec& vitest_spec();
const RunnerSpec& node_spec();

/// Returns the runners that are identified by their files.
const std::vector<const RunnerSpec*>& runner_specs();

/// Returns the parts of paths that identify a runner or show its mode.
const std::vector<std::string_view>& runner_libraries();

/// Returns the runner that is built into `program`, or null.
const RunnerSpec* builtin_runner(const sim::process::ExecutedProgram& program);

/// Returns the runner whose own command `program` is, or null, as for a script that calls one.
const RunnerSpec* runner_of_command(const sim::process::ExecutedProgram& program);

/// Returns true if the last summary of `runner` in `output` reports passed tests and no failure.
bool ends_with_passing_summary(const RunnerSpec& runner, std::string_view output);

}  // namespace ordeal::tools
