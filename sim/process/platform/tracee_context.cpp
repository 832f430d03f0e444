// Implements the part of Tracee that moves a thread into a copy of its process; see snapshot.hpp.

#include <elf.h>
#include <sys/ptrace.h>
#include <sys/wait.h>

#include <utility>

#include "sim/process/platform/tracee.hpp"

namespace ordeal::sim::process {

Tracee::Context Tracee::context() const {
  Context context{{}, vector_state(), blocked_signals()};
  checked(::ptrace(PTRACE_GETREGS, id_, 0, &context.registers), "read a thread's registers");
  return context;
}

void Tracee::continue_in(Tracee copy, const Context& context) {
  constexpr std::uint64_t kUnknownCall = 511;  // The seccomp filter stops it.
  if (is_at_call_entry_) copy.enter_call(kUnknownCall);
  id_ = copy.id_;
  checked(::ptrace(PTRACE_SETREGS, id_, 0, &context.registers), "restore a thread's registers");
  iovec state{const_cast<char*>(context.vector_state.data()), context.vector_state.size()};
  checked(::ptrace(PTRACE_SETREGSET, id_, NT_X86_XSTATE, &state), "restore a thread's registers");
  set_blocked_signals(context.blocked_signals);
  const auto breakpoints = std::exchange(hardware_breakpoints_, {});
  for (std::size_t slot = 0; slot < kHardwareBreakpoints; ++slot)
    set_hardware_breakpoint(slot, breakpoints[slot]);
}

// If anything continues the process, it dies at the address 0 instead of running the program.
void Tracee::park() const {
  user_regs_struct nowhere = registers_;
  nowhere.rip = 0;
  ::ptrace(PTRACE_SETREGS, id_, 0, &nowhere);
  ::kill(id_, SIGSTOP);
  ::ptrace(PTRACE_DETACH, id_, 0, 0);
}

void Tracee::unpark() {
  attach();
  if (!WIFSTOPPED(wait())) throw TraceeLost{};
}

}  // namespace ordeal::sim::process
