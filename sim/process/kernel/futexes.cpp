#include "sim/process/kernel/futexes.hpp"

#include <linux/futex.h>

#include <algorithm>

namespace ordeal::sim::process {

void Futexes::enqueue(Wait& wait, Address address, bool is_shared, std::uint32_t bits) {
  require(address != 0 && bits != 0, "a waiter of a futex can be woken");
  wait.futex = address;
  wait.is_futex_shared = is_shared;
  wait.futex_bits = bits;
  if (wait.futex_order == 0) wait.futex_order = sequence_.next();
}

void Futexes::release(Thread& thread) {
  require(thread.wait.futex != 0, "only a waiter is released from a futex");
  thread.wait.futex = 0;
  thread.wait.result = 0;
  scheduler_.wake(thread);
}

int Futexes::requeue(const Process* process, Address from, Address to, int count) {
  int moved = 0;
  for (Thread& thread : tasks_.threads()) {
    if (&thread.process != process || thread.wait.futex != from || moved == count) continue;
    thread.wait.futex = to;
    ++moved;
  }
  return moved;
}

// Two processes may map a shared futex at different addresses, but never at different offsets
// within a page. All waiters at that offset are woken; futex(2) allows spurious wake-ups.
int Futexes::wake(const Process* process, Address address, int count, std::uint32_t bits) {
  std::vector<Thread*> waiters;
  for (Thread& thread : tasks_.threads()) {
    const Wait& wait = thread.wait;
    if (wait.futex == 0 || wait.is_futex_shared != (process == nullptr)) continue;
    const bool matches = process == nullptr ? (wait.futex - address) % kPageBytes == 0
                                            : &thread.process == process && wait.futex == address;
    if (matches && (wait.futex_bits & bits) != 0) waiters.push_back(&thread);
  }
  std::ranges::sort(waiters, {}, [](const Thread* thread) { return thread->wait.futex_order; });
  int woken = 0;
  for (Thread* thread : waiters) {
    if (process != nullptr && woken == count) break;
    release(*thread);
    ++woken;
  }
  return std::min(woken, count);
}

// The kernel marks the robust futexes of a dying thread, but does not know their waiters.
void Futexes::wake_robust() {
  for (Thread& thread : tasks_.threads()) {
    if (!thread.wait.is_futex_shared || thread.wait.futex == 0) continue;
    try {
      if (thread.tracee.get<unsigned>(thread.wait.futex) & FUTEX_OWNER_DIED)
        wake(nullptr, thread.wait.futex, 1);
    } catch (const BadAddress&) {
      // The program has unmapped the futex, or is dying too.
    }
  }
}

}  // namespace ordeal::sim::process
