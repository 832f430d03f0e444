#pragma once
// Defines the state that the simulator keeps for a job, a process and a thread. The real kernel
// keeps the rest: memory, descriptor numbers and pending signals.

#include <fcntl.h>

#include <array>
#include <list>
#include <memory>

#include "sim/process/code/process_code.hpp"
#include "sim/process/command.hpp"
#include "sim/process/kernel/timers.hpp"
#include "sim/process/platform/call_result.hpp"
#include "sim/process/platform/sandbox.hpp"

namespace ordeal::sim::process {

class AsyncContext;
class File;
struct Call;
struct Process;

/// The key of a thread's name in Thread::proc_settings.
inline constexpr const char* kThreadNameKey = "/proc/PID/comm";

/// The ids of a process. Linux keeps them for each thread, but C libraries and Go change all.
struct Credentials {
  using Ids = std::array<std::uint32_t, 3>;  ///< The real, the effective and the saved id.

  Owner effective() const { return {users[1], groups[1]}; }
  bool is_privileged() const { return users[1] == 0 || keeps_privileges; }

  Ids users = {kSandboxUser, kSandboxUser, kSandboxUser};
  Ids groups = users;
  std::vector<gid_t> supplementary_groups = {};
  bool keeps_privileges = false;  ///< Root has set PR_SET_KEEPCAPS since its last execve(2).
};

/// The arguments of F_SETLKW; see fcntl(2).
struct LockRequest {
  int descriptor;
  struct flock range;
};

/// The state of a system call between the runs of its handler.
struct Wait {
  std::optional<Duration> deadline;  ///< On the monotonic clock.
  std::optional<TimerId> timer;
  std::optional<Duration> retry_until;  ///< The timeout of a call that uses Call::retry_later().
  std::vector<std::shared_ptr<File>> files;  ///< A change of one of these wakes the thread.
  std::optional<LockRequest> lock;           ///< The record lock that the thread waits for.
  Address futex = 0;
  bool is_futex_shared = false;
  std::uint32_t futex_bits = 0;
  std::uint64_t futex_order = 0;
  /// Set by the first run of a handler that starts something, such as a handshake or a sync.
  bool has_started = false;
  std::optional<Result> result;  ///< Set by the event that completes the call.
  std::size_t transferred = 0;   ///< Bytes read or written so far.
  bool is_interruptible = true;
  bool is_syncing = false;
  bool is_empty_poll = false;   ///< The call has a timeout of zero and found nothing ready.
  bool is_restartable = false;  ///< SA_RESTART applies.
  Address signal_mask = 0;      ///< Replaces the thread's mask during the call; 0 if none.
  Address remaining_time = 0;   ///< Receives the rest of an interrupted sleep; 0 if not wanted.
};

/// See syscalls/priority.cpp.
struct Priority {
  int nice = 0;
  int policy = 0;  ///< SCHED_OTHER
  int of_io = 0;   ///< See ioprio_set(2).
};

struct ProcessTimes {
  Duration started{};  ///< On the monotonic clock.
  Duration processor_time{};
  Duration children_time{};  ///< The processor time of the descendants that have been waited for.
};

struct Thread {
  /// Returns true if Linux would show the thread as running, although it may be held or spinning.
  bool is_running() const;
  /// See Scheduler::hold().
  bool is_held() const { return !is_in_call && wait.timer; }

  Tracee tracee;
  pid_t id;  ///< Inside the sandbox, as are all ids except Tracee::id().
  Process& process;
  bool is_in_call = false;
  bool is_blocked = false;
  bool is_queued = false;    ///< It is in the run queue, and then is not blocked.
  bool is_spinning = false;  ///< It has not run since BusyLoops blocked it, outside of any call.
  bool has_exited = false;   ///< Only the first thread of a process lingers in this state.
  bool may_have_signals = false;
  int signal_to_deliver = 0;
  int handled_crash = 0;      ///< The last signal of a crash that has gone to a handler, or 0.
  Address crash_address = 0;  ///< The instruction that it has interrupted.
  Address clear_on_exit = 0;  ///< See set_tid_address(2).
  Duration processor_time{};
  Priority priority = {};
  /// The texts that have been written to its files in /proc, by procfs::Entry::key.
  std::map<std::string, std::string> proc_settings = {};
  Wait wait = {};
  std::int64_t empty_polls = 0;  ///< In a row, without another call in between.
  /// The `pause` instructions whose breakpoints are removed until the thread's next call.
  std::vector<Site> spin_hints = {};
};

/// Returns the name that a program has given the thread, or else that of its program.
std::string name_of_thread(const Thread& thread);
/// Returns the id and the name of a thread, e.g. "5 (worker)".
std::string thread_text(const Thread& thread);

inline constexpr Address kIgnoreSignal = 1;  ///< SIG_IGN

/// The kernel's `struct sigaction`.
struct SignalAction {
  Address handler = 0;
  std::uint64_t flags = 0;
  Address restorer = 0;
  SignalSet mask = 0;
};

struct Job {
  JobId id;
  Command command;
  pid_t first_process = 0;
  std::shared_ptr<File> input = nullptr;
  std::weak_ptr<File> input_reader = {};
  ExitStatus status = {};
  bool is_abandoned = false;   ///< No more callbacks are wanted.
  bool is_concurrent = false;  ///< It has created a thread or a process.
};

/// A restored process that has ended, and for which its parent has not waited yet.
struct EndedChild {
  pid_t group;
  int wait_status;
  siginfo_t details;
};

struct Process {
  ProcessTimes times() const { return {started, processor_time, children_time}; }

  pid_t id;
  pid_t host_id;
  pid_t parent;  ///< 0 if the parent is not traced.
  pid_t group;
  std::shared_ptr<Job> job;
  /// The descriptors that are emulated or observed. The real kernel handles all others.
  std::map<int, std::shared_ptr<File>> files = {};
  std::array<SignalAction, 65> actions = {};  ///< By signal number.
  /// The timers of timer_create(2) by id, and those of setitimer(2) as -1, -2 and -3.
  std::map<int, std::shared_ptr<IntervalTimer>> timers = {};
  std::map<Address, std::shared_ptr<AsyncContext>> async_contexts = {};  ///< See io_setup(2).
  bool stops_at_mprotect = false;                   ///< See syscalls/mapping.cpp.
  std::list<std::function<void(Call&)>> work = {};  ///< See add_work().
  /// The descriptor numbers for which a seccomp filter stops pread(2); see call.cpp.
  std::set<int> pread_descriptors = {};
  /// A signal has been sent to the process, and its first thread has not run since.
  bool prefers_first_thread = false;
  int parent_death_signal = 0;  ///< See PR_SET_PDEATHSIG.
  pid_t vfork_waiter = 0;       ///< The thread that waits for this process to execute or exit.
  Duration processor_time{};
  Duration started{};  ///< See ProcessTimes, also for the next field.
  Duration children_time{};
  // See job_control.hpp.
  bool is_stopped = false;
  bool is_subreaper = false;
  std::optional<siginfo_t> unreported_change = {};  ///< A stop or continuation, for wait(2).
  std::optional<siginfo_t> last_child_change = {};  ///< The same of a child, for SIGCHLD.
  std::vector<std::weak_ptr<File>> pid_files = {};
  ProcessCode code = {};
  /// The time of its execve(2), until it has created a thread or a process; see ThreadPauses.
  Duration alone_since{};
  Duration next_code_search{};  ///< For generated code; see ThreadPauses.
  Duration code_search_interval{};
  Credentials credentials = {};
  // See restored_family.hpp.
  bool is_restored = false;
  pid_t session = 0;  ///< 0 if only the kernel knows it.
  std::map<pid_t, EndedChild> ended_children = {};
  bool is_ending = false;                       ///< See on_process_end().
  std::set<std::uint16_t> listened_ports = {};  ///< See ChildExit, also for the next.
  ExecutedProgram program = {};
  std::set<int> signals_from_others = {};  ///< Those that other processes have sent with kill(2).
};

}  // namespace ordeal::sim::process
