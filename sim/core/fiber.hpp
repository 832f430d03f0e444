#pragma once
// Implements fibers (stackful coroutines), which let protocol code block without blocking the
// simulation. The kernel's event loop, called the hub, is the only context that resumes fibers, and
// a fiber suspends only by parking itself. Just one context runs at a time, so shared state needs
// no locks. Two handlers on one node can still interleave at blocking calls, as threads would.
//
// Performance: after a context switch, the CPU's return address predictor holds the other context's
// frames. Each function return that follows is mispredicted, which costs more than the switch
// itself. For this reason park() and resume() are inline, and the kernel switches only from its
// outermost loop.

#include <boost/context/fiber.hpp>
#include <cstdint>
#include <exception>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/backtrace.hpp"
#include "sim/core/sanitizer.hpp"
#include "sim/core/stack_pool.hpp"
#include "sim/core/task.hpp"

namespace ordeal::sim {

/// Thrown inside a fiber to unwind its stack when its node's incarnation ends. Protocol code must
/// let it propagate: a catch (...) must rethrow. Calls that destructors make into the simulator
/// during the unwinding are ignored.
struct FiberKilled {};

/// Reports that a fiber overflowed a stack without a guard page. This is detected only when the
/// fiber parks, after memory has been overwritten.
struct StackOverflowed {};

/// The C++ runtime's per-thread exception state, in the Itanium C++ ABI layout. It is saved per
/// fiber; otherwise two fibers that block inside catch blocks would rethrow each other's
/// exceptions.
struct ExceptionState {
  void* caught = nullptr;
  unsigned uncaught = 0;
};

/// An execution context with its own stack. It is owned by a FiberPool, which reuses it for
/// successive tasks.
class Fiber {
 public:
  /// Names the current task in diagnostics, e.g. "append_entries" or "election timer".
  std::string_view label;
  std::uint32_t node = 0;
  std::uint32_t number = 0;  ///< Sequence number of the task on its node; stable across replays.
  std::uint32_t waits = 0;   ///< Wait counter, used to ignore wake-ups for an earlier wait.
  std::uint64_t wake_value = 0;  ///< Value passed to the fiber when it is woken.
  Fiber* previous = nullptr;     ///< Links the fibers of one incarnation in start order.
  Fiber* next = nullptr;

  /// Returns true if the fiber was killed and its stack is being unwound. It may then neither block
  /// nor affect the simulation.
  bool is_ending() const { return killed_; }

 private:
  friend class FiberPool;
  boost::context::fiber context_;
  Stack stack_;
  Task task_;
  bool killed_ = false;
  ExceptionState exceptions_;
  void* fake_stack_ = nullptr;  // Used by AddressSanitizer.
};

/// Runs tasks on fibers and reuses finished fibers. Must be used from a single thread.
class FiberPool {
 public:
  explicit FiberPool(StackPool& stacks);
  FiberPool(const FiberPool&) = delete;
  FiberPool& operator=(const FiberPool&) = delete;
  /// REQUIRES: every task has finished or been killed.
  ~FiberPool();

  /// Assigns `task` to an idle fiber and returns that fiber. The task starts at the next resume().
  template <class F>
  Fiber& begin(F&& task) {
    if (idle_.empty()) [[unlikely]]
      add_idle();
    Fiber& fiber = *idle_.back();
    idle_.pop_back();
    fiber.task_.set(std::forward<F>(task));
    fiber.killed_ = false;
    return fiber;
  }

  /// Runs `fiber` until it parks or its task ends. Returns true if the task ended; the fiber is
  /// then idle and the caller must not use it again. An exception that escaped the task (never
  /// FiberKilled) is stored in `failure`. StackOverflowed may be stored there even if the task has
  /// not ended.
  /// REQUIRES: called from the hub.
  bool resume(Fiber& fiber, std::exception_ptr& failure) {
    ended_ = false;
    switch_to(fiber);
    if (!fiber.stack_.guarded) [[unlikely]]
      check_canary(fiber, failure);
    if (!ended_) return false;
    if (failure_) [[unlikely]]
      failure = std::exchange(failure_, nullptr);
    idle_.push_back(&fiber);
    return true;
  }

  /// Unwinds the stack of a parked fiber and returns when the unwinding is complete.
  /// REQUIRES: called from the hub.
  void kill(Fiber& fiber);

  /// Suspends the calling fiber until the hub resumes it. Throws FiberKilled if resumed by kill().
  /// Throws immediately if the fiber was already killed, so that swallowing FiberKilled cannot keep
  /// it alive. If a destructor blocks during stack unwinding, returns instead of throwing, which
  /// would terminate the process.
  /// REQUIRES: called from a fiber.
  void park() {
    Fiber& fiber = *running_;
    if (fiber.killed_) [[unlikely]]
      return leave();
    fiber.exceptions_ = *exceptions_;
    about_to_switch(&fiber.fake_stack_, hub_stack_bottom_, hub_stack_size_);
    hub_ = std::move(hub_).resume();
    has_switched(fiber.fake_stack_, &hub_stack_bottom_, &hub_stack_size_);
    if (fiber.killed_) [[unlikely]]
      leave();
  }

  /// Throws FiberKilled unless an exception is already unwinding the stack. Called when a killed
  /// fiber tries to block.
  void leave() const {
    if (exceptions_->uncaught == 0) throw FiberKilled{};
  }

  /// Returns the running fiber, or null in the hub.
  Fiber* running() const { return running_; }

  /// Returns true if `address` is in the guard area of the running fiber. Async-signal-safe.
  bool in_running_guard(const void* address) const;

  /// Returns the call stack at the throw of the last exception that escaped a task on this thread.
  static const Backtrace& last_uncaught_throw();

 private:
  static void about_to_switch(void** save, const void* bottom, std::size_t size) {
    if (kAddressSanitized) [[unlikely]]
      sanitizer_start_switch(save, bottom, size);
  }
  static void has_switched(void* saved, const void** old_bottom, std::size_t* old_size) {
    if (kAddressSanitized) [[unlikely]]
      sanitizer_finish_switch(saved, old_bottom, old_size);
  }
  void add_idle();
  void loop(Fiber& fiber, boost::context::fiber&& hub);
  void switch_to(Fiber& fiber) {
    const ExceptionState hub_exceptions = std::exchange(*exceptions_, fiber.exceptions_);
    running_ = &fiber;
    void* fake_stack = nullptr;
    about_to_switch(&fake_stack, fiber.stack_.bottom, fiber.stack_.size);
    fiber.context_ = std::move(fiber.context_).resume();
    has_switched(fake_stack, nullptr, nullptr);
    running_ = nullptr;
    *exceptions_ = hub_exceptions;
  }
  static void check_canary(const Fiber& fiber, std::exception_ptr& failure);

  StackPool& stacks_;
  ExceptionState* exceptions_;  // This thread's exception state.
  std::vector<Fiber*> idle_;
  std::vector<Fiber*> all_;
  Fiber* running_ = nullptr;
  boost::context::fiber hub_;
  std::exception_ptr failure_;
  bool ended_ = false;
  bool closing_ = false;
  const void* hub_stack_bottom_ = nullptr;
  std::size_t hub_stack_size_ = 0;
};

}  // namespace ordeal::sim
