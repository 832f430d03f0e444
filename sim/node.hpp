#pragma once
// Defines Node, the interface through which protocol code uses its simulated machine: messages and
// RPCs, timers, fibers, clocks, disk, randomness and trace events. The interface exposes no global
// knowledge, so each operation could be implemented with real sockets, files and clocks.
//
// Blocking calls block only the calling fiber. A program must not call methods of another node.
// Calls have no effect once the node's incarnation (the period from a start to the next crash) has
// ended.

#include <cstdint>
#include <cstring>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "sim/clock/clock.hpp"
#include "sim/core/kernel.hpp"
#include "sim/core/payload.hpp"
#include "sim/disk/disk.hpp"
#include "sim/program.hpp"

namespace ordeal::sim {

class World;
class AnyInbox;
class Transport;

/// An RPC request: a described struct that declares its response type as `Reply`.
template <class M>
concept RpcRequest = Described<M> && Described<typename M::Reply>;

/// Provides M::Reply as `Type`, with a helpful compile error if M does not declare it.
template <class M>
struct ReplyOf {
  static_assert(sizeof(M) == 0,
                "a request must declare its reply type: write `using Reply = Answer;` in it");
};
template <class M>
requires requires { typename M::Reply; }
struct ReplyOf<M> {
  using Type = typename M::Reply;
};

/// Identifies a timer for Node::cancel(). Remains safe to use after the timer has fired.
using Timer = EventHandle;

/// One simulated machine, created by World::add_node(). The Node, its clocks and its disk persist
/// across crashes; its program does not.
class Node {
 public:
  Node(World& world, NodeId id, std::shared_ptr<const ProgramFactory> factory);
  Node(const Node&) = delete;
  Node& operator=(const Node&) = delete;
  ~Node();

  /// Returns the node whose code is executing on this thread, or null. Intended for C callbacks
  /// that receive no context pointer. Also works in the destructor of a program.
  static Node* current();

  NodeId id() const { return id_; }
  const std::string& name() const;

  // Messages
  /// Sends a one-way message without blocking. The message may be lost, delayed, duplicated or
  /// reordered.
  template <class M>
  void send(NodeId to, M message) {
    if constexpr (require_described<M>()) send_payload(to, Payload::of(std::move(message)));
  }
  /// Sends an already boxed message, whose type name need not be that of a C++ type (see
  /// payload_type_named()).
  void send(NodeId to, Payload message) { send_payload(to, std::move(message)); }
  /// Sends a request and blocks until the reply arrives or `timeout` passes on this node's clock.
  /// Returns the reply, or nullopt if there was none; in that case the receiver may still have
  /// processed the request. Returns nullopt early if the receiver is down and refuses calls.
  template <class M>
  std::optional<typename ReplyOf<M>::Type> call(NodeId to, M message, Duration timeout) {
    using Reply = typename ReplyOf<M>::Type;
    if constexpr (require_described<M>() && require_described<Reply>()) {
      const Payload reply = call_payload(to, Payload::of(std::move(message)), timeout);
      if (reply && reply.holds<Reply>()) return reply.get<Reply>();
    }
    return std::nullopt;
  }

  // Time
  Clock& clock() { return clock_; }
  const Clock& clock() const { return clock_; }
  /// Blocks for `span` on this node's monotonic clock.
  void sleep(Duration span);
  /// Starts a timer that runs `action` on a new fiber after `span` on this node's clock, unless it
  /// is cancelled first.
  template <class F>
  Timer after(Duration span, F action);
  /// Cancels a timer. Returns true if it was still pending, in which case it will never fire.
  bool cancel(Timer timer) { return kernel_.cancel(timer); }

  // Fibers
  /// Runs `task` on a new fiber. It starts at the current simulation time, but not before the
  /// caller blocks or returns. `label` names the fiber in diagnostics; it is not copied, so pass a
  /// string literal.
  void spawn(std::string_view label, Task task) { kernel_.spawn(id_, label, std::move(task)); }

  // Disk and randomness
  Disk& disk();
  /// Returns a random duration from `distribution`. The k-th draw for a purpose is the decision
  /// `<node>/random/<purpose>/<k>`.
  Duration draw(NamePart purpose, const Distribution& distribution);
  /// Returns a uniform random integer in [0, count). The decision is named as in draw().
  /// REQUIRES: count > 0.
  std::uint64_t draw_below(NamePart purpose, std::uint64_t count);

  // Tracing
  /// Emits `emitted`, a described struct, as a trace event that properties and reports can observe,
  /// e.g. `node.emit(Committed{index})`.
  template <class N>
  void emit(const N& emitted);
  /// Marks a failpoint: records that execution reached this point and lets faults trigger here.
  /// Does not return if such a fault crashes the node.
  void reached(NamePart failpoint);
  /// Like reached(), for a name that is known only at run time. The name is copied.
  void reached_named(std::string_view failpoint);
  /// Returns true if the caller should take a rare but legal path, such as an early timeout or a
  /// tiny batch. Each run enables a quarter of the sites (decision `buggify/<site>/enabled`), and
  /// an enabled site returns true in a quarter of its calls (`<node>/buggify/<site>/<k>`). That
  /// counts as reaching the failpoint `site`. Always false in the recovery phase of a run. Source:
  /// J. Zhou et al., "FoundationDB", SIGMOD 2021, section 4. REQUIRES: `site` contains no '/' or
  /// whitespace.
  bool buggify(std::string_view site);
  /// Records that this node has taken `role` (e.g. "leader") in the term, ballot, view or epoch
  /// `number`.
  void take_role(std::string_view role, std::uint64_t number);

  // For the World and simulator internals
  Kernel& kernel() { return kernel_; }
  World& world() { return world_; }
  /// Returns the node's TCP and UDP ports. Protocol code uses sim/stream.hpp instead.
  Transport& transport();
  /// Returns the slot that owns the node's process::Host, which outlives its incarnations.
  std::shared_ptr<void>& host() { return host_; }
  /// Returns the slot for the action with which the current program begins a clean shutdown. The
  /// action runs on a new fiber; see World::shut_down().
  std::function<void()>& on_shutdown() { return on_shutdown_; }
  /// Sets the factory for the programs of future incarnations.
  /// REQUIRES: the node is down, because a running program may refer to data owned by its factory.
  void set_factory(std::shared_ptr<const ProgramFactory> factory) { factory_ = std::move(factory); }
  /// Destroys the program when the World ends.
  void destroy_program();
  void start_incarnation();
  void end_incarnation(UnsyncedWrites rule);
  void receive(NodeId from, Payload&& message, CallTag call);
  /// Returns the running program if it is a P and has been constructed, and null otherwise.
  /// Intended for properties and clients.
  template <class P>
  const P* program() const {
    const bool is_p = program_ && program_->type() == &program_type<P>;
    return is_p ? static_cast<const P*>(program_->object()) : nullptr;
  }
  /// Returns the running program's state() as text, e.g. "State{count: 3}". Empty if no program is
  /// running or it has no state() method.
  std::string state_text(NodeNames names) const;
  const std::string& role() const { return role_; }
  std::uint64_t role_number() const { return role_number_; }
  void add_inbox(AnyInbox& inbox);
  void remove_inbox(AnyInbox& inbox);

 private:
  struct Counter {
    std::uint64_t purpose;
    std::uint64_t count;
  };
  /// Invokes a small, trivially copyable callable stored inside its timer event. Other callables
  /// are stored on the heap.
  using SmallAction = void (*)(const std::uint64_t* words);

  void send_payload(NodeId to, Payload&& message);
  Payload call_payload(NodeId to, Payload&& message, Duration timeout);
  Timer after_small(Duration span, SmallAction action, std::uint64_t first, std::uint64_t second);
  Timer after_task(Duration span, Task task);
  std::uint64_t next(std::uint64_t purpose);

  World& world_;
  Kernel& kernel_;
  NodeId id_;
  std::uint64_t role_number_ = 0;
  Clock clock_;
  std::shared_ptr<const ProgramFactory> factory_;
  std::unique_ptr<Program> program_;
  std::unique_ptr<Disk> disk_;
  std::unique_ptr<Transport> transport_;
  std::shared_ptr<void> host_;  // Uses the disk and the transport, so it is destroyed first.
  std::vector<Counter> counters_;
  AnyInbox* inboxes_ = nullptr;                // Head of the list, oldest first.
  std::vector<const PayloadType*> collected_;  // Message types that have ever had an inbox.
  std::string role_;
  std::function<void()> on_shutdown_;
};

template <class F>
Timer Node::after(Duration span, F action) {
  if constexpr (std::is_trivially_copyable_v<F> && sizeof(F) <= 16) {
    std::uint64_t words[2] = {0, 0};
    std::memcpy(words, &action, sizeof action);
    return after_small(
        span,
        [](const std::uint64_t* stored) {
          alignas(F) unsigned char bytes[sizeof(F)];
          std::memcpy(bytes, stored, sizeof(F));
          (*reinterpret_cast<F*>(bytes))();
        },
        words[0], words[1]);
  } else {
    return after_task(span, Task(std::move(action)));
  }
}

}  // namespace ordeal::sim

#include "sim/world.hpp"  // IWYU pragma: keep (Node::emit needs it)
