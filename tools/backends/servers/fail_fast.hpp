#pragma once
// Recognizes a test runner that stops at its first failure. Few runners report that they have done
// so, and a known test would then hide the tests after it.

#include <set>
#include <string>
#include <vector>

#include "sim/process/host.hpp"
#include "tools/backends/servers/test_output.hpp"

namespace ordeal::tools {

/// Returns the script of Python that an interpreter runs, or an empty string. The `main` block of a
/// module that a runner imports has no effect.
std::string main_script(const std::vector<std::string>& arguments);

/// Returns true if fail-fast is set in the arguments or the environment of `runner`, in the script
/// that it runs, or in a configuration file among `paths_read`.
bool is_fail_fast(const sim::process::ExecutedProgram& runner,
                  const std::set<std::string>& paths_read, const FileReader& read);

}  // namespace ordeal::tools
