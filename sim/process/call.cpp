#include "sim/process/call.hpp"

#include <linux/audit.h>
#include <linux/seccomp.h>
#include <sys/mman.h>
#include <sys/socket.h>

#include <algorithm>
#include <charconv>
#include <climits>
#include <cstddef>
#include <filesystem>

#include "sim/process/nested_calls.hpp"
#include "sim/process/path_argument.hpp"
#include "sim/process/sdk.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::size_t kCallNumbers = 512;

struct CallName {
  std::uint64_t number;
  const char* name;
};

// CMake generates the entries from <asm/unistd_64.h>.
constexpr CallName kCallNames[] = {
#include "sim/process/call_names.inc"
};

// Indexed by the number of the call; null for an unknown one.
const std::array<const CallSpec*, kCallNumbers>& ordinary_calls() {
  static const auto table = [] {
    std::array<const CallSpec*, kCallNumbers> specs{};
    for (const auto area :
         {async_io_calls, attribute_calls, descriptor_calls, file_system_calls, folder_calls,
          inotify_calls, io_uring_calls, machine_calls, mapping_calls, poll_calls, priority_calls,
          process_calls, sdk_calls, signal_calls, socket_calls, splice_calls, time_calls,
          transfer_calls, user_calls}) {
      for (const CallSpec& spec : area()) {
        const CallSpec*& entry = specs.at(static_cast<std::size_t>(spec.number));
        require(entry == nullptr, "no system call is in the tables twice");
        entry = &spec;
      }
    }
    return specs;
  }();
  return table;
}

const std::array<const CallSpec*, kCallNumbers>& call_table() {
  static const auto table = [] {
    std::array<const CallSpec*, kCallNumbers> specs = ordinary_calls();
    for (const CallSpec& spec : procfs::overriding_calls()) {
      const CallSpec*& entry = specs.at(static_cast<std::size_t>(spec.number));
      require(entry != nullptr, "an overriding call has an ordinary entry");
      entry = &spec;
    }
    return specs;
  }();
  return table;
}

bool has_descriptor(const Tracee& tracee, int descriptor) {
  struct stat status {};
  return ::lstat(tracee.descriptor_link(descriptor).c_str(), &status) == 0;
}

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
  if (!is_added) call.system.report_unsupported("pread of /proc, /sys or /dev/urandom (ignored)");
}

}  // namespace

const CallSpec* find_call(std::uint64_t number) {
  return number < kCallNumbers ? call_table()[number] : nullptr;
}

Result pass_on(Call& call) {
  const CallSpec& spec = *ordinary_calls().at(call.tracee.call_number());
  return spec.handler != nullptr ? spec.handler(call) : kNative;
}

std::string call_name(std::uint64_t number) {
  for (const CallName& known : kCallNames) {
    if (known.number == number) return known.name;
  }
  return "number " + std::to_string(number);
}

Result dispatch(System& system, Thread& thread) {
  require(thread.is_in_call && !thread.has_exited, "a handler runs for a live thread in a call");
  Call call{system, thread, thread.process, thread.tracee, thread.wait};
  system.caller = &thread;
  if (!call.process.work.empty()) call.tracee.keeping_call([&] { run_work(call); });
  const std::uint64_t number = thread.tracee.call_number();
  const CallSpec* spec = find_call(number);
  if (spec == nullptr) return call.refuse("system call " + call_name(number), ENOSYS);
  require(spec->handler != nullptr, "a call that is passed through does not stop the thread");
  return result_of([&] {
    const std::optional<Result> redirected = redirect_to_sdk_library(call, *spec);
    return redirected ? *redirected : spec->handler(call);
  });
}

std::vector<sock_filter> seccomp_filter(bool has_image) {
  const auto load = [](std::size_t offset) -> sock_filter {
    return BPF_STMT(BPF_LD | BPF_W | BPF_ABS, static_cast<std::uint32_t>(offset));
  };
  constexpr sock_filter kAllow = BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW);
  std::vector<sock_filter> filter = {
      load(offsetof(seccomp_data, arch)), BPF_JUMP(BPF_JMP | BPF_JEQ, AUDIT_ARCH_X86_64, 1, 0),
      BPF_STMT(BPF_RET, SECCOMP_RET_ERRNO | ENOSYS), load(offsetof(seccomp_data, nr))};
  for (const CallSpec* spec : call_table()) {
    if (spec == nullptr) continue;
    // Only the processes that need it stop at mprotect(2); see calls_mapping.cpp.
    const bool is_exempt =
        spec->number == SYS_mprotect || (!has_image && needs_simulated_users(spec->number));
    if (spec->handler != nullptr && !is_exempt) continue;
    if (spec->number == SYS_shmget) continue;  // See System::handle_trap().
    const auto number = static_cast<std::uint32_t>(spec->number);
    filter.insert(filter.end(), {BPF_JUMP(BPF_JMP | BPF_JEQ, number, 0, 1), kAllow});
  }
  // Allocators call madvise(2) frequently, and only MADV_REMOVE changes a file.
  filter.insert(filter.end(), {BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_madvise, 0, 4),
                               load(offsetof(seccomp_data, args) + 2 * sizeof(std::uint64_t)),
                               BPF_JUMP(BPF_JMP | BPF_JEQ, MADV_REMOVE, 1, 0), kAllow,
                               BPF_STMT(BPF_RET, SECCOMP_RET_TRACE)});
  // A short pread(2) stops only through trap_pread().
  filter.insert(filter.end(), {BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_pread64, 0, 4),
                               load(offsetof(seccomp_data, args) + 2 * sizeof(std::uint64_t)),
                               BPF_JUMP(BPF_JMP | BPF_JGE, Tracee::kLongReadBytes, 1, 0), kAllow,
                               BPF_STMT(BPF_RET, SECCOMP_RET_TRACE)});
  // Private mappings are frequent, and need a handler only if they hold the code of a file.
  filter.insert(filter.end(), {BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_mmap, 0, 6),
                               load(offsetof(seccomp_data, args) + 3 * sizeof(std::uint64_t)),
                               BPF_JUMP(BPF_JMP | BPF_JSET, MAP_SHARED, 4, 0),
                               BPF_JUMP(BPF_JMP | BPF_JSET, MAP_ANONYMOUS, 2, 0),
                               load(offsetof(seccomp_data, args) + 2 * sizeof(std::uint64_t)),
                               BPF_JUMP(BPF_JMP | BPF_JSET, PROT_EXEC, 1, 0), kAllow,
                               BPF_STMT(BPF_RET, SECCOMP_RET_TRACE)});
  return filter;
}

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

void forget_closed_files(Thread& thread) {
  std::erase_if(thread.process.files,
                [&](const auto& entry) { return !has_descriptor(thread.tracee, entry.first); });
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
  const Descriptor parent = system.sandbox().open(absolute.substr(0, slash + 1), O_PATH);
  if (!parent) return {};
  const std::string real = path_of(parent);
  return (real == "/" ? "" : real) + absolute.substr(slash);
}

Result Call::refuse(const std::string& feature, int error) const {
  system.report_unsupported(feature + " (refused)");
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
    wait.deadline =
        system.monotonic() + std::chrono::microseconds(std::min(thread.empty_polls, kDelayMaxUs));
  }
  if (!wait.deadline) wait.deadline = system.monotonic() + system.with_slack(*timeout);
  return system.monotonic() >= *wait.deadline ? on_timeout : kBlock;
}

Result Call::block_until(Duration time, bool is_wall_clock, Result on_timeout) const {
  const Duration left = time - (is_wall_clock ? system.wall() : system.monotonic());
  if (left <= Duration::zero()) return on_timeout;
  wait.deadline = system.monotonic() + system.with_slack(left);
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
  wait.deadline = system.monotonic() + std::chrono::milliseconds(5);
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

Duration duration_of(const timespec& time) {
  constexpr std::time_t kSecondsMax = 4'000'000'000;
  if (time.tv_sec < 0 || time.tv_nsec < 0 || time.tv_nsec >= 1'000'000'000) throw CallError{EINVAL};
  return std::chrono::seconds(std::min(time.tv_sec, kSecondsMax)) + Duration(time.tv_nsec);
}

timespec timespec_of(Duration time) {
  const std::int64_t ns = std::max<std::int64_t>(time.count(), 0);
  return {ns / 1'000'000'000, ns % 1'000'000'000};
}

}  // namespace ordeal::sim::process
