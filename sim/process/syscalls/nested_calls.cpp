#include "sim/process/syscalls/nested_calls.hpp"

#include "sim/process/syscalls/table.hpp"

namespace ordeal::sim::process {
namespace {

// Returns false if the process has work and none of its threads is blocked.
bool wake_worker(System& system, pid_t process) {
  for (Thread& thread : system.kernel.tasks.threads()) {
    if (thread.process.id != process) continue;
    if (thread.process.work.empty()) return true;
    if (!thread.is_blocked || thread.has_exited) continue;
    system.kernel.scheduler.wake(thread);
    return true;
  }
  return false;
}

}  // namespace

Result invoke_with(Call& call, long number, const std::array<std::uint64_t, 6>& arguments) {
  const CallSpec* spec = find_call(static_cast<std::uint64_t>(number));
  require(spec != nullptr, "a nested call is in a table");
  return call.tracee.with_call(number, arguments, [&] {
    const Result result =
        spec->handler != nullptr ? result_of([&] { return spec->handler(call); }) : kNative;
    return result == kNative ? call.tracee.execute() : result;
  });
}

// A thread that is not blocked finds the work at its next call, unless it is about to block in its
// present one. The timer covers that case.
void add_work(System& system, Process& process, std::function<void(Call&)> work) {
  process.work.push_back(std::move(work));
  if (process.work.size() > 1 || wake_worker(system, process.id)) return;
  system.kernel.timers.add(system.kernel.clock.monotonic(),
                           [&system, id = process.id] { wake_worker(system, id); });
}

// Work stays in the queue while it runs, so that the work that it adds wakes no other thread.
void run_work(Call& call) {
  for (auto& queue = call.process.work; !queue.empty(); queue.pop_front()) queue.front()(call);
}

void run_work_at_trap(System& system, Thread& thread) {
  if (thread.process.work.empty()) return;
  Call call{system, thread, thread.process, thread.tracee, thread.wait};
  system.kernel.scheduler.caller = &thread;
  run_work(call);
  thread.tracee.store_registers();
}

}  // namespace ordeal::sim::process
