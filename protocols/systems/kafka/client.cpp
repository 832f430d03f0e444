#include "protocols/systems/kafka/client.hpp"

#include <numeric>

namespace ordeal::protocols::kafka {

KafkaClient::KafkaClient(sim::Node& machine, ProcessNumber process, const Options& options,
                         const ClientOptions& client, const WorkloadOptions& workload)
    : connection_(machine, options, client.retries),
      timeout_(client.timeout),
      workload_(workload),
      producer_(connection_, static_cast<std::uint64_t>(process) + 1) {
  if (options.has_transactions) transactional_.emplace(connection_, machine.name());
}

Outcome KafkaClient::perform(const Operation& operation) {
  const sim::Node* through = connection_.machine().world().find(operation.through);
  connection_.pin(through != nullptr ? std::optional(through->id()) : std::nullopt);
  const Deadline deadline = connection_.after(timeout_);
  if (operation.function == Function::transaction) return transact(operation.parts, deadline);
  return operation.function == Function::send ? send(operation, deadline)
                                              : poll(operation.key, deadline);
}

// Maps all records of one log to the same partition, which preserves their order.
Partition KafkaClient::partition_of(const std::string& log) const {
  return std::accumulate(log.begin(), log.end(), Partition{0}) % connection_.options().partitions;
}

std::string KafkaClient::leader_name(Partition partition) const {
  return connection_.machine().world().node(connection_.leader_of(partition)).name();
}

Outcome KafkaClient::send(const Operation& operation, Deadline deadline) {
  const Partition partition = partition_of(operation.key);
  const auto offset = producer_.send(partition, {{operation.key, operation.value}}, deadline);
  if (connection_.options().acks == Acks::none) return Outcome::ok();
  if (!offset) return Outcome::in_doubt("timeout");
  Outcome outcome = Outcome::ok(static_cast<std::int64_t>(*offset));
  outcome.served_by = leader_name(partition);
  return outcome;
}

// A checker takes an empty poll for the end of the log, so a poll that an open transaction keeps
// from the end is refused instead.
Outcome KafkaClient::poll(const std::string& log, Deadline deadline) {
  const Partition partition = partition_of(log);
  const auto batch =
      fetch(connection_, partition, positions_[log], {workload_.isolation}, deadline);
  if (!batch) return Outcome::failed("timeout");
  positions_[log] = batch->end;
  Outcome outcome = Outcome::ok();
  for (const auto& [offset, record] : batch->records) {
    if (record.key == log)
      outcome.parts.push_back({static_cast<std::int64_t>(offset), record.value});
  }
  if (outcome.parts.empty() && batch->end < batch->high_watermark)
    outcome = Outcome::refused("behind an open transaction");
  outcome.served_by = leader_name(partition);
  return outcome;
}

// Returns the offset of each send in Outcome::parts.
Outcome KafkaClient::transact(const std::vector<MicroOperation>& sends, Deadline deadline) {
  if (!transactional_) return Outcome::failed("transactions are off");
  TransactionalProducer& producer = *transactional_;
  if (!producer.is_ready() && !producer.init(deadline)) return Outcome::failed("timeout");
  std::vector<Partition> partitions;
  for (const MicroOperation& part : sends) partitions.push_back(partition_of(part.key));
  producer.add_partitions(partitions, deadline);
  Outcome outcome = Outcome::ok();
  for (const MicroOperation& part : sends) {
    const auto offset = producer.send(partition_of(part.key), {{part.key, part.value}}, deadline);
    if (offset) outcome.parts.push_back({static_cast<std::int64_t>(*offset)});
  }
  connection_.machine().reached("before_end");
  const bool is_abandoned = ++transactions_ % workload_.abort_every == 0 && producer.is_ready();
  const TransactionOutcome end = producer.end(!is_abandoned, deadline);
  if (end == TransactionOutcome::committed) return outcome;
  if (end == TransactionOutcome::unknown) return Outcome::in_doubt("the commit was not confirmed");
  return is_abandoned ? Outcome::refused("aborted on purpose") : Outcome::failed("aborted");
}

}  // namespace ordeal::protocols::kafka
