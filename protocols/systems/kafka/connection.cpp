#include "protocols/systems/kafka/connection.hpp"

namespace ordeal::protocols::kafka {

Connection::Connection(sim::Node& node, Options options, bool retries)
    : machine_(node.machine()), options_(std::move(options)), retries_(retries) {
  for (Partition i = 0; i < options_.all_partitions(); ++i)
    leaders_.push_back(replicas_of(options_, i).front());
}

sim::NodeId Connection::leader_of(Partition partition) const {
  return pinned_ && partition < options_.partitions ? *pinned_ : leaders_.at(partition);
}

// Follows the hint, or else moves on to the next replica, unless a concurrent request already has.
void Connection::redirect(Partition partition, sim::NodeId failed,
                          std::optional<sim::NodeId> hint) {
  if (leaders_[partition] != failed) return;
  const std::vector<sim::NodeId> replicas = replicas_of(options_, partition);
  const auto next = std::ranges::find(replicas, failed) + 1;
  leaders_[partition] = hint.value_or(next == replicas.end() ? replicas.front() : *next);
}

}  // namespace ordeal::protocols::kafka
