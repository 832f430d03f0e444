#pragma once
// Counts the verdicts of several checked histories and derives the summary line and exit code.

#include <cstdint>
#include <string>

#include "tools/commands/check/check_files.hpp"
#include "tools/core/support/exit_code.hpp"

namespace ordeal::tools {

class CheckCounts {
 public:
  void add(const CheckedFile& file);
  /// Returns the last line of a report, e.g. "1 valid, 2 invalid, 0 unknown".
  std::string line() const;
  /// Returns the number of files added, including unreadable and missing files but not skipped
  /// files.
  std::uint64_t total_files() const;
  bool has_unread() const { return unreadable_ + absent_ > 0; }
  /// Returns the exit code for all files. A violation takes precedence over every other outcome,
  /// and an unreadable or missing file prevents success.
  ExitCode exit() const;

 private:
  std::uint64_t valid_ = 0;
  std::uint64_t known_ = 0;  // files that are valid apart from known failures
  std::uint64_t invalid_ = 0;
  std::uint64_t unknown_ = 0;
  std::uint64_t rejected_ = 0;  // files with a rejected certificate; the verdict may be wrong
  std::uint64_t unreadable_ = 0;
  std::uint64_t absent_ = 0;
  std::uint64_t skipped_ = 0;
};

}  // namespace ordeal::tools
