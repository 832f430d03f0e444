#pragma once
// Implements the client of the transactional store. It begins each transaction at one coordinator
// and uses that coordinator until the transaction ends.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "protocols/algorithms/two_phase_commit/messages.hpp"
#include "protocols/api/client.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/lib/retry_transaction.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::two_phase_commit {

class TransactionClient final : public Client {
 public:
  /// `process` must be unique within the run. If a coordinator does not reply to Begin within
  /// `response_timeout`, the client tries the next one. It never switches after sending Execute.
  TransactionClient(const Cluster& cluster, sim::Node& machine, ProcessNumber process,
                    std::vector<sim::NodeId> coordinators, sim::Duration response_timeout,
                    const ClientOptions& options);

  /// Executes a transaction. If the client options allow retries, an aborted transaction is retried
  /// until the timeout, unless it would overdraw an account. The result is `fail` if the last
  /// attempt aborted, if no coordinator began it, or if a read-only transaction timed out. Any
  /// other timeout is `info`.
  /// REQUIRES: `operation` is a transaction.
  Outcome perform(const Operation& operation) override;

 private:
  AttemptResult attempt(const Operation& operation, sim::Duration deadline);
  std::optional<TransactionId> begin(const std::string& through, sim::Duration deadline);

  const Cluster& cluster_;
  sim::Node& machine_;
  const std::vector<sim::NodeId> coordinators_;
  const sim::Duration response_timeout_;
  const ClientOptions options_;
  const std::uint64_t process_;
  std::size_t target_;  // index of the coordinator to contact next
};

}  // namespace ordeal::protocols::two_phase_commit
