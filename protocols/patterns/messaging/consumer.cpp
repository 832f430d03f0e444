#include "protocols/patterns/messaging/consumer.hpp"

#include "protocols/patterns/messaging/journal.hpp"

namespace ordeal::protocols::messaging {

void Consumer::start() {
  if (options_.is_direct) return;
  if (options_.heartbeat > sim::Duration::zero())
    node_.spawn("heartbeats", [this] { send_heartbeats(); });
  while (true) {
    const auto reply = node_.call(options_.broker, Receive{}, kLongPoll + options_.request_timeout);
    if (!reply) node_.sleep(kBackoff);
    if (reply && reply->message) consume(*reply->message, reply->position);
  }
}

Confirm Consumer::on(const Publish& request, sim::NodeId) {
  const std::optional<Message> message = verified(node_, options_, request.message);
  if (!message) return {Status::corrupt};
  if (!options_.acks_first) return {process(*message)};
  // This confirmation is like an acknowledgment of TCP: the message has reached the machine.
  node_.spawn("process", [this, message] { process(*message); });
  return {Status::ok};
}

Confirm Consumer::on(const FlipBit&, sim::NodeId) {
  flips_next_ = true;
  return {};
}

void Consumer::consume(const Message& delivered, Position position) {
  const std::optional<Message> message = verified(node_, options_, delivered);
  if (!message) return;
  if (!options_.acks_first) in_hand_ = Heartbeat{message->id, position};
  const Status status = process(*message);
  in_hand_.reset();
  if (!options_.acks_first && is_accepted(status))
    node_.send(options_.broker, Ack{message->id, position});
}

void Consumer::send_heartbeats() {
  while (true) {
    node_.sleep(options_.heartbeat);
    if (in_hand_) node_.send(options_.broker, *in_hand_);
  }
}

Status Consumer::process(Message message) {
  node_.emit(Progress{Stage::received, message, options_.subscription_of(node_.id())});
  node_.reached("received");
  if (std::exchange(flips_next_, false)) message.value ^= 1;
  node_.work(options_.work);
  return options_.dedups_at(Dedup::consumer) ? apply_once(message)
                                             : transact(message, Action::effect);
}

Status Consumer::apply_once(const Message& message) {
  if (!options_.rules.ids_in_database) {
    if (local_ids_.contains(message.id, wall_time(node_))) return Status::duplicate;
    const Status status = transact(message, Action::effect);
    if (status == Status::ok) local_ids_.add(message.id, wall_time(node_));
    return status;
  }
  if (options_.id_recorded == IdRecorded::with_effect)
    return transact(message, Action::effect_and_id);
  const bool is_id_first = options_.id_recorded == IdRecorded::before_effect;
  Status status = transact(message, is_id_first ? Action::id : Action::lookup);
  if (status == Status::ok) status = transact(message, Action::effect);
  if (status == Status::ok && !is_id_first) status = transact(message, Action::id);
  return status;
}

Status Consumer::transact(const Message& message, Action action) {
  const auto reply = node_.call(options_.database, Apply{forwarded(options_, message), action},
                                options_.request_timeout);
  if (!reply) return Status::failed;
  if (reply->status != Status::ok || action == Action::lookup) return reply->status;
  node_.reached_named(action == Action::id ? "id_recorded" : "effect_applied");
  return Status::ok;
}

}  // namespace ordeal::protocols::messaging
