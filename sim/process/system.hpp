#pragma once
// Defines the state of a simulated operating system: its processes, threads, scheduler, clock and
// timers. This header is internal to sim/process/; see host.hpp for the interface.
//
// One fiber per node plays the processor. It picks a runnable thread by the decision
// `<node>/random/thread/<k>` and runs it until it blocks or has made `<node>/random/quantum/<k>`
// system calls. A blocked call is not suspended in the middle: its handler runs again whenever the
// thread is woken, and finds its earlier state in Thread::wait.

#include <fcntl.h>

#include <deque>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/process/busy_loops.hpp"
#include "sim/process/call_history.hpp"
#include "sim/process/host.hpp"
#include "sim/process/journal.hpp"
#include "sim/process/metadata.hpp"
#include "sim/process/ports.hpp"
#include "sim/process/sandbox.hpp"
#include "sim/process/thread_pauses.hpp"
#include "sim/process/tracee.hpp"
#include "sim/process/tracer_thread.hpp"
#include "sim/process/users.hpp"
#include "sim/process/vdso.hpp"
#include "sim/sync.hpp"

namespace ordeal::sim::process {

class AsyncContext;
class File;
class Inotify;
class IntervalTimer;
class Socket;
struct Call;
struct Process;
struct Thread;

/// The result of a system call: a value, a negative error number, or one of the constants below.
using Result = std::int64_t;
inline constexpr Result kBlock = -10001;   ///< The thread waits, and the handler runs again later.
inline constexpr Result kNative = -10002;  ///< The real kernel executes the call.
inline constexpr Result kAnswered = -10003;  ///< The handler has set the thread's registers.
inline constexpr Result kGone = -10004;      ///< The thread no longer exists.

/// The due time on the monotonic clock, and a sequence number.
using TimerId = std::pair<Duration, std::uint64_t>;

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

/// See calls_priority.cpp.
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
  /// See System::hold().
  bool is_held() const { return !is_in_call && wait.timer; }

  Tracee tracee;
  pid_t id;  ///< Inside the sandbox, as are all ids except Tracee::id().
  Process& process;
  bool is_in_call = false;
  bool is_blocked = false;
  bool is_spinning = false;  ///< It has not run since BusyLoops blocked it, outside of any call.
  bool has_exited = false;   ///< Only the first thread of a process lingers in this state.
  bool may_have_signals = false;
  int signal_to_deliver = 0;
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
/// The kernel forces the signal of a trap on a thread. If that was blocked or ignored, it unblocks
/// the signal and removes the program's action. This restores both, if the program has an action.
/// The caller then stores the registers.
void undo_forced_signal(Thread& thread, int signal);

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
  bool stops_at_mprotect = false;                                        ///< See calls_mapping.cpp.
  std::list<std::function<void(Call&)>> work = {};                       ///< See add_work().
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
  std::set<std::uint16_t> listened_ports = {};  ///< See ChildExit, also for the next two.
  ExecutedProgram program = {};
  bool was_terminated = false;
};

class System final : ExternalFiles {
 public:
  /// The monotonic clock at the start of a run, and the time of day then: 2026-01-01 00:00:00 UTC.
  static constexpr Duration kUptime = std::chrono::seconds(1000);
  static constexpr Duration kEpoch = std::chrono::seconds(1'767'225'600);

  System(Node& node, const HostOptions& options);
  ~System();

  Node& node() { return node_; }
  const HostOptions& options() const { return options_; }
  Sandbox& sandbox() { return sandbox_; }
  Journal& journal() { return journal_; }

  // Time and randomness
  Duration monotonic() const { return Duration(clock_->monotonic_ns); }
  Duration wall() const { return monotonic() + Duration(clock_->wall_offset_ns); }
  /// Brings the clock up to date with the node's. Needed outside of the processor's fiber.
  void update_clock();
  /// Lengthens a timeout to the timer resolution of this incarnation.
  Duration with_slack(Duration timeout) const { return std::max(timeout, timer_slack_); }
  TimerId add_timer(Duration due, std::function<void()> action);
  void cancel_timer(std::optional<TimerId>& timer);
  std::uint64_t random_bits() { return mix(random_state_ += 0x9e3779b97f4a7c15ULL); }
  std::string random_bytes(std::size_t count);
  std::string boot_id;  ///< Empty until a program reads it, and again after a power cut.

  // Scheduling
  Thread* caller = nullptr;  ///< Valid only while the handler of its system call runs.
  std::list<Thread>& threads() { return threads_; }
  std::list<Process>& processes() { return processes_; }
  Thread* find_thread(pid_t id);
  Process* find_process(pid_t id);
  Process* first_process_of(JobId job);
  /// Returns true if all threads are blocked and no timer is due within `span`.
  bool is_idle(Duration span) const;
  /// Makes a blocked thread run its handler again.
  void wake(Thread& thread);
  void wake_waiters_of(const File& file);
  /// Wakes up to `count` threads that wait on the futex at `address` with one of `bits`, and
  /// returns their number. `process` is null for a futex that processes share.
  int wake_futex(const Process* process, Address address, int count, std::uint32_t bits = ~0U);
  /// Wakes the waiters of the robust futexes whose owner has died.
  void wake_robust_futexes();
  std::uint64_t next_sequence_number() { return ++sequence_; }
  /// Ends the current thread's turn after its call, and then runs `action`.
  void defer(std::function<void()> action) { deferred_.push_back(std::move(action)); }

  // Traps (traps.cpp)
  /// Prepares the code that the thread's process has mapped between the two addresses.
  void add_code(Thread& thread, Address begin, Address end);
  /// Keeps the running thread off the processor for `span`. Signals do not shorten that.
  void hold(Thread& thread, Duration span);
  /// Ends the run because the thread does not leave `loop`, or, if that is empty, because
  /// ProgramLimits::processor_time has been used.
  void fail_spinning(Thread& thread, const std::string& loop);
  const ThreadPauses& pauses() const { return pauses_; }
  const BusyLoops& busy_loops() const { return busy_loops_; }

  // Processes and signals (lifecycle.cpp)
  JobId start_job(Command command);
  /// Suppresses all further callbacks of the job, even if it has just ended.
  void abandon(JobId job);
  /// Adds the thread that `parent` has just created with the flags of clone(2).
  Thread& adopt(Thread& parent, pid_t id, std::uint64_t flags);
  /// Sets up the clock and the random bytes of a program that has just been executed.
  void prepare_program(Thread& thread);
  const std::set<Executable>& executables() const { return executables_; }
  void remove_thread(Thread& thread);
  /// Waits until a dying process is entirely gone, and removes it.
  void remove_process(Process& process);
  void kill(Process& process);
  /// Sends a signal to the process.
  void raise(Process& process, int signal);
  /// Records that a signal has been sent to the process, or only to `thread` unless that is null.
  void notice_signal(Process& process, const Thread* thread = nullptr);
  std::map<pid_t, ProcessTimes> ended_processes;
  std::optional<CrashedThread> last_crash;  ///< See Host::take_crash().
  pid_t last_writer = 0;                    ///< See Host::last_writer().
  std::map<pid_t, int> masked_exits;        ///< See Host::mask_exit_code().
  std::set<std::uint16_t> listened_ports;   ///< See Host::listened_ports().
  std::uint64_t wipe_count = 0;

  // Snapshots
  /// Prepares a fork of the simulator for running the processes that it is about to restore.
  void begin_branch(int next_segment_id);
  /// Gives the next System V segment the id that it would get without a snapshot. The kernel's
  /// counter has been advanced by other branches.
  void choose_segment_id();
  bool is_restored() const { return is_restored_; }
  /// Removes all processes, which must no longer exist in the kernel.
  void forget_processes();
  /// See Host::redraw_pauses().
  void redraw_pauses() { pauses_.draw_parameters(); }

  // Files
  /// Returns `path` as a program that has just started would resolve it.
  std::string absolute_path(const std::string& path) const;
  Metadata metadata;
  std::vector<Inotify*> inotify_instances;  ///< Oldest first.
  bool has_fifos = false;                   ///< Until a program makes one, no open(2) can block.
  /// Unix sockets by their abstract name, or by the device and inode of their path.
  std::map<std::string, std::weak_ptr<Socket>> unix_names;
  Ports ports;
  /// The timers whose deadline is a reading of the wall clock, oldest first.
  std::vector<IntervalTimer*> wall_timers;
  /// For each file with a flipped bit, the number of times it has been opened since.
  std::map<std::string, std::uint64_t> damaged_files;

  /// Records a use of something that is not simulated; see Host::unsupported().
  void report_unsupported(std::string description) { unsupported_.insert(std::move(description)); }
  const std::set<std::string>& unsupported() const { return unsupported_; }
  CallHistory call_history;

 private:
  // The outcome of a stop that the tracer may have caused itself.
  enum class Trap : std::uint8_t {
    none,       // The program has caused it.
    invisible,  // The thread continues, and the run is as if it had not stopped.
    emulated,   // The thread continues as after a system call.
    turn_over,  // The thread sleeps.
  };

  // ExternalFiles
  void crash(UnsyncedWrites rule) override;
  bool has_unsynced_changes() override { return journal_.has_unsynced_changes(); }
  std::vector<std::string> files() const override { return sandbox_.stored_files(); }
  std::uint64_t durable_size(const std::string& name) const override;
  void flip(const std::string& name, std::uint64_t bit) override;
  std::uint64_t read_count(const std::string& name) const override;

  void boot();
  void kill_all();
  void make_runnable(Thread& thread);
  void run_processor();
  Thread& pick_thread();
  void run_turn(Thread& thread);
  bool handle_call(Thread& thread);
  Result interrupt(Thread& thread);
  bool handle_stop(Thread& thread, Tracee::Stop stop);
  Trap run_to_stop(Thread& thread, Tracee::Stop& stop);
  Trap handle_trap(Thread& thread, const Tracee::Stop& stop);
  Trap handle_breakpoint(Thread& thread);
  void release_vfork_waiter(Process& process);
  void report_exit(const Process& process, int wait_status);
  void report_disk_errors();

  Node& node_;
  const HostOptions options_;
  std::shared_ptr<TracerThread> tracer_thread_;
  Sandbox sandbox_;
  Journal journal_;
  ThreadPauses pauses_;
  BusyLoops busy_loops_;
  SharedClock* clock_ = nullptr;
  std::optional<WaitQueue> idle_;  // Exists while the processor's fiber does.
  Duration timer_slack_{};
  std::uint64_t random_state_ = 0;
  std::uint64_t sequence_ = 0;
  std::map<TimerId, std::function<void()>> timers_;
  std::deque<std::function<void()>> deferred_;
  std::map<JobId, std::weak_ptr<Job>> jobs_;
  std::deque<Thread*> runnable_;
  std::list<Thread> threads_;     // Oldest first.
  std::list<Process> processes_;  // Oldest first.
  std::set<std::string> unsupported_;
  std::set<Executable> executables_;
  std::uint64_t reported_disk_errors_ = 0;
  bool is_restored_ = false;
  int next_segment_id_ = 0;
};

}  // namespace ordeal::sim::process
