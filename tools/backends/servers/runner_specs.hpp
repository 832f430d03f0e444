#pragma once
// Describes the test runners whose progress RunnerProgress follows.

#include <span>
#include <string_view>

#include "sim/process/command.hpp"
#include "tools/backends/supervisor/log_pattern.hpp"

namespace ordeal::tools {

/// A runner is identified by its files, because a script may call it as a library.
struct RunnerSpec {
  std::string_view library;  ///< A part of the path of a file that it loads.
  /// Matches a write that marks a failure. Runners flush each mark, so it ends a write even amid
  /// the output of tests.
  LogPattern mark;
  LogPattern summary;                   ///< Matches a line.
  bool begins_with_empty_line = false;  ///< Its other formats show no progress.
  bool writes_tap = false;              ///< It is prove, or a test file of Perl.
};

/// Returns the runners that are identified by their files.
std::span<const RunnerSpec> runner_specs();

/// Returns the runner that is built into `program`, or null.
const RunnerSpec* builtin_runner(const sim::process::ExecutedProgram& program);

}  // namespace ordeal::tools
