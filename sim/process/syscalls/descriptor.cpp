// Handles the system calls that create, duplicate, configure, lock and close descriptors.

#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/ioctl.h>

#include <algorithm>

#include "sim/process/kernel/pipe.hpp"
#include "sim/process/kernel/special_files.hpp"
#include "sim/process/net/interfaces.hpp"
#include "sim/process/syscalls/table.hpp"
#include "sim/process/system/call.hpp"
#include "sim/process/system/signal_driven_io.hpp"

namespace ordeal::sim::process {
namespace {

Result sys_pipe2(Call& call, Pointer<std::array<int, 2>> descriptors, Flags flags) {
  if (flags & O_DIRECT) return call.refuse("pipes in packet mode", EINVAL);
  if (flags & ~(O_CLOEXEC | O_NONBLOCK)) return -EINVAL;
  return call.open_pair(make_pipe(call.kernel, kPipeBytes), flags, descriptors);
}

Result sys_pipe(Call& call, Pointer<std::array<int, 2>> descriptors) {
  return sys_pipe2(call, descriptors, Flags{0});
}

// Implements F_GETPIPE_SZ, or F_SETPIPE_SZ if there is a `size`. Standard output never fills up.
Result pipe_size(File* file, std::optional<std::uint64_t> size) {
  if (dynamic_cast<OutputFile*>(file) != nullptr) return size ? -EPERM : Result{kPipeBytes};
  auto* end = dynamic_cast<PipeEnd*>(file);
  if (end == nullptr) return -EBADF;
  return size ? end->resize(static_cast<std::uint32_t>(*size))
              : static_cast<Result>(std::min(end->pipe()->capacity, kPipeBytesMax));
}

Result sys_eventfd2(Call& call, unsigned count, Flags flags) {
  if (flags & ~(EFD_CLOEXEC | EFD_NONBLOCK | EFD_SEMAPHORE)) return -EINVAL;
  return call.open(std::make_shared<EventFile>(call.kernel, count, flags & EFD_SEMAPHORE), flags);
}

Result sys_eventfd(Call& call, unsigned count) { return sys_eventfd2(call, count, Flags{0}); }

Result sys_close(Call& call, Fd descriptor) {
  call.install(descriptor, nullptr);
  return kNative;
}

Result sys_close_range(Call& call, unsigned /*first*/, unsigned /*last*/, Flags /*flags*/) {
  const Result result = call.tracee.execute();
  forget_closed_files(call.thread);
  return result;
}

// The kernel executes the pending call, which may be any that duplicates `original`.
Result sys_dup(Call& call, Fd original) {
  std::shared_ptr<File> file = call.file(original);
  return call.install(call.tracee.execute(), std::move(file));
}

Result sys_dup2(Call& call, Fd original, Fd /*copy*/) { return sys_dup(call, original); }

Result sys_dup3(Call& call, Fd original, Fd /*copy*/, Flags /*flags*/) {
  return sys_dup(call, original);
}

// The kernel must not block, so a call that waits for a lock polls with `attempt`.
Result wait_for_lock(Call& call, Result attempt) {
  if (attempt != -EAGAIN && attempt != -EACCES) return attempt;
  call.wait.is_restartable = true;
  return call.retry_later();
}

// Returns a process whose lock conflicts with Wait::lock, or a number below 1. The waiter asks the
// kernel itself, because locks may have changed since its last attempt, and its own do not count.
pid_t lock_holder(Thread& waiter) {
  Tracee& tracee = waiter.tracee;
  const auto descriptor = static_cast<std::uint64_t>(waiter.wait.lock->descriptor);
  tracee.put(kScratchAddress, waiter.wait.lock->range);
  if (tracee.execute(SYS_fcntl, {descriptor, F_GETLK, kScratchAddress}) != 0) return 0;
  const auto conflict = tracee.get<struct flock>(kScratchAddress);
  return conflict.l_type == F_UNLCK ? 0 : conflict.l_pid;
}

// Returns true if the chain of holders that wait for locks leads back to the caller. As in Linux,
// the search is bounded, and locks belong to processes and not to threads.
bool closes_lock_cycle(const Call& call) {
  constexpr int kChainMax = 12;
  std::list<Thread>& threads = call.kernel.tasks.threads();
  Thread* waiter = &call.thread;
  for (int length = 0; length < kChainMax; ++length) {
    const pid_t holder = lock_holder(*waiter);
    if (holder == call.process.id) return true;
    const auto next = std::ranges::find_if(threads, [holder](const Thread& each) {
      return each.process.id == holder && each.wait.lock && !each.process.is_stopped;
    });
    if (next == threads.end()) break;
    waiter = &*next;
  }
  return false;
}

// Implements F_SETLKW.
Result wait_for_record_lock(Call& call, Fd descriptor, Address range) {
  const Result result = wait_for_lock(call, call.execute(SYS_fcntl, descriptor, F_SETLK, range));
  if (result != kBlock) return result;
  call.wait.lock = LockRequest{descriptor, call.tracee.get<struct flock>(range)};
  return closes_lock_cycle(call) ? -EDEADLK : kBlock;
}

Result sys_flock(Call& call, Fd descriptor, Flags operation) {
  if (operation & (LOCK_NB | LOCK_UN)) return kNative;
  return wait_for_lock(call, call.execute(SYS_flock, descriptor, operation | LOCK_NB));
}

// O_DIRECT is accepted and has no effect: it does not make writes durable.
Result set_status_flags(Call& call, Fd descriptor, File* file, int flags) {
  constexpr int kSettable = O_APPEND | O_NONBLOCK | O_DIRECT;
  if (can_send_sigio(file)) file->flags = (file->flags & ~O_ASYNC) | (flags & O_ASYNC);
  if (file != nullptr) file->flags = (file->flags & ~kSettable) | (flags & kSettable);
  if (file != nullptr && file->type() != 0) return 0;
  return call.execute(SYS_fcntl, descriptor, F_SETFL, flags & ~O_DIRECT);
}

Result sys_fcntl(Call& call, Fd descriptor, int command, std::uint64_t argument) {
  const std::shared_ptr<File> file = call.file(descriptor);
  const bool is_emulated = file && file->type() != 0;
  switch (command) {
    case F_DUPFD:
    case F_DUPFD_CLOEXEC:
      return sys_dup(call, descriptor);
    case F_GETFL:
      return is_emulated ? file->flags : kNative;
    case F_SETFL:
      return set_status_flags(call, descriptor, file.get(), static_cast<int>(argument));
    case F_SETLKW:
      return wait_for_record_lock(call, descriptor, argument);
    case F_OFD_SETLKW:
      return wait_for_lock(call, call.execute(SYS_fcntl, descriptor, F_OFD_SETLK, argument));
    case F_GETPIPE_SZ:
      return pipe_size(file.get(), std::nullopt);
    case F_SETPIPE_SZ:
      return pipe_size(file.get(), argument);
    case F_NOTIFY:  // Only a request for no events, which ends earlier ones, is harmless.
      return (argument & ~DN_MULTISHOT) == 0 ? kNative : call.refuse("F_NOTIFY", EINVAL);
    case F_GETFD:
    case F_SETFD:
    case F_GETLK:
    case F_SETLK:
    case F_OFD_GETLK:
    case F_OFD_SETLK:
    case F_ADD_SEALS:
    case F_GET_SEALS:
      return kNative;
    default:
      if (const auto result = control_sigio(call, file.get(), command, argument)) return *result;
      return call.refuse("fcntl command " + std::to_string(command), EINVAL);
  }
}

Result sys_ioctl(Call& call, Fd descriptor, unsigned request, Pointer<> argument) {
  const std::shared_ptr<File> file = call.file(descriptor);
  const bool is_emulated = file && file->type() != 0;
  if (request == FIOCLEX || request == FIONCLEX) return kNative;
  if (!is_emulated && (request == FIONBIO || request == FIONREAD)) return kNative;
  if (request == FIONBIO) {
    file->flags = (file->flags & ~O_NONBLOCK) | (argument.as<int>().get() != 0 ? O_NONBLOCK : 0);
    return 0;
  }
  if (request == FIONREAD) {
    argument.as<int>().put(static_cast<int>(file->readable_bytes()));
    return 0;
  }
  if (const auto* socket = dynamic_cast<const Socket*>(file.get())) {
    if (const auto result = query_socket(call.network, call.tracee, *socket, request, argument))
      return *result;
  }
  if (is_emulated) {
    if (const auto result = request_sigio(call, *file, request, argument.as<int>())) return *result;
  }
  if (!file && !call.is_open(descriptor)) return -EBADF;
  // No file is a terminal, and the disk has no special features such as cloning.
  if (!is_emulated || _IOC_TYPE(request) == 'T') return -ENOTTY;
  return call.refuse("ioctl request " + std::to_string(request), ENOTTY);
}

constexpr CallSpec kDescriptorCalls[] = {
    handled<sys_close>(SYS_close),
    handled<sys_close_range>(SYS_close_range),
    handled<sys_dup>(SYS_dup),
    handled<sys_dup2>(SYS_dup2),
    handled<sys_dup3>(SYS_dup3),
    handled<sys_eventfd>(SYS_eventfd),
    handled<sys_eventfd2>(SYS_eventfd2),
    handled<sys_fcntl>(SYS_fcntl),
    handled<sys_flock>(SYS_flock),
    handled<sys_ioctl>(SYS_ioctl),
    passed_through<Fd, off_t, int>(SYS_lseek),
    passed_through<Path, Flags>(SYS_memfd_create),
    handled<sys_pipe>(SYS_pipe),
    handled<sys_pipe2>(SYS_pipe2),
};

}  // namespace

std::span<const CallSpec> descriptor_calls() { return kDescriptorCalls; }

}  // namespace ordeal::sim::process
