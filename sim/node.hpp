#pragma once
// Defines Node, the interface through which protocol code uses its simulated machine: messages and
// RPCs, timers, fibers, clocks, disk, randomness and trace events. The interface exposes no global
// knowledge, so the same code also runs on real sockets, files and clocks (see sim/real/).
//
// Blocking calls block only the calling fiber. A program must not call methods of another node.
// Calls have no effect once the node's incarnation (the period from a start to the next crash) has
// ended.

#include <cstdint>
#include <cstring>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "sim/clock/clock.hpp"
#include "sim/core/kernel.hpp"
#include "sim/core/payload.hpp"
#include "sim/disk/damage.hpp"
#include "sim/disk/disk.hpp"
#include "sim/program.hpp"

namespace ordeal::sim {

class World;
class AnyInbox;
class Node;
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

/// Makes an object a part of the program on a node or component. While the attachment exists, the
/// messages in `P::Handles` are delivered to that object, and Node::program<P>() returns it.
/// Declare the attachment as the last member of the part:
///
///   sim::Attachment attachment_{node_, *this};
///
/// If several parts handle a message type, the oldest receives it; the program itself is attached
/// when its constructor returns.
/// REQUIRES: no handler of the part is running when it is destroyed, unless the node has crashed.
class Attachment {
 public:
  template <class P>
  Attachment(Node& node, P& part)
      : Attachment(node, &part, &program_type<P>,
                   program_detail::TableOf<P, typename P::Handles>::kEntries) {}
  Attachment(const Attachment&) = delete;
  Attachment& operator=(const Attachment&) = delete;
  ~Attachment();

 private:
  friend class Node;
  Attachment(Node& node, void* part, const char* type, std::span<const HandlerSpec> handlers);

  Node& node_;
  void* part_;
  const char* type_;
  std::span<const HandlerSpec> handlers_;
};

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

  // Components
  /// Returns the handle of a component: a part of this machine's software that has its own
  /// messages, files, random decisions, failpoints, role and trace events. Their names are
  /// qualified, as in "shard2.Vote". A message sent through the handle arrives at the component of
  /// the same name on the receiving node, so a client also needs the handle to call that component.
  /// Components share the machine's id, name, clocks and faults. Handles are valid for the whole
  /// run. An empty name returns this handle.
  /// REQUIRES: `name` contains no '/', '>' or whitespace.
  Node& component(std::string_view name);
  /// Like component(), but returns null if that component has never been used on this machine.
  const Node* find_component(std::string_view name) const;
  /// Returns the handle of the machine itself, which is this one unless it is a component.
  Node& machine() { return *machine_; }
  /// Returns the name of this component, or an empty string for the machine's own handle.
  const std::string& component_name() const { return component_; }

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
  /// Like call(), with a boxed request. Returns the boxed reply, which may be ConnectionRefused, or
  /// null if there was none.
  Payload call_payload(NodeId to, Payload&& message, Duration timeout);

  // Time
  Clock& clock() { return machine_->clock_; }
  const Clock& clock() const { return machine_->clock_; }
  /// Blocks for `span` on this node's monotonic clock.
  void sleep(Duration span);
  /// Like sleep(), for time that models computation or I/O, such as the service time of a request.
  /// If the fault `slow_work` is active at the call, it multiplies `span`.
  void work(Duration span);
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
  /// Reports that synced data in `file` is damaged; see World::damaged_files(). With the response
  /// `stop`, kills the program, so the call does not return on one of its fibers.
  void report_damage(const std::string& file, Damage damage, DamageResponse response);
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
  std::shared_ptr<void>& host() { return machine_->host_; }
  /// Returns the slot for the action with which the current program begins a clean shutdown. The
  /// action runs on a new fiber; see World::shut_down().
  std::function<void()>& on_shutdown() { return machine_->on_shutdown_; }
  /// Sets the factory for the programs of future incarnations.
  /// REQUIRES: the node is down, because a running program may refer to data owned by its factory.
  void set_factory(std::shared_ptr<const ProgramFactory> factory) { factory_ = std::move(factory); }
  /// Destroys the program when the World ends.
  void destroy_program();
  void start_incarnation();
  void end_incarnation(UnsyncedWrites rule);
  void receive(NodeId from, Payload&& message, CallTag call);
  /// Returns the running program, or the attached part, that is a P. Returns null if there is none
  /// or the program is still being constructed. Intended for properties and clients.
  template <class P>
  const P* program() const {
    return static_cast<const P*>(find_part(&program_type<P>));
  }
  /// Returns the running program's state() as text, e.g. "State{count: 3}". Empty if no program is
  /// running or it has no state() method.
  std::string state_text(NodeNames names) const;
  /// Returns the current role, which is qualified in a component. Empty if there is none.
  const std::string& role() const { return role_; }
  std::uint64_t role_number() const { return role_number_; }
  void add_inbox(AnyInbox& inbox);
  void remove_inbox(AnyInbox& inbox);
  /// Returns `type` as this component names it.
  const PayloadType& own_type(const PayloadType& type) {
    return component_.empty() ? type : qualified_type_of(type);
  }

 private:
  friend class Attachment;
  friend class World;
  struct Counter {
    std::uint64_t purpose;
    std::uint64_t count;
  };
  /// Invokes a small, trivially copyable callable stored inside its timer event. Other callables
  /// are stored on the heap.
  using SmallAction = void (*)(const std::uint64_t* words);

  void send_payload(NodeId to, Payload&& message);
  std::string qualified(std::string_view name) const;
  const void* find_part(const char* type) const;
  Timer after_small(Duration span, SmallAction action, std::uint64_t first, std::uint64_t second);
  Timer after_task(Duration span, Task task);
  std::uint64_t next(std::uint64_t purpose);
  template <class Decide>
  auto draw_decision(NamePart purpose, const Decide& decide);
  const PayloadType& qualified_type_of(const PayloadType& type);
  bool is_constructing() const { return machine_->factory_ && !machine_->program_; }

  World& world_;
  Kernel& kernel_;
  NodeId id_;
  Node* machine_ = this;  // The machine's own handle.
  std::string component_;
  std::vector<std::unique_ptr<Node>> components_;  // Only in the machine's own handle.
  std::vector<std::pair<const PayloadType*, const PayloadType*>> qualified_types_;
  std::vector<const Attachment*> parts_;
  std::uint64_t role_number_ = 0;
  bool has_taken_role_ = false;  // In any incarnation.
  Clock clock_;
  std::shared_ptr<const ProgramFactory> factory_;
  std::unique_ptr<Program> program_;
  std::unique_ptr<Attachment> program_attachment_;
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
