#include "protocols/systems/kafka/producer.hpp"

namespace ordeal::protocols::kafka {
namespace {

Produce batch_of(Partition partition, std::vector<Record> records, RecordKind kind,
                 ProducerId producer, std::uint64_t sequence) {
  sim::require(!records.empty(), "a producer's batch must have a record");
  for (Record& record : records) {
    record.kind = kind;
    record.producer = producer;
    record.sequence = sequence;
  }
  return {partition, std::move(records)};
}

}  // namespace

// A failed batch may leave a gap in the sequence numbers, so a new epoch begins (KIP-360).
std::optional<Offset> Producer::send(Partition partition, std::vector<Record> records,
                                     Deadline deadline) {
  const Produce request =
      batch_of(partition, std::move(records), RecordKind::plain, self_, ++sequences_[partition]);
  if (connection_.options().acks == Acks::none) {
    connection_.machine().send(connection_.leader_of(partition), request);
    return std::nullopt;
  }
  const auto produced = connection_.call("", partition, request, deadline);
  if (produced && produced->error == Error::none) return produced->offset;
  ++self_.epoch;
  sequences_.clear();
  return std::nullopt;
}

TransactionalProducer::TransactionalProducer(Connection& connection, std::string name)
    : connection_(connection), name_(std::move(name)) {
  sim::require(connection.options().has_transactions && connection.options().acks == Acks::all,
               "a transactional producer needs a cluster with transactions and acks=all");
}

template <class Request>
std::optional<TransactionStatus> TransactionalProducer::call_coordinator(const Request& request,
                                                                         Deadline deadline) {
  const Partition partition = connection_.options().transaction_partition();
  return connection_.call(kTransactionComponent, partition, request, deadline);
}

// Prepares for the next transaction, if the coordinator has granted an epoch for it.
bool TransactionalProducer::adopt(const std::optional<TransactionStatus>& status) {
  is_ready_ = status && status->error != Error::fenced_producer;
  if (is_ready_) self_ = status->producer;
  sequences_.clear();
  return is_ready_;
}

bool TransactionalProducer::init(Deadline deadline) {
  return adopt(call_coordinator(InitProducer{name_}, deadline));
}

bool TransactionalProducer::add_partitions(std::vector<Partition> partitions, Deadline deadline) {
  std::erase_if(partitions, [&](Partition partition) { return sequences_.contains(partition); });
  if (!is_ready_ || partitions.empty()) return is_ready_;
  const auto status = call_coordinator(AddPartitions{name_, self_, partitions}, deadline);
  for (const Partition partition : partitions) sequences_[partition] = 0;
  return is_ready_ = status && status->error == Error::none;
}

std::optional<Offset> TransactionalProducer::send(Partition partition, std::vector<Record> records,
                                                  Deadline deadline) {
  if (!add_partitions({partition}, deadline)) return std::nullopt;
  const Produce request = batch_of(partition, std::move(records), RecordKind::transactional, self_,
                                   ++sequences_[partition]);
  const auto produced = connection_.call("", partition, request, deadline);
  is_ready_ = produced && produced->error == Error::none;
  return is_ready_ ? std::optional(produced->offset) : std::nullopt;
}

bool TransactionalProducer::send_offsets(const Membership& member, Positions offsets,
                                         Deadline deadline) {
  const Partition partition = connection_.options().offsets_partition();
  if (!add_partitions({partition}, deadline)) return false;
  const CommitOffsets request{member, std::move(offsets), RecordKind::transactional, self_,
                              ++sequences_[partition]};
  const auto status = connection_.call(kGroupComponent, partition, request, deadline);
  return is_ready_ = status && status->error == Error::none;
}

TransactionOutcome TransactionalProducer::end(bool commits, Deadline deadline) {
  if (self_.id == 0)
    return TransactionOutcome::aborted;  // nothing was written since the last end()
  const EndTransaction request{name_, self_, commits && is_ready_};
  const auto status = call_coordinator(request, deadline);
  if (adopt(status)) {
    return status->error == Error::none ? TransactionOutcome::committed
                                        : TransactionOutcome::aborted;
  }
  if (!request.commits) return TransactionOutcome::aborted;
  self_ = {};  // so that no later call reports this commit as its own
  return TransactionOutcome::unknown;
}

}  // namespace ordeal::protocols::kafka
