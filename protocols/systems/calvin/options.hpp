#pragma once
// Defines Calvin's configuration and the rules that its broken variants disable.

#include <cstdint>
#include <vector>

#include "protocols/algorithms/consensus/group.hpp"

namespace ordeal::protocols::calvin {

/// The correct protocol has every rule enabled. Each broken variant disables one.
struct Rules {
  // Sequencers
  bool publish_after_commit = true;     ///< schedulers see an epoch only once it is committed
  bool deduplicate_submissions = true;  ///< duplicate submissions are sequenced only once
  bool recover_submissions = true;      ///< a new leader learns past submissions from the log

  // Schedulers
  bool lock_in_log_order = true;        ///< locks are granted in log order
  bool abort_everywhere = true;         ///< an overdraft in one partition aborts in all
  bool validate_reconnaissance = true;  ///< reconnaissance reads are repeated under locks
  bool checkpoint_is_prefix = true;     ///< a checkpoint has no writes from beyond its position

  // Clients
  bool monotonic_snapshots = true;  ///< a client's snapshot position never decreases
};

/// How a client turns an operation of the workload into a transaction; see client.hpp.
enum class Transactions : std::uint8_t { declared, dependent, interactive };
BOOST_DESCRIBE_ENUM(Transactions, declared, dependent, interactive)

struct Options {
  std::vector<sim::NodeId> schedulers;
  std::uint64_t replicas = 1;  ///< schedulers per partition; divides their number
  Transactions transactions = Transactions::declared;
  bool reads_bypass_log = false;  ///< read-only transactions are snapshot reads
  sim::Duration epoch = std::chrono::milliseconds(10);
  std::uint64_t checkpoint_every = 50;                        ///< in log positions
  sim::Duration rpc_timeout = std::chrono::milliseconds(50);  ///< must exceed a round trip
  consensus::Options consensus;
  Rules rules;

  /// Returns the time for which a server holds a request that it cannot answer yet.
  sim::Duration poll_timeout() const { return 2 * rpc_timeout; }
};

}  // namespace ordeal::protocols::calvin
