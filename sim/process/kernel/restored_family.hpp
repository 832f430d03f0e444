#pragma once
// Keeps up the relations between processes that have been restored from a snapshot. For the kernel,
// each is a child of the sandbox's first process, in a group of its own. The simulator therefore
// does for them what the kernel does for all others. Sources: wait(2), credentials(7).

#include <sys/syscall.h>
#include <sys/wait.h>

#include <optional>

#include "sim/process/kernel/guest_kernel.hpp"

namespace ordeal::sim::process {

/// The children that a call of waitid(2) refers to.
struct ChildSelection {
  ChildSelection(const Process& caller, int id_type, pid_t wanted)
      : type(id_type), id(id_type == P_PGID && wanted == 0 ? caller.group : wanted) {}
  bool has(pid_t child, pid_t group) const {
    return (type != P_PID || child == id) && (type != P_PGID || group == id);
  }

  int type;
  pid_t id;
};

/// Returns the oldest restored child that has ended, if `options` has WEXITED. Removes it unless
/// `options` has WNOWAIT.
std::optional<EndedChild> take_restored_child(Process& parent, ChildSelection selection,
                                              int options);
/// Returns true if `parent` has a live child in `selection` that was restored.
bool has_restored_child(GuestKernel& kernel, const Process& parent, ChildSelection selection);

/// Sends the signals that the kernel omits at the end of `process`: SIGCHLD to the parent of a
/// restored process, and that of PR_SET_PDEATHSIG to restored children.
void signal_restored_family(GuestKernel& kernel, const Process& process, int wait_status);

/// The calls that ask for a parent, a group or a session. They stop only restored processes.
inline constexpr std::uint32_t kFamilyQueries[] = {SYS_getppid, SYS_getpgrp, SYS_getpgid,
                                                   SYS_getsid};
/// Answers the thread's call if it is such a query, and returns true. That must take no time.
bool answer_family_query(GuestKernel& kernel, Thread& thread);

}  // namespace ordeal::sim::process
