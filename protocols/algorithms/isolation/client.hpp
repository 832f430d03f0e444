#pragma once
// The client runs interactive transactions against the store, one request per statement, and
// retries transactions that abort.

#include <cstdint>
#include <optional>
#include <vector>

#include "protocols/algorithms/isolation/messages.hpp"
#include "protocols/api/client.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/lib/retry_transaction.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::isolation {

class TransactionClient final : public Client {
 public:
  /// The store is the cluster's first node. If `options` allows retries, a request is resent after
  /// `response_timeout` without a response. `has_dirty_reads` says whether the store
  /// shows uncommitted writes.
  TransactionClient(const Cluster& cluster, sim::Node& machine, const ClientOptions& options,
                    sim::Duration response_timeout, bool has_dirty_reads);

  /// Runs a transaction. If `options` allows retries, an aborted transaction is retried until the
  /// deadline, unless it aborted because of an overdrawn account, or others may have read
  /// its writes. Returns `info` if the commit of a
  /// transaction with writes times out, and `fail` for any other timeout.
  /// REQUIRES: `operation` is a transaction.
  Outcome perform(const Operation& operation) override;

 private:
  AttemptResult attempt(const std::vector<MicroOperation>& parts);
  /// Sends a request until the store responds. Returns nullopt if the deadline passes first.
  template <class M>
  std::optional<typename M::Reply> call_store(const M& request);
  std::optional<Answer> run_statement(const TransactionId& id, std::uint64_t step,
                                      const MicroOperation& part);

  sim::Node& machine_;
  const sim::NodeId store_;
  const ClientOptions options_;
  const sim::Duration response_timeout_;
  const bool has_dirty_reads_;
  sim::Duration deadline_{};  // deadline of the current operation
  Timestamp seen_ = 0;        // latest commit timestamp known to this client
};

}  // namespace ordeal::protocols::isolation
