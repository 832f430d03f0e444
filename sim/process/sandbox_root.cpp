#include "sim/process/sandbox_root.hpp"

#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/process/vdso.hpp"

namespace ordeal::sim::process {
namespace {

namespace fs = std::filesystem;

// The host's root is mounted here while the sandbox is being built.
constexpr const char* kHostRoot = "/.host";
// Top-level folders that the sandbox does not take from the host.
constexpr std::string_view kReplacedFolders[] = {"data", "dev", "proc", "run", "sys", "tmp"};

// Relative to kFixedFiles.
constexpr std::pair<const char*, const char*> kProcFiles[] = {
    {"/proc/cpuinfo", "processor\t: 0\nmodel name\t: Ordeal\ncpu MHz\t\t: 2000.000\n\n"},
    {"/proc/meminfo", "MemTotal: 4194304 kB\nMemFree: 4194304 kB\nMemAvailable: 4194304 kB\n"},
    {"/proc/loadavg", "0.00 0.00 0.00 1/1 1\n"},
    {"/proc/stat", "cpu  0 0 0 0 0 0 0 0 0 0\ncpu0 0 0 0 0 0 0 0 0 0 0\nbtime 1767224600\n"},
    {"/proc/self/statm", "16384 8192 0 0 0 8192 0\n"},
    {"/proc/self/stat",
     "2 (program) R 1 2 2 0 -1 0 0 0 0 0 0 0 0 0 20 0 1 0 0 67108864 8192 0 0 0 0 0 0 0 0 0 0 0 0 "
     "0 17 0 0 0 0 0 0 0 0 0 0 0 0 0 0\n"},
    {"/proc/sys/net/core/somaxconn", "4096\n"},
    {"/proc/sys/vm/overcommit_memory", "1\n"},
};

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
void show_host_folders(const std::vector<std::string>& visible_paths) {
  std::set<std::string> paths;
  for (const fs::directory_entry& entry : fs::directory_iterator(kHostRoot)) {
    const fs::path name = entry.path().filename();
    if (!is_replaced(name) && name.string()[0] != '.') paths.insert("/" + name.string());
  }
  for (const std::string& visible : visible_paths) {
    const fs::path relative = fs::path(visible).relative_path();
    if (std::distance(relative.begin(), relative.end()) < 2) continue;
    const fs::path top = *relative.begin();
    if (top == "tmp" || top == "run") paths.insert("/" / top / *++relative.begin());
  }
  for (const std::string& path : paths) show_host_path(path);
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
      {"/etc/hostname", options.host_name + '\n'},
      {"/etc/resolv.conf", "nameserver 127.0.0.1\n"},
      {"/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files\nservices: files\n"}};
  for (const auto& [path, contents] : files) {
    write_host_file(kFixedFiles + path, contents);
    if (!fs::is_regular_file(path)) continue;
    bind_mount(kFixedFiles + path, path);
    make_read_only(path, false);
  }
  for (const auto& [path, contents] : kProcFiles) {
    write_host_file(std::string(kFixedFiles) + path, contents);
  }
  write_host_file("/sys/devices/system/cpu/online", "0\n");
  write_host_file("/sys/devices/system/cpu/possible", "0\n");
}

}  // namespace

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
  mount_tmpfs("/tmp", "mode=1777,size=1g");
  mount_tmpfs("/dev", "mode=755,size=1g");
  fs::create_directory("/proc");
  checked(::mount("proc", "/proc", "proc", MS_RDONLY | MS_NOSUID | MS_NODEV | MS_NOEXEC, nullptr),
          "mount /proc");
  make_devices();
  show_host_folders(options.visible_paths);
  for (const auto& [path, folder] : options.mounts) {
    bind_mount(kHostRoot + folder, path);
    make_read_only(path, true);
  }
  replace_configuration(options);
  checked(::umount2(kHostRoot, MNT_DETACH), "unmount the host's root");
  fs::remove(kHostRoot);
  make_read_only("/", false);
}

}  // namespace ordeal::sim::process
