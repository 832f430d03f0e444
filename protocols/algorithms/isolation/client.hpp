#pragma once
// The client runs interactive transactions against the store, one request per statement, and
// retries transactions that abort.

#include <cstdint>
#include <optional>
#include <vector>

#include "protocols/algorithms/isolation/messages.hpp"
#include "protocols/algorithms/isolation/options.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/lib/protocol_client.hpp"
#include "protocols/lib/retry_transaction.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::isolation {

class TransactionClient final : public ProtocolClient<Options> {
 public:
  using ProtocolClient::ProtocolClient;

  /// Runs a transaction. If the client may retry, an aborted transaction is retried until the
  /// deadline, unless it aborted because of an overdrawn account, or others may have read
  /// its writes. Returns `info` if the commit of a
  /// transaction with writes times out, and `fail` for any other timeout.
  /// REQUIRES: `operation` is a transaction.
  Outcome perform(const Operation& operation) override;

 private:
  AttemptResult attempt(const std::vector<MicroOperation>& parts);
  template <class M>
  std::optional<typename M::Reply> call_store(const M& request) {
    return call_until_deadline(options_.store, request, options_.rpc_timeout);
  }
  std::optional<Answer> run_statement(const TransactionId& id, std::uint64_t step,
                                      const MicroOperation& part);

  Timestamp seen_ = 0;  // latest commit timestamp known to this client
};

}  // namespace ordeal::protocols::isolation
