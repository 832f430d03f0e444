#include "sim/core/kernel.hpp"

#ifdef __x86_64__
#include <xmmintrin.h>
#endif

#include <exception>
#include <memory>
#include <utility>

#include "sim/core/pool_allocated.hpp"

namespace ordeal::sim {
namespace {

// Helpers for events whose words[0] points to a heap-allocated Task.
Task* task_of(const Event& event) {
  return reinterpret_cast<Task*>(static_cast<std::uintptr_t>(event.words[0]));
}
std::uint64_t word_of(Task&& task) {
  return reinterpret_cast<std::uintptr_t>(new Task(std::move(task)));
}
void discard_task(Event& event) { delete task_of(event); }
void discard_nothing(Event&) {}

// Returns the rank of an event numbered by a per-node counter, using a decision such as
// `n2/timer/17/order`.
std::uint64_t rank_by_number(Kernel& kernel, const Event& event, NamePart kind) {
  if (event.release_order != 0) return Kernel::kHeldRanks + event.release_order;
  const Machine& machine = kernel.machine(NodeId{event.node});
  return kernel.rank(machine.root / kind / event.number, [&] {
    return machine.name + "/" + std::string(kind.text) + "/" + std::to_string(event.number);
  });
}

// Harness tasks
const EventType kHubTask = {[](Kernel& kernel, Event& event) {
                              const std::unique_ptr<Task> task(task_of(event));
                              kernel.in_hub(std::move(*task));
                            },
                            discard_task, [](Kernel&, const Event& event) { return event.number; }};

// Spawned fibers
struct Spawned : PoolAllocated {
  Spawned(Task begun, std::string_view name) : task(std::move(begun)), label(name) {}
  Task task;
  std::string_view label;
};
Spawned* spawned_of(const Event& event) {
  return reinterpret_cast<Spawned*>(static_cast<std::uintptr_t>(event.words[0]));
}
const EventType kSpawn = {
    [](Kernel& kernel, Event& event) {
      const std::unique_ptr<Spawned> spawned(spawned_of(event));
      kernel.begin_step(EventKind::wake, event, kNoNode, event.number);
      kernel.run_fiber(NodeId{event.node}, spawned->label, std::move(spawned->task));
    },
    [](Event& event) { delete spawned_of(event); },
    [](Kernel& kernel, const Event& event) { return rank_by_number(kernel, event, "wake"); }};

// Wake-ups and timeouts
Waiter waiter_of(const Event& event) {
  return {reinterpret_cast<Fiber*>(static_cast<std::uintptr_t>(event.words[0])),
          static_cast<std::uint32_t>(event.words[1])};
}
const EventType kWake = {
    [](Kernel& kernel, Event& event) {
      kernel.begin_step(EventKind::wake, event, kNoNode, event.number);
      kernel.wake_now(waiter_of(event), WakeReason::notified);
    },
    discard_nothing,
    [](Kernel& kernel, const Event& event) { return rank_by_number(kernel, event, "wake"); }};
const EventType kWaitEnd = {
    [](Kernel& kernel, Event& event) {
      kernel.begin_step(EventKind::timer, event, kNoNode, event.number);
      kernel.wake_now(waiter_of(event), WakeReason::timed_out);
    },
    discard_nothing,
    [](Kernel& kernel, const Event& event) { return rank_by_number(kernel, event, "timer"); },
    true};

// End of run_until
const EventType kHorizon = {[](Kernel& kernel, Event&) { kernel.reach_horizon(); }, discard_nothing,
                            [](Kernel&, const Event&) { return EventQueue::kLastRank; }};

#ifdef __x86_64__
// Sets all sticky floating-point exception flags in MXCSR for its lifetime. jump_fcontext restores
// MXCSR, and a switch costs 15 times as much if the two contexts differ in it, even in a flag set
// by a single division. With all flags set they never differ.
class StickyFlagsSet {
 public:
  StickyFlagsSet() : before_(_mm_getcsr()) { _mm_setcsr(before_ | 0x3f); }
  ~StickyFlagsSet() { _mm_setcsr(before_); }
  StickyFlagsSet(const StickyFlagsSet&) = delete;
  StickyFlagsSet& operator=(const StickyFlagsSet&) = delete;

 private:
  unsigned before_;
};
#else
struct [[maybe_unused]] StickyFlagsSet {};
#endif

thread_local constinit Kernel* active_kernel = nullptr;

}  // namespace

Kernel::Activation::Activation(Kernel& kernel) : previous_(std::exchange(active_kernel, &kernel)) {}

Kernel::Activation::~Activation() { active_kernel = previous_; }

Kernel* Kernel::current() { return active_kernel; }

Kernel::Kernel(Decisions decisions, bool keep_events, Limits limits, StackPool& stacks)
    : decisions_(std::move(decisions)),
      trace_(keep_events),
      limits_(limits),
      fibers_(stacks),
      queue_(*this) {}

Kernel::~Kernel() { end(); }

std::uint64_t Kernel::record_labelled(EventKind kind, NodeId node, NodeId peer,
                                      std::uint64_t detail, std::string_view label,
                                      std::uint64_t label_hash) {
  const std::uint64_t index =
      trace_.add(kind, now_, current_event_, node, peer, fold(detail, label_hash));
  trace_.label_last(label, detail);
  return index;
}

EventHandle Kernel::at(Time when, Task task) {
  Event event;
  event.type = &kHubTask;
  event.node = kNoNode.value;
  event.number = ++hub_tasks_;
  event.words[0] = word_of(std::move(task));
  return schedule(when, event);
}

void Kernel::link(Fiber& fiber) {
  Machine& machine = machines_[fiber.node];
  fiber.next = nullptr;
  fiber.previous = machine.last_fiber;
  (machine.last_fiber != nullptr ? machine.last_fiber->next : machine.first_fiber) = &fiber;
  machine.last_fiber = &fiber;
}

void Kernel::unlink(Fiber& fiber) {
  Machine& machine = machines_[fiber.node];
  (fiber.previous != nullptr ? fiber.previous->next : machine.first_fiber) = fiber.next;
  (fiber.next != nullptr ? fiber.next->previous : machine.last_fiber) = fiber.previous;
}

void Kernel::enter(NodeId node, std::string_view label, Fiber& fiber) {
  fiber.label = label;
  fiber.node = node.value;
  fiber.number = ++machine(node).tasks;
  link(fiber);
  ready_.push_back({&fiber, ++fiber.waits, current_event_});
}

bool Kernel::begins_slice(const Fiber* fiber) {
  if (slice_observer_(fiber)) return true;
  stopped_ = true;
  return false;
}

// Resumes all ready fibers. This is the only place that does so. It iterates by index because a
// fiber that finishes may make another one ready. Like take_event(), it is inlined into the loop of
// run_until(), because a function return after a context switch would be mispredicted.
[[gnu::always_inline]] inline void Kernel::run_ready() {
  for (std::size_t i = 0; i < ready_.size(); ++i) {
    const Ready ready = ready_[i];
    if (ready.fiber->waits != ready.wait) continue;
    current_event_ = ready.current_event;
    last_fiber_ = ready.fiber;
    if (slice_observer_ && !begins_slice(ready.fiber)) [[unlikely]]
      break;
    std::exception_ptr failure;
    if (fibers_.resume(*ready.fiber, failure)) {
      finish_fiber(*ready.fiber, std::move(failure));
    } else if (failure) [[unlikely]] {
      fail_with(failure, ready.fiber);
    }
    if (hub_action_) [[unlikely]]
      run_hub_action();
  }
  ready_.clear();
}

void Kernel::finish_fiber(Fiber& fiber, std::exception_ptr failure) {
  unlink(fiber);
  ++fiber.waits;
  if (failure) fail_with(failure, &fiber);
}

// Runs an action that a fiber passed to in_hub(), such as killing that same fiber.
void Kernel::run_hub_action() {
  Task action = std::move(hub_action_);
  hub_action_ = Task();
  try {
    action();
  } catch (...) {
    fail_with(std::current_exception(), nullptr);
  }
}

void Kernel::spawn(NodeId node, std::string_view label, Task task) {
  if (ending_ || !machine(node).up) return;
  Event event;
  event.type = &kSpawn;
  event.node = node.value;
  event.incarnation = machine(node).incarnation;
  event.number = ++machine(node).wakes;
  event.words[0] = reinterpret_cast<std::uintptr_t>(new Spawned(std::move(task), label));
  schedule(now_, event);
}

void Kernel::wake_soon(Waiter waiter) {
  if (ending_) return;
  Machine& owner = machines_[waiter.fiber->node];
  Event event;
  event.type = &kWake;
  event.node = waiter.fiber->node;
  event.incarnation = owner.incarnation;
  event.number = ++owner.wakes;
  event.words = {reinterpret_cast<std::uintptr_t>(waiter.fiber), waiter.wait, 0};
  schedule(now_, event);
}

EventHandle Kernel::wake_at(Time when, Waiter waiter) {
  Machine& owner = machines_[waiter.fiber->node];
  Event event;
  event.type = &kWaitEnd;
  event.node = waiter.fiber->node;
  event.incarnation = owner.incarnation;
  event.number = ++owner.timers;
  event.words = {reinterpret_cast<std::uintptr_t>(waiter.fiber), waiter.wait, 0};
  return schedule(when, event);
}

void Kernel::in_hub(Task action) {
  Fiber* fiber = fibers_.running();
  if (fiber == nullptr) {
    action();
    return;
  }
  if (fiber->is_ending()) return;
  const Waiter self = waiter();
  hub_action_ = [this, self, inner = std::move(action)]() mutable {
    inner();
    if (self.fiber->waits != self.wait) return;  // The action killed this fiber.
    if (machines_[self.fiber->node].paused) {
      wake_soon(self);  // The wake-up is held until the node resumes.
    } else {
      wake_now(self, WakeReason::notified);
    }
  };
  block();
}

[[gnu::always_inline]] inline bool Kernel::take_event() {
  if (stopped_ || failure_) return false;
  Time when{};
  Event event;
  if (!queue_.pop(when, event)) return false;
  if (when != now_) {
    now_ = when;
    taken_at_instant_ = 0;
  } else if (++taken_at_instant_ > limits_.events_per_instant_max) {
    failure_ = limit_failure(FailureKind::livelock, std::to_string(limits_.events_per_instant_max) +
                                                        " events without time advancing");
  }
  if (++taken_ > limits_.events_max) {
    failure_ = limit_failure(FailureKind::event_limit,
                             "more than " + std::to_string(limits_.events_max) + " events");
  }
  if (failure_) [[unlikely]] {
    event.type->discard(event);
    return false;
  }
  if (event.node != kNoNode.value) {
    Machine& owner = machines_[event.node];
    if (event.incarnation != 0 && (event.incarnation != owner.incarnation || !owner.up)) {
      event.type->discard(event);
      return true;
    }
    if (owner.paused || (owner.slowness && event.release_order == 0)) {
      hold(when, event);
      return true;
    }
  }
  // Horizons are not slices, because their number depends on how the caller advances the run.
  if (slice_observer_ && event.type != &kHorizon && !begins_slice(nullptr)) [[unlikely]] {
    event.type->discard(event);
    return false;
  }
  try {
    event.type->fire(*this, event);
  } catch (...) {
    fail_with(std::current_exception(), nullptr);
  }
  run_ready();
  return !failure_.has_value();
}

// Runs fibers that became ready outside of any event.
void Kernel::run_ready_fibers() {
  if (!ready_.empty() && !stopped_ && !failure_) run_ready();
}

bool Kernel::step() {
  const StickyFlagsSet flags;
  const Activation activation(*this);
  run_ready_fibers();
  return take_event();
}

bool Kernel::run_until(Time until) {
  Event horizon;
  horizon.type = &kHorizon;
  horizon.node = kNoNode.value;
  horizon.release_order = 1;
  const EventHandle handle = schedule(until, horizon);
  at_horizon_ = false;
  const StickyFlagsSet flags;
  const Activation activation(*this);
  run_ready_fibers();
  while (!at_horizon_ && take_event()) {
  }
  if (!at_horizon_) queue_.cancel(handle);
  return at_horizon_ && !failure_;
}

void Kernel::fail(FailureKind kind, std::string message) {
  fail(kind, FailureMessage{"", std::move(message)});
}

void Kernel::fail(FailureKind kind, FailureMessage message) {
  if (!failure_) {
    failure_ = describe_failure(kind, std::move(message.title));
    failure_->code = std::move(message.code);
    failure_->details = std::move(message.details);
    record_failure();
  }
  if (fibers_.running() != nullptr) block();
}

void Kernel::abort(Failure failure) {
  failure_ = std::move(failure);
  record_failure();
}

Failure Kernel::describe_failure(FailureKind kind, std::string message, const Fiber* fiber) const {
  if (fiber == nullptr) fiber = fibers_.running();
  Failure failure;
  failure.kind = kind;
  failure.message = std::move(message);
  failure.node = fiber != nullptr ? names_[fiber->node] : "the world";
  failure.fiber = fiber_text(fiber);
  failure.event = current_event_;
  failure.seed = decisions_.seed();
  failure.time = now_;
  return failure;
}

// Builds the Failure for an exceeded event limit. No fiber is running at that point, so it names
// the last one that ran.
Failure Kernel::limit_failure(FailureKind kind, std::string message) const {
  return describe_failure(kind, std::move(message), last_fiber_);
}

void Kernel::fail_with(std::exception_ptr failure, const Fiber* fiber) {
  if (failure_) return;
  FailureKind kind = FailureKind::exception;
  std::string message = "an exception not derived from std::exception";
  std::string requirement;
  try {
    std::rethrow_exception(failure);
  } catch (const ContractFailed& contract) {
    kind = FailureKind::contract;
    message = contract.what();
    requirement = contract.requirement;
  } catch (const StackOverflowed&) {
    kind = FailureKind::stack_overflow;
    message = "noticed when the fiber waited; raise limits.stack";
  } catch (const std::exception& exception) {
    message = exception.what();
  } catch (...) {
  }
  failure_ = describe_failure(kind, message, fiber);
  failure_->requirement = requirement;
  if (fiber != nullptr && kind != FailureKind::stack_overflow) {
    failure_->backtrace = FiberPool::last_uncaught_throw();
  }
  record_failure();
}

// The message is excluded from the digest because it may contain a source line number or
// library-specific text.
void Kernel::record_failure() {
  record(EventKind::failure, kNoNode, kNoNode, static_cast<std::uint64_t>(failure_->kind));
  trace_.label_last(failure_->full_message());
}

std::string Kernel::fiber_text(const Fiber* fiber) {
  if (fiber == nullptr) return "-";
  return std::string(fiber->label) + " #" + std::to_string(fiber->number);
}

}  // namespace ordeal::sim
