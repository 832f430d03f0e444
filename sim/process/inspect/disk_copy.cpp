// Implements copy_disk().

#include <fcntl.h>

#include <algorithm>
#include <filesystem>

#include "sim/process/inspection.hpp"
#include "sim/process/platform/sandbox_root.hpp"
#include "sim/process/system/path_argument.hpp"
#include "sim/process/system/system.hpp"

namespace ordeal::sim::process {
namespace {

namespace fs = std::filesystem;

void copy_sparse_file(const std::string& source, const struct stat& real, const fs::path& copy) {
  constexpr off_t kCopyBytesMax = 1 << 20;
  const Descriptor in = open_as_owner(source, real.st_mode, O_RDONLY);
  const Descriptor out(checked(
      ::open(copy.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, (real.st_mode & 0755) | 0600),
      "create a file"));
  checked(::ftruncate(out.number(), real.st_size), "resize a file");
  for (off_t at = 0; (at = ::lseek(in.number(), at, SEEK_DATA)) >= 0;) {
    for (const off_t end = ::lseek(in.number(), at, SEEK_HOLE); at < end;) {
      const std::string bytes = read_range(in, at, std::min(end - at, kCopyBytesMax));
      at += checked(::pwrite(out.number(), bytes.data(), bytes.size(), at), "write a file");
    }
  }
}

// Gives `copy` the simulated time of modification; see stat_file().
void copy_modification_time(System& system, const struct stat& real, const fs::path& copy) {
  const FileRecord& record = system.file_system.metadata.of(real);
  const bool is_installed =
      system.kernel.sandbox.is_from_host(real) && !record.has_own_times && S_ISREG(real.st_mode);
  const timespec times[] = {{0, UTIME_OMIT}, is_installed ? real.st_mtim : record.modified};
  checked(::utimensat(AT_FDCWD, copy.c_str(), times, AT_SYMLINK_NOFOLLOW),
          "set the time of a file");
}

// Appends the regular files below `folder`, unless it is on the disk. Skips the mounts in it.
void add_scratch_files(const Sandbox& sandbox, const std::string& folder,
                       std::vector<std::string>& paths) {
  struct stat top {
  }, real{};
  const std::string outside = sandbox.outside_path(folder);
  if (::lstat(outside.c_str(), &top) != 0 || !S_ISDIR(top.st_mode) ||
      sandbox.is_data_device(top.st_dev))
    return;
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(outside, ignored)) {
    const fs::path name = entry.path().filename();
    if (name == kSpareFolder || ::lstat(entry.path().c_str(), &real) != 0 ||
        real.st_dev != top.st_dev)
      continue;
    if (S_ISREG(real.st_mode)) paths.push_back(folder / name);
    add_scratch_files(sandbox, folder / name, paths);
  }
}

}  // namespace

// The node chooses the targets of links, so these are created last and nothing is written through
// them. A normalized target has ".." only at its start, so no chain of links leaves the folder.
std::vector<std::string> copy_disk(Host& host, const std::string& folder) {
  const Sandbox& sandbox = host.system().kernel.sandbox;
  std::map<fs::path, struct stat> files;
  sandbox.visit_stored(
      [&](const std::string& path, const struct stat& real) { files[path] = real; });
  const auto is_in_data = [](const fs::path& path) {
    return *path.lexically_relative(kDataFolder).begin() != "..";
  };
  const bool has_only_data =
      std::ranges::all_of(files, [&](const auto& entry) { return is_in_data(entry.first); });
  const auto copy_of = [&](const fs::path& path) {
    return folder / path.lexically_relative(has_only_data ? kDataFolder : "/");
  };
  std::vector<std::string> omitted;
  std::map<fs::path, fs::path> links;
  for (const auto& [path, real] : files) {
    fs::create_directories(copy_of(S_ISDIR(real.st_mode) ? path : path.parent_path()));
    if (S_ISREG(real.st_mode)) {
      copy_sparse_file(sandbox.outside_path(path), real, copy_of(path));
    } else if (S_ISLNK(real.st_mode)) {
      links[path] =
          (path.parent_path() / fs::read_symlink(sandbox.outside_path(path))).lexically_normal();
    } else if (!S_ISDIR(real.st_mode)) {
      omitted.push_back(path);
    }
  }
  for (const auto& [path, target] : links) {
    if (has_only_data && !is_in_data(target)) {
      omitted.push_back(path);
    } else {
      fs::create_symlink(target.lexically_relative(path.parent_path()), copy_of(path));
    }
  }
  for (const std::string& path : omitted) files.erase(path);
  for (const auto& [path, real] : files) copy_modification_time(host.system(), real, copy_of(path));
  for (const char* scratch : kScratchMounts) add_scratch_files(sandbox, scratch, omitted);
  add_scratch_files(sandbox, "/dev/shm", omitted);
  std::ranges::sort(omitted);
  return omitted;
}

}  // namespace ordeal::sim::process
