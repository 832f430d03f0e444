#include "sim/process/system/signal_driven_io.hpp"

#include <linux/sockios.h>
#include <sys/ioctl.h>

#include <algorithm>
#include <climits>
#include <csignal>

#include "sim/process/kernel/special_files.hpp"

namespace ordeal::sim::process {
namespace {

Result set_sigio_owner(System& system, File& file, const f_owner_ex& owner) {
  const auto is_owner = [&](const Thread& thread) {
    return thread.id == owner.pid || thread.process.group == owner.pid;
  };
  if (owner.pid != 0 && std::ranges::none_of(system.kernel.tasks.threads(), is_owner))
    return -ESRCH;
  file.sigio_owner = owner;
  return 0;
}

// A negative id names a process group.
Result set_sigio_owner(System& system, File& file, int id) {
  if (id == INT_MIN) return -EINVAL;
  return set_sigio_owner(system, file, {id < 0 ? F_OWNER_PGRP : F_OWNER_PID, std::abs(id)});
}

int sigio_owner_id(const File& file) {
  return file.sigio_owner.type == F_OWNER_PGRP ? -file.sigio_owner.pid : file.sigio_owner.pid;
}

}  // namespace

bool can_send_sigio(const File* file) {
  return file != nullptr && file->type() != 0 && !dynamic_cast<const Epoll*>(file) &&
         !dynamic_cast<const EventFile*>(file) && !dynamic_cast<const TimerFile*>(file) &&
         !dynamic_cast<const SignalFile*>(file);
}

std::optional<Result> control_sigio(Call& call, File* file, int command, std::uint64_t argument) {
  constexpr int kCommands[] = {F_GETOWN, F_GETOWN_EX, F_GETSIG, F_SETOWN, F_SETOWN_EX, F_SETSIG};
  if (!std::ranges::contains(kCommands, command)) return std::nullopt;
  if (!can_send_sigio(file)) return kNative;  // The kernel stores a setting that has no effect.
  const Pointer<f_owner_ex> owner(call.tracee, argument);
  switch (command) {
    case F_GETOWN:
      return sigio_owner_id(*file);
    case F_GETOWN_EX:
      owner.put(file->sigio_owner);
      return 0;
    case F_SETOWN:
      return set_sigio_owner(call.system, *file, static_cast<int>(argument));
    case F_SETOWN_EX:
      if (owner.as<unsigned>().get() > F_OWNER_PGRP) return -EINVAL;
      return set_sigio_owner(call.system, *file, owner.get());
    case F_SETSIG:  // The tracer cannot send a signal whose details name the descriptor.
      return static_cast<int>(argument) == 0 ? 0 : call.refuse("fcntl command F_SETSIG", EINVAL);
    default:
      return 0;
  }
}

std::optional<Result> request_sigio(Call& call, File& file, unsigned request, Pointer<int> value) {
  if (request == FIOASYNC && can_send_sigio(&file)) {
    file.flags = (file.flags & ~O_ASYNC) | (value.get() != 0 ? O_ASYNC : 0);
    return 0;
  }
  if (file.type() != S_IFSOCK) return std::nullopt;
  if (request == FIOSETOWN || request == SIOCSPGRP) {
    return set_sigio_owner(call.system, file, value.get());
  }
  if (request != FIOGETOWN && request != SIOCGPGRP) return std::nullopt;
  value.put(sigio_owner_id(file));
  return 0;
}

}  // namespace ordeal::sim::process
