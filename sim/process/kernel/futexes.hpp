#pragma once
// Queues and wakes the threads that wait on futexes, first in, first out. The queue is stored in
// Thread::wait, so a thread leaves it when its call ends. Source: futex(2).

#include "sim/process/kernel/scheduler.hpp"

namespace ordeal::sim::process {

/// In all methods, `process` is null for a futex that processes share.
class Futexes {
 public:
  /// All arguments must outlive this object.
  Futexes(ProcessTable& tasks, Scheduler& scheduler, Sequence& sequence)
      : tasks_(tasks), scheduler_(scheduler), sequence_(sequence) {}

  /// Makes a call wait on the futex at `address`. If it has waited before, it keeps its position.
  /// REQUIRES: neither `address` nor `bits` is 0.
  void enqueue(Wait& wait, Address address, bool is_shared, std::uint32_t bits);
  /// Completes the wait of `thread` with the result 0. REQUIRES: it waits on a futex.
  void release(Thread& thread);
  /// Releases up to `count` threads that wait at `address` with one of `bits`. Returns their
  /// number.
  int wake(const Process* process, Address address, int count, std::uint32_t bits = ~0U);
  /// Moves up to `count` waiters of a private futex to another one. Returns their number.
  int requeue(const Process* process, Address from, Address to, int count);
  /// Wakes the waiters of the robust futexes whose owner has died.
  void wake_robust();

 private:
  ProcessTable& tasks_;
  Scheduler& scheduler_;
  Sequence& sequence_;
};

}  // namespace ordeal::sim::process
