#include "sim/process/platform/volumes.hpp"

#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <csignal>
#include <filesystem>

#include "sim/core/failure.hpp"
#include "sim/process/platform/sandbox_root.hpp"

namespace ordeal::sim::process {
namespace {

namespace fs = std::filesystem;

// As in Docker, a new volume begins with the files that the image has in its place.
void copy_initial_files(const FileLayout& files, const std::string& from, const std::string& to) {
  if (files.image.empty() || !fs::is_directory(from) || !fs::is_empty(to)) return;
  fs::copy(from, to, fs::copy_options::recursive | fs::copy_options::copy_symlinks);
  fs::permissions(to, fs::status(from).permissions());
}

}  // namespace

// Only a process in a mount namespace can clone its mounts. The helper shares our descriptors.
SharedVolume::SharedVolume(std::size_t mount_count) {
  constexpr int kClone = 1;  // OPEN_TREE_CLONE
  while (mounts_.size() < mount_count)
    mounts_.emplace_back(checked(::open("/", O_PATH | O_CLOEXEC), "reserve a descriptor"));
  const uid_t user = ::geteuid();
  const gid_t group = ::getegid();
  const long flags = CLONE_NEWUSER | CLONE_NEWNS | CLONE_FILES | CLONE_VFORK | SIGCHLD;
  const auto helper =
      static_cast<pid_t>(checked(::syscall(SYS_clone, flags, 0, 0, 0, 0), "create namespaces"));
  if (helper == 0) {
    try {
      map_user(0, user, group);
      mount_tmpfs("/tmp", "mode=755,size=4g");
      for (const Descriptor& mount : mounts_) {
        const Descriptor copy(::syscall(SYS_open_tree, AT_FDCWD, "/tmp", kClone));
        checked(::dup3(copy.number(), mount.number(), O_CLOEXEC), "copy a mount");
      }
    } catch (const std::exception&) {
      ::_exit(1);
    }
    ::_exit(0);
  }
  int status = 1;
  while (::waitpid(helper, &status, 0) < 0 && errno == EINTR) continue;
  if (status != 0) throw std::runtime_error("cannot create a shared volume");
}

Descriptor SharedVolume::take_mount() {
  require(!mounts_.empty(), "a shared volume has a mount for each of its users");
  Descriptor mount = std::move(mounts_.back());
  mounts_.pop_back();
  return mount;
}

std::string volume_store(std::size_t index) { return '/' + std::to_string(index); }

// With `xino`, all files have the overlay's device number, and folders keep their inode numbers.
// The link avoids the escaping of commas and colons in the options.
void mount_overlay(const MountSources& sources, const Volume& volume, const std::string& store) {
  const std::string upper = sources.disk + store, lower = sources.host + volume.source;
  for (const std::string& folder : {upper, upper + ".work", volume.path})
    fs::create_directories(folder);
  fs::create_directory_symlink(lower, upper + ".lower");
  fs::permissions(upper, fs::status(lower).permissions() | fs::perms::owner_all);
  for (const std::string& name : volume.hidden) {
    const fs::path whiteout = fs::path(upper) / name;
    fs::create_directories(whiteout.parent_path());
    checked(::mknod(whiteout.c_str(), S_IFCHR, 0), "create a whiteout");
  }
  const std::string options = "lowerdir=" + upper + ".lower,upperdir=" + upper +
                              ",workdir=" + upper + ".work,xino=on,userxattr";
  const std::string action =
      "mount a writable copy of " + volume.source + ", which must contain no other mount";
  checked(::mount("overlay", volume.path.c_str(), "overlay", MS_NOSUID, options.c_str()),
          action.c_str());
}

void mount_volume(const MountSources& sources, const FileLayout& files, std::size_t index,
                  int shared_mount) {
  constexpr int kFromDescriptor = 4;  // MOVE_MOUNT_F_EMPTY_PATH
  const Volume& volume = files.volumes[index];
  const std::string source = sources.host + volume.source;
  const std::string store = sources.disk + volume_store(index);
  if (volume.source.empty()) {
    fs::create_directory(store);
    if (files.image.empty()) fs::permissions(store, fs::perms::owner_all);
    if (volume.shared) {
      checked(::syscall(SYS_move_mount, shared_mount, "", AT_FDCWD, store.c_str(), kFromDescriptor),
              "mount a shared volume");
    }
    copy_initial_files(files, volume.path, store);
    bind_mount(store, volume.path);
  } else if (volume.is_read_only) {
    bind_mount(source, volume.path);
  } else if (fs::is_directory(source)) {
    mount_overlay(sources, volume, volume_store(index));
  } else {
    fs::copy_file(source, store);
    bind_mount(store, volume.path);
  }
  if (volume.is_read_only) make_read_only(volume.path, true);
}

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
          ("mount " + target).c_str());
}

void make_read_only(const std::string& path, bool with_submounts) {
  constexpr std::uint64_t kReadOnly = 1;  // MOUNT_ATTR_RDONLY
  constexpr int kRecursive = 0x8000;      // AT_RECURSIVE
  const std::uint64_t attributes[4] = {kReadOnly, 0, 0, 0};
  checked(::syscall(SYS_mount_setattr, AT_FDCWD, path.c_str(), with_submounts ? kRecursive : 0,
                    attributes, sizeof attributes),
          "make a mount read-only (Linux 5.12 or later is needed)");
}

void map_user(uid_t inside, uid_t user, gid_t group) {
  const std::string id = std::to_string(inside) + ' ';
  write_host_file("/proc/self/setgroups", "deny");
  write_host_file("/proc/self/uid_map", id + std::to_string(user) + " 1");
  write_host_file("/proc/self/gid_map", id + std::to_string(group) + " 1");
}

}  // namespace ordeal::sim::process
