#pragma once
// Defines the discrete-event kernel, which executes one event at a time. It owns virtual time, the
// event queue, the fibers, the decisions and the trace. For each node it tracks only the state
// needed to order events: the current incarnation, and whether the node is up or paused. The
// network, disks and faults are built on top of it; protocol code does not use it directly.
//
// "The hub" means the kernel's event loop, as opposed to a fiber. A "step" is the execution of one
// event, including the fibers that it makes runnable.

#include <cstdint>
#include <exception>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/decision.hpp"
#include "sim/core/event_queue.hpp"
#include "sim/core/failure.hpp"
#include "sim/core/fiber.hpp"
#include "sim/core/node_id.hpp"
#include "sim/core/time.hpp"
#include "sim/trace/trace.hpp"

namespace ordeal::sim {

/// Limits that abort a run that would otherwise not terminate.
struct Limits {
  std::uint64_t events_max = 1'000'000'000;
  std::uint64_t events_per_instant_max = 1'000'000;
};

/// The order in which a resumed node processes the events that came due during its pause.
enum class ResumeOrder : std::uint8_t { in_order, timers_first, messages_first };

/// The kernel's state for one node.
struct Machine {
  std::string name;
  std::string group;  ///< The node group of the scenario that it belongs to, if any.
  std::string zone;   ///< Its availability zone, if any.
  std::string rack;   ///< Its rack, if any.
  Name root;          ///< Name(name), the prefix of the node's decision names.
  /// Incarnation number, incremented at each start. Events of earlier incarnations are dropped.
  std::uint32_t incarnation = 0;
  bool up = false;
  bool paused = false;
  /// If true, calls are refused while the node is down instead of timing out.
  bool refuses_calls = false;
  /// This and the next two counters number the node's timers, wake-ups and tasks, e.g. in decision
  /// names. They continue across restarts.
  std::uint64_t timers = 0;
  std::uint64_t wakes = 0;
  std::uint32_t tasks = 0;
  Fiber* first_fiber = nullptr;
  Fiber* last_fiber = nullptr;
  struct Held {
    Time due;
    EventHandle event;  ///< Set aside in the queue, so it can still be cancelled.
  };
  /// Events that came due while the node was paused or busy, oldest first.
  std::vector<Held> held;
  struct Slowness {
    Distribution processing_time;  ///< Processing time per event.
    std::string name;              ///< The k-th processing time is the decision `<name>/k`.
    std::uint64_t turns = 0;
    EventHandle next_turn = {};
  };
  std::unique_ptr<Slowness> slowness;  ///< Null if events take no time to process.
  struct WorkFactor {
    std::int64_t hundredths = 100;  ///< Multiplies the durations given to Node::work().
    bool was_applied = false;
  };
  WorkFactor work;
};

/// Identifies one wait of a parked fiber. Waking it has no effect once that wait has ended.
struct Waiter {
  Fiber* fiber = nullptr;
  std::uint32_t wait = 0;
};

/// The reason block() returned.
enum class WakeReason : std::uint64_t { notified = 0, timed_out = 1 };

class World;

/// The scheduler of one simulation. Must be used from a single thread.
class Kernel {
 public:
  Kernel(Decisions decisions, bool keep_events, Limits limits, StackPool& stacks);
  Kernel(const Kernel&) = delete;
  Kernel& operator=(const Kernel&) = delete;
  /// Ends the incarnations of all nodes.
  ~Kernel();

  Time now() const { return now_; }
  /// Returns a reference to the current time that stays valid as time advances. Used by Clock.
  const Time& now_reference() const { return now_; }
  Decisions& decisions() { return decisions_; }
  std::uint64_t seed() const { return decisions_.seed(); }
  Trace& trace() { return trace_; }
  const Trace& trace() const { return trace_; }
  EventQueue& queue() { return queue_; }

  /// The World that this kernel drives, for use by event callbacks. Set once, by that World.
  World* world = nullptr;

  /// Returns the kernel that is processing events or ending its nodes on this thread, or null. Only
  /// for code that cannot be given a context, such as C callbacks and signal handlers.
  static Kernel* current();
  /// Returns the node whose code is executing: the owner of the running fiber, or the node whose
  /// program is being destroyed. Returns kNoNode otherwise.
  NodeId executing_node() const {
    return fibers_.running() != nullptr ? NodeId{fibers_.running()->node} : destroyed_node_;
  }

  // Nodes
  NodeId add_machine(std::string name);
  Machine& machine(NodeId node) { return machines_[node.value]; }
  const Machine& machine(NodeId node) const { return machines_[node.value]; }
  std::size_t machine_count() const { return machines_.size(); }
  NodeNames names() const { return {&names_}; }
  const std::string& name_of(NodeId node) const { return names_[node.value]; }

  /// Ends the node's current incarnation. Unwinds its fibers in start order, discards its pending
  /// timers and spawned tasks with their captures, and then calls `destroy_program`, which destroys
  /// the program. Until this returns, is_ending() is true and calls that destructors make into the
  /// simulator have no effect.
  /// REQUIRES: called from the hub.
  void end_incarnation(NodeId node, Task destroy_program = {});
  bool is_ending() const { return ending_; }
  /// Calls `destroy`, which destroys the program of `node`, with `node` as executing_node().
  void destroy_program(NodeId node, Task destroy);
  /// Ends the incarnations of all nodes and discards all events. is_ending() remains true
  /// afterwards.
  /// REQUIRES: called from the hub.
  void end();
  /// Called in place of blocking while an incarnation is ending. Does nothing in a destructor
  /// during unwinding. Throws FiberKilled again if the fiber has swallowed it.
  void abort_wait() const {
    if (fibers_.running() != nullptr) fibers_.leave();
  }

  /// Discards the events held for a node that has crashed.
  void drop_held(NodeId node);
  /// Reschedules the events held while the node was paused to fire now, in the order given by
  /// `resume_order`. `frozen` is how long the node's clock was stopped; events timed by that clock
  /// are postponed by this amount.
  void release_held(NodeId node, Duration frozen = {},
                    ResumeOrder resume_order = ResumeOrder::in_order);
  /// Makes each event of the node take a processing time sampled from `processing_time`, while
  /// later events queue behind it. `name` is the prefix of these decisions.
  /// REQUIRES: the node is not already slow.
  void slow_down(NodeId node, const Distribution& processing_time, std::string name);
  /// Undoes slow_down(). The backlog of events fires now, unless the node is paused.
  /// REQUIRES: the node is slow.
  void speed_up(NodeId node);

  // Events
  /// Appends a trace event caused by the current event, and returns its index.
  std::uint64_t record(EventKind kind, NodeId node, NodeId peer = kNoNode,
                       std::uint64_t detail = 0) {
    return trace_.add(kind, now_, current_event_, node, peer, detail);
  }
  /// Like record() above, with a label that is hashed into the digest and stored with the event.
  std::uint64_t record(EventKind kind, NodeId node, NodeId peer, std::uint64_t detail,
                       std::string_view label) {
    return record_labelled(kind, node, peer, detail, label, hash_bytes(label));
  }
  /// Like record() above, with a constant label hashed at compile time.
  std::uint64_t record(EventKind kind, NodeId node, NodeId peer, std::uint64_t detail,
                       NamePart label) {
    return record_labelled(kind, node, peer, detail, label.text, label.hash);
  }
  /// Appends `event` to the trace and makes it the current event, and thus the cause of subsequent
  /// ones. Called from EventType::fire.
  void begin_step(EventKind kind, const Event& event, NodeId peer, std::uint64_t detail) {
    current_event_ = trace_.add(kind, now_, event.cause, NodeId{event.node}, peer, detail);
  }
  /// Returns the trace index of the current event.
  std::uint64_t current_event() const { return current_event_; }

  /// Schedules `event` at `when`, with current_event() as its cause. A time in the past is treated
  /// as now.
  EventHandle schedule(Time when, Event event) {
    event.cause = current_event_;
    return queue_.push(when < now_ ? now_ : when, event);
  }
  bool cancel(EventHandle handle) { return queue_.cancel(handle); }

  /// Runs `task` in the hub at `when`. Intended for faults and test harnesses, not for protocol
  /// code. Tasks due at the same time run in submission order, before any node events due then.
  EventHandle at(Time when, Task task);

  /// Returns a rank for ordering simultaneous events, based on the 32-bit decision `<name>/order`.
  template <class Text>
  std::uint64_t rank(Name name, const Text& text) {
    return kDecidedRanks + decisions_.index(name / NamePart("order"), std::uint64_t{1} << 32,
                                            [&] { return text() + "/order"; });
  }
  /// Ranks fall into three bands, from first to last: harness tasks, by sequence number; events
  /// held during a pause, in arrival order (Event::release_order); and ranks chosen by decisions.
  static constexpr std::uint64_t kHeldRanks = std::uint64_t{1} << 32;
  static constexpr std::uint64_t kDecidedRanks = std::uint64_t{1} << 33;

  // Fibers
  /// Runs `task` on a fiber of `node` within the current step, as soon as the hub finishes its
  /// current work.
  /// REQUIRES: called from the hub; `label`, which is not copied, outlives the fiber.
  template <class F>
  void run_fiber(NodeId node, std::string_view label, F&& task) {
    enter(node, label, fibers_.begin(std::forward<F>(task)));
  }
  /// Starts `task` on a fiber of `node` in a separate event at the current time. Does nothing if
  /// the node is down.
  void spawn(NodeId node, std::string_view label, Task task);

  /// Returns a token with which the running fiber can be woken from its next block().
  /// REQUIRES: called from a fiber.
  Waiter waiter() const {
    require(fibers_.running() != nullptr, "only a fiber can wait");
    return {fibers_.running(), fibers_.running()->waits};
  }
  /// Parks the calling fiber until it is woken, and returns the reason. If a killed fiber is being
  /// unwound, returns WakeReason::timed_out immediately, so that a destructor may block safely.
  WakeReason block() {
    Fiber& fiber = *fibers_.running();
    if (fiber.is_ending() && std::uncaught_exceptions() > 0) [[unlikely]]
      return WakeReason::timed_out;
    fibers_.park();
    if (fiber.is_ending()) [[unlikely]]
      return WakeReason::timed_out;
    return static_cast<WakeReason>(fiber.wake_value);
  }
  /// Resumes the fiber within the current step, as soon as the hub finishes its current work. Does
  /// nothing if that wait has already ended.
  /// REQUIRES: called from the hub.
  void wake_now(Waiter waiter, WakeReason why) {
    if (waiter.fiber->waits != waiter.wait) return;
    waiter.fiber->wake_value = static_cast<std::uint64_t>(why);
    ready_.push_back({waiter.fiber, ++waiter.fiber->waits, current_event_});
  }
  /// Resumes the fiber in a separate event at the current time. May be called from the hub or a
  /// fiber.
  void wake_soon(Waiter waiter);
  /// Schedules a timeout that resumes the fiber at `when` with WakeReason::timed_out.
  EventHandle wake_at(Time when, Waiter waiter);
  /// Runs `action` in the hub. May be called from the hub or a fiber. Does not return if the action
  /// ends the calling fiber's incarnation.
  void in_hub(Task action);
  const FiberPool& fibers() const { return fibers_; }

  // Running
  /// Processes one event. Returns false if no event is pending or the run has stopped or failed.
  bool step();
  /// Processes all events up to and including `until`, and advances the time to `until`. Returns
  /// false if the run stopped or failed.
  bool run_until(Time until);
  /// Called by the internal event that ends run_until(). That event is not counted towards
  /// Limits::events_max, so that splitting a run into several calls does not affect the limit.
  void reach_horizon() {
    at_horizon_ = true;
    --taken_;
  }
  /// A slice is a stretch of code that the kernel runs without interruption: the firing of an event
  /// in the hub, or a fiber until it blocks. The kernel calls the observer before each slice, with
  /// the fiber or null. If the observer returns false, the slice does not run and the run stops.
  using SliceObserver = std::function<bool(const Fiber* fiber)>;
  void observe_slices(SliceObserver observer) { slice_observer_ = std::move(observer); }
  /// Stops the run after the current event.
  void stop() { stopped_ = true; }
  bool stopped() const { return stopped_; }

  /// Aborts the run with a failure. Only the first failure is kept. Does not return when called
  /// from a fiber.
  void fail(FailureKind kind, std::string message);
  void fail(FailureKind kind, FailureMessage message);
  /// Aborts the run with `failure`, which replaces any earlier one.
  /// REQUIRES: called from the hub.
  void abort(Failure failure);
  const std::optional<Failure>& failure() const { return failure_; }
  /// Returns a Failure that describes the current position in the run, without aborting it. It
  /// names `fiber` or, if that is null, the running fiber.
  Failure describe_failure(FailureKind kind, std::string message,
                           const Fiber* fiber = nullptr) const;

 private:
  /// A fiber to be resumed within the current step. The entry is stale if `wait` no longer equals
  /// Fiber::waits.
  struct Ready {
    Fiber* fiber;
    std::uint32_t wait;
    std::uint64_t current_event;
  };

  class Activation;

  std::uint64_t record_labelled(EventKind kind, NodeId node, NodeId peer, std::uint64_t detail,
                                std::string_view label, std::uint64_t label_hash);
  bool begins_slice(const Fiber* fiber);
  void enter(NodeId node, std::string_view label, Fiber& fiber);
  bool take_event();
  void run_ready();
  void run_ready_fibers();
  void finish_fiber(Fiber& fiber, std::exception_ptr failure);
  void run_hub_action();
  void hold(Time when, Event& event);
  void await_turn(NodeId node);
  void end_fibers(Machine& machine);
  void link(Fiber& fiber);
  void unlink(Fiber& fiber);
  void fail_with(std::exception_ptr failure, const Fiber* fiber);
  void record_failure();
  Failure limit_failure(FailureKind kind, std::string message) const;
  static std::string fiber_text(const Fiber* fiber);

  Decisions decisions_;
  Trace trace_;
  Limits limits_;
  Time now_{};
  std::uint64_t current_event_ = 0;
  std::uint64_t taken_ = 0;
  std::uint64_t taken_at_instant_ = 0;
  std::uint64_t hub_tasks_ = 0;
  bool stopped_ = false;
  bool at_horizon_ = false;
  bool ending_ = false;
  NodeId destroyed_node_ = kNoNode;
  SliceObserver slice_observer_;
  std::optional<Failure> failure_;
  Task hub_action_;
  std::vector<Ready> ready_;
  const Fiber* last_fiber_ = nullptr;  // The last fiber that ran, for livelock reports.
  std::vector<Machine> machines_;
  std::vector<std::string> names_;
  FiberPool fibers_;
  EventQueue queue_;
};

/// Makes a kernel the current one for the lifetime of the object.
class Kernel::Activation {
 public:
  explicit Activation(Kernel& kernel);
  Activation(const Activation&) = delete;
  Activation& operator=(const Activation&) = delete;
  ~Activation();

 private:
  Kernel* previous_;
};

}  // namespace ordeal::sim
