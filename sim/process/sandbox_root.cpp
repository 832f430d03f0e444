#include "sim/process/sandbox_root.hpp"

#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include "sim/process/procfs.hpp"
#include "sim/process/vdso.hpp"

namespace ordeal::sim::process {
namespace {

namespace fs = std::filesystem;

// The host's root is mounted here while the sandbox is being built.
constexpr const char* kHostRoot = "/.host";
// Top-level folders that the sandbox does not take from the host.
constexpr std::string_view kReplacedFolders[] = {"data", "dev", "proc", "run", "sys", "tmp"};

void mount_tmpfs(const std::string& path, const char* options) {
  fs::create_directories(path);
  checked(::mount("tmpfs", path.c_str(), "tmpfs", MS_NOSUID, options), "mount a tmpfs");
}

void bind_mount(const std::string& source, const std::string& target) {
  if (fs::is_directory(source)) {
    fs::create_directories(target);
  } else if (!fs::exists(target)) {
    write_host_file(target, "");
  }
  checked(::mount(source.c_str(), target.c_str(), nullptr, MS_BIND | MS_REC, nullptr),
          "bind a folder of the host");
}

void make_read_only(const std::string& path, bool with_submounts) {
  constexpr std::uint64_t kReadOnly = 1;  // MOUNT_ATTR_RDONLY
  constexpr int kRecursive = 0x8000;      // AT_RECURSIVE
  const std::uint64_t attributes[4] = {kReadOnly, 0, 0, 0};
  checked(::syscall(SYS_mount_setattr, AT_FDCWD, path.c_str(), with_submounts ? kRecursive : 0,
                    attributes, sizeof attributes),
          "make a mount read-only (Linux 5.12 or later is needed)");
}

void show_host_path(const std::string& path) {
  const std::string source = kHostRoot + path;
  std::error_code error;
  if (fs::is_symlink(source, error)) return fs::copy_symlink(source, path);
  if (!fs::exists(source, error)) return;
  bind_mount(source, path);
  make_read_only(path, true);
}

bool is_replaced(const fs::path& name) {
  return std::ranges::count(kReplacedFolders, name.string()) != 0;
}

// The sets make the order of creation, and with it the inode numbers, independent of the host.
void show_host_folders() {
  std::set<std::string> paths;
  for (const fs::directory_entry& entry : fs::directory_iterator(kHostRoot)) {
    const fs::path name = entry.path().filename();
    if (!is_replaced(name) && name.string()[0] != '.') paths.insert("/" + name.string());
  }
  for (const std::string& path : paths) show_host_path(path);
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
    if ((type == "d" || type == "D") && is_wanted && path.find('%') == std::string::npos)
      folders.insert(path);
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
    write_host_file("/proc" + path, contents);
    if (!fs::is_regular_file(path)) continue;
    bind_mount("/proc" + path, path);
    make_read_only(path, false);
  }
}

// The kernel's procfs also covers the originals of the files that replace_configuration() mounts.
void make_proc_and_sys() {
  fs::create_directory("/sys");
  fs::create_directory("/proc/sys");
  procfs::create_empty_files("/sys");
  procfs::create_empty_files("/proc/sys");
  write_host_file(procfs::kPlaceholder, "");
  const Descriptor settings(::open("/proc/sys", O_PATH | O_CLOEXEC));
  checked(::mount("proc", "/proc", "proc", MS_RDONLY | MS_NOSUID | MS_NODEV | MS_NOEXEC, nullptr),
          "mount /proc");
  bind_mount("/proc/self/fd/" + std::to_string(settings.number()), "/proc/sys");
  make_read_only("/proc/sys", false);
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

void write_host_file(const std::string& path, const std::string& contents) {
  fs::create_directories(fs::path(path).parent_path());
  const std::string action = "write " + path;
  const Descriptor file(checked(
      ::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0644), action.c_str()));
  checked(::write(file.number(), contents.data(), contents.size()), action.c_str());
}

void enter_sandbox_root(const SandboxOptions& options) {
  checked(::mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr), "make mounts private");
  // Any folder can serve as the mount point, because pivot_root() uncovers it again.
  mount_tmpfs("/tmp", "mode=755");
  const std::string host_root = std::string("/tmp") + kHostRoot;
  fs::create_directory(host_root);
  checked(::syscall(SYS_pivot_root, "/tmp", host_root.c_str()), "change the root folder");
  checked(::chdir("/"), "change the root folder");
  mount_tmpfs(kDataFolder, "mode=700,size=4g");
  mount_tmpfs("/dev", "mode=755,size=1g");
  fs::create_directory("/proc");
  make_devices();
  show_host_folders();
  make_scratch_space(options);
  replace_configuration(options);
  make_proc_and_sys();
  checked(::umount2(kHostRoot, MNT_DETACH), "unmount the host's root");
  fs::remove(kHostRoot);
  make_read_only("/", false);
}

}  // namespace ordeal::sim::process
