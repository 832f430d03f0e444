#pragma once
// Performs the operations of the workloads with the producer and consumer libraries.

#include <map>
#include <string>

#include "protocols/api/protocol_spec.hpp"
#include "protocols/systems/kafka/consumer.hpp"
#include "protocols/systems/kafka/producer.hpp"

namespace ordeal::protocols::kafka {

/// The settings of the `kafka` protocol that concern only its clients.
struct WorkloadOptions {
  Isolation isolation = Isolation::read_committed;
  std::uint64_t abort_every = 5;  ///< a process aborts every such transaction on purpose
};

/// Is both a producer and a consumer, which reads each log from the beginning. Its transactional id
/// is the name of its machine, so each process fences its predecessor.
class KafkaClient final : public Client {
 public:
  /// `process` must be unique within the run.
  KafkaClient(sim::Node& machine, ProcessNumber process, const Options& options,
              const ClientOptions& client, const WorkloadOptions& workload);

  /// Runs a send, a poll or a transaction of sends. On timeout, a send or a commit returns `info`
  /// because it may have taken effect. If the operation names a broker in `through`, records are
  /// sent to and fetched from only that broker.
  Outcome perform(const Operation& operation) override;

 private:
  Partition partition_of(const std::string& log) const;
  Outcome send(const Operation& operation, Deadline deadline);
  Outcome poll(const std::string& log, Deadline deadline);
  Outcome transact(const std::vector<MicroOperation>& sends, Deadline deadline);
  std::string leader_name(Partition partition) const;

  Connection connection_;
  const sim::Duration timeout_;
  const WorkloadOptions workload_;
  Producer producer_;
  std::optional<TransactionalProducer> transactional_;
  std::uint64_t transactions_ = 0;
  std::map<std::string, Offset> positions_;  // consumer position per log
};

}  // namespace ordeal::protocols::kafka
