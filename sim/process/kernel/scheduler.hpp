#pragma once
// Decides which thread of a host runs next, by the decision `<node>/random/thread/<k>`. A live
// thread is in exactly one of four states: running, queued, blocked or held. RunLoop runs the
// threads.

#include <deque>

#include "sim/process/kernel/process_table.hpp"
#include "sim/sync.hpp"

namespace ordeal::sim::process {

class Scheduler {
 public:
  /// All arguments must outlive this object.
  Scheduler(Node& node, const GuestClock& clock, Timers& timers, ProcessTable& tasks)
      : node_(node), clock_(clock), timers_(timers), tasks_(tasks) {}

  /// Begins and ends an incarnation of the node. REQUIRES, for start(): it is not started.
  void start();
  void stop() { idle_.reset(); }
  bool is_started() const { return idle_.has_value(); }

  /// Queues a new or running thread.
  void enqueue(Thread& thread);
  bool has_queued() const { return !queue_.empty(); }
  /// Removes and returns a queued thread. REQUIRES: there is one.
  Thread& pick();
  /// Blocks the running thread in its call, until wake() or Wait::deadline.
  void block(Thread& thread);
  /// Keeps the running thread off the processor for `span`. Signals do not shorten that.
  void hold(Thread& thread, Duration span);
  /// Makes a blocked thread run its handler again. Does nothing for other threads.
  void wake(Thread& thread);
  void wake_waiters_of(const File& file);
  /// Wakes all threads, and ends await_work().
  void wake_all();
  /// Removes all references to a thread that is about to be destroyed.
  void forget(Thread& thread);

  /// Ends the current thread's turn after its call, and then runs `action`.
  void defer(std::function<void()> action) { deferred_.push_back(std::move(action)); }
  bool has_deferred() const { return !deferred_.empty(); }
  /// Runs the deferred actions in order, including those that they add.
  void run_deferred();
  void drop_deferred() { deferred_.clear(); }

  /// Returns true if all threads are blocked and no timer is due within `span`.
  bool is_idle(Duration span) const;
  /// Blocks the calling fiber until a thread is queued or a timer is due. REQUIRES: there is no
  /// work.
  void await_work();

  Thread* caller = nullptr;  ///< Valid only while the handler of its system call runs.

 private:
  Node& node_;
  const GuestClock& clock_;
  Timers& timers_;
  ProcessTable& tasks_;
  std::optional<WaitQueue> idle_;
  std::deque<Thread*> queue_;
  std::deque<std::function<void()>> deferred_;
};

}  // namespace ordeal::sim::process
