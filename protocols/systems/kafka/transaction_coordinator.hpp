#pragma once
// Implements the transaction coordinator. Sources: KIP-98; G. Wang et al., "Consistency and
// Completeness" (2021); KIP-890 for an epoch per transaction, as in Kafka 4.
//
// A producer registers each partition here before it writes to it. To end the transaction, the
// coordinator commits the decision to its own log, and then writes a marker to each partition. This
// is two-phase commit without votes: a partition that has acknowledged its records cannot refuse.
//
// The decision increments the producer's epoch. Delayed requests of the transaction are therefore
// rejected, and a repeated marker is recognized, even if it comes from a deposed coordinator.

#include <map>

#include "protocols/systems/kafka/connection.hpp"
#include "protocols/systems/kafka/coordinator.hpp"
#include "protocols/systems/kafka/coordinator_messages.hpp"

namespace ordeal::protocols::kafka {

class TransactionCoordinator final : public Coordinator {
 public:
  using Handles = sim::Handles<InitProducer, AddPartitions, EndTransaction>;

  TransactionCoordinator(sim::Node& node, const Options& options, Replica& replica)
      : Coordinator(node.component(kTransactionComponent), options, replica),
        brokers_(node, options) {}

  TransactionStatus on(const InitProducer& request, sim::NodeId from);
  TransactionStatus on(const AddPartitions& request, sim::NodeId from);
  TransactionStatus on(const EndTransaction& request, sim::NodeId from);

 private:
  void reset() override;
  void replay(const Record& record) override;
  void on_loaded() override;
  void check_timeouts() override;
  void store(const std::string& name, const TransactionState& state);
  Error await_markers(const std::string& name);
  void decide(const std::string& name, bool commits);
  void start_markers(const std::string& name);
  void write_markers(const std::string& name, TransactionState state, Epoch epoch);

  Connection brokers_;
  std::map<std::string, TransactionState> states_;      // by transactional id
  std::map<std::string, sim::Duration> ongoing_since_;  // restarts at a failover
  sim::Attachment attachment_{node_, *this};
};

}  // namespace ordeal::protocols::kafka
