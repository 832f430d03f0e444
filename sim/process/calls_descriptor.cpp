// Handles the system calls that create, duplicate, configure, lock and close descriptors.

#include <sys/eventfd.h>
#include <sys/file.h>
#include <sys/ioctl.h>

#include "sim/process/call.hpp"
#include "sim/process/interfaces.hpp"
#include "sim/process/pipe.hpp"
#include "sim/process/special_files.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::size_t kPipeBytes = 64 * 1024;

Result open_pipe(Call& call, std::uint64_t flags) {
  if (flags & O_DIRECT) return call.refuse("pipes in packet mode", EINVAL);
  if (static_cast<int>(flags) & ~(O_CLOEXEC | O_NONBLOCK)) return -EINVAL;
  return call.open_pair(make_pipe(call.system, kPipeBytes), flags, call[0]);
}

Result open_event_file(Call& call, std::uint64_t flags) {
  if (static_cast<int>(flags) & ~(EFD_CLOEXEC | EFD_NONBLOCK | EFD_SEMAPHORE)) return -EINVAL;
  const auto count = static_cast<unsigned>(call[0]);
  return call.open(std::make_shared<EventFile>(call.system, count, flags & EFD_SEMAPHORE), flags);
}

Result sys_close(Call& call) {
  call.install(call.integer(0), nullptr);
  return kNative;
}

Result sys_close_range(Call& call) {
  const Result result = call.tracee.execute();
  forget_closed_files(call.thread);
  return result;
}

Result duplicate(Call& call) {
  std::shared_ptr<File> file = call.file(call.integer(0));
  return call.install(call.tracee.execute(), std::move(file));
}

// The kernel must not block, so a call that waits for a lock polls with `attempt`.
Result wait_for_lock(Call& call, Result attempt) {
  if (attempt != -EAGAIN && attempt != -EACCES) return attempt;
  call.wait.is_restartable = true;
  return call.retry_later();
}

Result sys_flock(Call& call) {
  if (call[1] & (LOCK_NB | LOCK_UN)) return kNative;
  return wait_for_lock(call, call.tracee.execute(SYS_flock, {call[0], call[1] | LOCK_NB}));
}

// O_DIRECT is accepted and has no effect: it does not make writes durable.
Result set_status_flags(Call& call, File* file) {
  constexpr int kSettable = O_APPEND | O_NONBLOCK | O_DIRECT;
  if (call[2] & O_ASYNC) return call.refuse("O_ASYNC", EINVAL);
  if (file != nullptr) file->flags = (file->flags & ~kSettable) | (call.integer(2) & kSettable);
  if (file != nullptr && file->type() != 0) return 0;
  return call.tracee.execute(SYS_fcntl, {call[0], F_SETFL, call[2] & ~std::uint64_t{O_DIRECT}});
}

Result sys_fcntl(Call& call) {
  const std::shared_ptr<File> file = call.file(call.integer(0));
  const bool is_emulated = file && file->type() != 0;
  switch (call.integer(1)) {
    case F_DUPFD:
    case F_DUPFD_CLOEXEC:
      return duplicate(call);
    case F_GETFL:
      return is_emulated ? file->flags : kNative;
    case F_SETFL:
      return set_status_flags(call, file.get());
    case F_SETLKW:
      return wait_for_lock(call, call.tracee.execute(SYS_fcntl, {call[0], F_SETLK, call[2]}));
    case F_OFD_SETLKW:
      return wait_for_lock(call, call.tracee.execute(SYS_fcntl, {call[0], F_OFD_SETLK, call[2]}));
    case F_GETPIPE_SZ:
      return is_emulated ? Result{kPipeBytes} : kNative;
    case F_SETPIPE_SZ:
      return -EPERM;  // As if the size exceeded fs.pipe-max-size.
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
      return call.refuse("fcntl command " + std::to_string(call.integer(1)), EINVAL);
  }
}

Result sys_ioctl(Call& call) {
  const std::shared_ptr<File> file = call.file(call.integer(0));
  const auto request = static_cast<std::uint32_t>(call[1]);
  const bool is_emulated = file && file->type() != 0;
  if (request == FIOCLEX || request == FIONCLEX) return kNative;
  if (!is_emulated && (request == FIONBIO || request == FIONREAD)) return kNative;
  if (request == FIONBIO) {
    file->flags =
        (file->flags & ~O_NONBLOCK) | (call.tracee.get<int>(call[2]) != 0 ? O_NONBLOCK : 0);
    return 0;
  }
  if (request == FIONREAD) {
    call.tracee.put(call[2], static_cast<int>(file->readable_bytes()));
    return 0;
  }
  if (const auto* socket = dynamic_cast<const Socket*>(file.get())) {
    if (const std::optional<Result> result = query_interfaces(call)) return *result;
    if (request == TIOCOUTQ) {
      call.tracee.put(call[2], static_cast<int>(socket->unsent_bytes()));
      return 0;
    }
  }
  if (!file && !call.is_open(call.integer(0))) return -EBADF;
  // No file is a terminal, and the disk has no special features such as cloning.
  if (!is_emulated || _IOC_TYPE(request) == 'T') return -ENOTTY;
  return call.refuse("ioctl request " + std::to_string(request), ENOTTY);
}

constexpr CallSpec kDescriptorCalls[] = {
    {SYS_close, sys_close},
    {SYS_close_range, sys_close_range},
    {SYS_dup, duplicate},
    {SYS_dup2, duplicate},
    {SYS_dup3, duplicate},
    {SYS_eventfd, [](Call& call) { return open_event_file(call, 0); }},
    {SYS_eventfd2, [](Call& call) { return open_event_file(call, call[1]); }},
    {SYS_fcntl, sys_fcntl},
    {SYS_flock, sys_flock},
    {SYS_ioctl, sys_ioctl},
    {SYS_lseek, nullptr},
    {SYS_memfd_create, nullptr},
    {SYS_pipe, [](Call& call) { return open_pipe(call, 0); }},
    {SYS_pipe2, [](Call& call) { return open_pipe(call, call[1]); }},
};

}  // namespace

std::span<const CallSpec> descriptor_calls() { return kDescriptorCalls; }

}  // namespace ordeal::sim::process
