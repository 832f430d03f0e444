#include "sim/process/kernel/traps.hpp"

#include <sys/syscall.h>

#include <algorithm>
#include <csignal>

#include "sim/process/kernel/coverage_breakpoints.hpp"
#include "sim/process/kernel/masked_results.hpp"
#include "sim/process/kernel/restored_family.hpp"
#include "sim/process/kernel/signals.hpp"
#include "sim/process/program_limits.hpp"

namespace ordeal::sim::process {
namespace {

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

// Handles a SIGSEGV from the kernel, which a read of the time stamp counter causes.
Trap handle_fault(Thread& thread, Duration now) {
  Tracee& tracee = thread.tracee;
  const std::uint64_t code = tracee.next_code();
  const auto registers = emulate_time_stamp_counter(code, now, tracee.registers());
  if (!registers) return Trap::none;
  undo_forced_signal(thread, SIGSEGV);
  tracee.registers() = *registers;
  tracee.store_registers();
  return Trap::emulated;
}

// Other branches have advanced the real kernel's counter. It resets the setting to -1 after use.
void choose_segment_id(GuestKernel& kernel) {
  if (kernel.sandbox.setting(Sandbox::kSegmentIdSetting) < 0)
    kernel.sandbox.change_setting(Sandbox::kSegmentIdSetting, (*kernel.next_segment_id)++);
}

Trap handle_breakpoint(GuestKernel& kernel, Thread& thread) {
  user_regs_struct& registers = thread.tracee.registers();
  ProcessCode& code = thread.process.code;
  if (handle_result_breakpoint(thread)) {
    undo_forced_trap(thread);
    return Trap::invisible;
  }
  const bool is_for_coverage = handle_coverage_breakpoint(kernel, thread);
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
    emulate_random(instruction, kernel.random.bits(), registers);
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
    return kernel.pauses.on_breakpoint(thread, *site) ? Trap::turn_over : Trap::invisible;
  if (instruction.kind != Instruction::Kind::spin_hint) return Trap::emulated;
  // The thread waits for another one, or measures how long this instruction takes. It may execute
  // it thousands of times, so only the first time after each call or reading of the clock traps.
  thread.spin_hints.push_back(*site);
  kernel.scheduler.hold(thread, BusyLoops::kIterationTime);
  return Trap::turn_over;
}

Trap handle_trap(GuestKernel& kernel, Thread& thread, const Tracee::Stop& stop) {
  if (stop.kind == Tracee::Stop::Kind::interrupt) return Trap::invisible;
  if (stop.kind == Tracee::Stop::Kind::system_call) {
    if (thread.tracee.call_number() == SYS_shmget) {
      if (kernel.is_restored()) choose_segment_id(kernel);
      return Trap::invisible;
    }
    if (kernel.is_restored() && answer_family_query(kernel, thread)) return Trap::invisible;
    kernel.busy_loops.on_system_call(thread);
    for (const Site& site : thread.spin_hints) thread.process.code.insert(thread.tracee, site);
    thread.spin_hints.clear();
  }
  if (stop.signal == SIGSEGV && stop.code == SI_KERNEL)
    return handle_fault(thread, kernel.clock.monotonic());
  if (stop.signal == SIGTRAP && stop.code == SI_KERNEL) return handle_breakpoint(kernel, thread);
  if (stop.signal != SIGTRAP || stop.code != TRAP_HWBKPT) return Trap::none;
  undo_forced_trap(thread);
  if (kernel.pauses.on_hardware_breakpoint(thread)) return Trap::turn_over;
  if (!kernel.busy_loops.on_hardware_breakpoint(thread)) return Trap::invisible;
  kernel.clock.advance(BusyLoops::kIterationTime);
  return Trap::emulated;
}

}  // namespace

Trap run_to_stop(GuestKernel& kernel, Thread& thread, Tracee::Stop& stop) {
  constexpr Duration kFirstInterrupt = std::chrono::milliseconds(2);
  kernel.pauses.before_running(thread);
  kernel.busy_loops.before_running(thread);
  Duration computed{};  // In real processor time.
  Trap trap = Trap::invisible;
  while (trap == Trap::invisible) {
    const Duration left = TracerThread::spin_limit() - computed;
    stop = thread.tracee.resume(std::exchange(thread.signal_to_deliver, 0),
                                std::min(std::max(computed, kFirstInterrupt), left));
    computed += stop.computed;
    if (TracerThread::is_over_time_limit()) {
      fail_spinning(kernel, thread, "");
      return Trap::turn_over;
    }
    const bool is_interrupted = stop.kind == Tracee::Stop::Kind::interrupt;
    if (is_interrupted && kernel.node.kernel().stopped()) return Trap::turn_over;  // As for Ctrl-C.
    trap = is_interrupted && kernel.busy_loops.on_interrupt(thread, computed, stop)
               ? Trap::turn_over
               : handle_trap(kernel, thread, stop);
  }
  return trap;
}

void add_code(GuestKernel& kernel, Thread& thread, Address begin, Address end) {
  thread.process.code.update(thread.tracee, kernel.sandbox, begin, end);
  insert_result_breakpoints(thread, begin, end);
  kernel.pauses.on_new_code(thread.process);
}

void fail_spinning(GuestKernel& kernel, Thread& thread, const std::string& loop) {
  const auto ms = [](Duration span) { return std::to_string(span / std::chrono::milliseconds(1)); };
  const Command& command = thread.process.job->command;
  if (command.on_spin) command.on_spin();
  const std::string text =
      loop.empty()
          ? "exceeded the limit of " + ms(program_limits().processor_time) + " ms of processor time"
          : "ran for " + ms(TracerThread::spin_limit()) + " ms without a system call: " + loop;
  kernel.node.kernel().fail(FailureKind::spin,
                            command.arguments.front() + " on " + kernel.node.name() + ' ' + text);
}

}  // namespace ordeal::sim::process
