#include "protocols/algorithms/gossip/properties.hpp"

#include <algorithm>

#include "protocols/algorithms/gossip/sequence.hpp"

namespace ordeal::protocols::gossip {

GossipProperties::GossipProperties(sim::World& world, const Options& options)
    : WorldProperties(world), options_(options) {
  watch_data();
  watch_members();
}

// Replicated data

void GossipProperties::watch_data() {
  watch<UpdateStarted>(
      [this](const UpdateStarted& event, sim::Node& node) { on_update(event.record, node); });
  watch<UpdateAcknowledged>([this](const UpdateAcknowledged& event) {
    const Delta& delta = event.record.delta;
    std::uint64_t& last = last_dot_[delta.dot.node];
    last = std::max(last, delta.dot.count);
    requests_.emplace(event.record.process, event.record.serial);
    merge(acknowledged_[delta.key], delta.value);
  });
  held_on<StateReceived>(anti_entropy_repaired_);
}

void GossipProperties::on_update(const Record& record, const sim::Node& node) {
  const Delta& delta = record.delta;
  last_change_ = world_.now();
  expect(dots_are_unique_, delta.dot.count > last_dot_[node.id()], [&] {
    return node.name() + " assigns sequence number " + std::to_string(delta.dot.count) +
           " to a change after it has acknowledged " + std::to_string(last_dot_[node.id()]);
  });
  // Only acknowledged requests count: an update that was lost in a crash may be applied again.
  expect(requests_count_once_, !requests_.contains({record.process, record.serial}), [&] {
    return node.name() + " counts request " + std::to_string(record.serial) + " of process " +
           std::to_string(record.process) + " again";
  });
  if (options_.type == DataType::register_) {
    const Store& store = peer(node.id())->replica().store();
    const auto stored = store.find(delta.key);
    const bool is_later = stored == store.end() || stored->second.register_state.timestamp <
                                                       delta.value.register_state.timestamp;
    expect(writes_follow_observed_state_, is_later, [&] {
      return node.name() + " writes " + delta.key + " = " + format_value(delta.value) +
             " with a timestamp that is not after that of " + format_value(stored->second) +
             ", which it holds";
    });
  }
  if (!delta.value.anchors.empty()) check_insert(delta, node);
  merge(attempted_[delta.key], delta.value);
}

// Checks intention preservation: at the inserting node, the new element directly follows the
// element that it was inserted after.
void GossipProperties::check_insert(const Delta& delta, const sim::Node& node) {
  const Value& before = peer(node.id())->replica().store().at(delta.key);
  const Anchor& anchor = delta.value.anchors.at(delta.dot);
  Value after = before;
  after.anchors[delta.dot] = anchor;
  const Element& element = after.elements[delta.dot] = delta.value.elements.at(delta.dot);
  const std::vector<Dot> order = in_order(after);
  const auto position = std::ranges::find(order, delta.dot);
  const Dot left = position == order.begin() ? Dot{} : *std::prev(position);
  expect(writes_follow_observed_state_, left == anchor.predecessor, [&] {
    const std::string where =
        anchor.predecessor == Dot{}
            ? "at the front"
            : "after " + std::to_string(before.elements.at(anchor.predecessor).value);
    return node.name() + " inserts " + std::to_string(element.value) + " " + where + " in " +
           format_value(before) + ", and gets " + format_value(after);
  });
}

void GossipProperties::check_liveness() {
  const bool is_overdue = is_overdue_since(last_change_);
  const Store* first = nullptr;
  for (const sim::NodeId id : options_.nodes) {
    const sim::Node& node = world_.node(id);
    if (peer(id) == nullptr) continue;
    for (const auto& [other, member] : peer(id)->members().members()) {
      const bool is_mistaken = member.status.state == MemberState::dead && peer(other) != nullptr;
      const sim::Time since = is_mistaken ? statuses_[{id, other}].second : sim::Time{};
      // On a lossy network, new mistakes are made and corrected all the time.
      if (since > healed_at_ && !is_overdue_since(since)) continue;
      expect_eventually(detector_accuracy_, !is_mistaken, is_overdue_since(since),
                        [&, member_id = other] {
                          return node.name() + " still considers " + world_.node(member_id).name() +
                                 " dead, although it is up";
                        });
    }
    const Store& store = peer(id)->replica().store();
    check_store(node, store);
    if (first == nullptr) first = &store;
    for (const auto& [key, value] : attempted_) {
      const bool is_same = format_value(*first, key) == format_value(store, key);
      expect_eventually(nodes_converge_, is_same, is_overdue, [&, name = key] {
        return node.name() + " has " + name + " = " + format_value(store, name) +
               ", where another has " + format_value(*first, name);
      });
    }
  }
}

// Checks that, in the lattice order, the store lies between the merge of all acknowledged updates
// and the merge of all attempted updates.
void GossipProperties::check_store(const sim::Node& node, const Store& store) {
  Store with_acknowledged = store;
  if (!merge(with_acknowledged, acknowledged_)) {
    held(acknowledged_writes_survive_);
  } else {
    auto [cause, text] =
        describe_difference(store, with_acknowledged, " (a removed element is back)");
    text.insert(0, node.name() + " lacks an acknowledged change: ");
    if (is_overdue_since(last_change_)) {
      violated(acknowledged_writes_survive_, {.cause = cause}, text, world_.now(),
               world_.trace().count());
    } else {
      pending(acknowledged_writes_survive_, text);
    }
  }
  Store with_stored = attempted_;
  expect(no_spurious_updates_, !merge(with_stored, store), [&] {
    return node.name() + " has a change that no client made: " +
           describe_difference(store, attempted_, " (an extra element)").text;
  });
}

// Describes the first key whose visible value differs, followed by `if_extra` if `stored` has an
// element that `expected` lacks.
GossipProperties::Difference GossipProperties::describe_difference(
    const Store& stored, const Store& expected, const std::string& if_extra) const {
  Store all = stored;
  merge(all, expected);
  const auto members = [](const Store& store, const std::string& key) {
    return store.contains(key) ? store.at(key).members() : std::vector<std::int64_t>();
  };
  for (const auto& [key, value] : all) {
    if (format_value(stored, key) == format_value(expected, key)) continue;
    const bool has_extra = !std::ranges::includes(members(expected, key), members(stored, key));
    return {has_extra ? "extra element" : "wrong value",
            key + " = " + format_value(stored, key) + ", not " + format_value(expected, key) +
                (has_extra ? if_extra : "")};
  }
  return {"metadata",
          "all values are right, but their metadata (tombstones, timestamps, counts) is not"};
}

std::string GossipProperties::format_value(const Value& value) const {
  const Shown visible = Replica::visible_value(value, options_.type);
  const bool is_single = options_.type == DataType::counter || options_.type == DataType::register_;
  if (is_single) return visible.value ? std::to_string(*visible.value) : "nothing";
  std::string text = "[";
  for (const std::int64_t member : visible.members) {
    text += (text.size() > 1 ? ", " : "") + std::to_string(member);
  }
  return text + "]";
}

std::string GossipProperties::format_value(const Store& store, const std::string& key) const {
  const auto stored = store.find(key);
  return format_value(stored == store.end() ? Value() : stored->second);
}

// Membership

void GossipProperties::DurationStats::add(sim::Duration span) {
  ++count;
  shortest = std::min(shortest, span);
  longest = std::max(longest, span);
}

void GossipProperties::watch_members() {
  watch(&GossipProperties::on_status_changed);
  world_.watch_lifecycle([this](sim::NodeId id) {
    last_transition_[id] = world_.now();
    if (world_.is_up(id)) return;
    std::erase_if(statuses_, [id](const auto& status) { return status.first.first == id; });
  });
}

void GossipProperties::on_status_changed(const MemberStatusChanged& event, const sim::Node& node) {
  auto& [status, since] = statuses_[{node.id(), event.member_id}];
  const bool is_up = world_.is_up(event.member_id) && !world_.is_paused(event.member_id);
  const bool was_dead = status.state == MemberState::dead;
  if (event.member_id == node.id()) {
    held(suspicion_was_refuted_);
  } else if (event.status.state == MemberState::suspect) {
    suspected_ += is_up;
  } else if (event.status.state == MemberState::dead) {
    held(node_declared_dead_);
    if (!is_up) detection_times_.add(world_.now() - last_transition_[event.member_id]);
  } else if (was_dead && is_up) {
    false_positives_.add(world_.now() - std::max(since, last_transition_[event.member_id]));
  }
  status = event.status;
  since = world_.now();
}

void GossipProperties::before_healing() {
  healed_at_ = world_.now();
  for (const sim::NodeId id : options_.nodes) {
    if (peer(id) == nullptr || world_.is_paused(id)) continue;
    for (const sim::NodeId other : options_.nodes) {
      const sim::Time since =
          std::max({statuses_[{id, other}].second, last_transition_[id], last_transition_[other]});
      if (world_.is_up(other) || world_.now() - since < options_.detection_bound()) continue;
      expect(detector_completeness_, peer(id)->members().considers_dead(other), [&] {
        return world_.node(id).name() + " does not consider " + world_.node(other).name() +
               " dead, although it has been down since " +
               sim::seconds_text(last_transition_[other].time_since_epoch());
      });
    }
  }
}

std::vector<Diagnostic> GossipProperties::diagnostics() const {
  const auto times = [](std::uint64_t count) {
    return std::to_string(count) + (count == 1 ? " time" : " times");
  };
  const auto range = [](const DurationStats& stats) {
    return sim::seconds_text(stats.shortest) + " to " + sim::seconds_text(stats.longest);
  };
  Diagnostic finding{"Failure detector accuracy", {}};
  if (detection_times_.count > 0) {
    finding.lines.push_back("down, and declared dead: " + times(detection_times_.count) +
                            ", after " + range(detection_times_));
  }
  if (suspected_ > 0) finding.lines.push_back("up, and suspected: " + times(suspected_));
  if (false_positives_.count > 0) {
    finding.lines.push_back("up, and declared dead: " + times(false_positives_.count) + ", for " +
                            range(false_positives_));
  }
  if (finding.lines.empty()) return {};
  return {finding};
}

}  // namespace ordeal::protocols::gossip
