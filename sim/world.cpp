#include "sim/world.hpp"

#include <algorithm>
#include <utility>

#include "sim/core/qualified_name.hpp"
#include "sim/net/transport.hpp"

namespace ordeal::sim {

World::World(WorldOptions options)
    : options_(std::move(options)),
      own_stacks_(options_.stacks == nullptr ? std::make_unique<StackPool>(options_.stack_size)
                                             : nullptr),
      kernel_(Decisions(options_.seed, options_.overrides, options_.randomness),
              options_.keep_events, options_.limits,
              options_.stacks != nullptr ? *options_.stacks : *own_stacks_),
      network_(kernel_, options_.network) {
  kernel_.world = this;
  decisions().use_input_bytes(options_.input_bytes);
}

World::~World() {
  end();
  // A program's destructor may call Node::current(), which needs its node to be listed still.
  for (const std::unique_ptr<Node>& node : nodes_) node->destroy_program();
}

void World::end() { kernel_.end(); }  // Must run while the programs that fibers use still exist.

Node& World::add_node(const std::string& name, std::shared_ptr<const ProgramFactory> factory) {
  require(!name.empty() && name.find_first_of("/> \t\n") == std::string::npos,
          "a node's name must not contain '/', '>' or spaces");
  const NodeId id{static_cast<std::uint32_t>(nodes_.size())};
  require(ids_.emplace(Name(name).key(), id).second, "node names must be unique");
  kernel_.add_machine(name);
  nodes_.push_back(std::make_unique<Node>(*this, id, std::move(factory)));
  return *nodes_.back();
}

Node* World::find(std::string_view name) {
  const auto found = ids_.find(Name(name).key());
  return found == ids_.end() ? nullptr : nodes_[found->second.value].get();
}

std::vector<const Node*> World::role_holders(const std::vector<NodeId>& nodes,
                                             std::string_view role) const {
  const bool includes_components =
      role != unqualified(role) ||
      std::ranges::none_of(nodes, [&](NodeId id) { return node(id).has_taken_role_; });
  std::vector<const Node*> holders;
  for (const NodeId id : nodes) {
    if (node(id).role() == role) holders.push_back(&node(id));
    for (const std::unique_ptr<Node>& component : node(id).components_) {
      if (includes_components && matches_name(role, component->role()))
        holders.push_back(component.get());
    }
  }
  return holders;
}

void World::add_version(NodeId id, const std::string& version,
                        std::shared_ptr<const ProgramFactory> factory) {
  versions_[{id, version}] = std::move(factory);
}

void World::install(NodeId id, const std::string& version) {
  const auto found = versions_.find({id, version});
  if (found == versions_.end()) return;
  if (shutdowns_.contains(id)) {
    shutdowns_[id].version = version;
  } else {
    node(id).set_factory(found->second);
  }
}

void World::start(NodeId id) {
  Machine& machine = kernel_.machine(id);
  if (shutdowns_.contains(id)) shutdowns_[id].restarts = true;
  if (machine.up) return;
  machine.up = true;
  machine.refuses_calls = false;
  ++machine.incarnation;
  kernel_.record(EventKind::start, id, kNoNode, machine.incarnation);
  node(id).start_incarnation();
  notify_lifecycle_watchers(id);
}

void World::crash(NodeId id, UnsyncedWrites rule) {
  // The caller may be a fiber, even one of this node, but only the hub can kill fibers.
  kernel_.in_hub([this, id, rule] { end_incarnation(id, rule); });
}

void World::shut_down(NodeId id) {
  if (!is_up(id) || !shutdowns_.try_emplace(id).second) return;
  if (!node(id).on_shutdown()) return kill(id);
  node(id).spawn("shutdown", node(id).on_shutdown());
}

void World::kill(NodeId id) {
  if (!is_up(id)) return;
  kernel_.machine(id).refuses_calls = true;
  crash(id, UnsyncedWrites::keep);
}

void World::end_incarnation(NodeId id, UnsyncedWrites rule) {
  Machine& machine = kernel_.machine(id);
  if (!machine.up) return node(id).disk().crash(rule);  // A kill has left the page cache.
  kernel_.record(EventKind::crash, id, kNoNode, machine.incarnation);
  if (machine.paused) {
    machine.paused = false;
    thaw_clocks(id);
  }
  machine.up = false;
  kernel_.drop_held(id);  // Events held during a pause are lost.
  node(id).end_incarnation(rule);
  notify_lifecycle_watchers(id);
  if (const auto shutdown = shutdowns_.extract(id)) {
    install(id, shutdown.mapped().version);
    if (shutdown.mapped().restarts) start(id);
  }
}

void World::pause(NodeId id, ClocksInPause clocks) {
  Machine& machine = kernel_.machine(id);
  if (!machine.up || machine.paused) return;
  machine.paused = true;
  kernel_.record(EventKind::pause, id, kNoNode, machine.incarnation);
  if (clocks == ClocksInPause::freeze) {
    node(id).clock().freeze();
    notify_clock_watchers(id);
  }
  notify_lifecycle_watchers(id);
}

void World::resume(NodeId id, ResumeOrder resume_order) {
  Machine& machine = kernel_.machine(id);
  if (!machine.paused) return;
  machine.paused = false;
  kernel_.record(EventKind::resume, id, kNoNode, machine.incarnation);
  shift_by_freeze(id, resume_order);
  thaw_clocks(id);
  notify_lifecycle_watchers(id);
}

// Postpones the node's timers by the time its clock was frozen. Other held events fire now.
void World::shift_by_freeze(NodeId id, ResumeOrder resume_order) {
  const Duration frozen = node(id).clock().frozen_for();
  if (frozen > Duration::zero()) {
    retime_timers(id, [frozen](Duration remaining) { return remaining + frozen; });
  }
  kernel_.release_held(id, frozen, resume_order);
}

void World::set_drift(NodeId id, std::int64_t ppm) {
  Clock& clock = node(id).clock();
  const std::int64_t before = clock.drift_ppm();
  if (before == ppm) return;
  if (clock.is_frozen()) shift_by_freeze(id);  // Account for the freeze so far, as if it began now.
  const Clock old = clock;
  clock.set_drift(ppm);
  retime_timers(id, [&](Duration remaining) {
    if (remaining <= Duration::zero()) return remaining;
    // Add 1 ns because local_span() rounds down, and a timer must never fire early by its own
    // clock.
    return clock.world_span(old.local_span(remaining) + Duration{1});
  });
  notify_clock_watchers(id);
}

void World::step_wall(NodeId id, Duration step) {
  node(id).clock().step_wall(step);
  notify_clock_watchers(id);
}

void World::thaw_clocks(NodeId id) {
  if (!node(id).clock().is_frozen()) return;
  node(id).clock().thaw();
  notify_clock_watchers(id);
}

void World::notify_clock_watchers(NodeId id) const {
  for (const auto& watch : clock_watchers_) watch(node(id));
}

void World::retime_timers(NodeId id, const std::function<Duration(Duration)>& from_remaining) {
  const std::uint32_t incarnation = kernel_.machine(id).incarnation;
  kernel_.queue().retime([&](const Event& event, Time when) {
    const bool moves =
        event.type->uses_node_clock && event.node == id.value && event.incarnation == incarnation;
    return moves ? now() + from_remaining(when - now()) : when;
  });
}

void World::receive(NodeId to, NodeId from, Payload&& message, CallTag call) {
  if (call.id == CallTag::kSegment) [[unlikely]]
    return node(to).transport().receive(from, message.get<Segment>());
  if (!call.is_reply()) {
    const std::string_view component = message.type().component;
    Node& receiver = component.empty() ? node(to) : node(to).component(component);
    receiver.receive(from, std::move(message), call);
    return;
  }
  const auto slot = static_cast<std::uint32_t>(call.id & 0xffffffffU);
  if (slot >= calls_.size()) return;
  Call& waiting = calls_[slot];
  // Ignore a late or duplicate reply.
  if (call_tag(slot).id != (call.id & ~CallTag::kReplyBit) || waiting.reply) return;
  waiting.reply = std::move(message);
  kernel_.wake_now(waiting.caller, WakeReason::notified);
}

std::uint32_t World::open_call(Waiter caller) {
  std::uint32_t slot = 0;
  if (free_calls_.empty()) {
    slot = static_cast<std::uint32_t>(calls_.size());
    calls_.emplace_back();
  } else {
    slot = free_calls_.back();
    free_calls_.pop_back();
  }
  calls_[slot].caller = caller;
  return slot;
}

CallTag World::call_tag(std::uint32_t slot) const {
  const std::uint64_t generation = calls_[slot].generation & 0x7fffffffU;
  return CallTag{generation << 32 | slot};
}

Payload World::close_call(std::uint32_t slot) {
  Call& call = calls_[slot];
  if ((++call.generation & 0x7fffffffU) == 0) call.generation = 1;
  free_calls_.push_back(slot);
  return std::exchange(call.reply, Payload{});
}

void World::notify_event_watchers(const PayloadType& type, const void* emitted, Node& node) {
  for (const Watcher& watcher : watchers_) {
    if (watcher.type == &type) watcher.watch(emitted, node);
  }
  for (const auto& watch : all_event_watchers_) watch(type.name, node);
}

void World::notify_lifecycle_watchers(NodeId id) const {
  for (const auto& watch : lifecycle_watchers_) watch(id);
}

void World::notify_failpoint_watchers(std::string_view failpoint, NodeId node) {
  // Linear search; the list is short.
  if (std::ranges::find(failpoints_, failpoint) == failpoints_.end()) {
    failpoints_.push_back(failpoint);
    if (std::ranges::find(failpoints_, unqualified(failpoint)) == failpoints_.end())
      failpoints_.push_back(unqualified(failpoint));
  }
  if (failpoint_watchers_.empty()) return;
  kernel_.in_hub([this, failpoint, node] {
    for (const auto& watch : failpoint_watchers_) watch(failpoint, node);
  });
}

const std::string& World::intern(std::string_view name) {
  const auto found = interned_.find(name);
  return found != interned_.end() ? *found : *interned_.emplace(name).first;
}

void World::report_damage(NodeId node, DamagedFile file) {
  std::pair report{node, std::move(file)};
  if (!std::ranges::contains(damaged_, report)) damaged_.push_back(std::move(report));
}

void World::report_unhandled(const Node& node, const PayloadType& message) {
  const auto is_known = [&](const UnhandledMessage& unhandled) {
    return unhandled.node == node.id() && unhandled.message == message.name;
  };
  if (std::none_of(unhandled_.begin(), unhandled_.end(), is_known)) {
    unhandled_.push_back({node.id(), message.name});
  }
}

}  // namespace ordeal::sim
