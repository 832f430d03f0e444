#pragma once
// Defines the configuration of a GFS or HDFS cluster and its safety rules.

#include "protocols/algorithms/consensus/group.hpp"

namespace ordeal::protocols::gfs {

/// Each broken variant sets one rule to false. With all true, the system is correct.
struct Rules {
  bool ack_needs_all_replicas = true;
  bool ack_needs_sync = true;
  bool replicas_check_version = true;   ///< A replica rejects mutations of another version.
  bool version_increments = true;       ///< Each new set of replicas gets a new version.
  bool version_needs_all_acks = true;   ///< No replica outside the set can have its version.
  bool version_never_decreases = true;  ///< A replica rejects an overtaken version change.
  bool stale_replicas_are_ignored = true;
  bool placement_spans_racks = true;
  bool reader_drops_duplicates = true;

  // GFS
  bool mutations_apply_in_order = true;
  bool master_awaits_lease = true;       ///< A new primary waits for its predecessor's lease.
  bool new_master_awaits_leases = true;  ///< A new master assumes that all leases have just begun.
  bool append_pads_chunk = true;         ///< A record that does not fit goes to the next chunk.

  // HDFS
  bool recovery_fences_writer = true;  ///< Lease recovery gives the last block a new version.
  bool recovery_truncates = true;      ///< The replicas of a new version have the same length.
  bool reads_stop_at_acknowledged = true;
};

enum class Mode : std::uint8_t { gfs, hdfs };
BOOST_DESCRIBE_ENUM(Mode, gfs, hdfs)

/// The largest error in the rate of a clock that chunk leases tolerate, in parts per million.
inline constexpr std::int64_t kDriftMaxPpm = 10'000;

/// The configuration of one cluster, which its servers and clients share.
struct Config {
  consensus::Group masters;  ///< Chunkservers and clients also use this group's component.
  std::vector<sim::NodeId> chunkservers;
  Mode mode = Mode::gfs;
  std::uint64_t replication = 3;
  std::uint64_t chunk_size = 64;                  ///< In cells. The paper has 64 MB.
  sim::Duration lease = std::chrono::seconds(1);  ///< The paper has 60 s.
  sim::Duration heartbeat = std::chrono::milliseconds(100);
  sim::Duration dead_after = std::chrono::milliseconds(500);
  sim::Duration rpc_timeout = std::chrono::milliseconds(80);  ///< For one hop, with one sync.
  sim::Duration location_cache = std::chrono::milliseconds(500);
  Rules rules;

  /// Returns the timeout of a request that passes through a chain of `servers` chunkservers.
  sim::Duration chain_timeout(std::size_t servers) const {
    return rpc_timeout * static_cast<std::int64_t>(servers);
  }
};

}  // namespace ordeal::protocols::gfs
