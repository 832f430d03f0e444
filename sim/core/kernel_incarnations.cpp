// Implements the node lifecycle in the kernel: ending an incarnation, and holding events while a
// node is paused or slow.

#include <algorithm>
#include <utility>

#include "sim/core/kernel.hpp"

namespace ordeal::sim {

NodeId Kernel::add_machine(std::string name) {
  const NodeId node{static_cast<std::uint32_t>(machines_.size())};
  Machine machine;
  machine.name = name;
  machine.root = Name(name);
  machines_.push_back(std::move(machine));
  names_.push_back(std::move(name));
  return node;
}

void Kernel::end_incarnation(NodeId node, Task destroy_program) {
  const Activation activation(*this);
  const bool was_ending = std::exchange(ending_, true);
  end_fibers(machine(node));
  const std::uint32_t incarnation = machine(node).incarnation;
  const auto belongs_to_incarnation = [&](const Event& event) {
    return event.node == node.value && event.incarnation == incarnation && incarnation != 0;
  };
  for (const EventHandle event : queue_.pending(belongs_to_incarnation)) queue_.cancel(event);
  for (const Machine::Held& held : std::exchange(machine(node).held, {})) queue_.cancel(held.event);
  if (destroy_program) this->destroy_program(node, std::move(destroy_program));
  ending_ = was_ending;
}

void Kernel::destroy_program(NodeId node, Task destroy) {
  const Activation activation(*this);
  destroyed_node_ = node;
  destroy();
  destroyed_node_ = kNoNode;
}

void Kernel::end_fibers(Machine& machine) {
  while (Fiber* fiber = machine.first_fiber) {
    unlink(*fiber);
    ++fiber->waits;  // Invalidates pending wake-ups.
    fibers_.kill(*fiber);
  }
}

void Kernel::end() {
  const Activation activation(*this);
  ending_ = true;
  stopped_ = true;
  for (Machine& machine : machines_) end_fibers(machine);
  ready_.clear();
  for (Machine& machine : machines_) {
    for (const Machine::Held& held : std::exchange(machine.held, {})) queue_.cancel(held.event);
  }
  for (const EventHandle event : queue_.pending([](const Event&) { return true; })) {
    queue_.cancel(event);
  }
}

// Holds an event that came due at a paused or slow node, unless EventType::reaches_node drops it.
void Kernel::hold(Time when, Event& event) {
  if (event.release_order == 0 && event.type->reaches_node != nullptr &&
      !event.type->reaches_node(*this, event)) {
    return;
  }
  machines_[event.node].held.push_back({when, queue_.set_aside(event)});
  if (machines_[event.node].slowness) await_turn(NodeId{event.node});
}

void Kernel::slow_down(NodeId node, const Distribution& processing_time, std::string name) {
  machine(node).slowness =
      std::make_unique<Machine::Slowness>(Machine::Slowness{processing_time, std::move(name)});
}

void Kernel::speed_up(NodeId node) {
  cancel(std::exchange(machine(node).slowness, nullptr)->next_turn);
  if (!machine(node).paused) release_held(node);
}

// Schedules the slow node's next turn, at which it processes its oldest held event.
void Kernel::await_turn(NodeId node) {
  Machine::Slowness& slow = *machine(node).slowness;
  if (machine(node).held.empty() || queue_.find(slow.next_turn) != nullptr) return;
  const std::string name = slow.name + "/" + std::to_string(++slow.turns);
  const Duration span =
      decisions_.duration(Name::parse(name), slow.processing_time, [&] { return name; });
  slow.next_turn = at(now_ + std::max(span, Duration{1}), [this, node] {
    if (machine(node).paused) return;
    std::vector<Machine::Held>& held = machine(node).held;
    auto oldest = std::ranges::find_if(
        held, [this](const Machine::Held& entry) { return queue_.find(entry.event) != nullptr; });
    if (oldest != held.end()) queue_.put_back((oldest++)->event, now_, 1);
    held.erase(held.begin(), oldest);
    await_turn(node);
  });
}

void Kernel::drop_held(NodeId node) {
  for (const Machine::Held& held : std::exchange(machine(node).held, {})) {
    Event event;
    if (!queue_.take_out(held.event, event)) continue;
    if (event.type->reaches_node == nullptr || event.type->reaches_node(*this, event)) {
      event.type->discard(event);
    }
  }
}

void Kernel::release_held(NodeId node, Duration frozen, ResumeOrder resume_order) {
  std::vector<Machine::Held> held = std::exchange(machine(node).held, {});
  std::erase_if(held, [this](const auto& late) { return queue_.find(late.event) == nullptr; });
  const auto is_timer = [this](const auto& late) {
    return queue_.find(late.event)->type->uses_node_clock;
  };
  if (resume_order != ResumeOrder::in_order) {
    std::stable_partition(held.begin(), held.end(), [&](const auto& late) {
      return is_timer(late) == (resume_order == ResumeOrder::timers_first);
    });
  }
  std::uint32_t position = 0;
  // Each event keeps its original cause rather than taking the resume as its cause.
  for (const Machine::Held& late : held) {
    if (frozen > Duration::zero() && is_timer(late)) {
      queue_.put_back(late.event, std::max(now_, late.due + frozen), 0);
    } else if (machine(node).slowness) {
      machine(node).held.push_back(late);
    } else {
      queue_.put_back(late.event, now_, ++position);
    }
  }
  if (machine(node).slowness) await_turn(node);
}

}  // namespace ordeal::sim
