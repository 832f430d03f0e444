#include "sim/net/network.hpp"

#include <algorithm>
#include <utility>

#include "sim/core/kernel.hpp"
#include "sim/world.hpp"

namespace ordeal::sim {
namespace {

constexpr NamePart kDelay = "delay";
constexpr NamePart kLost = "lost";
constexpr NamePart kDuplicated = "duplicated";
constexpr NamePart kCopy = "copy";
constexpr NamePart kReordered = "reordered";
constexpr NamePart kHeld = "held";
constexpr NamePart kCorrupted = "corrupted";

constexpr std::uint64_t kHeaderBytes = 40;               // IPv4 and TCP headers.
constexpr Duration kQueueMax = std::chrono::seconds(1);  // Maximum backlog on a throttled link.

// In a message event, the words hold the payload, the sender and the call tag, and `extra` is set
// when the message is released after a pause. The upper half of the sender word is 0 until a gate
// releases the message, and then holds the release sequence number.
std::uint64_t let_through_number(const Event& event) { return event.words[1] >> 32; }
// Messages released from gates arrive in release order, after simultaneous harness tasks and before
// all other events.
constexpr std::uint64_t kLetThroughRanks = std::uint64_t{1} << 31;
static_assert(kLetThroughRanks < Kernel::kHeldRanks);

Network& network_of(Kernel& kernel) { return kernel.world->network(); }

const EventType kMessage = {
    [](Kernel& kernel, Event& event) { network_of(kernel).arrive(event); },
    [](Event& event) { Payload::adopt(event.words[0]); },
    [](Kernel& kernel, const Event& event) { return network_of(kernel).rank(event); }, false,
    [](Kernel& kernel, Event& event) { return network_of(kernel).reaches(event); }};

std::uint64_t record_sending(Kernel& kernel, NodeId from, NodeId to, const Payload& message,
                             Name name) {
  const std::uint64_t index =
      kernel.record(EventKind::send, from, to, message.content_hash() ^ name.key());
  kernel.trace().attach_last(message);
  return index;
}

// Returns the number of flippable bits in fields named `field`, or in all fields if it is empty.
std::uint64_t flippable_bits(const Payload& message, std::string_view field) {
  Wire wire(field);
  message.passed_over(wire);
  return wire.bit_count();
}

void notify_watchers(const std::vector<Network::MessageWatch>& watches, MessagePhase moment,
                     std::string_view type, NodeId from, NodeId to) {
  for (const Network::MessageWatch& watch : watches) watch(moment, type, from, to);
}
}  // namespace

Network::Channel& Network::channel(NodeId from, NodeId to, const PayloadType& type) {
  require(to.value < kernel_.machine_count(), "a message must be sent to a node of this world");
  const std::uint64_t link = static_cast<std::uint64_t>(from.value) << 32 | to.value;
  const std::uint64_t key = mix(link * 0x9e3779b97f4a7c15ULL ^ type.name_hash);
  const auto [position, fresh] = channels_.try_emplace(key);
  Channel& found = position->second;
  if (fresh) {
    found.name = Name("net") / (kernel_.name_of(from) + ">" + kernel_.name_of(to)) / type.name;
  }
  return found;
}

std::string Network::message_text(NodeId from, NodeId to, std::string_view type,
                                  std::uint64_t k) const {
  return "net/" + kernel_.name_of(from) + ">" + kernel_.name_of(to) + "/" + std::string(type) +
         "/" + std::to_string(k);
}

void Network::send(NodeId from, NodeId to, Payload&& message, CallTag call) {
  if (kernel_.is_ending()) return;
  const PayloadType& type = message.type();
  Channel& link = channel(from, to, type);
  const std::uint64_t k = ++link.sent;
  const Name name = link.name / k;
  const std::uint64_t cause = record_sending(kernel_, from, to, message, name);
  notify_watchers(watches_, MessagePhase::sent, type.name, from, to);
  if (from == to) {
    const Time at_once = in_turn(from, to, kernel_.now());
    return deliver_at(at_once, from, to, k, std::move(message), call, cause);
  }
  Decisions& decisions = kernel_.decisions();
  const auto text = [&](const char* purpose) {
    return message_text(from, to, type.name, k) + "/" + purpose;
  };
  const Duration delay =
      decisions.duration(name / kDelay, options_.latency, [&] { return text("delay"); });
  Fate fate;
  if (!rules_.empty()) {
    fate = fate_by_rules(name, from, to, message, k);
    if (fate.lost != nullptr) return drop(from, to, message, cause, fate.lost);
  }
  // Evaluate the decision even at zero probability if there are overrides, because `blame` uses
  // them to drop individual messages.
  if ((!options_.loss.is_never() || decisions.has_overrides()) &&
      decisions.chance(name / kLost, options_.loss, [&] { return text("lost"); })) {
    return drop(from, to, message, cause, "lost");
  }
  if (!options_.reorder.is_never() &&
      decisions.chance(name / kReordered, options_.reorder, [&] { return text("reordered"); })) {
    fate.held +=
        decisions.duration(name / kHeld, options_.reorder_by, [&] { return text("held"); });
  }
  if (!options_.duplicate.is_never()) {
    fate.twice |= decisions.chance(name / kDuplicated, options_.duplicate,
                                   [&] { return text("duplicated"); });
  }
  const Time soonest = kernel_.now() + fate.slowed;
  if (fate.twice) {
    const Duration copy_delay = decisions.duration(name / kCopy / kDelay, options_.latency,
                                                   [&] { return text("copy/delay"); });
    deliver_at(in_turn(from, to, soonest + copy_delay), from, to, k, Payload(message), call, cause);
  }
  const Time when = in_turn(from, to, soonest + delay + fate.held);
  deliver_at(when, from, to, k, std::move(message), call, cause);
}

// Returns the delivery time of a message whose sampled arrival time is `when`. On a FIFO link, it
// is later than that of all earlier messages.
Time Network::in_turn(NodeId from, NodeId to, Time when) {
  if (!options_.fifo) return when;
  Time& latest = latest_[mix(static_cast<std::uint64_t>(from.value) << 32 | to.value)];
  return latest = std::max(when, latest + Duration{1});
}

Network::Fate Network::fate_by_rules(Name root, NodeId from, NodeId to, Payload& message,
                                     std::uint64_t k) {
  Decisions& decisions = kernel_.decisions();
  Fate fate;
  for (ActiveRule& active : rules_) {
    const LinkRule& rule = active.rule;
    if (!rule.links.contains(from, to)) continue;
    const Duration delay_before = fate.held + fate.slowed;
    const Name name = root / std::string_view(rule.name);
    const auto text = [&](const char* purpose) {
      return message_text(from, to, message.type().name, k) + "/" + rule.name + "/" + purpose;
    };
    if (rule.cut) {
      fate.lost = "cut";
      active.has_acted = true;
    }
    if (!rule.loss.is_never() &&
        decisions.chance(name / kLost, rule.loss, [&] { return text("lost"); })) {
      fate.lost = "lost";
      active.has_acted = true;
    }
    if (!rule.duplicate.is_never() &&
        decisions.chance(name / kDuplicated, rule.duplicate, [&] { return text("duplicated"); })) {
      fate.twice = active.has_acted = true;
    }
    if (!rule.reorder.is_never() &&
        decisions.chance(name / kReordered, rule.reorder, [&] { return text("reordered"); })) {
      fate.held += decisions.duration(name / kHeld, rule.reorder_by, [&] { return text("held"); });
    }
    if (rule.extra_delay != Distribution::constant({})) {
      fate.slowed +=
          decisions.duration(name / kDelay, rule.extra_delay, [&] { return text("delay"); });
    }
    if (rule.bytes_per_second != 0) throttle(active, from, message, fate);
    if (!rule.corruption.share.is_never() &&
        decisions.chance(name / kCorrupted, rule.corruption.share,
                         [&] { return text("corrupted"); })) {
      active.has_acted |= corrupt(rule.corruption, text("bit"), message, fate);
    }
    active.has_acted |= fate.held + fate.slowed != delay_before;
  }
  return fate;
}

// Queues the message behind the sender's earlier ones. Its transmission time is proportional to its
// size.
void Network::throttle(ActiveRule& active, NodeId from, const Payload& message, Fate& fate) {
  Time& busy_until = active.busy_until[from];
  if (busy_until > kernel_.now() + kQueueMax) {
    fate.lost = "congested";
    return;
  }
  Wire wire;
  message.passed_over(wire);
  const std::uint64_t span_ns =
      (kHeaderBytes + wire.size()) * 1'000'000'000 / active.rule.bytes_per_second;
  busy_until = std::max(busy_until, kernel_.now()) + Duration(span_ns);
  fate.slowed += busy_until - kernel_.now();
}

// Returns true if it changed or dropped the message.
bool Network::corrupt(const Corruption& corruption, const std::string& decision, Payload& message,
                      Fate& fate) {
  const std::uint64_t bits = flippable_bits(message, corruption.field);
  if (bits == 0 || fate.lost != nullptr) return false;
  if (corruption.has_checksum) {
    fate.lost = "bad checksum";
    return true;
  }
  const auto text = [&] { return decision; };
  Wire broken(corruption.field, kernel_.decisions().index(Name::parse(decision), bits, text));
  message = message.passed_over(broken);
  kernel_.record(EventKind::fault, kNoNode, kNoNode, 0,
                 "corrupt " + std::string(message.type().name) + ": " + broken.damage());
  return true;
}

void Network::deliver_at(Time when, NodeId from, NodeId to, std::uint64_t number, Payload&& message,
                         CallTag call, std::uint64_t cause) {
  Event event;
  event.type = &kMessage;
  event.number = number;
  event.cause = cause;
  event.node = to.value;
  event.words = {message.release(), from.value, call.word};
  kernel_.queue().push(when, event);
}

void Network::drop(NodeId from, NodeId to, const Payload& message, std::uint64_t cause,
                   std::string_view why) {
  kernel_.trace().add(EventKind::drop, kernel_.now(), cause, to, from, hash_bytes(why));
  kernel_.trace().label_last(why);
  kernel_.trace().attach_last(message);
}

bool Network::reaches(Event& event) {
  const NodeId from = sender_of(event);
  const NodeId to{event.node};
  if (gates_) [[unlikely]] {
    if (stays_at_gate(event)) return false;
  }
  const bool up = kernel_.machine(to).up;
  // A message held at a paused node (extra != 0) has already left the link.
  const bool cut = options_.in_flight == InFlightAtCut::lost && !rules_.empty() && from != to &&
                   event.extra == 0 && is_cut(from, to);
  if (up && !cut) return true;
  for (ActiveRule& active : rules_) {
    active.has_acted |= up && active.rule.cut && active.rule.links.contains(from, to);
  }
  const CallTag call{event.words[2]};
  if (kernel_.machine(to).refuses_calls && !cut && call.word != 0 && !call.is_reply()) {
    refuse(event);
    return false;
  }
  drop(from, to, Payload::adopt(event.words[0]), event.cause, up ? "cut" : "down");
  return false;
}

// Replies with ConnectionRefused. That is not the expected reply type, so the caller's Node::call()
// returns nullopt.
void Network::refuse(const Event& event) {
  kernel_.begin_step(EventKind::drop, event, sender_of(event), hash_bytes("refused"));
  kernel_.trace().label_last("refused");
  kernel_.trace().attach_last(Payload::adopt(event.words[0]));
  send(NodeId{event.node}, sender_of(event), Payload::of(ConnectionRefused{}),
       CallTag{event.words[2] | CallTag::kReplyBit});
}

void Network::arrive(Event& event) {
  if (!reaches(event)) return;
  Payload message = Payload::adopt(event.words[0]);
  const NodeId from = sender_of(event);
  const NodeId to{event.node};
  kernel_.begin_step(EventKind::deliver, event, from, message.content_hash() ^ event.number);
  kernel_.trace().attach_last(message);
  notify_watchers(watches_, MessagePhase::delivered, message.type().name, from, to);
  kernel_.world->receive(to, from, std::move(message), CallTag{event.words[2]});
}

std::uint64_t Network::rank(const Event& event) {
  if (event.extra != 0) return Kernel::kHeldRanks + event.extra;
  if (let_through_number(event) != 0) return kLetThroughRanks + let_through_number(event);
  Payload message = Payload::adopt(event.words[0]);
  const PayloadType& type = message.type();
  message.release();
  const NodeId from = sender_of(event);
  const NodeId to{event.node};
  return kernel_.rank(channel(from, to, type).name / event.number,
                      [&] { return message_text(from, to, type.name, event.number); });
}

bool Network::stays_at_gate(Event& event) {
  const NodeId from = sender_of(event);
  const NodeId to{event.node};
  // Messages held at a paused node or already released by a gate are past the gates.
  if (from == to || event.extra != 0 || let_through_number(event) != 0) return false;
  Payload message = Payload::adopt(event.words[0]);
  const std::string_view type = message.type().name;
  const GateAction act = gates_->action_for(type, from, to);
  if (act == GateAction::lose) {
    drop(from, to, message, event.cause, "dropped");
    return true;
  }
  if (act == GateAction::hold) {
    kernel_.trace().add(EventKind::hold, kernel_.now(), event.cause, to, from,
                        message.content_hash() ^ event.number);
    kernel_.trace().attach_last(message);
    notify_watchers(watches_, MessagePhase::held, type, from, to);
  }
  event.words[0] = message.release();
  if (act == GateAction::hold) gates_->hold(event);
  return act == GateAction::hold;
}

void Network::arrive_now(const std::vector<Event>& events) {
  for (Event event : events) {
    event.words[1] |= std::uint64_t{++let_through_} << 32;
    kernel_.queue().push(kernel_.now(), event);
  }
}

std::uint32_t Network::close_gate(MessagePattern pattern, GateAction act, std::uint64_t nth) {
  if (!gates_) gates_ = std::make_unique<Gates>(options_.fifo);
  return gates_->close(std::move(pattern), act, nth);
}

void Network::open_gate(std::uint32_t gate) {
  if (gates_) arrive_now(gates_->open(gate));
}

std::uint64_t Network::held_count(const MessagePattern& pattern, Waiting which) const {
  return gates_ ? gates_->held_count(pattern, which) : 0;
}

void Network::let_through(const MessagePattern& pattern, std::uint64_t nth) {
  if (!gates_) return;
  arrive_now(gates_->take(pattern, Waiting::foremost, nth));
  arrive_now(gates_->take_unblocked());
}

void Network::lose_held(const MessagePattern& pattern, std::uint64_t nth) {
  if (!gates_) return;
  for (const Event& event : gates_->take(pattern, Waiting::all, nth)) {
    drop(sender_of(event), NodeId{event.node}, Payload::adopt(event.words[0]), event.cause,
         "dropped");
  }
  arrive_now(gates_->take_unblocked());
}

std::vector<std::string> Network::held_texts() const {
  return gates_ ? gates_->held_texts(kernel_.names()) : std::vector<std::string>{};
}

std::uint32_t Network::add_rule(LinkRule rule) {
  rules_.push_back({++last_handle_, std::move(rule)});
  return last_handle_;
}

void Network::lift_rule(std::uint32_t handle) {
  std::erase_if(rules_, [&](const ActiveRule& active) { return active.handle == handle; });
}

bool Network::rule_has_acted(std::uint32_t handle) const {
  const auto rule = std::ranges::find(rules_, handle, &ActiveRule::handle);
  return rule != rules_.end() && rule->has_acted;
}

bool Network::is_cut(NodeId from, NodeId to) const {
  return std::any_of(rules_.begin(), rules_.end(), [&](const ActiveRule& active) {
    return active.rule.cut && active.rule.links.contains(from, to);
  });
}

}  // namespace ordeal::sim
