// Implements the leader role: appends records, serves fetch requests, and maintains the high
// watermark and the set of in-sync replicas (ISR).
#include <algorithm>

#include "protocols/systems/kafka/events.hpp"
#include "protocols/systems/kafka/replica.hpp"

namespace ordeal::protocols::kafka {

bool Replica::leads(Epoch epoch) const {
  return state_.leader_epoch == epoch && state_.leader == node_.id();
}

void Replica::become_leader() {
  epoch_start_ = log_.end();
  followers_.clear();
  for (const sim::NodeId broker : state_.in_sync) {
    followers_[broker].caught_up_at = node_.clock().monotonic();
  }
  report_role("leader");
  node_.emit(BecameLeader{partition_, state_.leader_epoch, log_.end()});
  node_.spawn("lag", [this, epoch = state_.leader_epoch] { watch_lag(epoch); });
}

Produced Replica::on(const Produce& request) {
  const Epoch epoch = state_.leader_epoch;
  if (!leads(epoch)) return {Error::not_leader, 0, state_.leader};
  if (options_.acks == Acks::all && is_below_min_isr()) {
    return {Error::not_enough_replicas, 0, state_.leader};
  }
  const Produced appended = append(request.record, epoch);
  if (appended.error != Error::none || options_.acks != Acks::all) return appended;
  changed_.wait([&] { return !leads(epoch) || high_watermark_ > appended.offset; });
  if (!leads(epoch)) return {Error::not_leader, 0, state_.leader};
  // The ISR has shrunk since the record was replicated (NOT_ENOUGH_REPLICAS_AFTER_APPEND).
  if (is_below_min_isr()) return {Error::not_enough_replicas, 0, state_.leader};
  node_.emit(Acknowledged{partition_, epoch, appended.offset, state_.in_sync.size()});
  return appended;
}

// Appends a record unless it is a duplicate or out of sequence. A producer has at most one record
// in flight per partition, so remembering its last record is enough. (Kafka allows five in flight
// and remembers five.) Any sequence number is accepted from an unknown producer.
Produced Replica::append(const Record& record, Epoch epoch) {
  const Log::ProducerState* last = log_.last_of(record.producer);
  const bool is_checked = last != nullptr && options_.rules.sequence_is_checked;
  if (is_checked && last->sequence == record.sequence) {
    node_.emit(RetryDetected{partition_, last->offset});
    return {Error::none, last->offset, state_.leader};
  }
  if (is_checked && last->sequence + 1 != record.sequence) {
    return {Error::out_of_order_sequence, 0, state_.leader};
  }
  const Offset offset = log_.end();
  Record appended = record;
  appended.epoch = epoch;
  log_.append({appended});
  node_.emit(Appended{partition_, log_.end()});
  changed_.notify_all();
  node_.reached("appended");
  log_.flush();
  if (!leads(epoch)) return {Error::not_leader, 0, state_.leader};
  advance_watermark();
  return {Error::none, offset, state_.leader};
}

// Consumers read from the leader, but only below the high watermark: a record above it may be lost
// if the leader fails.
Fetched Replica::on(const Fetch& request, sim::NodeId from) {
  if (!leads(state_.leader_epoch)) return {Error::not_leader, {}, 0, {}, state_.leader};
  if (request.follower) return serve_follower(request, from);
  const Offset end = options_.rules.poll_ends_at_watermark ? high_watermark_ : log_.end();
  return {Error::none, log_.read(request.offset, end), high_watermark_, {}, state_.leader};
}

Fetched Replica::serve_follower(const Fetch& request, sim::NodeId from) {
  const Epoch epoch = state_.leader_epoch;
  const ReplicaState& sender = *request.follower;
  Follower& follower = followers_[from];
  if (sender.leader_epoch != epoch || sender.broker_epoch < follower.broker_epoch) {
    return {Error::fenced_epoch, {}, 0, {}, state_.leader};
  }
  const EpochEnd ours = log_.end_of(sender.last_epoch);
  if (ours.epoch != sender.last_epoch || ours.offset < request.offset) {
    return {Error::none, {}, high_watermark_, ours, state_.leader};
  }
  if (sender.broker_epoch > follower.broker_epoch) follower = {sender.broker_epoch};
  const sim::Duration now = node_.clock().monotonic();
  if (request.offset >= log_.end()) {
    follower.caught_up_at = now;
  } else if (request.offset >= follower.leader_end) {
    follower.caught_up_at = std::max(follower.caught_up_at, follower.last_fetch_at);
  }
  follower.last_fetch_at = now;
  follower.leader_end = log_.end();
  follower.end = std::max(follower.end, request.offset);
  maybe_expand_isr(from);
  advance_watermark();
  changed_.wait(options_.fetch_wait, [&] { return !leads(epoch) || log_.end() > request.offset; });
  if (!leads(epoch)) return {Error::not_leader, {}, 0, {}, state_.leader};
  return {Error::none, log_.read(request.offset, log_.end()), high_watermark_, {}, state_.leader};
}

// ISR and high watermark

// Advances the high watermark to the smallest log end offset in the ISR. It does not advance while
// the ISR is below min.insync.replicas, so a replica that leaves then has every committed record.
void Replica::advance_watermark() {
  if (is_below_min_isr()) return;
  Offset least = log_.flushed_end();
  for (const auto& [broker, follower] : followers_) {
    if (holds_back_watermark(broker)) least = std::min(least, follower.end);
  }
  if (least <= high_watermark_) return;
  high_watermark_ = least;
  node_.emit(Committed{partition_, least});
  changed_.notify_all();
}

bool Replica::is_below_min_isr() const {
  return state_.in_sync.size() < options_.min_insync && options_.rules.enforce_min_isr;
}

bool Replica::holds_back_watermark(sim::NodeId broker) const {
  if (broker == node_.id()) return false;
  if (broker == joiner_) return options_.rules.wait_for_joining_follower;
  const bool is_recorded = std::ranges::find(state_.in_sync, broker) != state_.in_sync.end();
  return is_recorded && (options_.rules.shrink_is_recorded || !lags(broker));
}

bool Replica::lags(sim::NodeId broker) const {
  const Follower& follower = followers_.at(broker);
  return follower.end < log_.end() &&
         node_.clock().monotonic() - follower.caught_up_at > options_.lag_max;
}

void Replica::watch_lag(Epoch epoch) {
  while (leads(epoch)) {
    std::vector<sim::NodeId> in_sync = state_.in_sync;
    std::erase_if(in_sync, [&](sim::NodeId id) { return id != node_.id() && lags(id); });
    if (in_sync.size() < state_.in_sync.size()) alter(in_sync, 0);
    advance_watermark();
    node_.sleep(options_.lag_max / 2);
  }
}

// Asks the controller to add `broker` to the ISR if it has caught up. Reaching the high watermark
// is not enough, because a new leader's high watermark may lag behind its predecessor's and so
// exclude acknowledged records. The follower must also have reached the start offset of the current
// leader epoch.
void Replica::maybe_expand_isr(sim::NodeId broker) {
  const Follower& follower = followers_.at(broker);
  const bool is_in = std::ranges::find(state_.in_sync, broker) != state_.in_sync.end();
  const bool has_epoch = follower.end >= epoch_start_ || !options_.rules.joiner_reaches_epoch_start;
  if (is_in || is_altering_ || follower.end < high_watermark_ || !has_epoch) return;
  joiner_ = broker;
  std::vector<sim::NodeId> in_sync = state_.in_sync;
  in_sync.push_back(broker);
  alter(in_sync, follower.broker_epoch);
}

// Sends an `AlterPartition` request in the background, retrying until the partition epoch changes
// through this or another update. Only one request is pending at a time.
void Replica::alter(const std::vector<sim::NodeId>& in_sync, Epoch joiner_epoch) {
  if (is_altering_) return;
  is_altering_ = true;
  const AlterPartition change{partition_, state_.partition_epoch, in_sync, joiner_epoch};
  node_.spawn("alter", [this, change] {
    while (state_.partition_epoch == change.partition_epoch) {
      const auto state = controller_.call(change);
      if (state) apply_metadata(*state, broker_epoch_);
    }
  });
}

}  // namespace ordeal::protocols::kafka
