#include "protocols/gossip/replica.hpp"

#include <algorithm>

#include "protocols/gossip/sequence.hpp"

namespace ordeal::protocols::gossip {

Replica::Replica(sim::Node& node, const Options& options, const Members& members)
    : node_(node), options_(options), members_(members), file_(node, "changes") {
  file_.recover([this](const Record& record) {
    changes_ = record.change.dot.count;
    requests_[record.process] = record.serial;
    merge(store_[record.change.key], record.change.value, options_.rules);
  });
}

void Replica::start() {
  if (options_.rumours > sim::Duration::zero()) {
    node_.spawn("rumours", [this] { gossip_loop(); });
  }
  if (options_.anti_entropy > sim::Duration::zero()) {
    node_.spawn("anti-entropy", [this] { compare_for_ever(); });
  }
}

// Client requests

Updated Replica::on(const Update& update, sim::NodeId) {
  std::uint64_t& last = requests_[update.process];
  if (update.serial <= last && options_.rules.request_counts_once) {
    // A duplicate may arrive while the original is still being written. Its response is also an
    // acknowledgment, so it must wait for the sync too.
    file_.sync();
    return {};
  }
  last = update.serial;
  const Dot dot{node_.id(), ++changes_};
  const Record record{update.process, update.serial, {dot, update.key, changed(update, dot)}};
  node_.note(Changes{record});
  merge(store_[update.key], record.change.value, options_.rules);
  begin_gossip(record.change);
  file_.append(record);
  node_.reached("change_unsynced");
  if (options_.rules.change_is_synced) file_.sync();
  node_.note(Kept{record});
  return {};
}

// Returns the delta for `update`: the smallest CRDT state that contains it.
Value Replica::changed(const Update& update, const Dot& dot) {
  Value& held = store_[update.key];
  Value change;
  switch (options_.type) {
    case DataType::counter: {
      // Only this node changes its own counter entry, so the new entry dominates all older
      // versions.
      Tally& tally = change.tallies[node_.id()] = held.tallies[node_.id()];
      const auto amount = static_cast<std::uint64_t>(update.value);
      update.value < 0 ? tally.down -= amount : tally.up += amount;
      break;
    }
    case DataType::set:
    case DataType::sequence:
      for (const auto& [seen, element] : held.elements) {
        const bool goes = update.action == Action::remove ? element.value == update.value
                                                          : update.action != Action::add;
        if (goes && !element.is_removed) change.elements[seen] = {element.value, true};
      }
      if (update.action == Action::add || update.action == Action::write) {
        change.elements[dot] = {update.value, false};
        if (options_.type == DataType::set) break;
        change.anchors[dot] = anchor_at(held, update.position, options_.rules);
      }
      break;
    case DataType::register_: {
      // The local clock may have been set back, or another node's clock may be ahead. With the
      // clock reading alone, this write could be older than a value that its writer has read, and
      // would never become visible.
      const std::int64_t now = node_.clock().wall().time_since_epoch().count();
      const std::int64_t after = held.written.stamp + 1;
      change.written.stamp = options_.rules.stamp_follows_seen ? std::max(now, after) : now;
      change.written.writer = node_.id();
      if (update.action == Action::write) change.written.value = update.value;
      break;
    }
  }
  return change;
}

Shown Replica::on(const Read& read, sim::NodeId) {
  if (options_.rules.change_is_synced) file_.sync();
  const auto held = store_.find(read.key);
  return shown(held == store_.end() ? Value() : held->second, options_.type);
}

Shown Replica::shown(const Value& value, DataType type) {
  if (type == DataType::counter) return {value.sum(), {}};
  if (type == DataType::set) return {std::nullopt, value.members()};
  if (type == DataType::register_) return {value.written.value, {}};
  Shown list;
  for (const Dot& dot : in_order(value)) list.members.push_back(value.elements.at(dot).value);
  return list;
}

// Rumor mongering

void Replica::gossip_loop() {
  while (true) {
    node_.sleep(options_.rumours);
    const sim::NodeId other = options_.nodes[node_.draw_below("listener", options_.nodes.size())];
    if (!hot_.empty() && other != node_.id() && !members_.holds_dead(other)) gossip_to(other);
  }
}

void Replica::gossip_to(sim::NodeId other) {
  Rumour rumour;
  for (const Hot& hot : hot_) rumour.changes.push_back(hot.change);
  // Never send an update that a crash could still lose. After the crash this node would reuse the
  // update's dot, or its counter value, for a different update.
  if (options_.rules.change_is_synced) file_.sync();
  const auto heard = node_.call(other, rumour, options_.answer_timeout);
  if (!heard) return;
  std::erase_if(hot_, [&](Hot& hot) {
    const bool was_known = std::ranges::find(heard->known, hot.change.dot) != heard->known.end();
    return was_known && ++hot.known >= options_.interest;
  });
}

void Replica::begin_gossip(const Change& change) {
  const auto is_it = [&](const Hot& hot) { return hot.change.dot == change.dot; };
  if (std::ranges::none_of(hot_, is_it)) hot_.push_back({change, 0});
}

Heard Replica::on(const Rumour& rumour, sim::NodeId) {
  Heard heard;
  for (const Change& change : rumour.changes) {
    if (merge(store_[change.key], change.value, options_.rules)) {
      begin_gossip(change);
    } else {
      heard.known.push_back(change.dot);
    }
  }
  return heard;
}

// Anti-entropy

// Picks partners round-robin, so any two nodes that can reach each other reconcile within a bounded
// time.
void Replica::compare_for_ever() {
  const auto self = std::ranges::find(options_.nodes, node_.id());
  for (auto turn = static_cast<std::size_t>(self - options_.nodes.begin()) + 1;; ++turn) {
    node_.sleep(options_.anti_entropy);
    const sim::NodeId other = options_.nodes[turn % options_.nodes.size()];
    if (other != node_.id() && !members_.holds_dead(other)) compare(other);
  }
}

void Replica::compare(sim::NodeId other) {
  const auto theirs = node_.call(other, Compare{sim::hash_of(store_)}, options_.answer_timeout);
  if (!theirs || theirs->is_same) return;
  take(*theirs, other);
  node_.send(other, contents());
}

Contents Replica::on(const Compare& question, sim::NodeId) {
  if (question.hash == sim::hash_of(store_)) return {true, {}};
  return contents();
}

void Replica::on(const Contents& theirs, sim::NodeId from) { take(theirs, from); }

// Returns a durable copy of the store. The copy is taken before the sync, which excludes updates
// that arrive during it.
Contents Replica::contents() {
  Contents all{false, store_};
  if (options_.rules.change_is_synced) file_.sync();
  return all;
}

void Replica::take(const Contents& theirs, sim::NodeId from) {
  if (merge(store_, theirs.store, options_.rules)) node_.note(Caught{from});
}

}  // namespace ordeal::protocols::gossip
