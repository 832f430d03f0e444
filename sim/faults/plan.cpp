#include "sim/faults/plan.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "sim/core/qualified_name.hpp"
#include "sim/faults/registry.hpp"

namespace ordeal::sim {
namespace {

constexpr NamePart kHappens = "happens";
constexpr std::string_view kAllNames = "all";
constexpr Probability kAlways{std::uint64_t{1} << 32};

// Faults have their own event type instead of using Kernel::at(). Those tasks are numbered in
// submission order, so one extra fault would renumber all later ones. Rank 0 sorts before all of
// them.
const EventType kFaultDue = {
    [](Kernel&, Event& event) {
      reinterpret_cast<FaultDriver*>(static_cast<std::uintptr_t>(event.words[0]))->act_on_due();
    },
    [](Event&) {}, [](Kernel&, const Event&) { return std::uint64_t{0}; }};

// Dozens of faults may wait for every message. Most names differ in their last letter.
bool trigger_selects(std::string_view pattern, std::string_view name) {
  if (pattern.size() == kAllNames.size() && pattern == kAllNames) return true;
  return (pattern.empty() || name.ends_with(pattern.back())) && matches_name(pattern, name);
}

}  // namespace

FaultDriver::FaultDriver(World& world, std::vector<NodeId> nodes, std::vector<PlannedFault> plan)
    : context_(world, std::move(nodes)) {
  for (PlannedFault& planned : plan) {
    require(ids_.insert(planned.id).second, "planned faults must have unique ids");
    insert(0, std::move(planned));
  }
}

FaultDriver::Position FaultDriver::insert(std::size_t source, PlannedFault planned) {
  return plan_.emplace(Position{source, inserted_++}, std::move(planned)).first->first;
}

void FaultDriver::arm() {
  origin_ = context_.world().now().time_since_epoch();
  for (const auto& [position, planned] : plan_) arm(position);
  watch();
}

void FaultDriver::arm(Position position) {
  const PlannedFault& planned = plan_.at(position);
  if (planned.at) {
    schedule(*planned.at + origin_, planned.trigger ? Act::await : Act::begin, position, 0);
  } else {
    awaiting_.push_back({position, &planned.trigger.value()});
  }
}

void FaultDriver::add(std::size_t source, std::vector<PlannedFault> faults) {
  for (PlannedFault& planned : faults) arm(insert(source, std::move(planned)));
  watch();
}

// Installs watchers only for the trigger kinds that the plan uses, because a watcher adds a cost to
// every message or failpoint.
void FaultDriver::watch() {
  using Kind = Trigger::Kind;
  const auto is_new = [this](Kind kind) {
    const auto uses_kind = [kind](const auto& entry) {
      return entry.second.trigger && entry.second.trigger->kind == kind;
    };
    return !watched_.contains(kind) && std::ranges::any_of(plan_, uses_kind) &&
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

void FaultDriver::schedule(Time when, Act act, Position planned, std::uint64_t cause) {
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
      const auto fired_by = trigger_nodes_.extract(planned);
      return begin(planned, false, 0, fired_by ? fired_by.mapped() : kNoNode);
    }
    case Act::await:
      awaiting_.push_back({planned, &*plan_.at(planned).trigger});
      if (const auto trigger_timeout = plan_.at(planned).trigger_timeout) {
        schedule(when + *trigger_timeout, Act::trigger_timed_out, planned, 0);
      }
      return;
    case Act::trigger_timed_out: {
      const auto is_planned = [planned = planned](const Awaiting& awaiting) {
        return awaiting.planned == planned;
      };
      if (std::erase_if(awaiting_, is_planned) != 0) begin(planned, false, 0, kNoNode);
    }
  }
}

bool FaultDriver::watches_node(const Trigger& trigger, NodeId node) const {
  if (!trigger.node.empty()) return trigger.node == context_.world().node(node).name();
  return std::ranges::find(context_.nodes(), node) != context_.nodes().end();
}

void FaultDriver::on_trigger(Trigger::Kind kind, std::string_view name, NodeId node) {
  std::vector<Position> fired;
  for (auto awaiting = awaiting_.begin(); awaiting != awaiting_.end();) {
    const Trigger& trigger = *awaiting->trigger;
    const bool fires = trigger.kind == kind && trigger_selects(trigger.name, name) &&
                       watches_node(trigger, node) && ++awaiting->seen >= trigger.count;
    if (fires) fired.push_back(awaiting->planned);
    awaiting = fires ? awaiting_.erase(awaiting) : awaiting + 1;
  }
  for (const Position& planned : fired) {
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

void FaultDriver::begin(Position position, bool mid_event, std::uint64_t cause,
                        NodeId trigger_node) {
  const std::string name = plan_.at(position).name();
  World& world = context_.world();
  if (stopped_ || world.now() < suspended_until_) return;
  if (!world.decisions().chance(Name::parse(name) / kHappens, kAlways,
                                [&] { return name + "/happens"; })) {
    disabled_.insert(plan_.at(position).id);
    return;
  }
  const PlannedFault planned = std::move(plan_.extract(position).mapped());
  FaultRecord record;
  record.id = planned.id;
  record.kind = planned.fault->kind();
  record.drawn_as = planned.drawn_as;
  record.began = world.now();
  const FaultSpec* spec = find_fault(record.kind);
  record.heal_verb = spec != nullptr ? spec->heal_verb : "ended";
  PreparedFault prepared = planned.fault->prepare(context_.with_trigger_node(trigger_node), name);
  record.text = prepared.text;
  record.rounded_text = std::move(prepared.rounded_text);
  record.affected_any_node = record.has_acted = prepared.inject != nullptr;
  record.victims = std::move(prepared.victims);
  // Within a step, do not make the fault the current event: the fiber continues afterwards, and its
  // actions are not caused by the fault.
  record.began_event =
      mid_event ? world.kernel().record(EventKind::fault, kNoNode, kNoNode, 0, record.text)
                : trace_fault(record.text, cause);
  records_.push_back(record);
  if (!prepared.inject) return;
  records_.back().text += prepared.remark;
  ActiveFault active = prepared.inject(world);
  if (!active.has_acted) active.has_acted = [] { return true; };
  if (!active.heal) {
    permanent_.push_back({position, records_.size() - 1, std::move(active), record.text});
    return;
  }
  active_.push_back({position, records_.size() - 1, std::move(active), record.text});
  if (planned.lasts) {
    schedule(world.now() + *planned.lasts, Act::end, position, record.began_event);
  }
}

void FaultDriver::end(Position planned) {
  const auto found = std::find_if(active_.begin(), active_.end(), [&](const Injected& injected) {
    return injected.planned == planned;
  });
  if (found == active_.end()) return;
  const Injected injected = std::move(*found);
  active_.erase(found);
  FaultRecord& record = records_[injected.record];
  record.ended = context_.world().now();
  record.has_acted = injected.fault.has_acted();
  record.ended_event =
      trace_fault(injected.traced_text + ": " + record.heal_verb, record.began_event);
  injected.fault.heal();
}

void FaultDriver::inject_fault(PlannedFault unplanned, bool mid_event) {
  require(ids_.insert(unplanned.id).second, "planned faults must have unique ids");
  begin(insert(std::numeric_limits<std::size_t>::max(), std::move(unplanned)), mid_event,
        context_.world().kernel().current_event(), kNoNode);
}

void FaultDriver::cancel_drawn() {
  std::erase_if(due_, [this](const Due& due) {
    const auto found = plan_.find(std::get<Position>(due));
    if (found == plan_.end() || !found->second.is_drawn) return false;
    if (std::get<Act>(due) != (found->second.trigger ? Act::await : Act::begin)) return false;
    plan_.erase(found);
    return true;
  });
}

void FaultDriver::heal_fault(std::string_view id) {
  const auto found = std::ranges::find_if(
      active_, [&](const Injected& injected) { return records_[injected.record].id == id; });
  if (found != active_.end()) end(found->planned);
}

std::vector<const PlannedFault*> FaultDriver::not_begun() const {
  std::vector<const PlannedFault*> faults;
  for (const auto& [position, planned] : plan_) faults.push_back(&planned);
  return faults;
}

void FaultDriver::update_effects() {
  for (const std::vector<Injected>* faults : {&active_, &permanent_}) {
    for (const Injected& each : *faults) {
      records_[each.record].has_acted = each.fault.has_acted();
    }
  }
}

void FaultDriver::end_all() {
  stopped_ = true;
  due_.clear();
  suspend({});
}

void FaultDriver::suspend(Duration span) {
  suspended_until_ = std::max(suspended_until_, context_.world().now() + span);
  while (!active_.empty()) end(active_.front().planned);
}

}  // namespace ordeal::sim
