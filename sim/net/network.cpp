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

// In a message event, the words hold the payload, the sender and the call tag, and `release_order`
// is set when the message is released after a pause. The upper half of the sender word is 0 until a
// gate releases the message, and then holds the release sequence number.
std::uint64_t release_number(const Event& event) { return event.words[1] >> 32; }
// Messages released from gates arrive in release order, after simultaneous harness tasks and before
// all other events.
constexpr std::uint64_t kReleasedRanks = std::uint64_t{1} << 31;
static_assert(kReleasedRanks < Kernel::kHeldRanks);

Network& network_of(Kernel& kernel) { return kernel.world->network(); }

const EventType kMessage = {
    [](Kernel& kernel, Event& event) { network_of(kernel).arrive(event); },
    [](Event& event) { Payload::adopt(event.words[0]); },
    [](Kernel& kernel, const Event& event) { return network_of(kernel).rank(event); }, false,
    [](Kernel& kernel, Event& event) { return network_of(kernel).reaches_node(event); }};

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
  message.transmit(wire);
  return wire.bit_count();
}

void notify_watchers(const std::vector<Network::MessageWatch>& watches, MessagePhase phase,
                     std::string_view type, NodeId from, NodeId to) {
  for (const Network::MessageWatch& watch : watches) watch(phase, type, from, to);
}
// Returns the earliest time from `when` on that follows all earlier arrivals on the link.
Time after_latest(auto& latest_by_link, NodeId from, NodeId to, Time when) {
  Time& latest = latest_by_link[mix(static_cast<std::uint64_t>(from.value) << 32 | to.value)];
  return latest = std::max(when, latest + Duration{1});
}

const Distribution& latency_between(const NetworkOptions& options, const Machine& a,
                                    const Machine& b) {
  for (const ZoneLatency& pair : options.zone_latencies) {
    if (std::minmax(pair.first, pair.second) == std::minmax(a.zone, b.zone)) return pair.latency;
  }
  return options.latency;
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
    found.latency = &latency_between(options_, kernel_.machine(from), kernel_.machine(to));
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
  const Distribution& latency = *link.latency;
  const std::uint64_t cause = record_sending(kernel_, from, to, message, name);
  notify_watchers(watches_, MessagePhase::sent, type.name, from, to);
  if (from == to) {
    // The loopback interface never reorders segments.
    const bool is_fifo = options_.fifo || call.id == CallTag::kSegment;
    const Time arrival = is_fifo ? after_latest(latest_, from, to, kernel_.now()) : kernel_.now();
    return deliver_at(arrival, from, to, k, std::move(message), call, cause);
  }
  Decisions& decisions = kernel_.decisions();
  const auto text = [&](const char* purpose) {
    return message_text(from, to, type.name, k) + "/" + purpose;
  };
  const Duration delay = decisions.duration(name / kDelay, latency, [&] { return text("delay"); });
  RuleEffects effects;
  if (!rules_.empty()) {
    effects = apply_rules(name, from, to, message, k);
    if (effects.lost != nullptr) return drop(from, to, message, cause, effects.lost);
  }
  if (external_ != nullptr && external_->send(from, to, message, call)) return;
  // Evaluate the decision even at zero probability if there are overrides, because `blame` uses
  // them to drop individual messages.
  if ((!options_.loss.is_never() || decisions.has_overrides()) && !has_loss_stopped_ &&
      decisions.chance(name / kLost, options_.loss, [&] { return text("lost"); })) {
    return drop(from, to, message, cause, "lost");
  }
  if (!options_.reorder.is_never() &&
      decisions.chance(name / kReordered, options_.reorder, [&] { return text("reordered"); })) {
    effects.held +=
        decisions.duration(name / kHeld, options_.reorder_by, [&] { return text("held"); });
  }
  effects.is_duplicated |=
      !options_.duplicate.is_never() &&
      decisions.chance(name / kDuplicated, options_.duplicate, [&] { return text("duplicated"); });
  const Time soonest = kernel_.now() + effects.slowed;
  if (effects.is_duplicated) {
    const Duration copy_delay =
        decisions.duration(name / kCopy / kDelay, latency, [&] { return text("copy/delay"); });
    deliver_at(fifo_arrival_time(from, to, soonest + copy_delay), from, to, k, Payload(message),
               call, cause);
  }
  const Time when = fifo_arrival_time(from, to, soonest + delay + effects.held);
  deliver_at(when, from, to, k, std::move(message), call, cause);
}

void Network::inject(Time when, NodeId from, NodeId to, Payload&& message, CallTag call) {
  deliver_at(after_latest(latest_, from, to, when), from, to, 0, std::move(message), call, 0);
}

// Returns the delivery time of a message whose sampled arrival time is `when`. On a FIFO link, it
// is later than that of all earlier messages.
Time Network::fifo_arrival_time(NodeId from, NodeId to, Time when) {
  return options_.fifo ? after_latest(latest_, from, to, when) : when;
}

Network::RuleEffects Network::apply_rules(Name root, NodeId from, NodeId to, Payload& message,
                                          std::uint64_t k) {
  Decisions& decisions = kernel_.decisions();
  RuleEffects effects;
  for (ActiveRule& active : rules_) {
    const LinkRule& rule = active.rule;
    if (!rule.links.contains(from, to)) continue;
    const Duration delay_before = effects.held + effects.slowed;
    const Name name = root / std::string_view(rule.name);
    const auto text = [&](const char* purpose) {
      return message_text(from, to, message.type().name, k) + "/" + rule.name + "/" + purpose;
    };
    if (rule.cut) {
      effects.lost = "cut";
      active.has_acted = true;
    }
    if (!rule.loss.is_never() &&
        decisions.chance(name / kLost, rule.loss, [&] { return text("lost"); })) {
      effects.lost = "lost";
      active.has_acted = true;
    }
    if (!rule.duplicate.is_never() &&
        decisions.chance(name / kDuplicated, rule.duplicate, [&] { return text("duplicated"); })) {
      effects.is_duplicated = active.has_acted = true;
    }
    if (!rule.reorder.is_never() &&
        decisions.chance(name / kReordered, rule.reorder, [&] { return text("reordered"); })) {
      effects.held +=
          decisions.duration(name / kHeld, rule.reorder_by, [&] { return text("held"); });
    }
    if (rule.extra_delay != Distribution::constant({})) {
      effects.slowed +=
          decisions.duration(name / kDelay, rule.extra_delay, [&] { return text("delay"); });
    }
    if (rule.bytes_per_second != 0) throttle(active, from, message, effects);
    if (!rule.corruption.share.is_never() &&
        decisions.chance(name / kCorrupted, rule.corruption.share,
                         [&] { return text("corrupted"); })) {
      active.has_acted |= corrupt(rule.corruption, text("bit"), message, effects);
    }
    active.has_acted |= effects.held + effects.slowed != delay_before;
  }
  return effects;
}

// Queues the message behind the sender's earlier ones. Its transmission time is proportional to its
// size.
void Network::throttle(ActiveRule& active, NodeId from, const Payload& message,
                       RuleEffects& effects) {
  Time& busy_until = active.busy_until[from];
  if (busy_until > kernel_.now() + kQueueMax) {
    effects.lost = "congested";
    return;
  }
  Wire wire;
  message.transmit(wire);
  const std::uint64_t span_ns =
      (kHeaderBytes + wire.size()) * 1'000'000'000 / active.rule.bytes_per_second;
  busy_until = std::max(busy_until, kernel_.now()) + Duration(span_ns);
  effects.slowed += busy_until - kernel_.now();
}

// Returns true if it changed or dropped the message.
bool Network::corrupt(const Corruption& corruption, const std::string& decision, Payload& message,
                      RuleEffects& effects) {
  const std::uint64_t bits = flippable_bits(message, corruption.field);
  if (bits == 0 || effects.lost != nullptr) return false;
  if (corruption.has_checksum) {
    effects.lost = "bad checksum";
    return true;
  }
  const auto text = [&] { return decision; };
  Wire broken(corruption.field, kernel_.decisions().index(Name::parse(decision), bits, text));
  message = message.transmit(broken);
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
  event.words = {message.release(), from.value, call.id};
  kernel_.queue().push(when, event);
}

void Network::drop(NodeId from, NodeId to, const Payload& message, std::uint64_t cause,
                   std::string_view why) {
  kernel_.trace().add(EventKind::drop, kernel_.now(), cause, to, from, hash_bytes(why));
  kernel_.trace().label_last(why);
  kernel_.trace().attach_last(message);
}

bool Network::reaches_node(Event& event) {
  const NodeId from = sender_of(event);
  const NodeId to{event.node};
  if (gates_) [[unlikely]] {
    if (stays_at_gate(event)) return false;
  }
  // The operating system still answers segments after only the process has died.
  const bool up = kernel_.machine(to).up ||
                  (kernel_.machine(to).refuses_calls && event.words[2] == CallTag::kSegment);
  // A message held at a paused node (extra != 0) has already left the link.
  const bool cut = options_.in_flight == InFlightAtCut::lost && !rules_.empty() && from != to &&
                   event.release_order == 0 && is_cut(from, to);
  if (up && !cut) return true;
  for (ActiveRule& active : rules_) {
    active.has_acted |= up && active.rule.cut && active.rule.links.contains(from, to);
  }
  const CallTag call{event.words[2]};
  if (kernel_.machine(to).refuses_calls && !cut && call.id != 0 && !call.is_reply()) {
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
  if (!reaches_node(event)) return;
  Payload message = Payload::adopt(event.words[0]);
  const NodeId from = sender_of(event);
  const NodeId to{event.node};
  kernel_.begin_step(EventKind::deliver, event, from, message.content_hash() ^ event.number);
  kernel_.trace().attach_last(message);
  notify_watchers(watches_, MessagePhase::delivered, message.type().name, from, to);
  kernel_.world->receive(to, from, std::move(message), CallTag{event.words[2]});
}

std::uint64_t Network::rank(const Event& event) {
  if (event.release_order != 0) return Kernel::kHeldRanks + event.release_order;
  // On a FIFO link, the messages that wait at a resuming node passed the gates earlier.
  const std::uint64_t released =
      options_.fifo ? Kernel::kHeldRanks + kReleasedRanks : kReleasedRanks;
  if (release_number(event) != 0) return released + release_number(event);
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
  if (from == to || event.release_order != 0 || release_number(event) != 0) return false;
  Payload message = Payload::adopt(event.words[0]);
  const std::string_view type = message.type().name;
  const GateAction act = gates_->action_for(type, from, to);
  if (act == GateAction::drop) {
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
    event.words[1] |= std::uint64_t{++released_count_} << 32;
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

std::uint64_t Network::held_count(const MessagePattern& pattern, HeldSelection which) const {
  return gates_ ? gates_->held_count(pattern, which) : 0;
}

void Network::release_held(const MessagePattern& pattern, std::uint64_t nth) {
  if (!gates_) return;
  arrive_now(gates_->take(pattern, HeldSelection::releasable, nth));
  arrive_now(gates_->take_unblocked());
}

void Network::drop_held(const MessagePattern& pattern, std::uint64_t nth) {
  if (!gates_) return;
  for (const Event& event : gates_->take(pattern, HeldSelection::all, nth)) {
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

void Network::remove_rule(std::uint32_t handle) {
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
