#pragma once
// Isolates an untrusted submission from the grading machine. There are two mechanisms, which show
// the same files of the host and apply the same limits:
// - Traced programs run in a confined copy of the grading process; see confinement.hpp.
// - Where that is impossible, each program runs untraced, wrapped in bubblewrap and prlimit(1).

#include <filesystem>
#include <string>
#include <vector>

#include "tools/core/support/result.hpp"

namespace ordeal::tools {

/// The path of the submission inside either sandbox.
inline constexpr const char* kSandboxedSubmission = "/srv";

/// One step in building a sandbox's file system, which is empty at first.
struct SandboxMount {
  std::filesystem::path path;  ///< absolute, and the same inside and outside
  bool is_visible = true;      ///< true: show the host's path, read-only; false: cover it again
};

/// Applies the limits of submissions to all programs that this process traces from now on, so that
/// students meet the same limits as the grader.
void limit_traced_programs();

class Sandbox {
 public:
  /// Plans a sandbox that shows only the system's folders and the installation of `tool`, the
  /// absolute path of a compiler or interpreter. Home directories and the `hidden` paths, such as
  /// solutions and salts, are covered even within the system's folders.
  Sandbox(const std::filesystem::path& tool, std::vector<std::filesystem::path> hidden);

  const std::filesystem::path& tool() const { return tool_; }
  const std::vector<SandboxMount>& mounts() const { return mounts_; }

  /// Makes wrap_command() use bubblewrap if it works on this machine, and fails otherwise.
  Status use_bubblewrap();

  /// Returns `command` wrapped so that it has limited resources and inherits no environment
  /// variable except PATH. The submission in `folder` is readable at mounted_folder(). Bubblewrap
  /// mounts the directory that the command is started from as its /tmp.
  std::vector<std::string> wrap_command(const std::vector<std::string>& command,
                                        const std::filesystem::path& folder) const;
  /// Returns the path at which a wrapped command sees the submission `folder`.
  std::filesystem::path mounted_folder(const std::filesystem::path& folder) const;

 private:
  std::filesystem::path tool_;
  std::vector<SandboxMount> mounts_;
  bool has_bubblewrap_ = false;
};

}  // namespace ordeal::tools
