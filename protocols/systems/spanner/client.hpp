#pragma once
// The Spanner client runs a read-write transaction by reading its keys, buffering its writes and
// asking a coordinator to commit. A read-only transaction takes no locks and needs no coordinator:
// the client picks a read timestamp from its own clock.

#include <cstdint>
#include <vector>

#include "protocols/api/client.hpp"
#include "protocols/api/protocol_spec.hpp"
#include "protocols/lib/retry_transaction.hpp"
#include "protocols/systems/spanner/messages.hpp"
#include "protocols/systems/spanner/options.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::spanner {

class SpannerClient final : public Client {
 public:
  /// `process` must be unique within the run, because the client's session id is derived from it.
  SpannerClient(sim::Node& machine, int process, const ClientOptions& client,
                const Options& options);

  /// Runs a transaction, retrying after a conflict if `client` allows retries. Returns `info` if
  /// the commit request times out, and `fail` for any other timeout or abort.
  /// REQUIRES: `operation` is a transaction.
  Outcome perform(const Operation& operation) override;

 private:
  AttemptResult run_read_only(const std::vector<MicroOperation>& parts, sim::Duration deadline);
  AttemptResult run_read_write(const std::vector<MicroOperation>& parts, sim::Duration deadline);

  sim::Node& machine_;
  const ClientOptions client_;
  const Options options_;
  const std::uint64_t session_;
  std::uint64_t attempts_ = 0;
  Timestamp max_seen_timestamp_ = 0;  // highest commit or read timestamp seen so far
};

}  // namespace ordeal::protocols::spanner
