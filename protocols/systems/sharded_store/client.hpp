#pragma once
// Implements the clients of the sharded store. A client caches the shard map, and fetches it again
// only after a shard has rejected a key. While the outcome of a request is unknown, the client
// resends it to the same group: sessions and commit decisions do not move with a range.

#include <optional>
#include <string>
#include <vector>

#include "protocols/lib/protocol_client.hpp"
#include "protocols/lib/retry_transaction.hpp"
#include "protocols/systems/sharded_store/messages.hpp"
#include "protocols/systems/sharded_store/options.hpp"

namespace ordeal::protocols::sharded_store {

/// Performs transactions and the operations of the register workload. Operation::through names a
/// replica of the first shard that the operation involves.
class RoutingClient final : public ProtocolClient<Options> {
 public:
  RoutingClient(sim::Node& machine, ProcessNumber process, const ClientOptions& client,
                const Layout& layout, const Options& options);
  Outcome perform(const Operation& operation) override;

 private:
  using Parts = std::map<ShardIndex, std::vector<Step>>;

  AttemptResult attempt(const Operation& operation);
  std::optional<Executed> send(const Parts& parts);
  std::optional<Executed> send_to(ShardIndex shard, const std::vector<Step>& steps);

  rsm::ServiceClient map_;
  std::vector<rsm::ServiceClient> shards_;
  commit::TransactionId last_transaction_;
  std::optional<RangeMap> ranges_;  // the cached map
  bool is_stale_ = false;           // a shard has contradicted `ranges_`
};

/// Runs the operator's command `split` or `move`; see AdminCommands::run_command.
CommandStatus run_command(sim::Node& admin, const Layout& layout, const Command& command);

}  // namespace ordeal::protocols::sharded_store
