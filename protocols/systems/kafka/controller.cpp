#include "protocols/systems/kafka/controller.hpp"

#include <algorithm>

namespace ordeal::protocols::kafka {
namespace {

bool has(const std::vector<sim::NodeId>& brokers, sim::NodeId broker) {
  return std::ranges::find(brokers, broker) != brokers.end();
}

}  // namespace

Controller::Controller(sim::Node& node, const Options& options) : node_(node), options_(options) {
  for (const sim::NodeId broker : options_.brokers) brokers_[broker] = {};
  for (std::uint64_t i = 0; i < options_.partitions; ++i) {
    const std::vector<sim::NodeId> replicas = replicas_of(options_, i);
    partitions_.push_back({{1, 1, replicas.front(), replicas, {}}, replicas, {}});
  }
}

void Controller::start() {
  for (auto& [id, broker] : brokers_) broker.last_heartbeat = node_.clock().monotonic();
  node_.spawn("sessions", [this] { watch_sessions(); });
}

void Controller::watch_sessions() {
  while (true) {
    node_.sleep(options_.heartbeat);
    for (auto& [id, broker] : brokers_) {
      const sim::Duration silence = node_.clock().monotonic() - broker.last_heartbeat;
      if (broker.is_fenced || silence <= options_.session) continue;
      broker.is_fenced = true;
      remove_from_isr(id, true);
    }
  }
}

// A restarted broker is removed from the ISR and the ELR. Kafka's brokers leave writes in the page
// cache, so an unclean shutdown may have lost acknowledged records.
Metadata Controller::on(const Heartbeat& request, sim::NodeId from) {
  Broker& broker = brokers_.at(from);
  broker.last_heartbeat = node_.clock().monotonic();
  if (broker.incarnation != request.incarnation) {
    broker.incarnation = request.incarnation;
    if (++broker.epoch > 1 && options_.rules.restart_leaves_isr) remove_from_isr(from, false);
  }
  if (broker.is_fenced) {
    broker.is_fenced = false;
    for (std::uint64_t i = 0; i < partitions_.size(); ++i) elect(i);
  }
  Metadata metadata{broker.epoch, {}};
  for (const Partition& partition : partitions_) metadata.partitions.push_back(partition.state);
  return metadata;
}

// An ISR expansion must carry the joining broker's current broker epoch (KIP-903). Otherwise a
// broker could catch up, lose power and restart without its records, and still be added by a
// delayed request.
PartitionState Controller::on(const AlterPartition& change, sim::NodeId from) {
  Partition& partition = partitions_[change.partition];
  const PartitionState& state = partition.state;
  if (state.partition_epoch != change.partition_epoch || state.leader != from) return state;
  const Broker& joiner = brokers_.at(change.in_sync.back());
  const bool is_known = !joiner.is_fenced && joiner.epoch == change.joiner_epoch;
  if (change.joiner_epoch == 0) {
    set_in_sync(partition, change.in_sync);
    record(change.partition, Change::shrunk);
  } else if (is_known || !options_.rules.check_joiner_broker_epoch) {
    set_in_sync(partition, change.in_sync);
    record(change.partition, Change::grown);
  } else {
    ++partition.state.partition_epoch;  // invalidates delayed duplicates of the request
  }
  return state;
}

void Controller::remove_from_isr(sim::NodeId broker, bool is_clean) {
  for (std::uint64_t i = 0; i < partitions_.size(); ++i) {
    Partition& partition = partitions_[i];
    PartitionState& state = partition.state;
    if (!has(state.in_sync, broker) && !has(state.eligible, broker)) continue;
    std::vector<sim::NodeId> in_sync = state.in_sync;
    std::erase(in_sync, broker);
    set_in_sync(partition, in_sync);
    if (!is_clean) std::erase(state.eligible, broker);
    if (state.leader == broker) {
      partition.last_leader = broker;
      state.leader.reset();
    }
    record(i, Change::shrunk);
    elect(i);
  }
}

// Sets the ISR and updates the ELR. If the new ISR is smaller than min.insync.replicas, the high
// watermark stops advancing, so replicas that leave have every committed record and remain eligible
// to lead.
void Controller::set_in_sync(Partition& partition, const std::vector<sim::NodeId>& in_sync) {
  PartitionState& state = partition.state;
  std::vector<sim::NodeId> eligible;
  for (const sim::NodeId broker : partition.replicas) {
    const bool lacks_nothing = has(state.in_sync, broker) || has(state.eligible, broker);
    if (lacks_nothing && !has(in_sync, broker)) eligible.push_back(broker);
  }
  const bool is_below_minimum = in_sync.size() < options_.min_insync;
  state.in_sync = in_sync;
  state.eligible = is_below_minimum && options_.rules.elect_eligible_replicas
                       ? eligible
                       : std::vector<sim::NodeId>{};
}

void Controller::elect(std::uint64_t number) {
  Partition& partition = partitions_[number];
  PartitionState& state = partition.state;
  if (state.leader) return;
  Change how = Change::elected;
  std::optional<sim::NodeId> leader = first_live(partition, state.in_sync);
  if (!leader && state.in_sync.empty()) {
    how = Change::elected_eligible;
    leader = first_live(partition, state.eligible);
  }
  if (!leader && state.in_sync.empty() && state.eligible.empty()) {
    how = Change::elected_uncleanly;
    leader = first_live(partition, {*partition.last_leader});
  }
  if (!leader && !options_.rules.elect_only_in_sync) {
    how = Change::elected_uncleanly;
    leader = first_live(partition, partition.replicas);
  }
  if (!leader) return;
  if (how != Change::elected) set_in_sync(partition, {*leader});
  state.leader = leader;
  ++state.leader_epoch;
  record(number, how);
}

void Controller::record(std::uint64_t number, Change change) {
  PartitionState& state = partitions_[number].state;
  ++state.partition_epoch;
  node_.emit(PartitionChanged{number, change, state});
}

std::optional<sim::NodeId> Controller::first_live(const Partition& partition,
                                                  const std::vector<sim::NodeId>& among) const {
  for (const sim::NodeId broker : partition.replicas) {
    if (has(among, broker) && !brokers_.at(broker).is_fenced) return broker;
  }
  return std::nullopt;
}

}  // namespace ordeal::protocols::kafka
