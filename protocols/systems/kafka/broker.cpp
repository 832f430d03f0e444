#include "protocols/systems/kafka/broker.hpp"

#include <algorithm>

namespace ordeal::protocols::kafka {

std::vector<sim::NodeId> replicas_of(const Options& options, Partition partition) {
  std::vector<sim::NodeId> replicas;
  const std::uint64_t count = std::min<std::uint64_t>(options.replicas, options.brokers.size());
  for (std::uint64_t i = 0; i < count; ++i) {
    replicas.push_back(options.brokers[(partition + i) % options.brokers.size()]);
  }
  return replicas;
}

Broker::Broker(sim::Node& node, const Options& options)
    : node_(node),
      options_(options),
      controller_(options.controllers.client(node)),
      replicas_(options.all_partitions()) {
  for (std::uint64_t i = 0; i < replicas_.size(); ++i) {
    const std::vector<sim::NodeId> replicas = replicas_of(options_, i);
    const bool is_ours = std::ranges::find(replicas, node_.id()) != replicas.end();
    if (is_ours) replicas_[i] = std::make_unique<Replica>(node_, options_, i, controller_);
  }
  if (options_.has_groups && replicas_[options_.offsets_partition()])
    groups_.emplace(node_, options_, *replicas_[options_.offsets_partition()]);
  if (options_.has_transactions && replicas_[options_.transaction_partition()])
    transactions_.emplace(node_, options_, *replicas_[options_.transaction_partition()]);
}

void Broker::start() {
  node_.spawn("heartbeat", [this] { heartbeat_loop(); });
  if (options_.cleanup.policy != CleanupPolicy::none)
    node_.spawn("cleaner", [this] { cleaner_loop(); });
}

void Broker::cleaner_loop() {
  do {
    node_.sleep(options_.cleanup.interval);
    for (Partition i = 0; i < options_.partitions; ++i) {
      if (replicas_[i]) replicas_[i]->clean();
    }
  } while (options_.rules.cleaner_keeps_running);
}

void Broker::heartbeat_loop() {
  const auto began = node_.clock().wall().time_since_epoch().count();
  const Heartbeat request{static_cast<std::uint64_t>(began) + 1};  // 0 means not registered yet
  while (true) {
    const auto metadata = controller_.call(request);
    if (!metadata) continue;
    sim::require(metadata->partitions.size() == replicas_.size(),
                 "brokers and the controller know the same number of partitions");
    for (std::uint64_t i = 0; i < replicas_.size(); ++i) {
      if (replicas_[i])
        replicas_[i]->apply_metadata(metadata->partitions[i], metadata->broker_epoch);
    }
    node_.sleep(options_.heartbeat);
  }
}

Produced Broker::on(const Produce& request, sim::NodeId) {
  if (!replicas_.at(request.partition)) return {Error::not_leader, 0, {}};
  return replicas_[request.partition]->on(request);
}

Produced Broker::on(const WriteMarker& request, sim::NodeId from) {
  const Record marker{.kind = request.marker, .producer = request.producer};
  return on(Produce{request.partition, {marker}}, from);
}

Fetched Broker::on(const Fetch& request, sim::NodeId from) {
  if (!replicas_.at(request.partition)) return {Error::not_leader, {}, 0, {}, {}};
  return replicas_[request.partition]->on(request, from);
}

}  // namespace ordeal::protocols::kafka
