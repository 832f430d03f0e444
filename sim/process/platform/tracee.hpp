#pragma once
// Controls one traced thread: its memory, its registers and its execution. This is the only code
// that calls ptrace(2). A traced thread runs only inside the methods of this class, so at most one
// runs at a time.

#include <sys/types.h>
#include <sys/uio.h>
#include <sys/user.h>

#include <array>
#include <csignal>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/time.hpp"
#include "sim/process/descriptor.hpp"

namespace ordeal::sim::process {

/// The bit of EFLAGS that suppresses a hardware breakpoint for one instruction.
inline constexpr std::uint64_t kResumeFlag = 0x10000;

/// The registers of a system call at its entry.
struct CallRequest {
  std::uint64_t number = 0;
  std::array<std::uint64_t, 6> arguments = {};
};

/// Receives the events of one thread, for call_log().
class ThreadObserver {
 public:
  virtual ~ThreadObserver() = default;
  virtual void on_entry(const CallRequest& request) = 0;
  /// `result` is that of the handler, and so may be kBlock, kNative or kAnswered.
  virtual void on_handled(std::int64_t result) = 0;
  /// May follow on_handled() for the same call.
  virtual void on_exit(std::int64_t result) = 0;
  virtual void on_signal(int signal) = 0;
  /// `location` is a ProcessCode::location_text().
  virtual void on_pause(Duration length, const std::string& location) = 0;
};

/// An address in a traced process.
using Address = std::uint64_t;
/// A set of signals, in which bit n - 1 stands for signal n.
using SignalSet = std::uint64_t;
constexpr SignalSet signal_bit(int signal) { return SignalSet{1} << (signal - 1); }

/// Thrown when a system call's argument points to invalid memory. The call then returns EFAULT.
struct BadAddress {};
/// Thrown when a thread dies where it cannot cause that itself, e.g. because the host lacks memory.
struct TraceeLost {};

/// A line of proc_pid_maps(5).
struct MemoryRegion {
  Address begin = 0;
  Address end = 0;
  std::string access;  ///< E.g. "r-xp".
  std::uint64_t offset = 0;
  dev_t device = 0;  ///< This and the inode number are the real ones.
  ino_t inode = 0;
  std::string path;  ///< In the sandbox. Empty for anonymous memory.
};

class Tracee {
 public:
  /// The reason a thread stopped.
  struct Stop {
    enum class Kind : std::uint8_t {
      system_call,  ///< It is about to make a call that the seccomp filter traps.
      signal,       ///< It is about to receive `signal`.
      exit,         ///< Its process is dying.
      interrupt,    ///< The watchdog has stopped it; see TracerThread.
    };
    Kind kind;
    int signal = 0;
    int code = 0;         ///< The `si_code` of SIGTRAP and SIGSEGV.
    Duration computed{};  ///< For an interrupt: about the real processor time that it has used.
  };
  static constexpr std::uint64_t kSyscallInstructionBytes = 2;
  static constexpr std::size_t kHardwareBreakpoints = 4;
  /// resume() protects a read of at least this size from the watchdog, if the thread stops at it.
  static constexpr std::uint32_t kLongReadBytes = 256 * 1024;

  /// `id` is the thread's id outside the sandbox.
  explicit Tracee(pid_t id) : id_(id) {}
  pid_t id() const { return id_; }

  // Starting and ending
  /// Attaches to a process from Sandbox::launch(). Throws std::system_error on failure.
  void attach() const;
  /// Runs an attached process until it has executed its program. Returns 0, or the error number.
  int run_to_program();
  /// Waits for a thread that `parent` has just created, and gives it the parent's arguments.
  void await_creation(const Tracee& parent);
  /// Waits until the thread, which must be dying or about to exit, is gone. Returns its wait
  /// status. REQUIRES: for the first thread of a process, all other threads are gone.
  int reap() const;

  // Snapshots
  /// The state of a stopped thread that the kernel keeps and a tracer can set.
  struct Context {
    user_regs_struct registers;
    std::string vector_state;
    SignalSet blocked_signals;
  };
  Context context() const;
  /// Makes this object stand for the thread `copy`, which gets `context` and this thread's
  /// breakpoints, and is brought to the same kind of stop.
  void continue_in(Tracee copy, const Context& context);
  /// Stops tracing a process with one thread, and leaves it stopped.
  void park() const;
  /// Traces a parked process again. Throws TraceeLost or std::system_error if it has died.
  void unpark();

  // Running
  /// Runs the thread until its next stop, first delivering `signal` unless it is 0. The
  /// watchdog interrupts it some milliseconds after it has used `processor_time`.
  Stop resume(int signal, Duration processor_time);
  /// Executes one instruction, which must not be a system call. Returns nullopt, or the stop that
  /// occurred instead.
  std::optional<Stop> step_instruction();
  std::uint64_t call_number() const { return registers_.orig_rax; }
  std::array<std::uint64_t, 6> arguments() const;
  /// Makes the kernel execute the pending call and returns its result or negative error number.
  std::int64_t execute();
  /// Like execute(), but makes another call. May be used at any stop and any number of times.
  std::int64_t execute(long number, std::initializer_list<std::uint64_t> arguments);
  /// Returns the host's id of the thread that the last execute() created.
  pid_t created() const { return created_; }
  /// Executes the pending execve(). On success, `others`, the other threads of the process, are
  /// gone, and this thread has the id `process`.
  std::int64_t execute_program(pid_t process, const std::vector<pid_t>& others);
  /// Ends the pending call with `result`. The kernel does not execute it unless execute() was used.
  void finish_call(std::int64_t result);
  /// Makes the thread repeat the pending call, after the handlers of any pending signals.
  void restart_call();
  /// Returns the result of `action`, to which the pending call appears to be another one.
  std::int64_t with_call(long number, const std::array<std::uint64_t, 6>& arguments,
                         const std::function<std::int64_t()>& action);
  /// Runs `action`, which may execute other calls. If the kernel could still execute the pending
  /// call before, it can afterwards.
  void keeping_call(const std::function<void()>& action);

  // Registers and signals
  user_regs_struct& registers() { return registers_; }
  /// Needed only at a stop of the kind `exit`; registers() is current at all others.
  void load_registers();
  void store_registers() const;
  SignalSet blocked_signals() const;
  void set_blocked_signals(SignalSet blocked) const;
  /// Returns the signals that are pending for this thread or its process.
  SignalSet pending_signals() const;
  /// The queues of pending signals: that of the thread, that of its process, or both.
  enum class Queue : std::uint8_t { thread, process, both };
  std::vector<siginfo_t> queued_signals(Queue wanted = Queue::both) const;
  /// Returns true if a pending signal is not blocked.
  bool has_deliverable_signal() const { return (pending_signals() & ~blocked_signals()) != 0; }
  /// Returns true if the signal of a timer from timer_create(2) is pending.
  bool has_timer_signal(int timer) const;
  /// These two access the details of the signal of the last stop.
  siginfo_t signal_details() const;
  void set_signal_details(siginfo_t details) const;
  /// Returns the floating-point and vector registers, in the format of `xsave`.
  std::string vector_state() const;

  // Code. None of these throws.
  /// Returns the eight bytes at `address`, or nullopt if they are not mapped.
  std::optional<std::uint64_t> peek(Address address) const;
  /// Replaces eight bytes, even in a private read-only mapping. Returns false on failure.
  bool poke(Address address, std::uint64_t word) const;
  /// Returns the 16 bytes at `address`, or those that are mapped.
  std::string code_at(Address address) const;
  /// Returns the eight bytes of code at the instruction pointer.
  std::uint64_t next_code() const { return peek(registers_.rip).value_or(0); }
  /// Makes the thread stop with SIGTRAP before each execution of the instruction at `address`, or
  /// no longer if that is 0. Has no effect on a host without debug registers.
  /// REQUIRES: `slot` is less than kHardwareBreakpoints.
  void set_hardware_breakpoint(std::size_t slot, Address address);
  bool has_hardware_breakpoint(Address address) const;

  // Memory. All of these throw BadAddress.
  void read(Address address, void* out, std::size_t size) const;
  void write(Address address, std::string_view bytes) const;
  /// Returns up to `limit` bytes from `pieces`, after the first `skip`.
  std::string gather(std::span<const iovec> pieces, std::size_t skip, std::size_t limit) const;
  /// Writes `bytes` to `pieces`, after the first `skip` bytes.
  void scatter(std::span<const iovec> pieces, std::size_t skip, std::string_view bytes) const;
  std::string read_string(Address address) const;
  template <class T>
  T get(Address address) const {
    T value;
    read(address, &value, sizeof value);
    return value;
  }
  /// Does nothing if `address` is null, which system calls use for an unwanted result.
  template <class T>
  void put(Address address, const T& value) const {
    if (address != 0) write(address, {reinterpret_cast<const char*>(&value), sizeof value});
  }

  /// Returns the path of `entry` in the thread's folder of the host's /proc.
  std::string proc_path(const std::string& entry) const;
  /// Returns the link in the host's /proc to the file of a descriptor, which may be AT_FDCWD.
  std::string descriptor_link(int descriptor) const;
  /// Returns the text of that link, such as a path in the sandbox. Empty if it does not exist.
  std::string path_of(int descriptor) const;
  /// Returns the mappings whose MemoryRegion::access ends with `access_suffix`.
  std::vector<MemoryRegion> regions(std::string_view access_suffix = "") const;

  /// If set, resume() reports every system call to it, at stops that it does not return.
  std::shared_ptr<ThreadObserver> log;

 private:
  int continue_to_stop(int signal) const;
  int wait() const;
  int step() const;
  void enter_call(std::uint64_t number);
  Stop stop_of(int status);
  Stop reenter_call();
  std::int64_t run_to_call_exit();

  pid_t id_;
  user_regs_struct registers_{};  // As of the last stop, unaffected by execute().
  bool is_at_call_entry_ = false;
  bool is_call_replaced_ = false;  // See with_call().
  // The result of the pending call, if the kernel has executed it unchanged.
  std::optional<std::int64_t> unmodified_result_;
  pid_t created_ = 0;
  std::array<Address, kHardwareBreakpoints> hardware_breakpoints_{};
};

}  // namespace ordeal::sim::process
