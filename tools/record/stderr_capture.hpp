#pragma once
// Captures the stderr of the user's programs. It is too verbose to show normally, but helps to
// diagnose a failed recording.

#include <sys/types.h>

#include <string>
#include <vector>

namespace ordeal::tools {

/// The last few distinct lines of an open file, from `offset` on. Control characters become '?'.
std::vector<std::string> last_lines(int file, off_t offset = 0);

/// The lines as the end of a message: "; its output: one | two". Empty if there are none.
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
