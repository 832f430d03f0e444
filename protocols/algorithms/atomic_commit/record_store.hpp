#pragma once
// Stores the transaction records of parallel commits. Source: R. Taft et al., "CockroachDB: The
// Resilient Geo-Distributed SQL Database", 2020, and ParallelCommits.tla in
// CockroachDB's repository.

#include <optional>
#include <set>
#include <vector>

#include "protocols/algorithms/atomic_commit/messages.hpp"
#include "protocols/algorithms/atomic_commit/options.hpp"
#include "protocols/lib/record_file.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::atomic_commit {

/// Returns the node that stores the record of a transaction with these participants.
inline sim::NodeId anchor_of(const std::vector<sim::NodeId>& participants) {
  return participants.at(0);
}

class RecordStore {
 public:
  /// Recovers the records from disk, if the protocol has any.
  RecordStore(sim::Node& node, const Options& options);

  /// Each handler blocks until the record is durable. REQUIRES: Options::uses_records().
  TransactionRecord on(const Stage& request, sim::NodeId from);
  void on(const EndTransaction& request, sim::NodeId from);
  TransactionRecord on(const PushTransaction& request, sim::NodeId from);
  TransactionRecord on(const RecoverTransaction& request, sim::NodeId from);

  /// Returns the transactions whose record is `staging`, for diagrams.
  const std::set<TransactionId>& staging() const { return staging_; }

 private:
  TransactionRecord finalize(const TransactionId& transaction, bool commit);
  TransactionRecord update(const TransactionRecord& wanted);
  void apply(const TransactionRecord& record);

  sim::Node& node_;
  const Rules rules_;
  std::optional<RecordFile<TransactionRecord>> file_;
  ByTransaction<TransactionRecord> records_;
  std::set<TransactionId> staging_;  // an index of `records_`
};

}  // namespace ordeal::protocols::atomic_commit
