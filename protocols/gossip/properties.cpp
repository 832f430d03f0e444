#include "protocols/gossip/properties.hpp"

#include <algorithm>

#include "protocols/gossip/sequence.hpp"

namespace ordeal::protocols::gossip {

GossipProperties::GossipProperties(const Cluster& cluster, const Options& options)
    : WatchingProperties(cluster.world),
      options_(options),
      names_are_new_(declare("names-are-new", PropertyKind::always)),
      requests_count_once_(declare("requests-count-once", PropertyKind::always)),
      writes_follow_what_they_saw_(declare("writes-follow-what-they-saw", PropertyKind::always)),
      nothing_kept_is_lost_(declare("nothing-kept-is-lost", PropertyKind::eventually)),
      nothing_is_invented_(declare("nothing-is-invented", PropertyKind::eventually)),
      nodes_converge_(declare("nodes-converge", PropertyKind::eventually)),
      the_dead_are_found_(declare("the-dead-are-found", PropertyKind::eventually)),
      the_living_are_members_(declare("the-living-are-members", PropertyKind::eventually)),
      comparing_brought_news_(declare("comparing-brought-news", PropertyKind::sometimes)),
      some_node_declared_dead_(declare("somebody-was-held-dead", PropertyKind::sometimes)),
      suspicion_was_refuted_(declare("suspicion-was-refuted", PropertyKind::sometimes)) {
  watch_data();
  watch_members();
}

// Replicated data

void GossipProperties::watch_data() {
  world_.watch<Changes>(
      [this](const Changes& fact, sim::Node& node) { on_change(fact.record, node); });
  world_.watch<Kept>([this](const Kept& fact, sim::Node&) {
    const Change& change = fact.record.change;
    std::uint64_t& last = names_[change.dot.node];
    last = std::max(last, change.dot.count);
    requests_.emplace(fact.record.process, fact.record.serial);
    merge(kept_[change.key], change.value);
  });
  world_.watch<Caught>([this](const Caught&, sim::Node&) { held(comparing_brought_news_); });
}

void GossipProperties::on_change(const Record& record, const sim::Node& node) {
  const Change& change = record.change;
  last_change_ = world_.now();
  expect(names_are_new_, change.dot.count > names_[node.id()], [&] {
    return node.name() + " assigns sequence number " + std::to_string(change.dot.count) +
           " to a change after it has acknowledged " + std::to_string(names_[node.id()]);
  });
  // Only acknowledged requests count: an update that was lost in a crash may be applied again.
  expect(requests_count_once_, !requests_.contains({record.process, record.serial}), [&] {
    return node.name() + " counts request " + std::to_string(record.serial) + " of process " +
           std::to_string(record.process) + " again";
  });
  if (options_.type == DataType::register_) {
    const Store& store = peer(node.id())->replica().store();
    const auto held = store.find(change.key);
    const bool is_later =
        held == store.end() || held->second.written.stamp < change.value.written.stamp;
    expect(writes_follow_what_they_saw_, is_later, [&] {
      return node.name() + " writes " + change.key + " = " + told(change.value) +
             " with a stamp that is not after that of " + told(held->second) + ", which it holds";
    });
  }
  if (!change.value.anchors.empty()) check_insert(change, node);
  merge(done_[change.key], change.value);
}

// Checks intention preservation: at the inserting node, the new element directly follows the
// element that it was inserted after.
void GossipProperties::check_insert(const Change& change, const sim::Node& node) {
  const Value& before = peer(node.id())->replica().store().at(change.key);
  const Anchor& anchor = change.value.anchors.at(change.dot);
  Value after = before;
  after.anchors[change.dot] = anchor;
  const Element& element = after.elements[change.dot] = change.value.elements.at(change.dot);
  const std::vector<Dot> order = in_order(after);
  const auto place = std::ranges::find(order, change.dot);
  const Dot left = place == order.begin() ? Dot{} : *std::prev(place);
  expect(writes_follow_what_they_saw_, left == anchor.behind, [&] {
    const std::string where =
        anchor.behind == Dot{} ? "at the front"
                               : "after " + std::to_string(before.elements.at(anchor.behind).value);
    return node.name() + " inserts " + std::to_string(element.value) + " " + where + " in " +
           told(before) + ", and gets " + told(after);
  });
}

void GossipProperties::finish() {
  if (!had_time_to_converge()) return;
  const bool is_quiet = world_.now() - last_change_ >= kSettling;
  const Store* first = nullptr;
  for (const sim::NodeId id : options_.nodes) {
    const sim::Node& node = world_.node(id);
    if (peer(id) == nullptr) continue;
    for (const auto& [other, member] : peer(id)->members().members()) {
      const bool is_mistaken = member.belief.standing == Standing::dead && peer(other) != nullptr &&
                               world_.now() - beliefs_[{id, other}].second >= kSettling;
      expect(the_living_are_members_, !is_mistaken, [&, who = other] {
        return node.name() + " still considers " + world_.node(who).name() +
               " dead, although it is up";
      });
    }
    if (!is_quiet) continue;
    const Store& store = peer(id)->replica().store();
    check_store(node, store);
    if (first == nullptr) first = &store;
    for (const auto& [key, value] : done_) {
      const bool is_same = told(*first, key) == told(store, key);
      expect(nodes_converge_, is_same, [&, name = key] {
        return node.name() + " has " + name + " = " + told(store, name) + ", where another has " +
               told(*first, name);
      });
    }
  }
}

// Checks that, in the lattice order, the store lies between the merge of all acknowledged updates
// and the merge of all attempted updates.
void GossipProperties::check_store(const sim::Node& node, const Store& store) {
  Store with_all_kept = store;
  expect(nothing_kept_is_lost_, !merge(with_all_kept, kept_), [&] {
    return node.name() + " lacks an acknowledged change: " +
           describe_difference(store, with_all_kept, " (a removed element is back)");
  });
  Store with_all_held = done_;
  expect(nothing_is_invented_, !merge(with_all_held, store), [&] {
    return node.name() + " has a change that no client made: " +
           describe_difference(store, done_, " (an extra element)");
  });
}

// Describes the first key whose visible value differs, followed by `if_extra` if `held` has an
// element that `expected` lacks. Each kind of difference has its own wording, which shrinking
// preserves.
std::string GossipProperties::describe_difference(const Store& held, const Store& expected,
                                                  const std::string& if_extra) const {
  Store all = held;
  merge(all, expected);
  const auto members = [](const Store& store, const std::string& key) {
    return store.contains(key) ? store.at(key).members() : std::vector<std::int64_t>();
  };
  for (const auto& [key, value] : all) {
    if (told(held, key) == told(expected, key)) continue;
    const bool has_extra = !std::ranges::includes(members(expected, key), members(held, key));
    return key + " = " + told(held, key) + ", not " + told(expected, key) +
           (has_extra ? if_extra : "");
  }
  return "all values are right, but their metadata (tombstones, timestamps, counts) is not";
}

std::string GossipProperties::told(const Value& value) const {
  const Shown shown = Replica::shown(value, options_.type);
  const bool is_single = options_.type == DataType::counter || options_.type == DataType::register_;
  if (is_single) return shown.value ? std::to_string(*shown.value) : "nothing";
  std::string words = "[";
  for (const std::int64_t member : shown.members) {
    words += (words.size() > 1 ? ", " : "") + std::to_string(member);
  }
  return words + "]";
}

std::string GossipProperties::told(const Store& store, const std::string& key) const {
  const auto held = store.find(key);
  return told(held == store.end() ? Value() : held->second);
}

// Membership

void GossipProperties::Spans::add(sim::Duration span) {
  ++count;
  shortest = std::min(shortest, span);
  longest = std::max(longest, span);
}

void GossipProperties::watch_members() {
  world_.watch<Believes>([this](const Believes& fact, sim::Node& node) { on_belief(fact, node); });
  world_.watch_machines([this](sim::NodeId id) {
    moved_[id] = world_.now();
    if (world_.is_up(id)) return;
    std::erase_if(beliefs_, [id](const auto& belief) { return belief.first.first == id; });
  });
}

void GossipProperties::on_belief(const Believes& fact, const sim::Node& node) {
  auto& [belief, since] = beliefs_[{node.id(), fact.who}];
  const bool is_up = world_.is_up(fact.who) && !world_.is_paused(fact.who);
  const bool was_dead = belief.standing == Standing::dead;
  if (fact.who == node.id()) {
    held(suspicion_was_refuted_);
  } else if (fact.belief.standing == Standing::suspect) {
    suspected_ += is_up;
  } else if (fact.belief.standing == Standing::dead) {
    held(some_node_declared_dead_);
    if (!is_up) found_.add(world_.now() - moved_[fact.who]);
  } else if (was_dead && is_up) {
    mistaken_.add(world_.now() - std::max(since, moved_[fact.who]));
  }
  belief = fact.belief;
  since = world_.now();
}

void GossipProperties::before_healing() {
  healed_at_ = world_.now();
  for (const sim::NodeId id : options_.nodes) {
    if (peer(id) == nullptr || world_.is_paused(id)) continue;
    for (const sim::NodeId other : options_.nodes) {
      const sim::Time since = std::max({beliefs_[{id, other}].second, moved_[id], moved_[other]});
      if (world_.is_up(other) || world_.now() - since < options_.found_within()) continue;
      expect(the_dead_are_found_, peer(id)->members().holds_dead(other), [&] {
        return world_.node(id).name() + " does not consider " + world_.node(other).name() +
               " dead, although it has been down since " +
               sim::seconds_text(moved_[other].time_since_epoch());
      });
    }
  }
}

std::vector<Finding> GossipProperties::findings() const {
  const auto times = [](std::uint64_t count) {
    return std::to_string(count) + (count == 1 ? " time" : " times");
  };
  const auto range = [](const Spans& spans) {
    return sim::seconds_text(spans.shortest) + " to " + sim::seconds_text(spans.longest);
  };
  Finding finding{"Failure detector accuracy", {}};
  if (found_.count > 0) {
    finding.lines.push_back("down, and declared dead: " + times(found_.count) + ", after " +
                            range(found_));
  }
  if (suspected_ > 0) finding.lines.push_back("up, and suspected: " + times(suspected_));
  if (mistaken_.count > 0) {
    finding.lines.push_back("up, and declared dead: " + times(mistaken_.count) + ", for " +
                            range(mistaken_));
  }
  if (finding.lines.empty()) return {};
  return {finding};
}

}  // namespace ordeal::protocols::gossip
