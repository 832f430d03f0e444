#include "protocols/consumer_group/properties.hpp"

namespace ordeal::protocols::consumer_group {

GroupProperties::GroupProperties(sim::World& world, const Options& options)
    : WatchingProperties(world),
      options_(options),
      one_owner_(declare("one-owner-a-partition", PropertyKind::always)),
      catches_up_(declare("group-catches-up", PropertyKind::eventually)),
      repeated_(declare("record-repeated", PropertyKind::sometimes)),
      skipped_(declare("record-skipped", PropertyKind::sometimes)),
      expelled_(declare("member-expelled", PropertyKind::sometimes)),
      fenced_(declare("zombie-fenced", PropertyKind::sometimes)) {
  if (options.commit != CommitPoint::after) {
    at_most_once_ = declare("at-most-once", PropertyKind::always);
  }
  if (options.commit != CommitPoint::before) {
    at_least_once_ = declare("at-least-once", PropertyKind::eventually);
  }
  world.watch<Owns>([this](const Owns& fact, sim::Node&) { on_owns(fact); });
  world.watch<Processed>([this](const Processed& fact, sim::Node&) { on_processed(fact); });
  world.watch<Fenced>([this](const Fenced&, sim::Node&) { held(fenced_); });
  world.watch<Expelled>([this](const Expelled& fact, sim::Node&) {
    held(expelled_);
    expelled_in_[fact.member] = fact.generation;
    owned_.erase(fact.member);
  });
}

void GroupProperties::on_owns(const Owns& fact) {
  owned_.erase(fact.member);
  if (fact.assignment.generation <= expelled_in_[fact.member]) return;  // already expelled
  for (const auto& other : owned_) {
    for (const auto& position : fact.assignment.positions) {
      expect(one_owner_, !other.second.positions.contains(position.first), [&] {
        return world_.node(fact.member.node).name() + " takes partition " +
               std::to_string(position.first) + " in generation " +
               std::to_string(fact.assignment.generation) + ", while " +
               world_.node(other.first.node).name() + ", a member, has it from generation " +
               std::to_string(other.second.generation);
      });
    }
  }
  owned_[fact.member] = fact.assignment;
}

void GroupProperties::on_processed(const Processed& fact) {
  for (Offset offset = fact.batch.first; offset < fact.batch.end(); ++offset) {
    const Place place{fact.batch.partition, offset};
    const bool is_first = processed_by_.emplace(place, fact.by).second;
    if (!is_first) held(repeated_);
    if (!at_most_once_) continue;
    expect(*at_most_once_, is_first, [&] {
      return text(place) + " was processed by " + world_.node(processed_by_.at(place)).name() +
             ", and again by " + world_.node(fact.by).name();
    });
  }
}

void GroupProperties::before_healing() {
  caught_up_by_ = world_.now() + 5 * options_.session;
  const sim::Duration each = options_.work + options_.request_timeout / options_.batch_max;
  for (const auto& [records, committed] : input()) {
    ends_when_healed_.push_back(records.size());
    caught_up_by_ += each * static_cast<std::int64_t>(records.size() - committed);
  }
}

// Catching up takes a few rebalances plus the time to process the backlog. Nothing is checked here
// if the run ends earlier.
void GroupProperties::finish() {
  if (!had_time_to_converge()) return;
  for (std::uint64_t i = 0; i < ends_when_healed_.size(); ++i) {
    const Offset committed = input()[i].committed;
    expect(catches_up_, committed >= ends_when_healed_[i], [&] {
      return "the group has not got past " + text({i, committed}) +
             ", which was there when the faults ended";
    });
    for (Offset offset = 0; offset < std::min(committed, ends_when_healed_[i]); ++offset) {
      const bool is_done = processed_by_.contains({i, offset});
      if (!is_done) held(skipped_);
      if (!at_least_once_) continue;
      expect(*at_least_once_, is_done, [&] {
        return "no consumer has processed " + text({i, offset}) + ", and offset " +
               std::to_string(committed) + " is committed";
      });
    }
  }
}

std::vector<Finding> GroupProperties::findings() const {
  return {{"Record processing",
           {std::to_string(processed_by_.size()) + " processed, " +
            std::to_string(all()[repeated_].looks) + " repeated, " +
            std::to_string(all()[skipped_].looks) + " skipped"}}};
}

const std::vector<Broker::Partition>& GroupProperties::input() const {
  return world_.node(options_.broker).program<Broker>()->input();
}

std::string GroupProperties::text(const Place& place) const {
  const Record& record = input().at(place.first).records.at(place.second);
  return "record " + std::to_string(record.value) + " (partition " + std::to_string(place.first) +
         ", offset " + std::to_string(place.second) + ")";
}

}  // namespace ordeal::protocols::consumer_group
