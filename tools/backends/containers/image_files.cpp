#include "tools/backends/containers/image_files.hpp"

#include <fcntl.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <deque>

#include "tools/core/support/atomic_file.hpp"
#include "tools/core/support/subprocess.hpp"
#include "tools/core/support/text.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;

// Returns the last line of `log`. Of a line such as `time="..." level=fatal msg="TEXT"`, which
// skopeo writes, returns only the text.
std::string last_logged_message(std::string log) {
  log.erase(log.find_last_not_of(" \r\n") + 1);
  log.erase(0, log.rfind('\n') + 1);
  const std::size_t field = log.find(" msg=\"");
  if (field == std::string::npos)
    return std::string(std::ranges::find_if(log, is_letter), log.end());
  std::string message;
  for (std::size_t i = field + std::strlen(" msg=\""); i < log.size() && log[i] != '"'; ++i) {
    if (log[i] == '\\' && i + 1 < log.size()) ++i;
    message += log[i];
  }
  return message;
}

Error start_failure(const std::string& program, int error_number) {
  if (error_number != ENOENT) {
    return {ExitCode::unavailable, "cannot start " + program + ": " + std::strerror(error_number)};
  }
  const std::string packages = program == "skopeo" || program == "umoci" ? "skopeo umoci" : program;
  return {ExitCode::unavailable,
          program + " is not installed, and images need it: sudo apt-get install " + packages};
}

}  // namespace

Result<std::string> run_image_tool(const std::vector<std::string>& argv, const fs::path& scratch,
                                   const fs::path& directory) {
  constexpr int kFlags = O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC;
  const Descriptor in(::open("/dev/null", O_RDONLY | O_CLOEXEC));
  const Descriptor out(::open((scratch / "stdout").c_str(), kFlags, 0600));
  const Descriptor err(::open((scratch / "stderr").c_str(), kFlags, 0600));
  if (out.number() < 0 || err.number() < 0) return start_failure(argv[0], errno);
  // An orphan would keep writing to the folder that the next holder of the cache's lock uses.
  const pid_t pid = start_subprocess({.argv = argv,
                                      .directory = directory,
                                      .environment = environment_with({"LC_ALL=C"}),
                                      .stdio = {in.number(), out.number(), err.number()},
                                      .dies_with_parent = true});
  if (pid < 0) return start_failure(argv[0], errno);
  if (wait_for_subprocess(pid)) return read_file_or_empty(scratch / "stdout");
  const std::string message = last_logged_message(read_file_or_empty(scratch / "stderr"));
  return Error{ExitCode::invalid_file, message.empty() ? argv[0] + " failed" : message};
}

fs::path resolve_in_image(const fs::path& root, const fs::path& path) {
  constexpr int kLinksMax = 40;  // as in Linux
  std::deque<fs::path> pending(path.begin(), path.end());
  fs::path resolved = "/";
  for (int links = 0; !pending.empty();) {
    const fs::path part = pending.front();
    pending.pop_front();
    if (part.empty() || part == ".") continue;
    if (part == "/" || part == "..") {
      resolved = part == "/" ? part : resolved.parent_path();
      continue;
    }
    std::error_code not_a_link;
    const fs::path target = fs::read_symlink(root / resolved.relative_path() / part, not_a_link);
    if (not_a_link) {
      resolved /= part;
    } else if (++links > kLinksMax) {
      return {};
    } else {
      pending.insert(pending.begin(), target.begin(), target.end());
    }
  }
  return resolved;
}

void remove_image_tree(const fs::path& path) {
  std::error_code ignored;
  if (fs::is_directory(fs::symlink_status(path, ignored))) {
    fs::permissions(path, fs::perms::owner_all, ignored);
    for (const auto& entry : fs::directory_iterator(path, ignored)) remove_image_tree(entry);
  }
  fs::remove(path, ignored);
}

}  // namespace ordeal::tools
