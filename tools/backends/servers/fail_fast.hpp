#pragma once
// A known test would hide the tests after it if its runner stopped at the first failure. Plugins
// turn that off; see RunnerEvent::Kind::keep_going. This file does so for compiled runners, and
// recognizes the setting in the others, few of which report that they have stopped.

#include <set>
#include <string>
#include <vector>

#include "sim/process/host.hpp"
#include "tools/backends/servers/test_output.hpp"

namespace ordeal::tools {

/// Returns the script of Python that an interpreter runs, or an empty string. The `main` block of a
/// module that a runner imports has no effect.
std::string main_script(const std::vector<std::string>& arguments);

/// Returns the edits that turn off the fail-fast setting of Go, GoogleTest or CTest in `program`.
sim::process::ProgramEdits turn_off_fail_fast(const sim::process::ExecutedProgram& program);

/// Returns true if fail-fast is set in the arguments or the environment of `runner`, in the script
/// that it runs, or in a configuration file among `paths_read`.
bool is_fail_fast(const sim::process::ExecutedProgram& runner,
                  const std::set<std::string>& paths_read, const FileReader& read);

}  // namespace ordeal::tools
