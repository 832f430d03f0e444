#include "protocols/partitioned_log/properties.hpp"

#include <algorithm>
#include <string>

#include "sim/core/bytes.hpp"

namespace ordeal::protocols::partitioned_log {
namespace {

const Log& log_of(const sim::Node& node, std::uint64_t partition) {
  return node.program<Broker>()->replica(partition)->log();
}

std::string text(std::uint64_t partition) { return "partition " + std::to_string(partition); }

}  // namespace

LogProperties::LogProperties(sim::World& world, const Options& options)
    : WatchingProperties(world),
      options_(options),
      acknowledged_is_kept_(declare("acknowledged-is-kept", PropertyKind::always)),
      committed_stays_(declare("committed-stays", PropertyKind::always)),
      acknowledged_by_enough_(declare("acknowledged-by-enough", PropertyKind::always)),
      one_leader_an_epoch_(declare("one-leader-an-epoch", PropertyKind::always)),
      all_in_sync_(declare("everybody-in-sync", PropertyKind::eventually)),
      leader_changed_(declare("leader-changed", PropertyKind::sometimes)),
      in_sync_shrank_(declare("in-sync-shrank", PropertyKind::sometimes)),
      in_sync_grew_(declare("in-sync-grew", PropertyKind::sometimes)),
      eligible_elected_(declare("eligible-elected", PropertyKind::sometimes)),
      log_truncated_(declare("log-truncated", PropertyKind::sometimes)),
      retry_recognised_(declare("retry-recognised", PropertyKind::sometimes)),
      partitions_(options.partitions) {
  for (std::uint64_t i = 0; i < options.partitions; ++i) {
    partitions_[i].in_sync = replicas_of(options, i).size();
  }
  world.watch<Recorded>([this](const Recorded& fact, sim::Node&) { on_recorded(fact); });
  world.watch<Led>([this](const Led& fact, sim::Node& node) { on_led(fact, node); });
  world.watch<Committed>(
      [this](const Committed& fact, sim::Node& node) { on_committed(fact, node); });
  world.watch<Acknowledged>(
      [this](const Acknowledged& fact, sim::Node& node) { on_acknowledged(fact, node); });
  world.watch<Truncated>([this](const Truncated&, sim::Node&) { held(log_truncated_); });
  world.watch<Recognised>([this](const Recognised&, sim::Node&) { held(retry_recognised_); });
}

void LogProperties::on_recorded(const Recorded& fact) {
  Partition& partition = partitions_[fact.partition];
  partition.in_sync = fact.state.in_sync.size();
  if (partition.in_sync == replicas_of(options_, fact.partition).size())
    partition.was_healthy = true;
  if (fact.change == Change::shrunk) return held(in_sync_shrank_);
  if (fact.change == Change::grown) return held(in_sync_grew_);
  if (fact.change == Change::elected_eligible) held(eligible_elected_);
  held(leader_changed_);
}

void LogProperties::on_led(const Led& fact, const sim::Node& node) {
  const auto [place, is_first] = leaders_.try_emplace({fact.partition, fact.epoch}, node.id());
  expect(one_leader_an_epoch_, is_first, [&, first = place->second] {
    return node.name() + " leads " + text(fact.partition) + " in epoch " +
           std::to_string(fact.epoch) + ", in which " + world_.node(first).name() +
           (first == node.id() ? " led it in an earlier incarnation" : " led it");
  });
  const Partition& partition = partitions_[fact.partition];
  if (fact.epoch < partition.acknowledged_in) return;  // a stale leader that is already superseded
  const Offset end = partition.acknowledged_end;
  const bool has_it =
      end == 0 || (fact.end >= end && sim::hash_of(log_of(node, fact.partition).at(end - 1)) ==
                                          partition.acknowledged);
  expect(acknowledged_is_kept_, has_it, [&] {
    return node.name() + " leads " + text(fact.partition) + " with a log that ends at offset " +
           std::to_string(fact.end) + (fact.end < end ? ", and lacks" : " and has replaced") +
           " the record at " + std::to_string(end - 1) + ", which was acknowledged to a producer";
  });
}

void LogProperties::on_committed(const Committed& fact, const sim::Node& node) {
  std::vector<std::uint64_t>& committed = partitions_[fact.partition].committed;
  const Log& log = log_of(node, fact.partition);
  const Offset last = fact.high_watermark - 1;
  const bool is_same = last >= committed.size() || committed[last] == sim::hash_of(log.at(last));
  expect(committed_stays_, is_same, [&] {
    return "offset " + std::to_string(last) + " of " + text(fact.partition) +
           " has another record at " + node.name() + " than when all in-sync replicas had it";
  });
  for (Offset i = committed.size(); i <= last; ++i) committed.push_back(sim::hash_of(log.at(i)));
}

void LogProperties::on_acknowledged(const Acknowledged& fact, const sim::Node& node) {
  Partition& partition = partitions_[fact.partition];
  partition.acknowledged_in = std::max(partition.acknowledged_in, fact.epoch);
  if (fact.offset >= partition.acknowledged_end) {
    partition.acknowledged_end = fact.offset + 1;
    partition.acknowledged = sim::hash_of(log_of(node, fact.partition).at(fact.offset));
  }
  expect(acknowledged_by_enough_, fact.in_sync >= options_.in_sync_least, [&] {
    return node.name() + " acknowledged offset " + std::to_string(fact.offset) + " of " +
           text(fact.partition) + " with " + std::to_string(fact.in_sync) + " in sync, and " +
           std::to_string(options_.in_sync_least) + " are required";
  });
}

void LogProperties::before_healing() {
  healed_at_ = world_.now();
  for (std::uint64_t i = 0; i < partitions_.size(); ++i) {
    partitions_[i].was_healthy = partitions_[i].in_sync == replicas_of(options_, i).size();
  }
}

// Checks liveness, but only if the run continued for at least `kCatchUp` after faults were healed.
void LogProperties::finish() {
  if (world_.now() - healed_at_ < kCatchUp) return;
  for (std::uint64_t i = 0; i < partitions_.size(); ++i) {
    expect(all_in_sync_, partitions_[i].was_healthy, [&] {
      return "since the faults were healed the replicas of " + text(i) +
             " were never all in sync; now " + std::to_string(partitions_[i].in_sync) + " are";
    });
  }
}

}  // namespace ordeal::protocols::partitioned_log
