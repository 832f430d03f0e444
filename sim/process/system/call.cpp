#include "sim/process/system/call.hpp"

#include <dirent.h>
#include <linux/seccomp.h>
#include <sys/socket.h>

#include <algorithm>
#include <charconv>
#include <climits>
#include <cstddef>
#include <filesystem>

#include "sim/process/system/path_argument.hpp"

namespace ordeal::sim::process {
namespace {

// Databases call pread(2) frequently, so it stops only for the descriptor numbers that have needed
// it. Filters cannot be removed, so once there are many, the last one covers all descriptors.
void trap_pread(const Call& call, int descriptor) {
  constexpr std::size_t kFiltersMax = 8;
  std::set<int>& trapped = call.process.pread_descriptors;
  if (trapped.size() == kFiltersMax || !trapped.insert(descriptor).second) return;
  const bool is_added =
      trapped.size() == kFiltersMax
          ? add_stop(call, SYS_pread64, 0, BPF_JGE, 0)
          : add_stop(call, SYS_pread64, 0, BPF_JEQ, static_cast<std::uint32_t>(descriptor));
  if (!is_added) call.kernel.report_unsupported("pread of /proc, /sys or /dev/urandom (ignored)");
}

}  // namespace

bool add_stop(const Call& call, std::uint32_t number, std::size_t index, int test,
              std::uint32_t operand) {
  struct Filter {
    sock_fprog header;
    sock_filter code[6];
  };
  const auto argument =
      static_cast<std::uint32_t>(offsetof(seccomp_data, args) + index * sizeof(std::uint64_t));
  Filter program{
      {},
      {BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr)),
       BPF_JUMP(BPF_JMP | BPF_JEQ, number, 0, 3), BPF_STMT(BPF_LD | BPF_W | BPF_ABS, argument),
       BPF_JUMP(BPF_JMP | test, operand, 0, 1), BPF_STMT(BPF_RET, SECCOMP_RET_TRACE),
       BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW)}};
  program.header.len = sizeof program.code / sizeof(sock_filter);
  program.header.filter = reinterpret_cast<sock_filter*>(kScratchAddress + offsetof(Filter, code));
  call.tracee.put(kScratchAddress, program);
  constexpr std::uint64_t kFlags = SECCOMP_FILTER_FLAG_TSYNC | SECCOMP_FILTER_FLAG_SPEC_ALLOW;
  return call.tracee.execute(SYS_seccomp, {SECCOMP_SET_MODE_FILTER, kFlags, kScratchAddress}) == 0;
}

// Descriptors

std::shared_ptr<File> Call::file(int descriptor) const {
  const auto found = process.files.find(descriptor);
  return found == process.files.end() ? nullptr : found->second;
}

bool Call::is_open(int descriptor) const { return has_descriptor(tracee, descriptor); }

Result Call::open(std::shared_ptr<File> opened, int flags) const {
  require(opened != nullptr, "an emulated descriptor has a file");
  if (flags & O_NONBLOCK) opened->flags |= O_NONBLOCK;
  const Result descriptor = execute(SYS_socket, AF_UNIX, SOCK_STREAM | (flags & O_CLOEXEC), 0);
  return install(descriptor, std::move(opened));
}

Result Call::open_pair(std::pair<std::shared_ptr<File>, std::shared_ptr<File>> files, int flags,
                       Pointer<std::array<int, 2>> out) const {
  require(files.first && files.second, "an emulated descriptor has a file");
  const Result error =
      execute(SYS_socketpair, AF_UNIX, SOCK_STREAM | (flags & O_CLOEXEC), 0, out.address());
  if (error != 0) return error;
  const std::array<int, 2> descriptors = out.get();
  if (flags & O_NONBLOCK) {
    files.first->flags |= O_NONBLOCK;
    files.second->flags |= O_NONBLOCK;
  }
  install(descriptors[0], files.first);
  install(descriptors[1], files.second);
  return 0;
}

Result Call::install(Result descriptor, std::shared_ptr<File> opened) const {
  if (descriptor < 0) return descriptor;
  const auto replaced = process.files.extract(static_cast<int>(descriptor));
  if (opened && opened->has_simulated_contents()) trap_pread(*this, static_cast<int>(descriptor));
  if (opened) process.files.emplace(descriptor, std::move(opened));
  return descriptor;
}

Descriptor Call::borrow(int descriptor) const {
  const Descriptor handle(::syscall(SYS_pidfd_open, process.host_id, 0));
  return Descriptor(::syscall(SYS_pidfd_getfd, handle.number(), descriptor, 0));
}

std::string Call::resolve(int folder, const std::string& path) const {
  if (path.empty()) return {};
  // The tracer cannot follow the links to the program's descriptors.
  for (const std::string_view links : {"/proc/self/fd/", "/dev/fd/"}) {
    if (!path.starts_with(links)) continue;
    int linked = -1;
    const char* rest = std::from_chars(&path[links.size()], &path[path.size()], linked).ptr;
    if (linked >= 0 && *rest == '/') return resolve(linked, std::string(".") + rest);
  }
  std::string absolute = path.substr(0, path.find_last_not_of('/') + 1);
  if (path[0] != '/') absolute = tracee.path_of(folder) + '/' + absolute;
  const std::size_t slash = absolute.rfind('/');
  if (slash == std::string::npos) return "/";
  const Descriptor parent = system.kernel.sandbox.open(absolute.substr(0, slash + 1), O_PATH);
  if (!parent) return {};
  const std::string real = path_of(parent);
  return (real == "/" ? "" : real) + absolute.substr(slash);
}

Result Call::refuse(const std::string& feature, int error) const {
  system.kernel.report_unsupported(feature + " (refused)");
  return -error;
}

// Waiting

Result Call::block(std::optional<Duration> timeout, Result on_timeout) const {
  if (!timeout) return kBlock;
  if (!wait.deadline && *timeout <= Duration::zero()) {
    // A thread that does nothing but poll would need a million calls for each simulated second. It
    // is delayed more and more instead, as on a busy machine; an awaited event still wakes it.
    constexpr std::int64_t kFreePolls = 100;
    constexpr std::int64_t kDelayMaxUs = 1000;
    wait.is_empty_poll = true;
    if (thread.empty_polls < kFreePolls) return on_timeout;
    wait.deadline = system.kernel.clock.monotonic() +
                    std::chrono::microseconds(std::min(thread.empty_polls, kDelayMaxUs));
  }
  if (!wait.deadline)
    wait.deadline = system.kernel.clock.monotonic() + system.kernel.timers.with_slack(*timeout);
  return system.kernel.clock.monotonic() >= *wait.deadline ? on_timeout : kBlock;
}

Result Call::block_until(Duration time, bool is_wall_clock, Result on_timeout) const {
  const Duration left =
      time - (is_wall_clock ? system.kernel.clock.wall() : system.kernel.clock.monotonic());
  if (left <= Duration::zero()) return on_timeout;
  wait.deadline = system.kernel.clock.monotonic() + system.kernel.timers.with_slack(left);
  return kBlock;
}

Result Call::block_on(const std::shared_ptr<File>& awaited, Duration timeout) const {
  require(timeout >= Duration::zero(), "the timeout of a file is not negative");
  if (awaited->flags & O_NONBLOCK) return -EAGAIN;
  wait.files = {awaited};
  wait.is_restartable = timeout == Duration::zero();
  return wait.is_restartable ? kBlock : block(timeout, -EAGAIN);
}

Result Call::retry_later() const {
  wait.deadline = system.kernel.clock.monotonic() + std::chrono::milliseconds(5);
  return kBlock;
}

std::vector<iovec> Call::pieces_at(Address address, std::uint64_t count) const {
  if (count > IOV_MAX) throw CallError{EINVAL};
  std::vector<iovec> pieces(count);
  tracee.read(address, pieces.data(), count * sizeof(iovec));
  return pieces;
}

std::optional<Duration> timeout_at(Pointer<timespec> time) {
  if (!time) return std::nullopt;
  return duration_of(time.get());
}

// The type is before the name for getdents64(2), and in the last byte for getdents(2).
std::string encode_entry(const std::string& name, int type, ino_t number, off_t next, bool is_64) {
  const std::size_t size = (offsetof(dirent64, d_name) + name.size() + 8) / 8 * 8;
  std::string bytes =
      bytes_of(number) + bytes_of(next) + bytes_of(static_cast<std::uint16_t>(size));
  if (is_64) bytes += static_cast<char>(type);
  bytes += name;
  bytes.resize(size);
  if (!is_64) bytes.back() = static_cast<char>(type);
  return bytes;
}

}  // namespace ordeal::sim::process
