#pragma once
// Builds the file system of a sandbox. See sandbox.hpp for the layout.

#include "sim/process/sandbox.hpp"

namespace ordeal::sim::process {

/// Builds the sandbox's root and makes it the root of the calling process. Throws on failure.
/// REQUIRES: the caller is the first process of new user, mount and PID namespaces.
void enter_sandbox_root(const SandboxOptions& options);

/// Creates or replaces a file, creating its folder first. Throws std::system_error on failure.
void write_host_file(const std::string& path, const std::string& contents);

}  // namespace ordeal::sim::process
