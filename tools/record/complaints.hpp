#pragma once
// What the user's programs write to stderr: too much to be shown, and of use when nothing works.

#include <sys/types.h>

#include <string>
#include <vector>

namespace ordeal::tools {

/// The last few distinct lines of an open file, from `offset` on. Control characters become '?'.
std::vector<std::string> last_lines(int file, off_t offset = 0);

/// The lines as the end of a message: "; its output: one | two". Empty if there are none.
std::string quoted_output(const std::vector<std::string>& lines);

/// A file without a name, which is gone with us.
class Complaints {
 public:
  Complaints();
  Complaints(const Complaints&) = delete;
  Complaints& operator=(const Complaints&) = delete;
  ~Complaints();

  int file() const { return file_; }
  /// The last few lines, each once.
  std::vector<std::string> latest() const { return last_lines(file_); }

 private:
  int file_;
};

}  // namespace ordeal::tools
