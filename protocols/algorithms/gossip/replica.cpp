#include "protocols/algorithms/gossip/replica.hpp"

#include <algorithm>

#include "protocols/algorithms/gossip/sequence.hpp"

namespace ordeal::protocols::gossip {

Replica::Replica(sim::Node& node, const Options& options, const Members& members)
    : node_(node), options_(options), members_(members), file_(node, "changes") {
  file_.recover([this](const Record& record) {
    update_count_ = record.delta.dot.count;
    requests_[record.process] = record.serial;
    merge(store_[record.delta.key], record.delta.value, options_.rules);
  });
}

void Replica::start() {
  if (options_.rumor_interval > sim::Duration::zero()) {
    node_.spawn("rumours", [this] { gossip_loop(); });
  }
  if (options_.anti_entropy > sim::Duration::zero()) {
    node_.spawn("anti-entropy", [this] { anti_entropy_loop(); });
  }
}

// Client requests

Updated Replica::on(const Update& update, sim::NodeId) {
  std::uint64_t& last = requests_[update.process];
  if (update.serial <= last && options_.rules.deduplicate_requests) {
    // A duplicate may arrive while the original is still being written. Its response is also an
    // acknowledgment, so it must wait for the sync too.
    file_.sync();
    return {};
  }
  last = update.serial;
  const Dot dot{node_.id(), ++update_count_};
  const Record record{update.process, update.serial, {dot, update.key, make_delta(update, dot)}};
  node_.emit(UpdateStarted{record});
  merge(store_[update.key], record.delta.value, options_.rules);
  begin_gossip(record.delta);
  file_.append(record);
  node_.reached("change_unsynced");
  if (options_.rules.update_is_synced) file_.sync();
  node_.emit(UpdateAcknowledged{record});
  return {};
}

// Returns the delta for `update`: the smallest CRDT state that contains it.
Value Replica::make_delta(const Update& update, const Dot& dot) {
  Value& stored = store_[update.key];
  Value delta;
  switch (options_.type) {
    case DataType::counter: {
      // Only this node changes its own counter entry, so the new entry dominates all older
      // versions.
      CounterEntry& entry = delta.counters[node_.id()] = stored.counters[node_.id()];
      const auto amount = static_cast<std::uint64_t>(update.value);
      update.value < 0 ? entry.down -= amount : entry.up += amount;
      break;
    }
    case DataType::set:
    case DataType::sequence:
      for (const auto& [seen, element] : stored.elements) {
        const bool removes = update.action == Action::remove ? element.value == update.value
                                                             : update.action != Action::add;
        if (removes && !element.is_removed) delta.elements[seen] = {element.value, true};
      }
      if (update.action == Action::add || update.action == Action::write) {
        delta.elements[dot] = {update.value, false};
        if (options_.type == DataType::set) break;
        delta.anchors[dot] = anchor_at(stored, update.position, options_.rules);
      }
      break;
    case DataType::register_: {
      // The local clock may have been set back, or another node's clock may be ahead. With the
      // clock reading alone, this write could be older than a value that its writer has read, and
      // would never become visible.
      const std::int64_t now = node_.clock().wall().time_since_epoch().count();
      const std::int64_t after = stored.register_state.timestamp + 1;
      delta.register_state.timestamp =
          options_.rules.timestamp_exceeds_replaced ? std::max(now, after) : now;
      delta.register_state.writer = node_.id();
      if (update.action == Action::write) delta.register_state.value = update.value;
      break;
    }
  }
  return delta;
}

Shown Replica::on(const Read& read, sim::NodeId) {
  if (options_.rules.update_is_synced) file_.sync();
  const auto stored = store_.find(read.key);
  return visible_value(stored == store_.end() ? Value() : stored->second, options_.type);
}

Shown Replica::visible_value(const Value& value, DataType type) {
  if (type == DataType::counter) return {value.sum(), {}};
  if (type == DataType::set) return {std::nullopt, value.members()};
  if (type == DataType::register_) return {value.register_state.value, {}};
  Shown list;
  for (const Dot& dot : in_order(value)) list.members.push_back(value.elements.at(dot).value);
  return list;
}

// Rumor mongering

void Replica::gossip_loop() {
  while (true) {
    node_.sleep(options_.rumor_interval);
    const sim::NodeId other = options_.nodes[node_.draw_below("listener", options_.nodes.size())];
    if (!hot_rumors_.empty() && other != node_.id() && !members_.considers_dead(other))
      gossip_to(other);
  }
}

void Replica::gossip_to(sim::NodeId other) {
  Rumour rumour;
  for (const HotRumor& hot : hot_rumors_) rumour.deltas.push_back(hot.delta);
  // Never send an update that a crash could still lose. After the crash this node would reuse the
  // update's dot, or its counter value, for a different update.
  if (options_.rules.update_is_synced) file_.sync();
  const auto response = node_.call(other, rumour, options_.rpc_timeout);
  if (!response) return;
  std::erase_if(hot_rumors_, [&](HotRumor& hot) {
    const bool was_known =
        std::ranges::find(response->known, hot.delta.dot) != response->known.end();
    return was_known && ++hot.known >= options_.rumor_stop_count;
  });
}

void Replica::begin_gossip(const Delta& delta) {
  const auto is_same = [&](const HotRumor& hot) { return hot.delta.dot == delta.dot; };
  if (std::ranges::none_of(hot_rumors_, is_same)) hot_rumors_.push_back({delta, 0});
}

Heard Replica::on(const Rumour& rumour, sim::NodeId) {
  Heard response;
  for (const Delta& delta : rumour.deltas) {
    if (merge(store_[delta.key], delta.value, options_.rules)) {
      begin_gossip(delta);
    } else {
      response.known.push_back(delta.dot);
    }
  }
  return response;
}

// Anti-entropy

// Picks partners round-robin, so any two nodes that can reach each other reconcile within a bounded
// time.
void Replica::anti_entropy_loop() {
  const auto self = std::ranges::find(options_.nodes, node_.id());
  for (auto turn = static_cast<std::size_t>(self - options_.nodes.begin()) + 1;; ++turn) {
    node_.sleep(options_.anti_entropy);
    const sim::NodeId other = options_.nodes[turn % options_.nodes.size()];
    if (other != node_.id() && !members_.considers_dead(other)) compare(other);
  }
}

void Replica::compare(sim::NodeId other) {
  const auto theirs = node_.call(other, Compare{sim::hash_of(store_)}, options_.rpc_timeout);
  if (!theirs || theirs->is_same) return;
  merge_contents(*theirs, other);
  node_.send(other, contents());
}

Contents Replica::on(const Compare& request, sim::NodeId) {
  if (request.hash == sim::hash_of(store_)) return {true, {}};
  return contents();
}

void Replica::on(const Contents& theirs, sim::NodeId from) { merge_contents(theirs, from); }

// Returns a durable copy of the store. The copy is taken before the sync, which excludes updates
// that arrive during it.
Contents Replica::contents() {
  Contents all{false, store_};
  if (options_.rules.update_is_synced) file_.sync();
  return all;
}

void Replica::merge_contents(const Contents& theirs, sim::NodeId from) {
  if (merge(store_, theirs.store, options_.rules)) node_.emit(StateReceived{from});
}

}  // namespace ordeal::protocols::gossip
