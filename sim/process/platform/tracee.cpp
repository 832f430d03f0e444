#include "sim/process/platform/tracee.hpp"

#include <elf.h>
#include <sched.h>
#include <sys/ptrace.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>
#include <climits>
#include <csignal>
#include <utility>

#include "sim/process/platform/tracer_thread.hpp"
#include "sim/process/platform/vdso.hpp"

namespace ordeal::sim::process {
namespace {

constexpr int kCallStop = SIGTRAP | 0x80;
constexpr std::uint64_t kSyscallInstruction = 0x050f;
constexpr std::uint64_t kNoCall = ~std::uint64_t{0};

using Register = unsigned long long user_regs_struct::*;
constexpr Register kArgumentRegisters[] = {&user_regs_struct::rdi, &user_regs_struct::rsi,
                                           &user_regs_struct::rdx, &user_regs_struct::r10,
                                           &user_regs_struct::r8,  &user_regs_struct::r9};

int event_of(int status) { return status >> 16; }
bool is_dying(int status) { return !WIFSTOPPED(status) || event_of(status) == PTRACE_EVENT_EXIT; }

// Returns true for the calls that can take milliseconds in the kernel and end early for a signal,
// as on a tmpfs or on /dev/zero. An interrupt by the watchdog would have the same effect.
bool is_long_call(const Tracee& tracee) try {
  const std::uint64_t number = tracee.call_number();
  const Address buffer = tracee.arguments()[1];
  const std::uint64_t count = tracee.arguments()[2];
  if (number == SYS_read || number == SYS_pread64) return count >= Tracee::kLongReadBytes;
  if (number != SYS_readv && number != SYS_preadv && number != SYS_preadv2)
    return number == SYS_fallocate;
  std::vector<iovec> pieces(std::min<std::uint64_t>(count, IOV_MAX));
  tracee.read(buffer, pieces.data(), pieces.size() * sizeof(iovec));
  std::size_t size = 0;
  for (const iovec& piece : pieces) size += piece.iov_len;
  return size >= Tracee::kLongReadBytes;
} catch (const BadAddress&) {
  return false;
}

}  // namespace

void Tracee::attach() const {
  constexpr long kOptions = PTRACE_O_TRACESECCOMP | PTRACE_O_TRACESYSGOOD | PTRACE_O_TRACECLONE |
                            PTRACE_O_TRACEFORK | PTRACE_O_TRACEEXEC | PTRACE_O_TRACEEXIT |
                            PTRACE_O_EXITKILL;
  checked(::ptrace(PTRACE_SEIZE, id_, 0, kOptions),
          "trace a process (is `sim` itself being traced, or is kernel.yama.ptrace_scope 3?)");
}

int Tracee::run_to_program() {
  for (int status = wait(); event_of(status) != PTRACE_EVENT_EXEC; status = wait()) {
    if (!WIFSTOPPED(status)) return WIFEXITED(status) ? WEXITSTATUS(status) : EINTR;
    ::ptrace(PTRACE_CONT, id_, 0, event_of(status) == 0 ? WSTOPSIG(status) : 0);
  }
  run_to_call_exit();
  load_registers();
  return 0;
}

void Tracee::await_creation(const Tracee& parent) {
  if (is_dying(wait())) throw TraceeLost{};
  load_registers();
  for (const Register each : kArgumentRegisters) registers_.*each = parent.registers_.*each;
  store_registers();
}

int Tracee::reap() const {
  while (true) {
    ::ptrace(PTRACE_CONT, id_, 0, 0);
    const int status = wait();
    if (!WIFSTOPPED(status)) return status;
  }
}

int Tracee::wait() const {
  int status = SIGKILL;  // The status if the thread is already gone.
  while (::waitpid(id_, &status, __WALL) < 0 && errno == EINTR) continue;
  return status;
}

void Tracee::load_registers() { ::ptrace(PTRACE_GETREGS, id_, 0, &registers_); }
void Tracee::store_registers() const { ::ptrace(PTRACE_SETREGS, id_, 0, &registers_); }

Tracee::Stop Tracee::resume(int signal, Duration processor_time) {
  unmodified_result_.reset();
  if (is_at_call_entry_ && is_long_call(*this)) {
    const std::int64_t result = run_to_call_exit();
    if (log) log->on_exit(result);
  }
  TracerThread::begin_watch(id_, processor_time);
  const int status = continue_to_stop(signal);
  const Duration computed = TracerThread::end_watch();
  Stop stop = stop_of(status);
  if (computed != Duration::zero() && stop.kind == Stop::Kind::system_call) stop = reenter_call();
  stop.computed = computed;
  return stop;
}

// The watchdog's interrupt may have arrived just after this stop. It would then make the kernel
// restart a call such as clone(2), at a time that differs between runs. The thread therefore leaves
// the call, which consumes the interrupt, and enters it again.
Tracee::Stop Tracee::reenter_call() {
  constexpr Address kVsyscallPage = 0xffff'ffff'ff60'0000;  // Its calls are emulated.
  if (registers_.rip >= kVsyscallPage) return {Stop::Kind::system_call};
  registers_.rip -= 2;  // The length of the `syscall` instruction.
  if (has_hardware_breakpoint(registers_.rip)) registers_.eflags |= kResumeFlag;
  registers_.rax = std::exchange(registers_.orig_rax, kNoCall);
  store_registers();
  while (true) {
    ::ptrace(PTRACE_CONT, id_, 0, 0);
    if (const Stop stop = stop_of(wait()); stop.kind != Stop::Kind::interrupt) return stop;
  }
}

std::optional<Tracee::Stop> Tracee::step_instruction() {
  ::ptrace(PTRACE_SINGLESTEP, id_, 0, 0);
  const Stop stop = stop_of(wait());
  return stop.signal == SIGTRAP && stop.code == TRAP_TRACE ? std::nullopt : std::optional(stop);
}

Tracee::Stop Tracee::stop_of(int status) {
  if (is_dying(status)) return {Stop::Kind::exit};
  load_registers();
  is_at_call_entry_ = event_of(status) == PTRACE_EVENT_SECCOMP;
  if (is_at_call_entry_) return {Stop::Kind::system_call};
  if (event_of(status) == PTRACE_EVENT_STOP) return {Stop::Kind::interrupt};
  const int signal = event_of(status) == 0 ? WSTOPSIG(status) : 0;
  siginfo_t details{};
  if (signal == SIGTRAP || signal == SIGSEGV) ::ptrace(PTRACE_GETSIGINFO, id_, 0, &details);
  return {Stop::Kind::signal, signal, details.si_code};
}

std::array<std::uint64_t, 6> Tracee::arguments() const {
  std::array<std::uint64_t, 6> values{};
  for (std::size_t i = 0; i < values.size(); ++i) values[i] = registers_.*kArgumentRegisters[i];
  return values;
}

int Tracee::step() const {
  TracerThread::begin_watch(id_, TracerThread::kBlockedLimit);
  ::ptrace(PTRACE_SYSCALL, id_, 0, 0);
  const int status = wait();
  if (TracerThread::end_watch() != Duration::zero() || is_dying(status)) throw TraceeLost{};
  return status;
}

std::int64_t Tracee::run_to_call_exit() {
  is_at_call_entry_ = false;
  for (int status = step(); WSTOPSIG(status) != kCallStop; status = step()) {
    unsigned long message = 0;
    ::ptrace(PTRACE_GETEVENTMSG, id_, 0, &message);
    created_ = static_cast<pid_t>(message);
  }
  return ::ptrace(PTRACE_PEEKUSER, id_, offsetof(user_regs_struct, rax), 0);
}

std::int64_t Tracee::execute() {
  if (is_at_call_entry_ && !is_call_replaced_) return *(unmodified_result_ = run_to_call_exit());
  const auto [a, b, c, d, e, f] = arguments();
  return execute(static_cast<long>(call_number()), {a, b, c, d, e, f});
}

std::int64_t Tracee::execute(long number, std::initializer_list<std::uint64_t> arguments) {
  unmodified_result_.reset();
  user_regs_struct changed = registers_;
  changed.rax = static_cast<std::uint64_t>(number);
  changed.orig_rax = is_at_call_entry_ ? changed.rax : kNoCall;
  const Register* next = kArgumentRegisters;
  for (const std::uint64_t argument : arguments) changed.** next++ = argument;
  // Elsewhere, a `syscall` instruction is needed. Until the vDSO is mapped, it is a temporary one.
  std::optional<std::uint64_t> replaced;
  if (!is_at_call_entry_ && peek(kSyscallAddress) == kSyscallInstruction) {
    changed.rip = kSyscallAddress;
  } else if (!is_at_call_entry_) {
    replaced = next_code();
    poke(registers_.rip, (*replaced & ~0xffffULL) | kSyscallInstruction);
  }
  ::ptrace(PTRACE_SETREGS, id_, 0, &changed);
  if (is_at_call_entry_) return run_to_call_exit();
  // No signal handler may run before the instruction.
  const SignalSet blocked = blocked_signals();
  set_blocked_signals(~SignalSet{0});
  while (WSTOPSIG(step()) != kCallStop) continue;
  if (replaced) poke(registers_.rip, *replaced);
  const std::int64_t result = run_to_call_exit();
  set_blocked_signals(blocked);
  return result;
}

// The kernel completes the call only after the tracer has reaped the other threads, and it reports
// the completion under the id of the process. All of them must therefore be polled.
std::int64_t Tracee::execute_program(pid_t process, const std::vector<pid_t>& others) {
  is_at_call_entry_ = false;
  ::ptrace(PTRACE_SYSCALL, id_, 0, 0);
  std::vector<pid_t> threads = others;
  threads.push_back(id_);
  for (std::size_t i = 0;; i = (i + 1) % threads.size()) {
    int status = 0;
    const pid_t stopped = ::waitpid(threads[i], &status, __WALL | (others.empty() ? 0 : WNOHANG));
    if (stopped <= 0) {
      ::sched_yield();
    } else if (event_of(status) == PTRACE_EVENT_EXEC) {
      break;
    } else if (stopped != id_) {
      ::ptrace(PTRACE_CONT, stopped, 0, 0);
    } else if (is_dying(status)) {
      throw TraceeLost{};
    } else {
      return ::ptrace(PTRACE_PEEKUSER, id_, offsetof(user_regs_struct, rax), 0);
    }
  }
  id_ = process;
  hardware_breakpoints_ = {};
  run_to_call_exit();
  load_registers();
  return 0;
}

void Tracee::finish_call(std::int64_t result) {
  if (unmodified_result_ == result) return;
  registers_.rax = static_cast<std::uint64_t>(result);
  // After execute(), the number stays so that the kernel can restart an interrupted call.
  if (is_at_call_entry_) registers_.orig_rax = kNoCall;
  store_registers();
}

void Tracee::restart_call() {
  registers_.rax = std::exchange(registers_.orig_rax, kNoCall);
  registers_.rip -= kSyscallInstructionBytes;
  store_registers();
}

std::int64_t Tracee::with_call(long number, const std::array<std::uint64_t, 6>& arguments,
                               const std::function<std::int64_t()>& action) {
  const user_regs_struct original = registers_;
  const bool was_replaced = std::exchange(is_call_replaced_, true);
  registers_.orig_rax = static_cast<std::uint64_t>(number);
  for (std::size_t i = 0; i < arguments.size(); ++i)
    registers_.*kArgumentRegisters[i] = arguments[i];
  const std::int64_t result = action();
  registers_ = original;
  is_call_replaced_ = was_replaced;
  return result;
}

// The thread makes the call in the vDSO, because its own `syscall` instruction may have received a
// breakpoint. No signal handler may run before that.
void Tracee::enter_call(std::uint64_t number) {
  const SignalSet blocked = blocked_signals();
  set_blocked_signals(~SignalSet{0});
  registers_.orig_rax = number;
  registers_.rip = kSyscallAddress + kSyscallInstructionBytes;
  restart_call();
  while (event_of(step()) != PTRACE_EVENT_SECCOMP) continue;
  set_blocked_signals(blocked);
  is_at_call_entry_ = true;
}

void Tracee::keeping_call(const std::function<void()>& action) {
  const bool was_at_entry = is_at_call_entry_;
  action();
  if (is_at_call_entry_ == was_at_entry) return;
  const user_regs_struct at_entry = registers_;
  enter_call(call_number());
  registers_ = at_entry;
  store_registers();
}

SignalSet Tracee::blocked_signals() const {
  SignalSet blocked = 0;
  ::ptrace(PTRACE_GETSIGMASK, id_, sizeof blocked, &blocked);
  return blocked;
}

void Tracee::set_blocked_signals(SignalSet blocked) const {
  ::ptrace(PTRACE_SETSIGMASK, id_, sizeof blocked, &blocked);
}

SignalSet Tracee::pending_signals() const {
  SignalSet pending = 0;
  for (const siginfo_t& queued : queued_signals()) pending |= signal_bit(queued.si_signo);
  return pending;
}

bool Tracee::has_timer_signal(int timer) const {
  return std::ranges::any_of(queued_signals(), [&](const siginfo_t& queued) {
    return queued.si_code == SI_TIMER && queued.si_timerid == timer;
  });
}

std::vector<siginfo_t> Tracee::queued_signals(Queue wanted) const {
  std::vector<siginfo_t> pending;
  siginfo_t queued[16];
  for (const std::uint32_t queue : {0U, unsigned{PTRACE_PEEKSIGINFO_SHARED}}) {
    if (wanted == (queue == 0 ? Queue::process : Queue::thread)) continue;
    __ptrace_peeksiginfo_args range{0, queue, std::size(queued)};
    for (long count = range.nr; count == range.nr; range.off += std::size(queued)) {
      count = ::ptrace(PTRACE_PEEKSIGINFO, id_, &range, queued);
      pending.insert(pending.end(), queued, queued + std::max(count, 0L));
    }
  }
  return pending;
}

siginfo_t Tracee::signal_details() const {
  siginfo_t details{};
  ::ptrace(PTRACE_GETSIGINFO, id_, 0, &details);
  return details;
}

void Tracee::set_signal_details(siginfo_t details) const {
  ::ptrace(PTRACE_SETSIGINFO, id_, 0, &details);
}

std::string Tracee::vector_state() const {
  std::string state(16 * 1024, '\0');
  iovec piece{state.data(), state.size()};
  ::ptrace(PTRACE_GETREGSET, id_, NT_X86_XSTATE, &piece);
  return state;
}

std::optional<std::uint64_t> Tracee::peek(Address address) const {
  errno = 0;
  const auto word = static_cast<std::uint64_t>(::ptrace(PTRACE_PEEKTEXT, id_, address, 0));
  return errno == 0 ? std::optional(word) : std::nullopt;
}

bool Tracee::poke(Address address, std::uint64_t word) const {
  return ::ptrace(PTRACE_POKETEXT, id_, address, word) == 0;
}

std::string Tracee::code_at(Address address) const {
  std::string code;
  for (Address at = address - address % 8; code.size() < 24; at += 8) {
    const std::optional<std::uint64_t> word = peek(at);
    if (!word) break;
    code.append(reinterpret_cast<const char*>(&*word), sizeof *word);
  }
  return code.substr(std::min(address % 8, code.size()), 16);
}

// Source: Intel 64 and IA-32 Architectures Software Developer's Manual, volume 3, "Debug
// Registers".
void Tracee::set_hardware_breakpoint(std::size_t slot, Address address) {
  constexpr std::size_t kControlRegister = 7;
  if (std::exchange(hardware_breakpoints_.at(slot), address) == address) return;
  const auto set = [this](std::size_t index, std::uint64_t value) {
    ::ptrace(PTRACE_POKEUSER, id_, offsetof(user, u_debugreg) + index * sizeof value, value);
  };
  if (address != 0) set(slot, address);
  std::uint64_t enabled = 0;
  for (std::size_t i = 0; i < kHardwareBreakpoints; ++i)
    enabled |= std::uint64_t{hardware_breakpoints_[i] != 0} << 2 * i;
  set(kControlRegister, enabled);
}

bool Tracee::has_hardware_breakpoint(Address address) const {
  return std::ranges::contains(hardware_breakpoints_, address);
}

// Returns the wait status of the next stop that the thread would also make without a log.
int Tracee::continue_to_stop(int signal) const {
  if (log && signal != 0) log->on_signal(signal);
  while (true) {
    ::ptrace(log ? PTRACE_SYSCALL : PTRACE_CONT, id_, 0, std::exchange(signal, 0));
    const int status = wait();
    if (!log || !WIFSTOPPED(status) || WSTOPSIG(status) != kCallStop) return status;
    __ptrace_syscall_info stop{};
    ::ptrace(PTRACE_GET_SYSCALL_INFO, id_, sizeof stop, &stop);
    if (stop.op == PTRACE_SYSCALL_INFO_EXIT) {
      log->on_exit(stop.exit.rval);
      TracerThread::repeat_due_interrupt();
    }
    if (stop.op == PTRACE_SYSCALL_INFO_ENTRY)
      log->on_entry({stop.entry.nr, std::to_array(stop.entry.args)});
  }
}

}  // namespace ordeal::sim::process
