#include "protocols/consumer_group/properties.hpp"

namespace ordeal::protocols::consumer_group {

GroupProperties::GroupProperties(sim::World& world, const Options& options)
    : WorldProperties(world),
      options_(options),
      one_owner_(declare("one-owner-per-partition", PropertyKind::always)),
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
  world.watch<OwnershipChanged>(
      [this](const OwnershipChanged& event, sim::Node&) { on_ownership_changed(event); });
  world.watch<Processed>([this](const Processed& event, sim::Node&) { on_processed(event); });
  world.watch<Fenced>([this](const Fenced&, sim::Node&) { held(fenced_); });
  world.watch<Expelled>([this](const Expelled& event, sim::Node&) {
    held(expelled_);
    expelled_in_[event.member] = event.generation;
    owned_.erase(event.member);
  });
}

void GroupProperties::on_ownership_changed(const OwnershipChanged& event) {
  owned_.erase(event.member);
  if (event.assignment.generation <= expelled_in_[event.member]) return;  // already expelled
  for (const auto& other : owned_) {
    for (const auto& position : event.assignment.positions) {
      expect(one_owner_, !other.second.positions.contains(position.first), [&] {
        return world_.node(event.member.node).name() + " takes partition " +
               std::to_string(position.first) + " in generation " +
               std::to_string(event.assignment.generation) + ", while " +
               world_.node(other.first.node).name() + ", a member, has it from generation " +
               std::to_string(other.second.generation);
      });
    }
  }
  owned_[event.member] = event.assignment;
}

void GroupProperties::on_processed(const Processed& event) {
  for (Offset offset = event.batch.first; offset < event.batch.end(); ++offset) {
    const RecordId id{event.batch.partition, offset};
    const bool is_first = processed_by_.emplace(id, event.by).second;
    if (!is_first) held(repeated_);
    if (!at_most_once_) continue;
    expect(*at_most_once_, is_first, [&] {
      return text(id) + " was processed by " + world_.node(processed_by_.at(id)).name() +
             ", and again by " + world_.node(event.by).name();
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
      return "the group has not committed past " + text({i, committed}) +
             ", which was produced before the faults ended";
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

std::vector<Diagnostic> GroupProperties::diagnostics() const {
  return {{"Record processing",
           {std::to_string(processed_by_.size()) + " processed, " +
            std::to_string(all()[repeated_].checks) + " repeated, " +
            std::to_string(all()[skipped_].checks) + " skipped"}}};
}

const std::vector<Broker::Partition>& GroupProperties::input() const {
  return world_.node(options_.broker).program<Broker>()->input();
}

std::string GroupProperties::text(const RecordId& id) const {
  const Record& record = input().at(id.first).records.at(id.second);
  return "record " + std::to_string(record.value) + " (partition " + std::to_string(id.first) +
         ", offset " + std::to_string(id.second) + ")";
}

}  // namespace ordeal::protocols::consumer_group
