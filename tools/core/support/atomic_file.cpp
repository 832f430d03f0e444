#include "tools/core/support/atomic_file.hpp"

#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <fstream>
#include <sstream>
#include <system_error>

#include "tools/core/support/log.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;
using Write = std::function<std::string(std::ostream&)>;

// Writes `path` directly. Returns an error message, or an empty string on success.
std::string write_contents(const fs::path& path, const std::string& lead, const Write& write) {
  errno = 0;
  std::ofstream out(path, std::ios::binary | std::ios::trunc);
  if (std::string problem = out ? write(out) : ""; !problem.empty()) return problem;
  out.close();
  if (out) return {};
  return lead + (errno == 0 ? "it cannot be written" : std::strerror(errno));
}

}  // namespace

std::string write_file_atomically(const fs::path& path, const std::string& contents) {
  return write_file_atomically(path, [&](std::ostream& out) {
    out << contents;
    return std::string();
  });
}

std::string write_file_atomically(const fs::path& path, const Write& write) {
  const std::string lead = "cannot write " + path.string() + ": ";
  log_info("writing ", path.string());
  std::error_code error;
  fs::path target = fs::canonical(path, error);
  if (error) target = path;
  const fs::file_status status = fs::status(target, error);
  if (fs::is_directory(status)) return lead + "it is a folder";
  if (fs::exists(status) && !fs::is_regular_file(status)) {
    return write_contents(target, lead, write);
  }
  const fs::path draft = target.parent_path() / ("." + target.filename().string() + ".draft-" +
                                                 std::to_string(::getpid()));
  std::string failure = write_contents(draft, lead, write);
  if (failure.empty()) {
    fs::rename(draft, target, error);
    if (error) failure = lead + error.message();
  }
  if (!failure.empty()) fs::remove(draft, error);
  return failure;
}

std::string read_file_or_empty(const std::filesystem::path& path) {
  std::ostringstream text;
  text << std::ifstream(path, std::ios::binary).rdbuf();
  return text.str();
}

}  // namespace ordeal::tools
