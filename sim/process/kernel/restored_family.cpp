#include "sim/process/kernel/restored_family.hpp"

#include <algorithm>
#include <stdexcept>

namespace ordeal::sim::process {
namespace {

siginfo_t details_of_end(const Process& process, int wait_status) {
  siginfo_t details{};
  details.si_signo = SIGCHLD;
  details.si_code = WIFEXITED(wait_status) ? CLD_EXITED : CLD_KILLED;
  details.si_pid = process.id;
  details.si_uid = process.credentials.users[0];
  details.si_status = WIFEXITED(wait_status) ? WEXITSTATUS(wait_status) : WTERMSIG(wait_status);
  return details;
}

}  // namespace

std::optional<EndedChild> take_restored_child(Process& parent, ChildSelection selection,
                                              int options) {
  for (const auto& [id, each] : parent.ended_children) {
    if ((options & WEXITED) == 0 || !selection.has(id, each.group)) continue;
    const EndedChild child = each;
    if ((options & WNOWAIT) == 0) parent.ended_children.erase(child.details.si_pid);
    return child;
  }
  return std::nullopt;
}

bool has_restored_child(GuestKernel& kernel, const Process& parent, ChildSelection selection) {
  return std::ranges::any_of(kernel.tasks.processes(), [&](const Process& child) {
    return child.is_restored && child.parent == parent.id && selection.has(child.id, child.group);
  });
}

void signal_restored_family(GuestKernel& kernel, const Process& process, int wait_status) {
  if (!process.is_restored) return;
  for (const Process& child : kernel.tasks.processes()) {
    // record_end() takes care of SIGKILL.
    if (child.is_restored && child.parent == process.id && child.parent_death_signal != SIGKILL)
      ::kill(child.host_id, child.parent_death_signal);
  }
  Process* parent = kernel.tasks.find_process(process.parent);
  if (parent == nullptr || parent->actions[SIGCHLD].handler == kIgnoreSignal) return;
  const siginfo_t details = details_of_end(process, wait_status);
  if ((parent->actions[SIGCHLD].flags & SA_NOCLDWAIT) == 0)
    parent->ended_children[process.id] = {process.group, wait_status, details};
  // A signal that is pending already keeps its details.
  if ((Tracee(parent->host_id).pending_signals() & signal_bit(SIGCHLD)) != 0) return;
  parent->last_child_change = details;
  ::kill(parent->host_id, SIGCHLD);
}

bool answer_family_query(GuestKernel& kernel, Thread& thread) {
  const std::uint64_t number = thread.tracee.call_number();
  if (!std::ranges::contains(kFamilyQueries, number)) return false;
  const bool has_argument = number == SYS_getpgid || number == SYS_getsid;
  const auto id = has_argument ? static_cast<pid_t>(thread.tracee.arguments()[0]) : 0;
  const Process* subject = id != 0 ? kernel.tasks.find_process(id) : &thread.process;
  if (subject == nullptr) return true;
  const pid_t answer = number == SYS_getppid  ? std::max(subject->parent, 1)
                       : number == SYS_getsid ? subject->session
                                              : subject->group;
  if (answer != 0) thread.tracee.finish_call(answer);
  return true;
}

}  // namespace ordeal::sim::process
