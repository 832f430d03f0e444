#pragma once
// Runs the grader itself in a sandbox. The tracer gives each node its own namespaces, but it shows
// the host's files and acts on behalf of the programs, so it is no security boundary. Confining the
// tracer as well means that no trick of a program reaches a file outside, and costs nothing per
// run.
//
// The confined process has its own user, mount, PID and IPC namespaces, and does not run as root.
// It can write only to /tmp and to kSandboxedSubmission, which are in memory. When it ends, the
// kernel kills all processes that it has started.

#include <filesystem>
#include <functional>
#include <map>
#include <stdexcept>
#include <string>
#include <vector>

#include "tools/core/support/exit_code.hpp"
#include "tools/course/learn/sandbox.hpp"

namespace ordeal::tools {

/// The contents of files, by path.
using FileContents = std::map<std::filesystem::path, std::string>;

/// Writes `files` below `folder`, readable by all users. Throws `std::system_error` on failure.
void write_public_files(const std::filesystem::path& folder, const FileContents& files);

/// The standard output and exit code of a piece of work.
struct CommandOutput {
  ExitCode exit = ExitCode::ok;
  std::string text;
};

/// Explains why this machine cannot trace programs in a confined process.
struct ConfinementError : std::runtime_error {
  using runtime_error::runtime_error;
};

/// Calls `work` in a confined child process and returns its result. The child's file system holds
/// `mounts` and `files`, whose paths are absolute. Traced programs do not see the files below /run.
/// Returns ExitCode::bug if the child dies or `work` throws, and the exit code of an interrupt if
/// the Watchdog reports one. Throws ConfinementError, without calling `work`, if the child cannot
/// be confined or cannot trace programs. REQUIRES: this process has one thread.
CommandOutput run_confined(const std::vector<SandboxMount>& mounts, const FileContents& files,
                           const std::function<CommandOutput()>& work);

}  // namespace ordeal::tools
