#pragma once
// Provides a mutex, a condition variable and a future for the fibers of one node. Data races cannot
// occur because only one fiber runs at a time, but fibers interleave at blocking calls, and a mutex
// protects against that. These objects must be members of a program or live on a fiber's stack, so
// that they are destroyed when the node crashes.

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "sim/node.hpp"

namespace ordeal::sim {

/// A FIFO queue of blocked fibers, used to implement Mutex, Condition and Future.
class WaitQueue {
 public:
  explicit WaitQueue(Node& node) : kernel_(node.kernel()), clock_(node.clock()) {}

  /// Blocks until woken by wake_one() or wake_all().
  void wait() {
    if (kernel_.is_ending()) return kernel_.abort_wait();
    waiters_.push_back(kernel_.waiter());
    kernel_.block();
  }
  /// Blocks until woken or until `timeout` passes on the node's clock. Returns true if woken.
  bool wait(Duration timeout) {
    if (kernel_.is_ending()) {
      kernel_.abort_wait();
      return false;
    }
    const Waiter self = kernel_.waiter();
    waiters_.push_back(self);
    const EventHandle deadline = kernel_.wake_at(kernel_.now() + clock_.world_span(timeout), self);
    if (kernel_.block() == WakeReason::notified) {
      kernel_.cancel(deadline);
      return true;
    }
    // If the fiber is no longer queued, it was woken at the same instant as the timeout. Report
    // that as a wake-up so that it is not lost.
    return std::erase_if(waiters_,
                         [&](const Waiter& waiter) { return waiter.fiber == self.fiber; }) == 0;
  }
  /// wake_one() wakes the longest-waiting fiber, and wake_all() wakes all. Each fiber resumes in
  /// its own event at the current time.
  void wake_one() {
    if (waiters_.empty()) return;
    const Waiter first = waiters_.front();
    waiters_.erase(waiters_.begin());
    kernel_.wake_soon(first);
  }
  void wake_all() {
    for (const Waiter& waiter : waiters_) kernel_.wake_soon(waiter);
    waiters_.clear();
  }
  bool empty() const { return waiters_.empty(); }

 private:
  Kernel& kernel_;
  const Clock& clock_;
  std::vector<Waiter> waiters_;
};

/// A mutex that can be held across blocking calls. Works with std::lock_guard and std::unique_lock.
class Mutex {
 public:
  explicit Mutex(Node& node) : wait_queue_(node) {}
  /// Acquires the mutex, blocking while another fiber holds it. The mutex is not recursive.
  void lock() {
    // unlock() hands the mutex directly to the first waiter, so no other fiber can take it in
    // between.
    if (std::exchange(held_, true)) wait_queue_.wait();
  }
  bool try_lock() { return !std::exchange(held_, true); }
  void unlock() {
    if (wait_queue_.empty()) {
      held_ = false;
    } else {
      wait_queue_.wake_one();
    }
  }

 private:
  WaitQueue wait_queue_;
  bool held_ = false;
};

/// A condition variable. It needs no mutex, because fibers are not preempted.
class Condition {
 public:
  explicit Condition(Node& node) : node_(node), wait_queue_(node) {}
  /// Blocks until holds() returns true. The predicate is evaluated on entry and after each
  /// notification.
  template <class Predicate>
  void wait(Predicate holds) {
    while (!holds()) {
      wait_queue_.wait();
      if (node_.kernel().is_ending()) return;  // Called from a destructor during a crash.
    }
  }
  /// Like wait(), but gives up after `timeout` on the node's clock. Returns true if the predicate
  /// holds.
  template <class Predicate>
  bool wait(Duration timeout, Predicate holds) {
    const Duration began = node_.clock().monotonic();
    while (!holds()) {
      const Duration left = timeout - (node_.clock().monotonic() - began);
      if (left <= Duration::zero()) return false;
      wait_queue_.wait(left);
      if (node_.kernel().is_ending()) return false;
    }
    return true;
  }
  void notify_all() { wait_queue_.wake_all(); }
  void notify_one() { wait_queue_.wake_one(); }

 private:
  Node& node_;
  WaitQueue wait_queue_;
};

/// A value that is set once and that fibers can wait for.
template <class T>
class Future {
 public:
  explicit Future(Node& node) : node_(node), wait_queue_(node) {}
  /// Blocks until the value is set and returns it, without consuming it. Must not be called from a
  /// destructor: if the node crashes first, there is no value to return and this throws
  /// FiberKilled.
  const T& get() {
    while (!value_) {
      wait_queue_.wait();
      if (!value_ && node_.kernel().is_ending()) throw FiberKilled{};
    }
    return *value_;
  }
  /// Like get(), but returns null if the value is not set within `timeout`.
  const T* get(Duration timeout) {
    if (!value_) wait_queue_.wait(timeout);
    return value_ ? &*value_ : nullptr;
  }
  bool is_set() const { return value_.has_value(); }
  /// Sets the value and wakes all waiters. Later calls are ignored, so that a late reply is not an
  /// error.
  void set(T value) {
    if (value_) return;
    value_ = std::move(value);
    wait_queue_.wake_all();
  }

 private:
  Node& node_;
  WaitQueue wait_queue_;
  std::optional<T> value_;
};

}  // namespace ordeal::sim
