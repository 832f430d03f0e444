#include "sim/process/kernel/job_control.hpp"

#include <sys/signalfd.h>

#include <algorithm>

#include "sim/process/kernel/signals.hpp"
#include "sim/process/platform/machine.hpp"

namespace ordeal::sim::process {
namespace {

// No shell could continue such a group; see setpgid(2).
bool is_orphaned_group(GuestKernel& kernel, pid_t group) {
  return std::ranges::none_of(kernel.tasks.processes(), [&](const Process& member) {
    const Process* parent = kernel.tasks.find_process(member.parent);
    return member.group == group && parent != nullptr && parent->group != group &&
           ::getsid(parent->host_id) == ::getsid(member.host_id);
  });
}

void notify_parent(GuestKernel& kernel, Process& child, int code, int signal) {
  siginfo_t change{};
  change.si_signo = SIGCHLD;
  change.si_code = code;
  change.si_pid = child.id;
  change.si_uid = child.credentials.users[0];
  change.si_status = signal;
  child.unreported_change = change;
  Process* parent = kernel.tasks.find_process(child.parent);
  if (parent == nullptr) return;
  if (parent->actions[SIGCHLD].flags & SA_NOCLDSTOP) return notice_signal(kernel, *parent);
  parent->last_child_change = change;
  raise_signal(kernel, *parent, SIGCHLD);
}

}  // namespace

bool stops_by_default(const Process& process, int signal) {
  return (signal == SIGSTOP || signal == SIGTSTP || signal == SIGTTIN || signal == SIGTTOU) &&
         process.actions[static_cast<std::size_t>(signal)].handler == 0;
}

void stop_process(GuestKernel& kernel, Process& process, int signal) {
  if (signal != SIGSTOP && is_orphaned_group(kernel, process.group)) return;
  if (!std::exchange(process.is_stopped, true)) notify_parent(kernel, process, CLD_STOPPED, signal);
}

void continue_process(GuestKernel& kernel, Process& process) {
  if (!std::exchange(process.is_stopped, false)) return;
  notify_parent(kernel, process, CLD_CONTINUED, SIGCONT);
  notice_signal(kernel, process);
}

bool hold_if_stopped(Thread& thread) {
  if (thread.process.is_stopped) thread.is_blocked = true;
  return thread.process.is_stopped;
}

siginfo_t corrected_signal(const Process& receiver, siginfo_t details) {
  if (details.si_signo != SIGCHLD) return details;
  // The tracer has no id inside the sandbox.
  if (details.si_code == SI_USER && details.si_pid == 0)
    return receiver.last_child_change.value_or(details);
  if (details.si_code > 0) details.si_utime = details.si_stime = 0;
  return details;
}

void correct_signal_records(const Thread& reader, std::span<const iovec> pieces, std::size_t size) {
  signalfd_siginfo record{};
  for (std::size_t at = 0; at < size; at += sizeof record) {
    reader.tracee.gather(pieces, at, sizeof record)
        .copy(reinterpret_cast<char*>(&record), sizeof record);
    if (record.ssi_signo != SIGCHLD) continue;
    const std::optional<siginfo_t>& change = reader.process.last_child_change;
    if (record.ssi_code == SI_USER && record.ssi_pid == 0 && change) {
      record.ssi_code = change->si_code;
      record.ssi_pid = static_cast<std::uint32_t>(change->si_pid);
      record.ssi_status = change->si_status;
    }
    record.ssi_utime = record.ssi_stime = 0;
    reader.tracee.scatter(pieces, at, bytes_of(record));
  }
}

std::vector<pid_t> record_end(GuestKernel& kernel, Process& process) {
  kernel.tasks.ended_processes[process.id] = process.times();
  for (const std::weak_ptr<File>& each : process.pid_files) {
    if (const std::shared_ptr<File> file = each.lock()) file->changed(POLLIN);
  }
  Process* reaper = kernel.tasks.find_process(process.parent);
  while (reaper != nullptr && !reaper->is_subreaper)
    reaper = kernel.tasks.find_process(reaper->parent);
  if (reaper != nullptr) notice_signal(kernel, *reaper);  // It may have inherited a zombie.
  std::vector<pid_t> doomed;
  for (Process& child : kernel.tasks.processes()) {
    if (child.parent != process.id) continue;
    child.parent = reaper != nullptr ? reaper->id : 0;
    if (child.parent_death_signal == SIGKILL) doomed.push_back(child.id);
  }
  return doomed;
}

rusage usage_of(Duration processor_time) {
  const timespec time = timespec_of(processor_time);
  rusage usage{};
  usage.ru_utime = {time.tv_sec, time.tv_nsec / 1000};
  usage.ru_maxrss = processor_time > Duration::zero() ? long{kResidentSizeKib} : 0;
  return usage;
}

std::shared_ptr<PidFile> PidFile::create(GuestKernel& kernel, pid_t id) {
  auto file = std::make_shared<PidFile>(kernel, id);
  if (Process* process = kernel.tasks.find_process(id)) {
    std::erase_if(process->pid_files, [](const auto& each) { return each.expired(); });
    process->pid_files.push_back(file);
  }
  return file;
}

}  // namespace ordeal::sim::process
