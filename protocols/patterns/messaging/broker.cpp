#include "protocols/patterns/messaging/broker.hpp"

namespace ordeal::protocols::messaging {

Broker::Broker(sim::Node& node, const Options& options)
    : node_(node),
      options_(options),
      journal_(node, options.disk_copies),
      queues_(options.rules.queue_per_subscription ? options.subscriptions : 1, Queue(options)),
      ids_(options) {
  for (const Record& record : journal_.records()) replay(record);
  if (options_.rules.ids_survive_restart) return;
  ids_ = IdWindow(options_);
  for (const Queue& queue : queues_) {
    for (const auto& [position, entry] : queue.entries())
      ids_.add(entry.message.id, entry.stored_at);
  }
}

void Broker::start() {
  if (journal_.durable() > 0) node_.emit(Recovered{journal_.durable()});
}

Confirm Broker::on(const Publish& request, sim::NodeId) {
  std::optional<Message> message = verified(node_, options_, request.message);
  if (!message) return {Status::corrupt};
  if (options_.dedups_at(Dedup::broker) && ids_.contains(message->id, wall_time(node_))) {
    if (options_.rules.duplicate_awaits_original) journal_.sync();
    node_.emit(Progress{Stage::deduplicated, *message});
    return {Status::duplicate};
  }
  remove_expired();
  const auto is_full = [&](const Queue& queue) {
    return queue.entries().size() >= options_.capacity;
  };
  if (options_.overflow == Overflow::reject && std::ranges::any_of(queues_, is_full))
    return {Status::queue_full};
  if (std::exchange(flips_next_, false)) message->value ^= 1;
  enqueue(*message);
  node_.reached("enqueued_unsynced");
  if (options_.rules.confirm_awaits_sync) journal_.sync();
  node_.emit(Progress{Stage::enqueued, *message});
  return {Status::ok};
}

Delivery Broker::on(const Receive&, sim::NodeId from) {
  const std::uint64_t index = queue_of(from);
  Queue& queue = queues_[index];
  const bool has_message = changed_.wait(kLongPoll, [&] {
    remove_expired();
    return queue.has_visible();
  });
  if (!has_message) return {};
  const Position position = queue.take();
  const Message message = queue.find(position)->message;
  if (options_.acks_first) remove(index, position, Stage::deleted_on_delivery);
  if (options_.rules.delivery_awaits_sync) journal_.sync();
  if (queue.find(position) != nullptr) start_visibility_timeout(index, position);
  return {forwarded(options_, message), position};
}

void Broker::on(const Ack& ack, sim::NodeId from) {
  const Queue::Entry* entry = queues_[queue_of(from)].find(ack.position);
  if (entry != nullptr && entry->message.id == ack.id)
    remove(queue_of(from), ack.position, Stage::acknowledged);
}

void Broker::on(const Heartbeat& heartbeat, sim::NodeId from) {
  const Queue::Entry* entry = queues_[queue_of(from)].find(heartbeat.position);
  if (entry != nullptr && entry->message.id == heartbeat.id && entry->lease != 0)
    start_visibility_timeout(queue_of(from), heartbeat.position);
}

Confirm Broker::on(const FlipBit&, sim::NodeId) {
  flips_next_ = true;
  return {};
}

std::uint64_t Broker::queue_of(sim::NodeId consumer) const {
  return options_.rules.queue_per_subscription ? options_.subscription_of(consumer) : 0;
}

void Broker::replay(const Record& record) {
  if (record.stage != Stage::enqueued) {
    // A version with fewer subscriptions may read the log of its predecessor.
    if (record.subscription < queues_.size()) queues_[record.subscription].remove(record.position);
    return;
  }
  for (Queue& queue : queues_) queue.add(record.position, record.message, record.time);
  if (options_.dedups_at(Dedup::broker)) ids_.add(record.message.id, record.time);
}

void Broker::enqueue(const Message& message) {
  const Position position = journal_.records().size();
  journal_.append({Stage::enqueued, message, wall_time(node_), 0, position});
  replay(journal_.records().back());
  for (std::uint64_t index = 0; index < queues_.size(); ++index) {
    const auto& entries = queues_[index].entries();
    if (entries.size() <= options_.capacity) continue;
    const bool drops_oldest = options_.overflow == Overflow::drop_oldest;
    remove(index, drops_oldest ? entries.begin()->first : position, Stage::overflowed);
  }
  changed_.notify_all();
}

void Broker::remove(std::uint64_t queue, Position position, Stage reason) {
  const Message message = queues_[queue].find(position)->message;
  journal_.append({reason, message, {}, queue, position});
  replay(journal_.records().back());
  node_.emit(Progress{reason, message, queue});
  if (queues_[queue].has_visible()) changed_.notify_all();
}

void Broker::remove_expired() {
  if (options_.retention == sim::Duration::zero()) return;
  const sim::Duration cutoff = wall_time(node_) - options_.retention;
  for (std::uint64_t index = 0; index < queues_.size(); ++index) {
    const auto& entries = queues_[index].entries();
    while (!entries.empty() && entries.begin()->second.stored_at <= cutoff)
      remove(index, entries.begin()->first, Stage::expired);
  }
}

void Broker::start_visibility_timeout(std::uint64_t queue, Position position) {
  const std::uint64_t lease = queues_[queue].find(position)->lease = ++last_lease_;
  node_.after(options_.visibility_timeout, [this, queue, position, lease] {
    const Queue::Entry* entry = queues_[queue].find(position);
    if (entry == nullptr || entry->lease != lease) return;
    if (entry->deliveries >= options_.max_deliveries)
      return remove(queue, position, Stage::dead_lettered);
    queues_[queue].requeue(position);
    changed_.notify_all();
  });
}

}  // namespace ordeal::protocols::messaging
