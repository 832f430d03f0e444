#include "tools/backends/maelstrom/program_log.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>

namespace ordeal::tools {

ProgramLog::ProgramLog() : file_(::memfd_create("log", MFD_CLOEXEC)) {
  ::fcntl(file_.number(), F_SETFL, O_APPEND);
}

void ProgramLog::append(std::string_view bytes) const {
  [[maybe_unused]] const auto written = ::write(file_.number(), bytes.data(), bytes.size());
}

std::string ProgramLog::text() const {
  constexpr off_t kLogBytesMax = off_t{1} << 20;
  struct stat status {};
  ::fstat(file_.number(), &status);
  const off_t begin = std::max<off_t>(status.st_size - kLogBytesMax, 0);
  std::string text(static_cast<std::size_t>(status.st_size - begin), '\0');
  const ssize_t size = ::pread(file_.number(), text.data(), text.size(), begin);
  text.resize(static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
  return text;
}

}  // namespace ordeal::tools
