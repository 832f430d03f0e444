#pragma once
// Captures the stderr of the user's programs. It is too verbose to show normally, but helps to
// diagnose a failed recording.

#include <sys/types.h>

#include <string>
#include <vector>

namespace ordeal::tools {

/// Returns the last few distinct lines that follow `offset` in the open file `file`. Control
/// characters are replaced by '?'.
std::vector<std::string> last_lines(int file, off_t offset = 0);

/// Formats `lines` as a suffix for an error message, e.g. "; its output: one | two". Returns an
/// empty string if there are no lines.
std::string quoted_output(const std::vector<std::string>& lines);

/// An unlinked temporary file, which disappears when it is closed.
class StderrCapture {
 public:
  StderrCapture();
  StderrCapture(const StderrCapture&) = delete;
  StderrCapture& operator=(const StderrCapture&) = delete;
  ~StderrCapture();

  int file() const { return file_; }
  /// Returns up to five distinct lines from the end of the file.
  std::vector<std::string> latest() const { return last_lines(file_); }

 private:
  int file_;
};

}  // namespace ordeal::tools
