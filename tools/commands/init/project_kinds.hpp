#pragma once
// Recognizes the languages of the project in the working folder by its files.

#include <string>
#include <vector>

namespace ordeal::tools {

/// Returns the command that runs the project's tests, or an empty vector if none is found.
std::vector<std::string> detect_test_command();

/// Returns the shell commands that install the project's dependencies on a fresh CI machine.
std::vector<std::string> detect_install_commands();

}  // namespace ordeal::tools
