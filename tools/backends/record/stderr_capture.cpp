#include "tools/backends/record/stderr_capture.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <sstream>

#include "tools/backends/record/passwords.hpp"

namespace ordeal::tools {

Descriptor open_capture_file() {
  std::string name = "/tmp/sim-record-XXXXXX";
  Descriptor file(::mkostemp(name.data(), O_APPEND | O_CLOEXEC));
  if (file) ::unlink(name.c_str());
  return file;
}

std::string quoted_output(const std::vector<std::string>& lines) {
  std::string text;
  for (const std::string& line : lines) text += (text.empty() ? "; its output: " : " | ") + line;
  return text;
}

std::vector<std::string> last_lines(int file, off_t offset) {
  constexpr off_t kBytesMax = 4096;
  constexpr std::size_t kLinesMax = 5;
  std::string text(kBytesMax, '\0');
  const off_t from = std::max<off_t>(offset, ::lseek(file, 0, SEEK_END) - kBytesMax);
  const ssize_t size = ::pread(file, text.data(), text.size(), from);
  text.resize(static_cast<std::size_t>(std::max<ssize_t>(0, size)));
  std::vector<std::string> lines;
  if (from > offset) text.erase(0, text.find('\n') + 1);  // drop the partial first line
  std::istringstream stream(without_passwords(text));
  for (std::string line; std::getline(stream, line);) {
    std::ranges::replace_if(
        line, [](unsigned char c) { return c < ' ' && c != '\t'; }, '?');
    if (line.empty() || std::ranges::find(lines, line) != lines.end()) continue;
    lines.push_back(line);
    if (lines.size() > kLinesMax) lines.erase(lines.begin());
  }
  return lines;
}

}  // namespace ordeal::tools
