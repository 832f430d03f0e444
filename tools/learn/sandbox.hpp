#pragma once
// What keeps a program that somebody handed in from the machine that grades it. Limits of processor
// time, memory, processes and file sizes are the kernel's, set by prlimit(1). Around them stands
// bubblewrap: no network, no other process to be seen, nothing to be written but the folder that
// the program runs in, and nothing to be read of the home folder and of what is hidden here.

#include <filesystem>
#include <string>
#include <vector>

namespace ordeal::tools {

class Sandbox {
 public:
  /// Looks whether bubblewrap may do its work here. `hidden`: files and folders that no submission
  /// may read, such as solutions and salts.
  explicit Sandbox(const std::vector<std::filesystem::path>& hidden);

  /// Why there are limits only; empty where there is a sandbox.
  const std::string& warning() const { return warning_; }

  /// The command, as it is run in the sandbox. `folder` is what was handed in: it can be read, as
  /// the folder seen_folder(). The command begins in the folder that it is started in, which is
  /// its /tmp. With or without bubblewrap, it inherits no environment variable except PATH.
  std::vector<std::string> around(const std::vector<std::string>& command,
                                  const std::filesystem::path& folder) const;
  std::filesystem::path seen_folder(const std::filesystem::path& folder) const;

 private:
  std::vector<std::string> walls_;  // the command's beginning; empty: there are none
  std::string warning_;
};

}  // namespace ordeal::tools
