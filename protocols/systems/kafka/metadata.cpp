#include "protocols/systems/kafka/metadata.hpp"

#include <algorithm>

namespace ordeal::protocols::kafka {
namespace {

bool has(const std::vector<sim::NodeId>& brokers, sim::NodeId broker) {
  return std::ranges::find(brokers, broker) != brokers.end();
}

}  // namespace

MetadataMachine::MetadataMachine(sim::Node& node, const Options& options)
    : node_(node), options_(options) {
  for (const sim::NodeId broker : options_.brokers) state.brokers[broker] = {};
  for (Partition i = 0; i < options_.all_partitions(); ++i) {
    const std::vector<sim::NodeId> replicas = replicas_of(options_, i);
    state.partitions.push_back({1, 1, replicas.front(), replicas, {}});
  }
}

Metadata MetadataMachine::metadata_for(sim::NodeId broker) const {
  return {state.brokers.at(broker).epoch, state.partitions};
}

// A restarted broker is removed from the ISR and the ELR. Kafka's brokers leave writes in the page
// cache, so an unclean shutdown may have lost acknowledged records.
Metadata MetadataMachine::apply(const RegisterBroker& command) {
  Registration& broker = state.brokers.at(command.broker);
  if (broker.incarnation != command.incarnation) {
    broker.incarnation = command.incarnation;
    if (++broker.epoch > 1 && options_.rules.restart_leaves_isr)
      remove_from_isr(command.broker, false);
  }
  if (broker.is_fenced) {
    broker.is_fenced = false;
    for (Partition i = 0; i < state.partitions.size(); ++i) elect(i);
  }
  return metadata_for(command.broker);
}

Metadata MetadataMachine::apply(const FenceBroker& command) {
  state.brokers.at(command.broker).is_fenced = true;
  remove_from_isr(command.broker, true);
  return metadata_for(command.broker);
}

// An ISR expansion must carry the joining broker's current broker epoch (KIP-903). Otherwise a
// broker could catch up, lose power and restart without its records, and still be added by a
// delayed request.
PartitionState MetadataMachine::apply(const AlterPartition& change) {
  PartitionState& partition = state.partitions.at(change.partition);
  if (partition.partition_epoch != change.partition_epoch) return partition;
  const Registration& joiner = state.brokers.at(change.in_sync.back());
  const bool is_known = !joiner.is_fenced && joiner.epoch == change.joiner_epoch;
  if (change.joiner_epoch == 0) {
    set_in_sync(change.partition, change.in_sync);
    record(change.partition, Change::shrunk);
  } else if (is_known || !options_.rules.check_joiner_broker_epoch) {
    set_in_sync(change.partition, change.in_sync);
    record(change.partition, Change::grown);
  } else {
    ++partition.partition_epoch;  // invalidates delayed duplicates of the request
  }
  return partition;
}

void MetadataMachine::remove_from_isr(sim::NodeId broker, bool is_clean) {
  for (Partition i = 0; i < state.partitions.size(); ++i) {
    PartitionState& partition = state.partitions[i];
    if (!has(partition.in_sync, broker) && !has(partition.eligible, broker)) continue;
    std::vector<sim::NodeId> in_sync = partition.in_sync;
    std::erase(in_sync, broker);
    set_in_sync(i, in_sync);
    if (!is_clean) std::erase(partition.eligible, broker);
    if (partition.leader == broker) {
      state.last_leaders[i] = broker;
      partition.leader.reset();
    }
    record(i, Change::shrunk);
    elect(i);
  }
}

// Sets the ISR and updates the ELR. If the new ISR is smaller than min.insync.replicas, the high
// watermark stops advancing, so replicas that leave have every committed record and remain eligible
// to lead.
void MetadataMachine::set_in_sync(Partition number, const std::vector<sim::NodeId>& in_sync) {
  PartitionState& partition = state.partitions[number];
  std::vector<sim::NodeId> eligible;
  for (const sim::NodeId broker : replicas_of(options_, number)) {
    const bool lacks_nothing = has(partition.in_sync, broker) || has(partition.eligible, broker);
    if (lacks_nothing && !has(in_sync, broker)) eligible.push_back(broker);
  }
  const bool is_below_minimum = in_sync.size() < options_.min_insync;
  partition.in_sync = in_sync;
  partition.eligible = is_below_minimum && options_.rules.elect_eligible_replicas
                           ? eligible
                           : std::vector<sim::NodeId>{};
}

void MetadataMachine::elect(Partition number) {
  PartitionState& partition = state.partitions[number];
  if (partition.leader) return;
  Change how = Change::elected;
  std::optional<sim::NodeId> leader = first_live(number, partition.in_sync);
  if (!leader && partition.in_sync.empty()) {
    how = Change::elected_eligible;
    leader = first_live(number, partition.eligible);
  }
  if (!leader && partition.in_sync.empty() && partition.eligible.empty()) {
    how = Change::elected_uncleanly;
    leader = first_live(number, {state.last_leaders.at(number)});
  }
  if (!leader && !options_.rules.elect_only_in_sync) {
    how = Change::elected_uncleanly;
    leader = first_live(number, options_.brokers);
  }
  if (!leader) return;
  if (how != Change::elected) set_in_sync(number, {*leader});
  partition.leader = leader;
  ++partition.leader_epoch;
  record(number, how);
}

void MetadataMachine::record(Partition number, Change change) {
  PartitionState& partition = state.partitions[number];
  ++partition.partition_epoch;
  node_.emit(PartitionChanged{number, change, partition});
}

std::optional<sim::NodeId> MetadataMachine::first_live(
    Partition number, const std::vector<sim::NodeId>& among) const {
  for (const sim::NodeId broker : replicas_of(options_, number)) {
    if (has(among, broker) && !state.brokers.at(broker).is_fenced) return broker;
  }
  return std::nullopt;
}

}  // namespace ordeal::protocols::kafka
