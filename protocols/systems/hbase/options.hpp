#pragma once
// Defines the configuration of an HBase cluster and its safety rules.

#include "protocols/systems/gfs/api.hpp"
#include "protocols/systems/zookeeper/api.hpp"

namespace ordeal::protocols::hbase {

/// Each broken variant sets one rule to false. With all true, the system is correct.
struct Rules {
  bool ack_needs_sync = true;
  bool visibility_needs_sync = true;  ///< An edit enters the memstore after it is durable.
  bool rows_are_locked = true;
  bool nonces_are_checked = true;  ///< A repeated mutation takes effect only once.
  bool flush_keeps_new_edits = true;
  bool log_outlives_memstore = true;  ///< A log is removed only after its edits are flushed.
  bool inputs_outlive_output = true;  ///< A compaction removes its inputs last.
  bool replay_skips_flushed = true;
  bool split_recovers_leases = true;  ///< The master fences a log before reading it.
  bool roll_checks_for_split = true;  ///< A server that is being recovered starts no new log.
  bool move_awaits_close = true;
  bool assignment_is_conditional = true;  ///< It replaces only the assignment that was read.
};

/// The timeout of an operation on HDFS or ZooKeeper. A server aborts if its log exceeds it.
inline constexpr sim::Duration kStorageTimeout = std::chrono::seconds(2);
/// The interval at which masters and region servers look for work, and clients retry.
inline constexpr sim::Duration kPollInterval = std::chrono::milliseconds(50);

struct Config {
  std::vector<sim::NodeId> region_servers;
  zookeeper::Options zookeeper;
  gfs::Config hdfs;
  std::uint64_t regions = 2;        ///< Of the user table, without META.
  std::uint64_t flush_after = 20;   ///< Edits in a memstore.
  std::uint64_t compact_after = 3;  ///< Store files of a region.
  std::uint64_t roll_after = 100;   ///< Records in a log.
  bool reads_sync = true;
  sim::Duration rpc_timeout = std::chrono::milliseconds(400);
  Rules rules;
};

}  // namespace ordeal::protocols::hbase
