#include "protocols/systems/kafka/controller.hpp"

namespace ordeal::protocols::kafka {

Controller::Controller(sim::Node& node, const Options& options)
    : node_(node.component(options.controllers.component)),
      options_(options),
      replica_(node_, options_.controllers.replica_options(), node_, options_) {
  replica_.on_leadership([this](rsm::Epoch epoch) { watch_sessions(epoch); });
  replica_.serve<Heartbeat>([this](const Heartbeat& request, const rsm::Caller& caller) {
    return heartbeat(request, caller.node);
  });
  replica_.serve<AlterPartition>(
      [this](const AlterPartition& change, const rsm::Caller&) { return alter_partition(change); });
}

// Returns the metadata without a read barrier. That of a deposed controller is stale but committed,
// and includes the sender's registration. Brokers ignore metadata that is older than their own.
rsm::Result<Metadata> Controller::heartbeat(const Heartbeat& request, sim::NodeId from) {
  if (replica_.epoch() == 0) return rsm::Status::not_leader;
  last_heartbeat_[from] = node_.clock().monotonic();
  const Registration& broker = replica_.machine().state.brokers.at(from);
  if (broker.incarnation == request.incarnation && !broker.is_fenced)
    return replica_.machine().metadata_for(from);
  return replica_.propose(replica_.epoch(), RegisterBroker{from, request.incarnation});
}

// A partition's leader stops waiting for a follower as soon as it has the response. If a failover
// could undo the change, the next controller might elect that follower.
rsm::Result<PartitionState> Controller::alter_partition(const AlterPartition& change) {
  const rsm::Epoch epoch = replica_.epoch();
  if (epoch == 0 || options_.rules.reply_after_commit) return replica_.propose(epoch, change);
  node_.spawn("propose", [this, epoch, change] { replica_.propose(epoch, change); });
  return MetadataMachine(replica_.machine()).apply(change);
}

void Controller::watch_sessions(rsm::Epoch epoch) {
  for (const sim::NodeId id : options_.brokers) last_heartbeat_[id] = node_.clock().monotonic();
  node_.emit(ControllerActivated{epoch});
  while (replica_.leads(epoch)) {
    for (const sim::NodeId id : options_.brokers) {
      const sim::Duration silence = node_.clock().monotonic() - last_heartbeat_[id];
      if (silence > options_.session && !replica_.machine().state.brokers.at(id).is_fenced)
        replica_.propose(epoch, FenceBroker{id});
    }
    node_.sleep(options_.heartbeat);
  }
}

}  // namespace ordeal::protocols::kafka
