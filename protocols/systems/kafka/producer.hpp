#pragma once
// Implements Kafka's idempotent producer and its transactional producer (KIP-98), as libraries.
// Calls block until they succeed or their deadline passes. One fiber at a time may use a producer.

#include <map>

#include "protocols/systems/kafka/connection.hpp"
#include "protocols/systems/kafka/coordinator_messages.hpp"

namespace ordeal::protocols::kafka {

/// Appends each batch at most once, however often it is resent.
class Producer {
 public:
  /// REQUIRES: `connection` outlives this object; `id` is unique within the run, and is neither 0
  /// nor assigned by the coordinator (see kFirstTransactionalId).
  Producer(Connection& connection, std::uint64_t id) : connection_(connection), self_{id, 1} {}

  /// Appends `records` atomically and returns the offset of the last. Returns nullopt if they were
  /// not acknowledged; they may then still be appended, but not after this producer's next batch.
  /// With Acks::none, returns nullopt at once. REQUIRES: `records` is not empty.
  std::optional<Offset> send(Partition partition, std::vector<Record> records, Deadline deadline);

 private:
  Connection& connection_;
  ProducerId self_;
  std::map<Partition, std::uint64_t> sequences_;  // of the last batch in this epoch
};

enum class TransactionOutcome : std::uint8_t { committed, aborted, unknown };

/// Writes to several partitions, and commits a group's offsets, atomically. A transaction begins
/// with its first write. Once any call has failed, the transaction can only be aborted.
class TransactionalProducer {
 public:
  /// `name` is the transactional id, which a restarted or replacement producer takes over.
  /// REQUIRES: `connection` outlives this object; Options::has_transactions is set.
  TransactionalProducer(Connection& connection, std::string name);

  /// Takes over the transactional id: ends its last transaction, and fences earlier producers.
  /// Returns is_ready().
  bool init(Deadline deadline);
  /// Returns false before init(), and after a failure until end() or init() has succeeded.
  bool is_ready() const { return is_ready_; }
  /// Registers partitions with the coordinator, and returns is_ready(). The two calls below do so
  /// as needed; this one saves round trips.
  bool add_partitions(std::vector<Partition> partitions, Deadline deadline);
  /// Adds `records` to the transaction. Returns the offset of the last, or nullopt on failure.
  /// REQUIRES: `records` is not empty.
  std::optional<Offset> send(Partition partition, std::vector<Record> records, Deadline deadline);
  /// Adds a commit of a consumer group's offsets to the transaction, and returns is_ready(). Fails
  /// if the generation of `member` has ended.
  bool send_offsets(const Membership& member, Positions offsets, Deadline deadline);
  /// Commits the transaction if `commits` and is_ready(), and aborts it otherwise. The outcome is
  /// `unknown` only if a commit was requested; then init() must follow.
  TransactionOutcome end(bool commits, Deadline deadline);

  /// Returns the identity of the current transaction, which a checkpoint can store.
  ProducerId transaction() const { return self_; }
  /// Takes over a transaction whose writes have all succeeded, in place of init(). This lets a sink
  /// commit after a restart (Flink's two-phase commit), even if its predecessor has done so
  /// already. REQUIRES: the next call is end().
  void resume(ProducerId transaction) { adopt(TransactionStatus{Error::none, transaction}); }

 private:
  template <class Request>
  std::optional<TransactionStatus> call_coordinator(const Request& request, Deadline deadline);
  bool adopt(const std::optional<TransactionStatus>& status);

  Connection& connection_;
  const std::string name_;
  ProducerId self_;
  bool is_ready_ = false;
  // The partitions of the transaction, each with the sequence number of its last batch.
  std::map<Partition, std::uint64_t> sequences_;
};

}  // namespace ordeal::protocols::kafka
