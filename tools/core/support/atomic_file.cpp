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
using Write = std::function<Status(std::ostream&)>;

Error write_error(const fs::path& path, const std::string& reason) {
  return {ExitCode::output_lost, "cannot write " + path.string() + ": " + reason};
}

// Writes `path` directly. An error refers to the file as `name`.
Status write_contents(const fs::path& path, const fs::path& name, const Write& write) {
  errno = 0;
  std::ofstream out(path, std::ios::binary | std::ios::trunc);
  if (out) ORDEAL_TRY(write(out));
  out.close();
  if (out) return {};
  return write_error(name, errno == 0 ? "it cannot be written" : std::strerror(errno));
}

}  // namespace

Status write_file_atomically(const fs::path& path, const std::string& contents) {
  return write_file_atomically(path, [&](std::ostream& out) {
    out << contents;
    return Status();
  });
}

Status write_file_atomically(const fs::path& path, const Write& write) {
  log_info("writing ", path.string());
  std::error_code error;
  fs::path target = fs::canonical(path, error);
  if (error) target = path;
  const fs::file_status status = fs::status(target, error);
  if (fs::is_directory(status)) return write_error(path, "it is a folder");
  if (fs::exists(status) && !fs::is_regular_file(status))
    return write_contents(target, path, write);
  const fs::path draft = target.parent_path() / ("." + target.filename().string() + ".draft-" +
                                                 std::to_string(::getpid()));
  Status written = write_contents(draft, path, write);
  if (written.ok()) fs::rename(draft, target, error);
  if (written.ok() && error) written = write_error(path, error.message());
  if (!written.ok()) fs::remove(draft, error);
  return written;
}

std::string read_file_or_empty(const std::filesystem::path& path) {
  std::ostringstream text;
  text << std::ifstream(path, std::ios::binary).rdbuf();
  return text.str();
}

}  // namespace ordeal::tools
