#include "sim/process/kernel/lifecycle.hpp"

#include <sys/wait.h>

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <tuple>

#include "sim/process/call_log.hpp"
#include "sim/process/kernel/coverage_breakpoints.hpp"
#include "sim/process/kernel/job_control.hpp"
#include "sim/process/kernel/restored_family.hpp"
#include "sim/process/kernel/signals.hpp"
#include "sim/process/kernel/traps.hpp"
#include "sim/process/platform/initial_stack.hpp"

namespace ordeal::sim::process {
namespace {

// The destructor of a file may look at the remaining ones.
void close_files(Process& process) {
  while (!process.files.empty()) process.files.erase(process.files.begin());
}

void release_vfork_waiter(GuestKernel& kernel, Process& process) {
  Thread* waiter = kernel.tasks.find_thread(std::exchange(process.vfork_waiter, 0));
  if (waiter == nullptr) return;
  waiter->wait.result = process.id;
  kernel.scheduler.wake(*waiter);
}

void report_exit(GuestKernel& kernel, const Process& process, int wait_status) {
  const std::shared_ptr<Job> job = process.job;
  const ExitStatus status{WIFEXITED(wait_status) ? WEXITSTATUS(wait_status) : 0,
                          WIFSIGNALED(wait_status) ? WTERMSIG(wait_status) : 0};
  if (call_log())
    call_log()({kernel.node.kernel().now(), kernel.node.name(), process.id, "",
                "+++ " + status.text() + " +++"});
  const bool is_first = process.id == job->first_process;
  const bool is_last = std::ranges::count(kernel.tasks.processes(), job, &Process::job) == 1;
  if (is_first) job->status = status;
  if (is_last) job->input.reset();
  const Process* parent = kernel.tasks.find_process(process.parent);
  const bool was_terminated = std::ranges::any_of(process.signals_from_others, [&](int signal) {
    return signal == SIGINT || signal == SIGTERM || signal == SIGQUIT || signal == SIGKILL ||
           (signal == SIGHUP && (status.signal == SIGHUP || status.code == 128 + SIGHUP));
  });
  kernel.scheduler.defer(
      [job, status, is_first, is_last,
       child = ChildExit{process.id, status, process.listened_ports, process.program,
                         process.parent, process.started, kernel.clock.monotonic(), was_terminated,
                         parent != nullptr ? parent->program.name : ""}] {
        const Command& command = job->command;
        if (!job->is_abandoned && !is_first && command.on_child_exit) command.on_child_exit(child);
        if (!job->is_abandoned && is_first && command.on_main_exit) command.on_main_exit(status);
        if (!job->is_abandoned && is_last && command.on_exit) command.on_exit(job->status);
      });
}

}  // namespace

Thread& add_thread(GuestKernel& kernel, Process& process, const Tracee& tracee, pid_t id) {
  Thread& thread = kernel.tasks.add(Thread{tracee, id, process});
  if (kernel.on_new_thread != nullptr) kernel.on_new_thread(kernel.node, thread);
  return thread;
}

void remove_thread(GuestKernel& kernel, Thread& thread) {
  kernel.scheduler.forget(thread);
  kernel.tasks.remove(thread);
}

Thread& adopt_thread(GuestKernel& kernel, Thread& parent, pid_t id, std::uint64_t flags) {
  Tracee tracee(parent.tracee.created());
  tracee.await_creation(parent.tracee);
  Process* process = &parent.process;
  if ((flags & CLONE_THREAD) == 0) {
    process = &kernel.tasks.add(Process{id, tracee.id(), process->id, process->group, process->job,
                                        process->files, process->actions});
    process->started = kernel.clock.monotonic();
    if (flags & CLONE_VFORK) process->vfork_waiter = parent.id;
    process->code = parent.process.code;
    process->program = parent.process.program;
    process->session = parent.process.session;
    process->credentials = parent.process.credentials;
    process->pread_descriptors = parent.process.pread_descriptors;
  }
  process->job->is_concurrent = true;
  parent.process.alone_since = {};
  Thread& thread = add_thread(kernel, *process, tracee, id);
  thread.may_have_signals = parent.may_have_signals;
  thread.priority = parent.priority;
  thread.proc_settings = parent.proc_settings;
  kernel.scheduler.enqueue(thread);
  return thread;
}

void prepare_program(GuestKernel& kernel, Thread& thread) {
  Process& process = thread.process;
  require(thread.id == process.id && thread.tracee.id() == process.host_id,
          "a new program runs in the first thread of its process");
  std::error_code ignored;
  const auto binary = std::filesystem::read_symlink(thread.tracee.proc_path("exe"), ignored);
  const bool has_own_clock = GuestClock::is_ahead_for(binary.filename().native());
  kernel.tasks.executables.insert(
      {install_vdso(thread.tracee, kernel.random.bytes(16), has_own_clock), binary});
  const auto read_list = [&](const char* name) {
    std::vector<std::string> items;
    std::ifstream file(thread.tracee.proc_path(name));
    for (std::string item; std::getline(file, item, '\0');) items.push_back(item);
    return items;
  };
  process.program = {binary.filename(), read_list("cmdline"), read_list("environ"),
                     process.actions[SIGINT].handler == reinterpret_cast<Address>(SIG_IGN)};
  if (const auto& edit = process.job->command.edit_program) {
    const ProgramEdits edits = edit(process.program, process.id);
    edit_initial_stack(thread.tracee, edits.variables, edits.omitted_arguments);
    std::vector<std::string>& arguments = process.program.arguments;
    for (auto each = edits.omitted_arguments.rbegin(); each != edits.omitted_arguments.rend();
         ++each)
      arguments.erase(arguments.begin() + static_cast<std::ptrdiff_t>(*each));
  }
  if (const auto& notify = process.job->command.on_program_start)
    notify(process.program, process.id, process.parent);
  process.code = {};
  process.alone_since = kernel.clock.monotonic();
  add_code(kernel, thread, 0, ~Address{0});
  insert_coverage_breakpoints(thread);
  for (SignalAction& action : process.actions) action = {action.handler == 1 ? Address{1} : 0};
  process.timers.erase(process.timers.lower_bound(0), process.timers.end());
  process.async_contexts.clear();
  Credentials& ids = process.credentials;
  ids.keeps_privileges = false;
  std::tie(ids.users[2], ids.groups[2]) = ids.effective();
  thread.clear_on_exit = 0;
  thread.proc_settings.erase(kThreadNameKey);
  forget_closed_files(thread);
  release_vfork_waiter(kernel, process);
}

void remove_process(GuestKernel& kernel, Process& process) {
  for (auto next = kernel.tasks.threads().begin(); next != kernel.tasks.threads().end();) {
    Thread& thread = *next++;
    if (&thread.process != &process) continue;
    if (thread.tracee.id() != process.host_id) thread.tracee.reap();
    remove_thread(kernel, thread);
  }
  const int status = Tracee(process.host_id).reap();
  close_files(process);
  release_vfork_waiter(kernel, process);
  signal_restored_family(kernel, process, status);
  if (Process* parent = kernel.tasks.find_process(process.parent))
    notice_signal(kernel, *parent);  // SIGCHLD
  kernel.futexes.wake_robust();
  for (Thread& thread : kernel.tasks.threads()) {
    // The kernel has signaled the children that asked for it with PR_SET_PDEATHSIG.
    if (thread.process.parent == process.id) notice_signal(kernel, thread.process, &thread);
  }
  report_exit(kernel, process, status);
  const std::vector<pid_t> doomed = record_end(kernel, process);
  kernel.tasks.remove(process);
  // SIGKILL acts even on stopped threads, so a child that gets it must be removed now.
  for (const pid_t id : doomed) {
    if (Process* child = kernel.tasks.find_process(id)) kill_process(kernel, *child);
  }
}

void kill_process(GuestKernel& kernel, Process& process) {
  ::kill(process.host_id, SIGKILL);
  remove_process(kernel, process);
}

void kill_all(GuestKernel& kernel) {
  kernel.scheduler.stop();
  std::list<Process>& processes = kernel.tasks.processes();
  for (Process& process : processes) process.job->is_abandoned = true;
  while (!processes.empty()) kill_process(kernel, processes.back());
  kernel.timers.clear();
  kernel.scheduler.drop_deferred();
}

void forget_processes(GuestKernel& kernel) {
  ProcessTable& tasks = kernel.tasks;
  kernel.scheduler.stop();
  while (!tasks.threads().empty()) remove_thread(kernel, tasks.threads().back());
  for (Process& process : tasks.processes()) close_files(process);
  while (!tasks.processes().empty()) tasks.remove(tasks.processes().front());
}

bool has_descriptor(const Tracee& tracee, int descriptor) {
  struct stat status {};
  return ::lstat(tracee.descriptor_link(descriptor).c_str(), &status) == 0;
}

void forget_closed_files(Thread& thread) {
  std::erase_if(thread.process.files,
                [&](const auto& entry) { return !has_descriptor(thread.tracee, entry.first); });
}

Owner ids_of_process(GuestKernel& kernel, pid_t id) {
  if (const Process* process = kernel.tasks.find_process(id))
    return process->credentials.effective();
  return kernel.sandbox.has_image() ? Owner() : Credentials().effective();
}

}  // namespace ordeal::sim::process
