#include "sim/process/platform/sandbox.hpp"

#include <fcntl.h>
#include <linux/capability.h>
#include <linux/openat2.h>
#include <linux/seccomp.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/personality.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <stdexcept>

#include "sim/core/failure.hpp"
#include "sim/process/platform/sandbox_root.hpp"
#include "sim/process/platform/volumes.hpp"
#include "sim/process/program_limits.hpp"

namespace ordeal::sim::process {
namespace {

// The descriptor of the control socket inside the sandbox. Its messages are:
//   init to tracer: "+" once the sandbox is ready, or an error message; "-" precedes a MountError
//   tracer to init: the arguments, then the environment, each string followed by a null byte and
//                   preceded by 'a' or 'e'
//   child to tracer: its process id; the tracer replies when it has attached
//   tracer to init, and back: an InitCall
constexpr int kControl = 3;
constexpr std::size_t kRequestBytesMax = 128 * 1024;
constexpr const char* kRemedy =
    ". Running unmodified programs needs unprivileged user namespaces. On Ubuntu 24.04 and "
    "GitHub's "
    "runners, enable them with `sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0`; in "
    "Docker, add `--security-opt seccomp=unconfined --security-opt apparmor=unconfined "
    "--security-opt systempaths=unconfined`";

struct InitCall {
  char kind = 'c';
  long number = 0;  // In the reply, the result.
  std::int64_t arguments[4] = {};
  char buffer[128] = {};
};

// Unlike fork(), runs no handlers of this process's libraries.
pid_t clone_process(long flags) {
  return static_cast<pid_t>(::syscall(SYS_clone, flags | SIGCHLD, 0, 0, 0, 0));
}

void send_message(int socket, const std::string& message) {
  checked(::send(socket, message.data(), message.size(), MSG_NOSIGNAL), "reach the sandbox");
}

// Returns an empty message if the other end has closed. Stores the sender's id if requested.
std::string receive_message(int socket, pid_t* sender = nullptr) {
  std::string message(kRequestBytesMax, '\0');
  iovec piece{message.data(), message.size()};
  alignas(cmsghdr) char control[CMSG_SPACE(sizeof(ucred))] = {};
  msghdr header{nullptr, 0, &piece, 1, control, sizeof control, 0};
  ssize_t size = 0;
  while ((size = ::recvmsg(socket, &header, 0)) < 0 && errno == EINTR) continue;
  message.resize(static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
  if (sender != nullptr) std::memcpy(sender, control + CMSG_LEN(0), sizeof *sender);
  return message;
}

void set_limit(int resource, rlim_t value) {
  rlimit limit{};
  ::getrlimit(resource, &limit);
  limit.rlim_cur = limit.rlim_max = std::min(value, limit.rlim_max);
  ::setrlimit(resource, &limit);
}

// Gives programs the same process state regardless of the state of `sim`.
void reset_process_state() {
  ::prctl(PR_SET_TSC, PR_TSC_ENABLE);  // See TracerThread::trap_own_counter().
  const std::uint64_t default_action[4] = {};
  for (int signal = 1; signal <= 64; ++signal) {
    ::syscall(SYS_rt_sigaction, signal, default_action, nullptr, 8);
  }
  sigset_t none;
  ::sigemptyset(&none);
  ::sigprocmask(SIG_SETMASK, &none, nullptr);
  set_limit(RLIMIT_NOFILE, 16384);
  set_limit(RLIMIT_STACK, 8 << 20);
  set_limit(RLIMIT_CORE, 0);
  // The defaults of these depend on the host's memory or on its distribution.
  set_limit(RLIMIT_NPROC, 8192);
  set_limit(RLIMIT_SIGPENDING, 8192);
  set_limit(RLIMIT_MEMLOCK, 8 << 20);
  set_limit(RLIMIT_NICE, 0);
  set_limit(RLIMIT_RTPRIO, 0);
  ::prctl(PR_SET_NAME, "init");
  ::umask(022);
  ::setsid();
}

[[noreturn]] void execute_request(std::string& request, const SandboxOptions& options) {
  std::vector<sock_filter> filter = options.seccomp_filter;
  std::vector<char*> arguments, environment;
  for (std::size_t at = 0; at < request.size(); at = request.find('\0', at) + 1) {
    (request[at] == 'a' ? arguments : environment).push_back(&request[at + 1]);
  }
  arguments.push_back(nullptr);
  environment.push_back(nullptr);
  ::signal(SIGCHLD, SIG_DFL);
  ::setsid();
  send_message(kControl, std::to_string(::getpid()));
  receive_message(kControl);
  ::close(kControl);
  ::close(kDiskDescriptor);
  // With this capability, root would reach the host through /proc/1.
  if (::prctl(PR_CAPBSET_DROP, CAP_SYS_PTRACE) != 0) ::_exit(errno);
  // Placeholders for the emulated standard streams; see Call::open().
  for (int number = 0; number < 3; ++number) ::socket(AF_UNIX, SOCK_STREAM, 0);
  environ = environment.data();
  for (const auto& [resource, value] : program_limits().resources) set_limit(resource, value);
  const sock_fprog program{static_cast<unsigned short>(filter.size()), filter.data()};
  const bool is_ready =
      ::chdir(options.files.working_folder.c_str()) == 0 && ::personality(ADDR_NO_RANDOMIZE) >= 0 &&
      ::prctl(PR_SET_TSC, PR_TSC_SIGSEGV) == 0 && ::prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
      ::syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, SECCOMP_FILTER_FLAG_SPEC_ALLOW, &program) ==
          0;
  if (is_ready) ::execvp(arguments[0], arguments.data());
  ::_exit(errno);
}

void answer_call(const std::string& request) {
  InitCall call;
  std::memcpy(&call, request.data(), sizeof call);
  std::ranges::replace(call.arguments, Sandbox::kCallBuffer,
                       reinterpret_cast<std::int64_t>(call.buffer));
  const auto [a, b, c, d] = call.arguments;
  call.number = ::syscall(call.number, a, b, c, d);
  if (call.number < 0) call.number = -errno;
  send_message(kControl, {reinterpret_cast<const char*>(&call), sizeof call});
}

// The sandbox's /proc is read-only, so this makes another one that is mounted nowhere. A failure
// only prevents snapshots. The kernel allows it only while the host's /proc is visible.
Descriptor mount_writable_proc() {
  const Descriptor context(::fsopen("proc", FSOPEN_CLOEXEC));
  ::fsconfig(context.number(), FSCONFIG_CMD_CREATE, nullptr, nullptr, 0);
  constexpr unsigned kAttributes = MOUNT_ATTR_NOSUID | MOUNT_ATTR_NODEV | MOUNT_ATTR_NOEXEC;
  return Descriptor(::fsmount(context.number(), FSMOUNT_CLOEXEC, kAttributes));
}

void open_settings(Descriptor proc) {
  for (const auto& [path, number] : {std::pair("sys/kernel/ns_last_pid", Sandbox::kLastIdSetting),
                                     {"sys/kernel/shm_next_id", Sandbox::kSegmentIdSetting}}) {
    ::dup3(Descriptor(::openat(proc.number(), path, O_RDWR)).number(), number, O_CLOEXEC);
  }
}

// `descriptors` holds the control socket, and then the shared mount of each volume or -1.
[[noreturn]] void run_init(const SandboxOptions& options, std::vector<int> descriptors, uid_t user,
                           gid_t group) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  // The copies are above all of the numbers that the descriptors will have.
  const int end = kDiskDescriptor + static_cast<int>(descriptors.size());
  for (int& descriptor : descriptors) descriptor = ::fcntl(descriptor, F_DUPFD, end);
  ::syscall(SYS_close_range, 0, end - 1, 0);
  ::dup2(descriptors.front(), kControl);
  std::vector<int> shared_mounts;
  for (int number = kDiskDescriptor + 1; number < end; ++number)
    shared_mounts.push_back(::dup2(descriptors[shared_mounts.size() + 1], number));
  ::syscall(SYS_close_range, end, ~0U, 0);
  try {
    reset_process_state();
    map_user(options.files.image.empty() ? kSandboxUser : 0, user, group);
    checked(::sethostname(options.host_name.data(),
                          std::min<std::size_t>(options.host_name.size(), 64)),
            "set the host name");
    Descriptor proc = mount_writable_proc();  // Its number is below kControl.
    checked(::dup2(enter_sandbox_root(options, shared_mounts).number(), kDiskDescriptor),
            "keep the disk open");
    ::syscall(SYS_close_range, kDiskDescriptor + 1, ~0U, 0);
    open_settings(std::move(proc));
    ::signal(SIGCHLD, SIG_IGN);  // The kernel then reaps orphans at a deterministic point.
    send_message(kControl, "+");
    for (std::string request; !(request = receive_message(kControl)).empty();) {
      if (request.front() == InitCall().kind) {
        answer_call(request);
        continue;
      }
      // The child has the socket to itself until it has executed the program or died.
      const pid_t child = checked(clone_process(CLONE_VFORK), "start a process");
      if (child == 0) execute_request(request, options);
    }
  } catch (const std::exception& error) {
    const std::string reply =
        (dynamic_cast<const MountError*>(&error) != nullptr ? "-" : "") + std::string(error.what());
    ::send(kControl, reply.data(), reply.size(), MSG_NOSIGNAL);
  }
  ::_exit(0);
}

}  // namespace

Sandbox::Sandbox(SandboxOptions options) : boot_folders_(options.boot_folders) {
  std::vector<Volume>& volumes = options.files.volumes;
  if (options.files.image.empty() && !std::ranges::contains(volumes, kDataFolder, &Volume::path))
    volumes.push_back({kDataFolder});
  std::ranges::stable_sort(volumes, {}, &Volume::path);  // A folder precedes those inside it.
  files_ = options.files;
  int sockets[2];
  checked(::socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, sockets), "create a socket");
  control_ = Descriptor(sockets[0]);
  Descriptor inner(sockets[1]);
  const int on = 1;
  ::setsockopt(control_.number(), SOL_SOCKET, SO_PASSCRED, &on, sizeof on);
  std::vector<Descriptor> shared_mounts;
  std::vector<int> inherited = {inner.number()};
  for (const Volume& volume : volumes) {
    shared_mounts.push_back(volume.shared ? volume.shared->take_mount() : Descriptor());
    inherited.push_back(shared_mounts.back().number());
  }
  const uid_t user = ::geteuid();
  const gid_t group = ::getegid();
  init_ = clone_process(CLONE_NEWUSER | CLONE_NEWPID | CLONE_NEWNS | CLONE_NEWNET | CLONE_NEWUTS |
                        CLONE_NEWIPC);
  if (init_ < 0) {
    throw std::runtime_error(std::string("cannot create namespaces: ") + std::strerror(errno) +
                             kRemedy);
  }
  if (init_ == 0) run_init(options, inherited, user, group);
  inner = {};
  const std::string reply = receive_message(control_.number());
  root_ = Descriptor(::open(outside_path("/").c_str(), O_PATH | O_CLOEXEC));
  if (reply != "+" || !root_) {
    stop();
    if (reply.starts_with('-')) throw MountError(reply.substr(1));
    throw std::runtime_error((reply.size() > 1 ? reply : "cannot enter the sandbox") + kRemedy);
  }
  find_devices();
}

Sandbox::~Sandbox() { stop(); }

void Sandbox::stop() {
  if (::getpid() != owner_) return;
  ::kill(init_, SIGKILL);
  while (::waitpid(init_, nullptr, 0) < 0 && errno == EINTR) continue;
}

Sandbox::Launch Sandbox::launch(const std::vector<std::string>& command,
                                const std::vector<std::string>& environment) {
  std::string request;
  for (const std::string& argument : command) request += 'a' + argument + '\0';
  for (const std::string& variable : environment) request += 'e' + variable + '\0';
  if (request.size() > kRequestBytesMax) throw std::runtime_error("the command line is too long");
  send_message(control_.number(), request);
  Launch launch{};
  const std::string reply = receive_message(control_.number(), &launch.host_id);
  launch.id = static_cast<pid_t>(std::strtol(reply.c_str(), nullptr, 10));
  if (launch.id <= 0) throw std::runtime_error("the sandbox has ended: " + reply);
  return launch;
}

void Sandbox::release() { send_message(control_.number(), "+"); }

std::int64_t Sandbox::call_in_init(long number, std::initializer_list<std::int64_t> arguments,
                                   std::span<char> buffer) {
  InitCall call{.number = number};
  require(arguments.size() <= std::size(call.arguments) && buffer.size() <= sizeof call.buffer,
          "a call of the first process fits its message");
  std::ranges::copy(arguments, call.arguments);
  std::ranges::copy(buffer, call.buffer);
  send_message(control_.number(), {reinterpret_cast<const char*>(&call), sizeof call});
  const std::string reply = receive_message(control_.number());
  if (reply.size() != sizeof call) throw std::runtime_error("the sandbox has ended: " + reply);
  std::memcpy(&call, reply.data(), sizeof call);
  std::copy_n(call.buffer, buffer.size(), buffer.data());
  return call.number;
}

int Sandbox::setting(int descriptor) {
  char text[16] = {};
  call_in_init(SYS_pread64, {descriptor, kCallBuffer, sizeof text - 1, 0}, text);
  return static_cast<int>(std::strtol(text, nullptr, 10));
}

bool Sandbox::change_setting(int descriptor, int value) {
  std::string text = std::to_string(value);
  return call_in_init(SYS_pwrite64, {descriptor, kCallBuffer, std::ssize(text), 0}, text) > 0;
}

Descriptor Sandbox::open(const std::string& path, int flags, mode_t mode) const {
  const open_how how{static_cast<std::uint64_t>(flags | O_CLOEXEC), mode, RESOLVE_IN_ROOT};
  long number = 0;
  // EAGAIN means that a mount or rename elsewhere on the host raced with the lookup.
  do {
    number = ::syscall(SYS_openat2, root_.number(), path.c_str(), &how, sizeof how);
  } while (number < 0 && errno == EAGAIN);
  return Descriptor(number);
}

std::string Sandbox::outside_path(const std::string& path) const {
  return "/proc/" + std::to_string(init_) + "/root" + path;
}

}  // namespace ordeal::sim::process
