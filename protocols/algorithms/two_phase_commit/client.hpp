#pragma once
// Implements the client of the transactional store. It begins each transaction at one coordinator
// and uses that coordinator until the transaction ends.

#include <optional>
#include <string>
#include <vector>

#include "protocols/algorithms/two_phase_commit/messages.hpp"
#include "protocols/algorithms/two_phase_commit/options.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/lib/protocol_client.hpp"
#include "protocols/lib/retry_transaction.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::two_phase_commit {

/// If a coordinator does not reply to Begin within `rpc_timeout`, the client tries the next one. It
/// never switches after sending Execute.
class TransactionClient final : public ProtocolClient<Options> {
 public:
  using ProtocolClient::ProtocolClient;

  /// Executes a transaction. If the client options allow retries, an aborted transaction is retried
  /// until the timeout, unless it would overdraw an account. The result is `fail` if the last
  /// attempt aborted, if no coordinator began it, or if a read-only transaction timed out. Any
  /// other timeout is `info`.
  /// REQUIRES: `operation` is a transaction.
  Outcome perform(const Operation& operation) override;

 private:
  AttemptResult attempt(const Operation& operation, sim::Duration deadline);
  std::optional<TransactionId> begin(const std::string& through, sim::Duration deadline);

  // The index of the coordinator to contact next.
  std::size_t target_ = id_ % options_.coordinators.size();
};

}  // namespace ordeal::protocols::two_phase_commit
