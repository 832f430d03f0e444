// Implements the creation and the end of the processes and threads of a System.

#include <asm/prctl.h>
#include <elf.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <tuple>

#include "sim/process/call.hpp"
#include "sim/process/function_coverage.hpp"
#include "sim/process/job_control.hpp"
#include "sim/process/pipe.hpp"
#include "sim/process/procfs.hpp"
#include "sim/process/restored_family.hpp"
#include "sim/process/special_files.hpp"
#include "sim/process/system.hpp"
#include "sim/process/thread_log.hpp"

namespace ordeal::sim::process {
namespace {

// Replaces the kernel's vDSO and random bytes in the auxiliary vector, which follows the arguments
// and the environment on the new program's stack (System V ABI for x86-64, section 3.4.1).
// Returns the path that was passed to execve(2).
std::string rewrite_auxiliary_vector(Tracee& tracee, const std::string& random_bytes) {
  const Address stack = tracee.registers().rsp;
  Address at = stack + 8 * (tracee.get<std::uint64_t>(stack) + 2);
  while (tracee.get<Address>(at) != 0) at += 8;
  std::string path;
  for (at += 8;; at += sizeof(Elf64_auxv_t)) {
    const auto entry = tracee.get<Elf64_auxv_t>(at);
    if (entry.a_type == AT_NULL) return path;
    if (entry.a_type == AT_EXECFN) path = tracee.read_string(entry.a_un.a_val);
    if (entry.a_type == AT_SYSINFO_EHDR) tracee.put(at + 8, kVdsoAddress);
    if (entry.a_type == AT_RANDOM) tracee.write(entry.a_un.a_val, random_bytes);
  }
}

void map_clock(Tracee& tracee) {
  const Address path = tracee.registers().rsp - 512;
  tracee.write(path, std::string(kClockFile) + '\0');
  const auto file = static_cast<std::uint64_t>(tracee.execute(SYS_open, {path, O_RDWR}));
  const Result mapped =
      tracee.execute(SYS_mmap, {kClockAddress, kClockFileBytes, PROT_READ | PROT_WRITE | PROT_EXEC,
                                MAP_SHARED | MAP_FIXED, file, 0});
  if (mapped != kClockAddress) throw std::runtime_error("only x86-64 programs can be traced");
  tracee.execute(SYS_close, {file});
  tracee.store_registers();
}

// Describes the file for which execve(2) of `program` has failed with ENOENT. If the program
// exists, that is the interpreter of a script or the loader of an ELF file.
std::string missing_file_text(System& system, const std::string& program) {
  if (program.find('/') == std::string::npos) return program;
  const Descriptor file =
      system.sandbox().open(system.absolute_path(program), O_RDONLY | O_NONBLOCK);
  char head[256] = {};
  if (!file || ::read(file.number(), head, sizeof head - 1) < 0) return program;
  char name[256] = {};
  if (std::sscanf(head, "#!%*[ \t]%255[^ \t\n]", name) != 1 &&
      std::sscanf(head, "#!%255[^ \t\n]", name) != 1) {
    return "the loader of " + program;
  }
  std::string interpreter = name;
  if (interpreter.ends_with('\r'))
    interpreter = interpreter.substr(0, interpreter.size() - 1) + "\\r";
  return "the interpreter " + interpreter + " of " + program;
}

}  // namespace

JobId System::start_job(Command command) {
  if (!idle_) boot();
  update_clock();
  report_disk_errors();  // Earlier errors do not concern the new job.
  const Sandbox::Launch launch = sandbox_.launch(command.arguments, command.environment);
  Tracee tracee(launch.host_id);
  tracee.attach();
  sandbox_.release();
  if (const int error = tracee.run_to_program()) {
    const std::string& program = command.arguments[0];
    throw std::system_error(
        error, std::generic_category(),
        "cannot run " + (error == ENOENT ? missing_file_text(*this, program) : program));
  }
  require(find_thread(launch.id) == nullptr, "thread ids are unique");
  const auto job = std::make_shared<Job>(Job{++sequence_, std::move(command), launch.id});
  std::erase_if(jobs_, [](const auto& entry) { return entry.second.expired(); });
  jobs_[job->id] = job;
  Process& process = processes_.emplace_back(Process{launch.id, launch.host_id, 0, launch.id, job});
  Thread& thread = threads_.emplace_back(Thread{tracee, launch.id, process});
  process.started = monotonic();
  if (const auto [user, group] = job->command.user; sandbox_.has_image())
    process.credentials = {{user, user, user}, {group, group, group}, job->command.groups};
  ThreadLog::attach(node_, thread);
  auto [reader, writer] = make_pipe(*this, SIZE_MAX);
  if (job->command.has_input) job->input = writer;
  job->input_reader = reader;
  process.files = {{0, reader},
                   {1, std::make_shared<OutputFile>(*this, job, 1)},
                   {2, std::make_shared<OutputFile>(*this, job, 2)}};
  prepare_program(thread);
  make_runnable(thread);
  return job->id;
}

void System::abandon(JobId job) {
  if (const std::shared_ptr<Job> found = jobs_[job].lock()) found->is_abandoned = true;
}

void System::prepare_program(Thread& thread) {
  Process& process = thread.process;
  require(thread.id == process.id && thread.tracee.id() == process.host_id,
          "a new program runs in the first thread of its process");
  std::error_code ignored;
  const auto binary = std::filesystem::read_symlink(thread.tracee.proc_path("exe"), ignored);
  executables_.insert({rewrite_auxiliary_vector(thread.tracee, random_bytes(16)), binary});
  const auto read_list = [&](const char* name) {
    std::vector<std::string> items;
    std::ifstream file(thread.tracee.proc_path(name));
    for (std::string item; std::getline(file, item, '\0');) items.push_back(item);
    return items;
  };
  process.program = {binary.filename(), read_list("cmdline"), read_list("environ")};
  map_clock(thread.tracee);
  process.code = {};
  process.alone_since = monotonic();
  add_code(thread, 0, ~Address{0});
  insert_coverage_breakpoints(thread);
  for (SignalAction& action : process.actions) action = {action.handler == 1 ? Address{1} : 0};
  process.timers.erase(process.timers.lower_bound(0), process.timers.end());
  process.async_contexts.clear();
  Credentials& ids = process.credentials;
  ids.keeps_privileges = false;
  std::tie(ids.users[2], ids.groups[2]) = ids.effective();
  thread.clear_on_exit = 0;
  thread.proc_settings.erase(procfs::kThreadNameKey);
  forget_closed_files(thread);
  release_vfork_waiter(process);
}

Thread& System::adopt(Thread& parent, pid_t id, std::uint64_t flags) {
  require(id > 0 && find_thread(id) == nullptr, "thread ids are unique");
  Tracee tracee(parent.tracee.created());
  tracee.await_creation(parent.tracee);
  Process* process = &parent.process;
  if ((flags & CLONE_THREAD) == 0) {
    process = &processes_.emplace_back(Process{id, tracee.id(), process->id, process->group,
                                               process->job, process->files, process->actions});
    process->started = monotonic();
    if (flags & CLONE_VFORK) process->vfork_waiter = parent.id;
    process->code = parent.process.code;
    process->program = parent.process.program;
    masked_exits.erase(id);
    process->session = parent.process.session;
    process->credentials = parent.process.credentials;
    process->pread_descriptors = parent.process.pread_descriptors;
  }
  process->job->is_concurrent = true;
  parent.process.alone_since = {};
  Thread& thread = threads_.emplace_back(Thread{tracee, id, *process});
  ThreadLog::attach(node_, thread);
  thread.may_have_signals = parent.may_have_signals;
  thread.priority = parent.priority;
  thread.proc_settings = parent.proc_settings;
  make_runnable(thread);
  return thread;
}

void System::release_vfork_waiter(Process& process) {
  Thread* waiter = find_thread(std::exchange(process.vfork_waiter, 0));
  if (waiter == nullptr) return;
  waiter->wait.result = process.id;
  wake(*waiter);
}

void System::remove_thread(Thread& thread) {
  cancel_timer(thread.wait.timer);
  std::erase(runnable_, &thread);
  thread.is_blocked = false;
  thread.wait = {};  // Closing its files may wake other threads.
  threads_.remove_if([&](const Thread& each) { return &each == &thread; });
}

void System::kill(Process& process) {
  ::kill(process.host_id, SIGKILL);
  remove_process(process);
}

void System::remove_process(Process& process) {
  for (auto next = threads_.begin(); next != threads_.end();) {
    Thread& thread = *next++;
    if (&thread.process != &process) continue;
    if (thread.tracee.id() != process.host_id) thread.tracee.reap();
    remove_thread(thread);
  }
  const int status = Tracee(process.host_id).reap();
  while (!process.files.empty()) process.files.erase(process.files.begin());
  release_vfork_waiter(process);
  signal_restored_family(*this, process, status);
  if (Process* parent = find_process(process.parent)) notice_signal(*parent);  // SIGCHLD
  wake_robust_futexes();
  for (Thread& thread : threads_) {
    // The kernel has signaled the children that asked for it with PR_SET_PDEATHSIG.
    if (thread.process.parent == process.id) notice_signal(thread.process, &thread);
  }
  report_exit(process, status);
  const std::vector<pid_t> doomed = record_end(*this, process);
  processes_.remove_if([&](const Process& each) { return &each == &process; });
  // SIGKILL acts even on stopped threads, so a child that gets it must be removed now.
  for (const pid_t id : doomed) {
    if (Process* child = find_process(id)) kill(*child);
  }
}

void System::report_exit(const Process& process, int wait_status) {
  const std::shared_ptr<Job> job = process.job;
  const ExitStatus status{WIFEXITED(wait_status) ? WEXITSTATUS(wait_status) : 0,
                          WIFSIGNALED(wait_status) ? WTERMSIG(wait_status) : 0};
  ThreadLog::on_process_end(node_, process, status);
  const bool is_first = process.id == job->first_process;
  const bool is_last = std::ranges::count(processes_, job, &Process::job) == 1;
  if (is_first) job->status = status;
  if (is_last) job->input.reset();
  const Process* parent = find_process(process.parent);
  defer([job, status, is_first, is_last,
         child = ChildExit{process.id, status, process.listened_ports, process.program,
                           process.parent, process.started, monotonic(), process.was_terminated,
                           parent != nullptr ? parent->program.name : ""}] {
    const Command& command = job->command;
    if (!job->is_abandoned && !is_first && command.on_child_exit) command.on_child_exit(child);
    if (!job->is_abandoned && is_first && command.on_main_exit) command.on_main_exit(status);
    if (!job->is_abandoned && is_last && command.on_exit) command.on_exit(job->status);
  });
}

void System::report_disk_errors() {
  const std::uint64_t errors = node_.disk().failed_writes();
  if (std::exchange(reported_disk_errors_, errors) == errors) return;
  for (const auto& entry : jobs_) {
    const std::shared_ptr<Job> job = entry.second.lock();
    if (!job || !job->command.on_disk_error) continue;
    defer([job] {
      if (!job->is_abandoned) job->command.on_disk_error();
    });
  }
}

void System::raise(Process& process, int signal) {
  ::kill(process.host_id, signal);
  notice_signal(process);
}

void System::notice_signal(Process& process, const Thread* thread) {
  if (thread == nullptr) process.prefers_first_thread = true;
  for (Thread& each : threads_) {
    if (&each.process != &process || (thread != nullptr && &each != thread)) continue;
    each.may_have_signals = true;
    wake(each);
  }
  for (const auto& [number, file] : process.files) file->on_signal();
}

}  // namespace ordeal::sim::process
