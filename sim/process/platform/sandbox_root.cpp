#include "sim/process/platform/sandbox_root.hpp"

#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include "sim/process/platform/vdso.hpp"
#include "sim/process/platform/volumes.hpp"

namespace ordeal::sim::process {
namespace {

namespace fs = std::filesystem;

// The host's root is mounted here while the sandbox is being built.
constexpr const char* kHostRoot = "/.host";
// The tmpfs of the node's disk is mounted here meanwhile.
constexpr const char* kDiskRoot = "/.disk";
// Top-level folders that the sandbox does not take from the host.
constexpr std::string_view kReplacedFolders[] = {"/data", "/dev", "/proc", "/run", "/sys", "/tmp"};

void show_host_path(const std::string& path) {
  const std::string source = kHostRoot + path;
  std::error_code error;
  if (fs::is_symlink(source, error)) return fs::copy_symlink(source, path);
  if (!fs::exists(source, error)) return;
  bind_mount(source, path);
  make_read_only(path, true);
}

// Returns true if a mount point or the working folder has to be created below the host's `folder`.
bool needs_new_entries(const FileLayout& files, const std::string& folder) {
  std::error_code ignored;
  const auto is_missing = [&](const std::string& path) {
    return path.starts_with(folder + '/') && !fs::exists(kHostRoot + path, ignored);
  };
  const bool is_needed = std::ranges::any_of(files.volumes, is_missing, &Volume::path) ||
                         is_missing(files.working_folder);
  return is_needed && fs::is_directory(fs::symlink_status(kHostRoot + folder, ignored));
}

// The sets make the order of creation, and with it the inode numbers, independent of the host.
void show_host_folders(const FileLayout& files, const std::string& folder = "") {
  std::set<std::string> paths;
  for (const fs::directory_entry& entry : fs::directory_iterator(kHostRoot + folder)) {
    const std::string path = folder + '/' + entry.path().filename().string();
    if (!std::ranges::contains(kReplacedFolders, path) && !path.starts_with("/."))
      paths.insert(path);
  }
  for (const std::string& path : paths) {
    if (!needs_new_entries(files, path)) {
      show_host_path(path);
    } else if (fs::create_directory(path)) {
      show_host_folders(files, path);
    }
  }
}

void make_scratch_space(const SandboxOptions& options) {
  std::set<std::string> shown;
  for (const std::string folder : kScratchMounts) {
    if (folder.starts_with("/var/") && !fs::is_directory(fs::symlink_status(folder))) continue;
    mount_tmpfs(folder, folder.ends_with("/tmp") ? "mode=1777,size=1g" : "mode=755,size=1g");
    for (const std::string& visible : options.visible_paths) {
      if (visible.starts_with(folder + '/') && visible.size() > folder.size() + 1)
        shown.insert(visible.substr(0, visible.find('/', folder.size() + 1)));
    }
  }
  for (const std::string& path : shown) show_host_path(path);
  std::set<std::string> parents;
  for (const auto& [path, folder] : options.mounts) {
    bind_mount(kHostRoot + folder, path);
    make_read_only(path, true);
    if (fs::path(path).parent_path() != "/run") parents.insert(fs::path(path).parent_path());
  }
  for (const std::string& parent : parents) {
    bind_mount(parent, parent);
    make_read_only(parent, false);
  }
  create_boot_folders("", options.boot_folders);
}

void add_run_folders(const fs::path& configuration, std::set<std::string>& folders) {
  std::ifstream lines(configuration);
  for (std::string line; std::getline(lines, line);) {
    std::string type, path;
    std::istringstream(line) >> type >> path;
    if (path.starts_with("/var/run/")) path.erase(0, path.find("/run/"));
    // Programs would conclude from the folders of systemd that it is running.
    const bool is_wanted = path.starts_with("/run/") && !path.starts_with("/run/systemd");
    if ((type == "d" || type == "D") && is_wanted && !path.contains('%')) folders.insert(path);
  }
}

void make_devices() {
  for (const std::string name : {"full", "null", "random", "urandom", "zero"}) {
    bind_mount(kHostRoot + ("/dev/" + name), "/dev/" + name);
  }
  fs::create_directory_symlink("/proc/self/fd", "/dev/fd");
  fs::create_symlink("/proc/self/fd/0", "/dev/stdin");
  fs::create_symlink("/proc/self/fd/1", "/dev/stdout");
  fs::create_symlink("/proc/self/fd/2", "/dev/stderr");
  fs::create_directory("/dev/shm");
  // Opening a socket fails with ENXIO, as this device does for a process without a terminal.
  checked(::mknod("/dev/tty", S_IFSOCK | 0666, 0), "create /dev/tty");
  write_host_file(kClockFile, clock_file_contents());
}

// Names resolve through /etc/hosts alone.
void replace_configuration(const SandboxOptions& options) {
  const std::pair<std::string, std::string> files[] = {
      {"/etc/hosts", options.hosts_file},
      {"/etc/host.conf", "multi off\n"},  // A lookup for any family finds only the IPv4 address.
      {"/etc/hostname", options.host_name + '\n'},
      {"/etc/resolv.conf", "nameserver 127.0.0.1\n"},
      {"/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files\nservices: files\n"}};
  for (const auto& [path, contents] : files) {
    if (!options.files.image.empty()) {
      fs::remove(path);
      write_host_file(path, contents);
      continue;
    }
    write_host_file("/proc" + path, contents);
    if (!fs::is_regular_file(path)) continue;
    bind_mount("/proc" + path, path);
    make_read_only(path, false);
  }
}

// The kernel's procfs also covers the originals of the files that replace_configuration() mounts.
void make_proc_and_sys(const SandboxOptions& options) {
  fs::create_directory("/proc/sys");
  options.create_generated_files();
  const Descriptor settings(::open("/proc/sys", O_PATH | O_CLOEXEC));
  checked(::mount("proc", "/proc", "proc", MS_RDONLY | MS_NOSUID | MS_NODEV | MS_NOEXEC, nullptr),
          "mount /proc");
  bind_mount(reopening_path(settings), "/proc/sys");
  make_read_only("/proc/sys", false);
}

void change_root(const std::string& folder) {
  const std::string old_root = folder + kHostRoot;
  fs::create_directory(old_root);
  checked(::syscall(SYS_pivot_root, folder.c_str(), old_root.c_str()), "change the root folder");
  checked(::chdir("/"), "change the root folder");
}

// Replaces the root by the image, and updates `sources`. The folders that the simulator generates
// stay on the old root, because they are not a part of the disk.
void enter_image(const FileLayout& files, MountSources& sources) {
  constexpr const char* kImageRoot = "/.image";
  mount_overlay(sources, {kImageRoot, files.image}, kImageStore);
  change_root(kImageRoot);
  sources = {kHostRoot + sources.host, kHostRoot + sources.disk};
  for (const std::string folder : {"/dev", "/proc", "/sys"}) bind_mount(kHostRoot + folder, folder);
}

}  // namespace

const std::set<std::string>& package_folders() {
  static const std::set<std::string> all = [] {
    std::set<std::string> folders = {"/run/lock"};
    std::error_code ignored;
    for (const auto& entry : fs::directory_iterator("/usr/lib/tmpfiles.d", ignored))
      add_run_folders(entry, folders);
    for (const auto& entry : fs::directory_iterator("/var/log", ignored)) {
      if (entry.is_directory(ignored)) folders.insert(entry.path());
    }
    return folders;
  }();
  return all;
}

void create_boot_folders(const std::string& root, const std::set<std::string>& folders) {
  const mode_t mask = ::umask(022);
  std::error_code ignored;
  for (const std::string& folder : folders) fs::create_directories(root + folder, ignored);
  ::umask(mask);
}

Descriptor enter_sandbox_root(const SandboxOptions& options,
                              const std::vector<int>& shared_mounts) {
  const FileLayout& files = options.files;
  const bool has_image = !files.image.empty();
  checked(::mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr), "make mounts private");
  // Any folder can serve as the mount point, because pivot_root() uncovers it again.
  mount_tmpfs("/tmp", "mode=755");
  change_root("/tmp");
  make_read_only(kHostRoot, true);  // A path or a link of an image could lead there.
  mount_tmpfs(kDiskRoot, "mode=700,size=4g");
  Descriptor disk(checked(::open(kDiskRoot, O_PATH | O_CLOEXEC), "open the disk"));
  mount_tmpfs("/dev", "mode=755,size=1g");
  fs::create_directory("/proc");
  fs::create_directory("/sys");
  make_devices();
  MountSources sources{kHostRoot, kDiskRoot};
  if (has_image) {
    enter_image(files, sources);
  } else {
    show_host_folders(files);
    make_scratch_space(options);
  }
  replace_configuration(options);
  for (std::size_t i = 0; i < files.volumes.size(); ++i) {
    try {
      mount_volume(sources, files, i, shared_mounts[i]);
    } catch (const std::exception& error) {
      throw MountError(files.volumes[i].path + ": " + error.what());
    }
  }
  fs::create_directories(files.working_folder);
  make_proc_and_sys(options);
  for (const char* folder : {kHostRoot, kDiskRoot}) {
    if (!fs::exists(folder)) continue;
    checked(::umount2(folder, MNT_DETACH), "unmount the host's root");
    fs::remove(folder);
  }
  make_read_only(has_image ? "/sys" : "/", false);
  return disk;
}

}  // namespace ordeal::sim::process
