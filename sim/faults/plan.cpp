#include "sim/faults/plan.hpp"

#include <algorithm>
#include <utility>

#include "sim/faults/registry.hpp"

namespace ordeal::sim {
namespace {

constexpr NamePart kHappens = "happens";
constexpr Probability kAlways{std::uint64_t{1} << 32};

// Faults have their own event type instead of using Kernel::at(). Those tasks are numbered in
// submission order, so one extra fault would renumber all later ones. Rank 0 sorts before all of
// them.
const EventType kFaultDue = {
    [](Kernel&, Event& event) {
      reinterpret_cast<FaultDriver*>(static_cast<std::uintptr_t>(event.words[0]))->act_on_due();
    },
    [](Event&) {}, [](Kernel&, const Event&) { return std::uint64_t{0}; }};

}  // namespace

FaultDriver::FaultDriver(World& world, std::vector<NodeId> nodes, std::vector<PlannedFault> plan)
    : context_(world, std::move(nodes)), plan_(std::move(plan)) {
  std::set<std::string> ids;
  for (const PlannedFault& planned : plan_) {
    require(ids.insert(planned.id).second, "planned faults must have unique ids");
  }
}

void FaultDriver::arm() {
  for (std::size_t i = 0; i < plan_.size(); ++i) {
    if (plan_[i].at) {
      schedule(*plan_[i].at, plan_[i].trigger ? Act::await : Act::begin, i, 0);
    } else {
      awaiting_.push_back({i});
    }
  }
  watch();
}

// Installs watchers only for the trigger kinds that the plan uses, because a watcher adds a cost to
// every message or failpoint.
void FaultDriver::watch() {
  using Kind = Trigger::Kind;
  const auto is_new = [this](Kind kind) {
    return std::ranges::any_of(plan_,
                               [kind](const PlannedFault& planned) {
                                 return planned.trigger && planned.trigger->kind == kind;
                               }) &&
           watched_.insert(kind).second;
  };
  World& world = context_.world();
  if (is_new(Kind::failpoint)) {
    world.watch_failpoints([this](std::string_view failpoint, NodeId node) {
      on_trigger(Kind::failpoint, failpoint, node);
    });
  }
  if (is_new(Kind::role)) {
    world.watch_roles([this](const Node& node) { on_trigger(Kind::role, node.role(), node.id()); });
  }
  const auto watch_messages = [&](Kind kind, MessagePhase wanted) {
    world.network().watch_messages(
        [=, this](MessagePhase phase, std::string_view type, NodeId from, NodeId to) {
          if (phase != wanted || from == to) return;
          on_trigger(kind, type, kind == Kind::sent ? from : to);
        });
  };
  if (is_new(Kind::sent)) {
    watch_messages(Kind::sent, MessagePhase::sent);
    world.network().interrupt_senders();
  }
  if (is_new(Kind::delivered)) watch_messages(Kind::delivered, MessagePhase::delivered);
}

void FaultDriver::schedule(Time when, Act act, std::size_t planned, std::uint64_t cause) {
  const Time due = std::max(when, context_.world().now());
  due_.insert({due, act, planned});
  Event event;
  event.type = &kFaultDue;
  event.node = kNoNode.value;
  event.cause = cause;
  event.words[0] = reinterpret_cast<std::uintptr_t>(this);
  context_.world().kernel().queue().push(due, event);
}

void FaultDriver::act_on_due() {
  if (due_.empty() || std::get<Time>(*due_.begin()) > context_.world().now()) return;
  const auto [when, act, planned] = *due_.begin();
  due_.erase(due_.begin());
  switch (act) {
    case Act::end:
      return end(planned);
    case Act::begin: {
      const auto fired_by = trigger_nodes_.find(planned);
      return begin(planned, false, 0,
                   fired_by == trigger_nodes_.end() ? kNoNode : fired_by->second);
    }
    case Act::await:
      awaiting_.push_back({planned});
      if (const auto trigger_timeout = plan_[planned].trigger_timeout) {
        schedule(when + *trigger_timeout, Act::trigger_timed_out, planned, 0);
      }
      return;
    case Act::trigger_timed_out: {
      const auto is_it = [planned = planned](const Awaiting& one) {
        return one.planned == planned;
      };
      if (std::erase_if(awaiting_, is_it) != 0) begin(planned, false, 0, kNoNode);
    }
  }
}

bool FaultDriver::watches_node(const Trigger& trigger, NodeId node) const {
  if (!trigger.node.empty()) return trigger.node == context_.world().node(node).name();
  return std::ranges::find(context_.nodes(), node) != context_.nodes().end();
}

void FaultDriver::on_trigger(Trigger::Kind kind, std::string_view name, NodeId node) {
  std::vector<std::size_t> fired;
  std::erase_if(awaiting_, [&](Awaiting& awaiting) {
    const Trigger& trigger = *plan_[awaiting.planned].trigger;
    if (trigger.kind != kind || (trigger.name != name && trigger.name != "all")) return false;
    if (!watches_node(trigger, node) || ++awaiting.seen < trigger.count) return false;
    fired.push_back(awaiting.planned);
    return true;
  });
  for (const std::size_t planned : fired) {
    if (kind == Trigger::Kind::failpoint) {
      begin(planned, true, 0, node);
    } else {  // These watchers may not modify the world, so defer the fault to its own event.
      trigger_nodes_[planned] = node;
      schedule(context_.world().now(), Act::begin, planned,
               context_.world().kernel().current_event());
    }
  }
}

// Records a fault event and makes it the current event, and thus the cause of the fault's effects.
// Returns its trace index.
std::uint64_t FaultDriver::trace_fault(const std::string& text, std::uint64_t cause) {
  Kernel& kernel = context_.world().kernel();
  Event event;
  event.node = kNoNode.value;
  event.cause = cause;
  kernel.begin_step(EventKind::fault, event, kNoNode, hash_bytes(text));
  kernel.trace().label_last(text);
  return kernel.current_event();
}

void FaultDriver::begin(std::size_t index, bool mid_event, std::uint64_t cause,
                        NodeId trigger_node) {
  const PlannedFault& planned = plan_[index];
  const std::string name = planned.name();
  World& world = context_.world();
  if (stopped_) return;
  if (!world.decisions().chance(Name::parse(name) / kHappens, kAlways,
                                [&] { return name + "/happens"; })) {
    disabled_.insert(planned.id);
    return;
  }
  FaultRecord record;
  record.id = planned.id;
  record.kind = planned.fault->kind();
  record.began = world.now();
  const FaultSpec* spec = find_fault(record.kind);
  record.heal_verb = spec != nullptr ? spec->heal_verb : "ended";
  FaultContext context = context_.with_trigger_node(trigger_node);
  std::unique_ptr<ActiveFault> active = planned.fault->prepare(context, name, record.text);
  record.affected_any_node = record.has_acted = active != nullptr;
  if (active) record.victims = active->victims();
  // Within a step, do not make the fault the current event: the fiber continues afterwards, and its
  // actions are not caused by the fault.
  record.began_event =
      mid_event ? world.kernel().record(EventKind::fault, kNoNode, kNoNode, 0, record.text)
                : trace_fault(record.text, cause);
  records_.push_back(record);
  if (!active) return;
  active->begin(context_);
  if (!active->lasts()) {
    permanent_.push_back({index, records_.size() - 1, std::move(active)});
    return;
  }
  active_.push_back({index, records_.size() - 1, std::move(active)});
  if (planned.lasts) {
    schedule(world.now() + *planned.lasts, Act::end, index, record.began_event);
  }
}

void FaultDriver::end(std::size_t planned) {
  const auto found = std::find_if(active_.begin(), active_.end(), [&](const Injected& injected) {
    return injected.planned == planned;
  });
  if (found == active_.end()) return;
  const Injected injected = std::move(*found);
  active_.erase(found);
  FaultRecord& record = records_[injected.record];
  record.ended = context_.world().now();
  record.has_acted = injected.fault->has_acted(context_);
  record.ended_event = trace_fault(record.text + ": " + record.heal_verb, record.began_event);
  injected.fault->end(context_);
}

void FaultDriver::inject_fault(PlannedFault unplanned, bool mid_event) {
  for (const PlannedFault& planned : plan_) {
    require(planned.id != unplanned.id, "planned faults must have unique ids");
  }
  plan_.push_back(std::move(unplanned));
  begin(plan_.size() - 1, mid_event, context_.world().kernel().current_event(), kNoNode);
}

void FaultDriver::redraw(std::vector<PlannedFault> drawn) {
  std::erase_if(due_, [this](const Due& due) {
    const PlannedFault& planned = plan_[std::get<2>(due)];
    return planned.is_drawn && std::get<Act>(due) == (planned.trigger ? Act::await : Act::begin);
  });
  for (PlannedFault& planned : drawn) {
    plan_.push_back(std::move(planned));
    const Act act = plan_.back().trigger ? Act::await : Act::begin;
    schedule(*plan_.back().at, act, plan_.size() - 1, 0);
  }
  watch();
}

void FaultDriver::heal_fault(std::string_view id) {
  for (std::size_t i = 0; i < plan_.size(); ++i) {
    if (plan_[i].id == id) end(i);
  }
}

void FaultDriver::update_effects() {
  for (const std::vector<Injected>* faults : {&active_, &permanent_}) {
    for (const Injected& each : *faults) {
      records_[each.record].has_acted = each.fault->has_acted(context_);
    }
  }
}

void FaultDriver::end_all() {
  stopped_ = true;
  due_.clear();
  while (!active_.empty()) end(active_.front().planned);
}

}  // namespace ordeal::sim
