// Handles the stops of a thread that the tracer itself has arranged: breakpoints, the instructions
// that it emulates, and the interrupts of the watchdog.

#include <sys/syscall.h>

#include "sim/process/function_coverage.hpp"
#include "sim/process/program_limits.hpp"
#include "sim/process/restored_family.hpp"
#include "sim/process/system.hpp"

namespace ordeal::sim::process {
namespace {

constexpr std::uint64_t kResumeFlag = 0x10000;

// Without a handler, it is unknown whether SIGTRAP was blocked. It is taken to be if the signals of
// other faults are, as after sigfillset(3).
//
// Checking a handler costs three stops, and Go has one. That is skipped if no signal is blocked,
// unless the thread may be in the handler itself, with only SIGTRAP blocked.
void undo_forced_trap(Thread& thread) {
  constexpr SignalSet kTrap = signal_bit(SIGTRAP);
  constexpr SignalSet kFaults =
      signal_bit(SIGILL) | signal_bit(SIGABRT) | signal_bit(SIGBUS) | signal_bit(SIGFPE);
  const SignalAction& action = thread.process.actions[SIGTRAP];
  const SignalSet blocked = thread.tracee.blocked_signals();
  if (action.handler <= kIgnoreSignal && (blocked & kFaults) == kFaults)
    thread.tracee.set_blocked_signals(blocked | kTrap);
  if (action.handler == kIgnoreSignal || blocked != 0 || (action.mask & ~kTrap) == 0)
    undo_forced_signal(thread, SIGTRAP);
  thread.tracee.store_registers();
}

// Handles the trap of rdtsc or rdtscp, for a counter of 2 GHz. Returns false for any other SIGSEGV.
bool emulate_time_stamp_counter(Thread& thread, Duration now) {
  const std::uint64_t code = thread.tracee.next_code();
  const bool is_rdtscp = (code & 0xffffff) == 0xf9010f;
  if (!is_rdtscp && (code & 0xffff) != 0x310f) return false;
  undo_forced_signal(thread, SIGSEGV);
  const auto cycles = 2 * static_cast<std::uint64_t>(now.count());
  user_regs_struct& registers = thread.tracee.registers();
  registers.rax = cycles & 0xffffffff;
  registers.rdx = cycles >> 32;
  if (is_rdtscp) registers.rcx = 0;
  registers.rip += is_rdtscp ? 3 : 2;
  thread.tracee.store_registers();
  return true;
}

}  // namespace

void undo_forced_signal(Thread& thread, int signal) {
  Tracee& tracee = thread.tracee;
  const SignalAction& action = thread.process.actions[static_cast<std::size_t>(signal)];
  if (action.handler == 0) return;
  constexpr Address kOld = kScratchAddress + sizeof action;
  tracee.put(kScratchAddress, action);
  tracee.execute(SYS_rt_sigaction, {static_cast<std::uint64_t>(signal), kScratchAddress, kOld, 8});
  if (action.handler != kIgnoreSignal && tracee.get<SignalAction>(kOld).handler == 0)
    tracee.set_blocked_signals(tracee.blocked_signals() | signal_bit(signal));
}

void System::add_code(Thread& thread, Address begin, Address end) {
  thread.process.code.update(thread.tracee, sandbox_, begin, end);
  pauses_.on_new_code(thread.process);
}

System::Trap System::run_to_stop(Thread& thread, Tracee::Stop& stop) {
  constexpr Duration kFirstInterrupt = std::chrono::milliseconds(2);
  pauses_.before_running(thread);
  busy_loops_.before_running(thread);
  Duration computed{};  // In real processor time.
  Trap trap = Trap::invisible;
  while (trap == Trap::invisible) {
    const Duration left = TracerThread::spin_limit() - computed;
    stop = thread.tracee.resume(std::exchange(thread.signal_to_deliver, 0),
                                std::min(std::max(computed, kFirstInterrupt), left));
    computed += stop.computed;
    if (TracerThread::is_over_time_limit()) {
      fail_spinning(thread, "");
      return Trap::turn_over;
    }
    const bool is_interrupted = stop.kind == Tracee::Stop::Kind::interrupt;
    if (is_interrupted && node_.kernel().stopped()) return Trap::turn_over;  // As for Ctrl-C.
    trap = is_interrupted && busy_loops_.on_interrupt(thread, computed, stop)
               ? Trap::turn_over
               : handle_trap(thread, stop);
  }
  return trap;
}

System::Trap System::handle_trap(Thread& thread, const Tracee::Stop& stop) {
  if (stop.kind == Tracee::Stop::Kind::interrupt) return Trap::invisible;
  if (stop.kind == Tracee::Stop::Kind::system_call) {
    if (thread.tracee.call_number() == SYS_shmget) {
      if (is_restored_) choose_segment_id();
      return Trap::invisible;
    }
    if (is_restored_ && answer_family_query(*this, thread)) return Trap::invisible;
    busy_loops_.on_system_call(thread);
    for (const Site& site : thread.spin_hints) thread.process.code.insert(thread.tracee, site);
    thread.spin_hints.clear();
  }
  if (stop.signal == SIGSEGV && stop.code == SI_KERNEL)
    return emulate_time_stamp_counter(thread, monotonic()) ? Trap::emulated : Trap::none;
  if (stop.signal == SIGTRAP && stop.code == SI_KERNEL) return handle_breakpoint(thread);
  if (stop.signal != SIGTRAP || stop.code != TRAP_HWBKPT) return Trap::none;
  undo_forced_trap(thread);
  if (pauses_.on_hardware_breakpoint(thread)) return Trap::turn_over;
  if (!busy_loops_.on_hardware_breakpoint(thread)) return Trap::invisible;
  clock_->monotonic_ns += BusyLoops::kIterationTime.count();
  return Trap::emulated;
}

System::Trap System::handle_breakpoint(Thread& thread) {
  user_regs_struct& registers = thread.tracee.registers();
  ProcessCode& code = thread.process.code;
  const bool is_for_coverage = handle_coverage_breakpoint(*this, thread);
  const std::optional<Site> site =
      is_for_coverage ? std::nullopt : code.breakpoint_at(thread.tracee, registers.rip - 1);
  if (!site && !is_for_coverage && !code.remove_copy(thread.tracee, registers.rip - 1)) {
    thread.tracee.store_registers();
    return Trap::none;
  }
  --registers.rip;
  if (!site) {
    if (thread.tracee.has_hardware_breakpoint(registers.rip)) registers.eflags |= kResumeFlag;
    undo_forced_trap(thread);
    return Trap::invisible;
  }
  const Instruction& instruction = site->instruction;
  if (instruction.kind == Instruction::Kind::cpuid) {
    emulate_cpuid(registers);
  } else if (instruction.kind == Instruction::Kind::hardware_random) {
    emulate_random(instruction, random_bits(), registers);
  } else if (instruction.kind == Instruction::Kind::processor_number) {
    emulate_processor_number(instruction, registers);
  } else {
    code.remove(thread.tracee, *site);
  }
  if (instruction.is_emulated()) {
    registers.rip += instruction.size;
  } else if (thread.tracee.has_hardware_breakpoint(registers.rip)) {
    // That breakpoint came before the `int3`, and must not repeat.
    registers.eflags |= kResumeFlag;
  }
  undo_forced_trap(thread);
  if (!instruction.is_emulated())
    return pauses_.on_breakpoint(thread, *site) ? Trap::turn_over : Trap::invisible;
  if (instruction.kind != Instruction::Kind::spin_hint) return Trap::emulated;
  // The thread waits for another one, or measures how long this instruction takes. It may execute
  // it thousands of times, so only the first time after each call or reading of the clock traps.
  thread.spin_hints.push_back(*site);
  hold(thread, BusyLoops::kIterationTime);
  return Trap::turn_over;
}

void System::hold(Thread& thread, Duration span) {
  thread.wait.timer = add_timer(monotonic() + span, [this, &thread] {
    thread.wait.timer.reset();
    make_runnable(thread);
  });
}

void System::fail_spinning(Thread& thread, const std::string& loop) {
  const auto ms = [](Duration span) { return std::to_string(span / std::chrono::milliseconds(1)); };
  const Command& command = thread.process.job->command;
  if (command.on_spin) command.on_spin();
  const std::string text =
      loop.empty()
          ? "exceeded the limit of " + ms(program_limits().processor_time) + " ms of processor time"
          : "ran for " + ms(TracerThread::spin_limit()) + " ms without a system call: " + loop;
  node_.kernel().fail(FailureKind::spin,
                      command.arguments.front() + " on " + node_.name() + ' ' + text);
}

}  // namespace ordeal::sim::process
