#pragma once
// Lets the simulator make system calls on behalf of a program, through their ordinary handlers.

#include <array>
#include <functional>

#include "sim/process/system/call.hpp"

namespace ordeal::sim::process {

/// Handles the call `number` as if the thread had made it, and returns its result or kBlock. Its
/// state is in `call.wait`. The calling handler must not return kNative afterwards.
/// REQUIRES: the call is in a table, and concerns neither processes nor signals.
Result invoke_with(Call& call, long number, const std::array<std::uint64_t, 6>& arguments);
template <class... Integers>
Result invoke_call(Call& call, long number, Integers... arguments) {
  return invoke_with(call, number, {static_cast<std::uint64_t>(arguments)...});
}

/// Makes a thread of `process` run `work` soon, inside whichever call it makes next or is blocked
/// in. That call is not affected. Linux calls this task work.
void add_work(System& system, Process& process, std::function<void(Call&)> work);
/// Runs the work of the process until there is none left. Like invoke_with(), it may use up the
/// pending call.
void run_work(Call& call);
/// Likewise for a thread that makes no calls, because it waits in a busy loop.
/// REQUIRES: the thread is stopped between two instructions, with no signal to deliver.
void run_work_at_trap(System& system, Thread& thread);

}  // namespace ordeal::sim::process
