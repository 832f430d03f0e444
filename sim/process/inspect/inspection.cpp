#include "sim/process/inspection.hpp"

#include <sys/syscall.h>

#include <algorithm>
#include <filesystem>

#include "sim/process/inspect/process_end.hpp"
#include "sim/process/kernel/job_control.hpp"
#include "sim/process/net/inet_socket.hpp"
#include "sim/process/system/system.hpp"

namespace ordeal::sim::process {
namespace {

// `abort` and `assert` take about five frames of the C library.
constexpr std::size_t kCrashFramesMax = 24;

// The first thread of a process may have exited, and then has no memory.
ListedProcess described(System& system, const Thread& thread) {
  const Process& process = thread.process;
  const auto is_socket = [&](const auto& entry) {
    return std::ranges::any_of(system.network.ports.bound,
                               [&](const auto& port) { return port.second == entry.second.get(); });
  };
  const auto waits = [&](const Thread& each) {
    return &each.process == &process && !each.wait.files.empty();
  };
  std::error_code ignored;
  return {process.id,
          thread.id,
          std::filesystem::read_symlink(thread.tracee.proc_path("exe"), ignored),
          process.job->command.is_pausable,
          std::ranges::contains(system.kernel.tasks.processes(), process.id, &Process::parent),
          std::ranges::any_of(process.files, is_socket) &&
              std::ranges::any_of(system.kernel.tasks.threads(), waits)};
}

bool exits_with_error(Thread& thread) {
  thread.tracee.load_registers();
  const user_regs_struct& registers = thread.tracee.registers();
  return registers.orig_rax == SYS_exit_group && registers.rdi != 0;
}

// Returns nothing for a process other than the first that merely exits. A handler of a crash may
// have returned, so it counts only if the interrupted instruction is still on the stack.
std::optional<CrashedThread> crash_of(Thread& thread, int signal) {
  const Process& process = thread.process;
  const bool is_first = process.id == process.job->first_process;
  if (signal == 0 && !((is_first || thread.handled_crash != 0) && exits_with_error(thread)))
    return std::nullopt;
  CrashedThread crash{thread_text(thread), process.code.stack_of(thread.tracee, kCrashFramesMax)};
  if (thread.handled_crash != 0) {
    const auto frame =
        std::ranges::find(crash.stack, process.code.name_of(thread.crash_address), &Frame::site);
    if (frame != crash.stack.end())
      return CrashedThread{crash.thread, {frame, crash.stack.end()}, thread.handled_crash};
  }
  return is_first || signal != 0 ? std::optional(crash) : std::nullopt;
}

}  // namespace

std::vector<ListedProcess> list_processes(Host& host) {
  std::vector<ListedProcess> listed;
  for (const Thread& thread : host.system().kernel.tasks.threads()) {
    if (!thread.has_exited && !std::ranges::contains(listed, thread.process.id, &ListedProcess::id))
      listed.push_back(described(host.system(), thread));
  }
  return listed;
}

void hold_process(const ProcessEnd& end) {
  for (Process& process : Host::of(end.node)->system().kernel.tasks.processes())
    process.is_stopped |= process.id == end.process.id;
}

bool on_process_end(System& system, Thread& thread, int signal,
                    std::optional<CrashedThread>& crash) {
  Process& process = thread.process;
  if (std::exchange(process.is_ending, true)) return true;
  if (process.job->command.keeps_last_stack) {
    if (auto latest = crash_of(thread, signal)) crash = std::move(latest);
  }
  if (!process_end_observer()) return true;
  thread.tracee.load_registers();
  process_end_observer()({system.kernel.node, described(system, thread), signal});
  return !hold_if_stopped(thread);
}

bool awaits_input(Host& host, JobId job) {
  return std::ranges::any_of(host.system().kernel.tasks.threads(), [job](const Thread& thread) {
    const Job& own = *thread.process.job;
    return own.id == job && thread.is_blocked &&
           std::ranges::contains(thread.wait.files, own.input_reader.lock());
  });
}

std::string root_folder(Host& host) { return host.system().kernel.sandbox.outside_path("/"); }

}  // namespace ordeal::sim::process
