#pragma once
// Defines World, one deterministic simulation: nodes, network, disks and clocks running in a shared
// virtual time. A run is a pure function of its inputs. The same options (including the seed and
// overrides), the same nodes and the same sequence of calls produce a byte-identical trace on every
// machine. Worlds are independent objects, so two of them can be stepped alternately without
// affecting each other.

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/decision.hpp"
#include "sim/core/kernel.hpp"
#include "sim/core/stack_pool.hpp"
#include "sim/disk/disk.hpp"
#include "sim/net/network.hpp"
#include "sim/node.hpp"

namespace ordeal::sim {

/// The configuration of a World. See sim/core/decision.hpp for `seed`, `overrides` and
/// `randomness`.
struct WorldOptions {
  std::uint64_t seed = 1;
  Overrides overrides;
  Randomness randomness = Randomness::drawn;
  std::span<const std::uint8_t> input_bytes;  ///< See Decisions::use_input_bytes().
  NetworkOptions network;
  DiskOptions disk;
  Limits limits;
  bool keep_events = false;  ///< Stores the trace's events, not only its digest.
  /// An optional shared pool of fiber stacks, which saves mapping memory again for each seed. If
  /// null, the World creates its own pool.
  StackPool* stacks = nullptr;
  std::size_t stack_size = StackPool::kDefaultSize;  ///< In bytes; used only if `stacks` is null.
};

/// Specifies whether a paused node's clocks keep running, as in a garbage collection pause, or
/// stop, as they may in a virtual machine migration.
enum class ClocksInPause : std::uint8_t { run, freeze };

/// A simulated cluster. Add nodes with add_node(), start() them, and advance time with run_until()
/// or run_for(). Not thread-safe.
class World {
 public:
  explicit World(WorldOptions options);
  World(const World&) = delete;
  World& operator=(const World&) = delete;
  ~World();

  // Setup
  /// Adds a node, initially down, that runs the program created by `factory`. If `factory` is null,
  /// the node has no program and the harness spawns its fibers, as for a client. REQUIRES: `name`
  /// is unique and non-empty, and contains no '/', '>' or whitespace.
  Node& add_node(const std::string& name, std::shared_ptr<const ProgramFactory> factory = nullptr);
  Node& node(NodeId id) { return *nodes_[id.value]; }
  const Node& node(NodeId id) const { return *nodes_[id.value]; }
  std::size_t node_count() const { return nodes_.size(); }
  /// Returns the node named `name`, or null if there is none.
  Node* find(std::string_view name);
  /// Returns the handles on `nodes` whose role matches `role` (see matches_name()). The roles of
  /// components match an unqualified name only if none of `nodes` has ever taken a role itself.
  std::vector<const Node*> role_holders(const std::vector<NodeId>& nodes,
                                        std::string_view role) const;
  /// Registers an alternative version of the node's program, which runs on the same disk once
  /// selected with install().
  void add_version(NodeId id, const std::string& version,
                   std::shared_ptr<const ProgramFactory> factory);
  /// Makes the node run `version` from its next start on. Does nothing if the node has no such
  /// version.
  /// REQUIRES: the node is down.
  void install(NodeId id, const std::string& version);

  // Running
  Time now() const { return kernel_.now(); }
  /// Processes one event. Returns false if no event is pending or the run has stopped or failed.
  bool step() { return kernel_.step(); }
  /// Processes all events up to and including `until`. Returns false if the run stopped or failed.
  bool run_until(Time until) { return kernel_.run_until(until); }
  /// Equivalent to run_until(now() + span), saturating at kEndOfTime.
  bool run_for(Duration span) {
    return run_until(span < kEndOfTime - now() ? now() + span : kEndOfTime);
  }
  /// Returns the failure that aborted the run, if any.
  const std::optional<Failure>& failure() const { return kernel_.failure(); }
  /// A message type that reached a node whose program has no handler for it. unhandled() returns
  /// one entry per node and type.
  struct UnhandledMessage {
    NodeId node;
    std::string_view message;
  };
  const std::vector<UnhandledMessage>& unhandled() const { return unhandled_; }
  /// Returns the distinct reports of Node::report_damage(), in order.
  const std::vector<std::pair<NodeId, DamagedFile>>& damaged_files() const { return damaged_; }
  /// Returns the failpoints reached by any node, in the order in which they were first reached. A
  /// failpoint of a component is listed both with and without the component's name.
  const std::vector<std::string_view>& failpoints() const { return failpoints_; }
  /// Kills all fibers and discards all events, so that nothing runs afterwards. Call this before
  /// destroying any object that fibers or events refer to. The destructor also calls it.
  void end();
  Trace& trace() { return kernel_.trace(); }
  const Trace& trace() const { return kernel_.trace(); }
  Kernel& kernel() { return kernel_; }
  Network& network() { return network_; }
  Decisions& decisions() { return kernel_.decisions(); }

  // Node lifecycle and fault injection; these may be called at any time
  /// Starts a new incarnation of the node. Does nothing if the node is up.
  void start(NodeId id);
  /// Crashes the node. Its fibers are killed at their current positions, its program is destroyed,
  /// and its unsynced writes are handled according to `rule`. Messages it has already sent are
  /// still delivered. If the node is down, only its disk is affected.
  void crash(NodeId id, UnsyncedWrites rule = UnsyncedWrites::random);
  /// Like crash(), but only the program dies: calls are refused, and unsynced writes stay in the
  /// page cache, where a later crash() can still lose them. Does nothing if the node is down.
  void kill(NodeId id);
  /// Shuts the node down cleanly, which ends with kill(). If the
  /// program has set Node::on_shutdown(), the node stays up until it calls kill(); start() and
  /// install() then take effect at that time. Does nothing if the node is down.
  void shut_down(NodeId id);
  /// Suspends the node's fibers. Events that come due meanwhile are held until resume(). Does
  /// nothing if the node is down or already paused.
  void pause(NodeId id, ClocksInPause clocks = ClocksInPause::run);
  /// Resumes a paused node, which processes its held events in the order given by `resume_order`.
  void resume(NodeId id, ResumeOrder resume_order = ResumeOrder::in_order);
  bool is_up(NodeId node) const { return kernel_.machine(node).up; }
  bool is_paused(NodeId node) const { return kernel_.machine(node).paused; }
  /// Sets the drift of the node's clocks, in parts per million. Pending timers are rescheduled for
  /// the new rate.
  void set_drift(NodeId id, std::int64_t ppm);
  /// Steps the node's wall clock forwards or backwards by `step`.
  void step_wall(NodeId id, Duration step);

  /// Makes Node::buggify() return false from now on.
  void disable_buggify() { allows_buggify_ = false; }

  // Observers
  /// Calls `watch` synchronously whenever a node emits an event of type N with Node::emit(). The
  /// callback receives the handle that emitted it, and must not modify the world.
  template <Described N>
  void watch(std::function<void(const N&, Node&)> watch) {
    watchers_.push_back(
        {&payload_type<N>, [watch = std::move(watch)](const void* emitted, Node& node) {
           watch(*static_cast<const N*>(emitted), node);
         }});
  }
  /// Like watch(), for the events of one component only; the empty name selects the machines.
  template <Described N, class Watch>
  void watch(const std::string& component, Watch callback) {
    watchers_.push_back({&payload_type<N>, [=](const void* emitted, Node& node) {
                           if (node.component_name() == component)
                             callback(*static_cast<const N*>(emitted), node);
                         }});
  }
  /// Calls `watch` for every event emitted with Node::emit(), passing the name of its type.
  void watch_all_events(std::function<void(std::string_view type, Node& node)> watch) {
    all_event_watchers_.push_back(std::move(watch));
  }
  /// Calls `watch` whenever a node reaches a failpoint, before the code after it runs. The callback
  /// runs in the kernel's event loop rather than on a fiber, so it may modify the world and even
  /// crash that node.
  void watch_failpoints(std::function<void(std::string_view failpoint, NodeId node)> watch) {
    failpoint_watchers_.push_back(std::move(watch));
  }

  /// Calls `watch` whenever a node takes a role. Node::role() then returns the new role.
  void watch_roles(std::function<void(Node&)> watch) { role_watchers_.push_back(std::move(watch)); }

  /// Calls `watch` after a node starts, crashes, pauses or resumes.
  void watch_lifecycle(std::function<void(NodeId)> watch) {
    lifecycle_watchers_.push_back(std::move(watch));
  }

  /// Calls `watch` after a node's clocks are adjusted, frozen or thawed.
  void watch_clocks(std::function<void(const Node&)> watch) {
    clock_watchers_.push_back(std::move(watch));
  }

  // Simulator internals
  void notify_role_watchers(Node& node) const {
    for (const auto& watch : role_watchers_) watch(node);
  }
  void receive(NodeId to, NodeId from, Payload&& message, CallTag call);
  void notify_event_watchers(const PayloadType& type, const void* emitted, Node& node);
  void notify_failpoint_watchers(std::string_view failpoint, NodeId node);
  void report_unhandled(const Node& node, const PayloadType& message);
  void report_damage(NodeId node, DamagedFile file);
  bool allows_buggify() const { return allows_buggify_; }
  /// Returns a copy of `name` that lives as long as this World.
  const std::string& intern(std::string_view name);
  const DiskOptions& disk_options() const { return options_.disk; }
  /// Registers a pending RPC on behalf of the fiber `caller` and returns its slot.
  std::uint32_t open_call(Waiter caller);
  /// Frees the slot and returns the reply, which is null if none has arrived.
  Payload close_call(std::uint32_t slot);
  CallTag call_tag(std::uint32_t slot) const;

 private:
  struct Call {
    Waiter caller;
    Payload reply;
    std::uint32_t generation = 1;
  };
  struct Watcher {
    const PayloadType* type;
    std::function<void(const void* emitted, Node& node)> watch;
  };

  void end_incarnation(NodeId id, UnsyncedWrites rule);
  void notify_lifecycle_watchers(NodeId id) const;
  void notify_clock_watchers(NodeId id) const;
  void thaw_clocks(NodeId id);
  void shift_by_freeze(NodeId id, ResumeOrder resume_order = ResumeOrder::in_order);
  void retime_timers(NodeId id, const std::function<Duration(Duration)>& from_remaining);

  WorldOptions options_;
  std::unique_ptr<StackPool> own_stacks_;
  Kernel kernel_;
  Network network_;
  bool allows_buggify_ = true;
  std::set<std::string, std::less<>> interned_;
  std::vector<Call> calls_;
  std::vector<std::uint32_t> free_calls_;
  std::vector<Watcher> watchers_;
  std::vector<std::function<void(std::string_view, Node&)>> all_event_watchers_;
  std::vector<UnhandledMessage> unhandled_;
  std::vector<std::pair<NodeId, DamagedFile>> damaged_;
  std::vector<std::string_view> failpoints_;
  std::vector<std::function<void(std::string_view, NodeId)>> failpoint_watchers_;
  std::vector<std::function<void(Node&)>> role_watchers_;
  std::vector<std::function<void(NodeId)>> lifecycle_watchers_;
  std::vector<std::function<void(const Node&)>> clock_watchers_;
  // Keyed by the hash of the name. Never iterated.
  boost::unordered_flat_map<std::uint64_t, NodeId> ids_;
  std::map<std::pair<NodeId, std::string>, std::shared_ptr<const ProgramFactory>> versions_;
  struct Shutdown {
    bool restarts = false;
    std::string version = {};
  };
  std::map<NodeId, Shutdown> shutdowns_;  // Those in progress.
  std::vector<std::unique_ptr<Node>> nodes_;
};

template <class N>
void Node::emit(const N& emitted) {
  if constexpr (require_described<N>()) {
    if (kernel_.is_ending()) return;
    const PayloadType& type = own_type(payload_type<N>);
    kernel_.record(EventKind::emit, id_, kNoNode, fold(type.name_hash, hash_of(emitted)));
    if (kernel_.trace().keeps_events()) kernel_.trace().attach_last(Payload::of(N(emitted), type));
    world_.notify_event_watchers(payload_type<N>, &emitted, *this);
  }
}

}  // namespace ordeal::sim
