#pragma once
// Loads a plugin into each Python, Ruby and Node.js process of a test command. The plugin waits for
// a test runner to be loaded, and then reports its tests; see runner_events.hpp. It removes itself
// from the environment, so the tests and their children see their own variables.

#include <string>
#include <vector>

#include "sim/process/host.hpp"
#include "tools/backends/servers/test_reports.hpp"

namespace ordeal::tools {

/// Returns a reader whose relative paths begin at the current folder of `process`.
FileReader file_reader_of(sim::process::Host& host, int process);

/// If `program` is such an interpreter, writes its plugin to
/// `host` and returns the variable that loads it. Python ignores that with -E, -I or -S.
std::vector<std::string> load_runner_plugin(sim::process::Host& host,
                                            const sim::process::ExecutedProgram& program,
                                            int process);

}  // namespace ordeal::tools
