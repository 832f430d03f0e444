#include "tools/course/learn/confinement.hpp"

#include <fcntl.h>
#include <grp.h>
#include <poll.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <array>
#include <csignal>
#include <cstring>
#include <iostream>

#include "sim/process/descriptor.hpp"
#include "sim/process/host.hpp"
#include "sim/process/program_limits.hpp"
#include "tools/core/crash/watchdog.hpp"
#include "tools/core/support/descriptor.hpp"

namespace ordeal::tools {
namespace {

namespace fs = std::filesystem;
using sim::process::checked;
using sim::process::write_host_file;

// The parent sends kReady when it has mapped the child's user ids. The child then sends kReady and
// the text of its result, or else an error message.
constexpr std::string_view kReady = "+";
constexpr const char* kOldRoot = "/.host";
constexpr uid_t kNobody = 65534;

void send_all(const Descriptor& socket, std::string_view text) {
  while (!text.empty()) {
    const ssize_t size = ::send(socket.number(), text.data(), text.size(), MSG_NOSIGNAL);
    if (size < 0 && errno != EINTR) return;
    if (size > 0) text.remove_prefix(static_cast<std::size_t>(size));
  }
}

// Returns at the end of the stream, or at an interrupt.
std::string receive_all(const Descriptor& socket) {
  std::string text;
  std::array<char, 4096> buffer{};
  while (!Watchdog::interrupted()) {
    pollfd readable{socket.number(), POLLIN, 0};
    if (::poll(&readable, 1, 1000) <= 0) continue;
    const ssize_t size = ::read(socket.number(), buffer.data(), buffer.size());
    if (size <= 0) break;
    text.append(buffer.data(), static_cast<std::size_t>(size));
  }
  return text;
}

// Every id stands for itself. Root also gets the id to which it will change.
void map_user_ids(pid_t child) {
  const std::string folder = "/proc/" + std::to_string(child);
  const bool is_root = ::geteuid() == 0;
  const auto line = [](unsigned id) {
    return std::to_string(id) + ' ' + std::to_string(id) + " 1\n";
  };
  const std::string nobody = is_root ? line(kNobody) : "";
  if (!is_root) write_host_file(folder + "/setgroups", "deny");
  write_host_file(folder + "/uid_map", line(::geteuid()) + nobody);
  write_host_file(folder + "/gid_map", line(::getegid()) + nobody);
}

void mount_new(const char* type, const fs::path& path, const char* options) {
  fs::create_directories(path);
  checked(::mount(type, path.c_str(), type, MS_NOSUID | MS_NODEV, options), "mount a file system");
}

void show(const fs::path& source, const fs::path& path) {
  fs::create_directories(path.parent_path());
  if (fs::is_symlink(source)) return fs::copy_symlink(source, path);
  if (fs::is_directory(source)) fs::create_directories(path);
  if (!fs::exists(path)) write_host_file(path, "");
  checked(::mount(source.c_str(), path.c_str(), nullptr, MS_BIND | MS_REC, nullptr),
          "show a folder of the host");
}

// Making a mount read-only includes the mounts below it; making it writable does not.
void set_read_only(const char* path, bool is_read_only) {
  const int flags = is_read_only ? 0x8000 : 0;  // AT_RECURSIVE
  // The attributes to set and to clear; MOUNT_ATTR_RDONLY is 1.
  const std::array<std::uint64_t, 4> change = {is_read_only, !is_read_only, 0, 0};
  checked(::syscall(SYS_mount_setattr, AT_FDCWD, path, flags, &change, sizeof change),
          "make a mount read-only (Linux 5.12 or later is needed)");
}

void enter_private_root(const std::vector<SandboxMount>& mounts, const FileContents& files) {
  const std::string old_root = kOldRoot;
  ::umask(022);
  checked(::mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr), "make mounts private");
  mount_new("tmpfs", "/tmp", "mode=755");  // pivot_root() uncovers /tmp again
  fs::create_directory("/tmp" + old_root);
  checked(::syscall(SYS_pivot_root, "/tmp", ("/tmp" + old_root).c_str()), "change the root folder");
  fs::current_path("/");
  mount_new("proc", "/proc", nullptr);
  for (const char* folder : {"/tmp", kSandboxedSubmission}) {
    mount_new("tmpfs", folder, "mode=777,size=1g");
  }
  for (const std::string name : {"full", "null", "random", "urandom", "zero"}) {
    show(old_root + "/dev/" + name, "/dev/" + name);
  }
  for (const auto& [path, is_visible] : mounts) {
    if (is_visible) {
      show(old_root + path.string(), path);
    } else {
      fs::is_directory(path) ? mount_new("tmpfs", path, "mode=755") : show("/dev/null", path);
    }
  }
  write_public_files("/", files);
  checked(::umount2(kOldRoot, MNT_DETACH), "unmount the host's root");
  set_read_only("/", true);
  for (const char* folder : {"/proc", "/tmp", kSandboxedSubmission}) set_read_only(folder, false);
}

// The process keeps capabilities that its children lose at exec. Linux then denies them access to
// its memory and environment, although they have the same user id.
void drop_root() {
  if (::geteuid() != 0) return;
  ::prctl(PR_SET_KEEPCAPS, 1);
  checked(::setgroups(0, nullptr), "leave root's groups");
  checked(::setresgid(kNobody, kNobody, kNobody), "change the group id");
  checked(::setresuid(kNobody, kNobody, kNobody), "change the user id");
  ::prctl(PR_SET_DUMPABLE, 1);  // the tracer's children need their files in /proc
}

// The tracer writes the files and logs of its programs, so their limit must apply to it.
void limit_file_size() {
  rlimit limit{};
  ::getrlimit(RLIMIT_FSIZE, &limit);
  limit.rlim_cur = sim::process::program_limits().resources.at(RLIMIT_FSIZE);
  ::setrlimit(RLIMIT_FSIZE, &limit);
  ::signal(SIGXFSZ, SIG_IGN);
}

[[noreturn]] void run_child(const Descriptor& socket, const std::vector<SandboxMount>& mounts,
                            const FileContents& files, const std::function<CommandOutput()>& work) {
  try {
    if (char ready = 0; ::read(socket.number(), &ready, 1) != 1) ::_exit(0);
    enter_private_root(mounts, files);
    drop_root();
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);  // a change of user clears it
    ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    ::unsetenv("TMPDIR");
    limit_traced_programs();
    limit_file_size();
    const std::string& obstacle = sim::process::tracing_obstacle();
    if (!obstacle.empty()) throw ConfinementError(obstacle);
  } catch (const std::exception& error) {
    send_all(socket, error.what());
    ::_exit(0);
  }
  send_all(socket, kReady);
  try {
    const CommandOutput output = work();
    send_all(socket, output.text);
    ::_exit(static_cast<int>(output.exit));
  } catch (const std::exception& error) {
    std::cerr << "error: the grader failed: " << error.what() << std::endl;
  }
  ::_exit(static_cast<int>(ExitCode::bug));
}

}  // namespace

void write_public_files(const fs::path& folder, const FileContents& files) {
  const mode_t before = ::umask(022);
  for (const auto& [path, contents] : files) write_host_file(folder / path, contents);
  ::umask(before);
}

CommandOutput run_confined(const std::vector<SandboxMount>& mounts, const FileContents& files,
                           const std::function<CommandOutput()>& work) {
  std::array<int, 2> ends{};
  checked(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()), "create a socket");
  Descriptor outer(ends[0]), inner(ends[1]);
  constexpr long kFlags = CLONE_NEWUSER | CLONE_NEWNS | CLONE_NEWPID | CLONE_NEWIPC | SIGCHLD;
  const auto child = static_cast<pid_t>(::syscall(SYS_clone, kFlags, 0, 0, 0, 0));
  if (child < 0) {
    const std::string reason = std::string("cannot create namespaces: ") + std::strerror(errno);
    const std::string& with_remedy = sim::process::tracing_obstacle();
    throw ConfinementError(with_remedy.empty() ? reason : with_remedy);
  }
  (child == 0 ? outer : inner).close();
  if (child == 0) run_child(inner, mounts, files, work);
  std::string reply;
  try {
    map_user_ids(child);
    send_all(outer, kReady);
    reply = receive_all(outer);
  } catch (const std::system_error& error) {
    reply = error.what();
  }
  ::kill(child, SIGKILL);  // does not change the status of a child that has begun to exit
  int status = 0;
  while (::waitpid(child, &status, 0) < 0 && errno == EINTR) continue;
  if (const int signal = Watchdog::interrupted()) return {interrupted_by(signal), ""};
  if (!reply.starts_with(kReady)) throw ConfinementError(reply);
  if (WIFEXITED(status)) return {static_cast<ExitCode>(WEXITSTATUS(status)), reply.substr(1)};
  std::cerr << "error: the grader was killed by signal " << WTERMSIG(status) << std::endl;
  return {ExitCode::bug, ""};
}

}  // namespace ordeal::tools
