#pragma once
// Recognizes the languages of the project in the working folder by its files.

#include <string>
#include <vector>

namespace ordeal::tools {

/// Returns the command that runs the project's tests, or an empty vector if none is found.
std::vector<std::string> detect_test_command();

/// Returns the shell commands that install the project's dependencies on a fresh CI machine.
std::vector<std::string> detect_install_commands();

/// Returns the volumes through which `test_command` finds the user's downloaded packages and build
/// cache, if it needs any.
std::vector<std::string> cache_volumes(const std::vector<std::string>& test_command);

}  // namespace ordeal::tools
