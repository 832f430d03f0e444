#pragma once
// Isolates untrusted submissions from the grading machine. prlimit(1) sets kernel limits on CPU
// time, memory, processes and file size. Around that, bubblewrap removes network access, hides
// other processes, allows writes only in the working directory, and hides home directories and any
// specified paths.

#include <filesystem>
#include <string>
#include <vector>

namespace ordeal::tools {

class Sandbox {
 public:
  /// Tests whether bubblewrap works on this machine. `hidden` lists files and directories that
  /// submissions must not read, such as solutions and salts.
  explicit Sandbox(const std::vector<std::filesystem::path>& hidden);

  /// Returns the reason why bubblewrap is unavailable, in which case only resource limits apply.
  /// Empty if the sandbox works.
  const std::string& warning() const { return warning_; }

  /// Returns `command` wrapped to run in the sandbox. The submission in `folder` is readable at
  /// mounted_folder(). The command runs in the directory that it is started from, which is mounted
  /// as its /tmp. With or without bubblewrap, it inherits no environment variable except PATH.
  std::vector<std::string> wrap_command(const std::vector<std::string>& command,
                                        const std::filesystem::path& folder) const;
  /// Returns the path at which the submission `folder` appears inside the sandbox.
  std::filesystem::path mounted_folder(const std::filesystem::path& folder) const;

 private:
  std::vector<std::string> bwrap_prefix_;  // bwrap command prefix; empty if unavailable
  std::string warning_;
};

}  // namespace ordeal::tools
