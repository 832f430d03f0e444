#pragma once
// Implements HBase on ZooKeeper and HDFS. A table is divided into regions, and a master assigns
// each region to one region server. Servers keep no data on their own disks, so any of them can
// take over a region. Sources: F. Chang et al., "Bigtable: A Distributed Storage System for
// Structured Data", 2006, section 5; the Apache HBase Reference Guide, "Architecture".
//
// Fault model: any machine may crash, pause or be partitioned, messages may be lost, delayed,
// duplicated or reordered, and clocks are arbitrary. With `reads: sync`, each row is linearizable.
// Progress is promised only while all machines are healthy: one that keeps its ZooKeeper session
// is not replaced, even if it cannot do its work.
//
// Differences from HBase:
// - With `reads: sync`, a read appends to the log. HBase behaves like `reads: local`.
// - A deposed master is harmless because assignments are conditional updates with an epoch. The
//   master keeps no procedure log, and splits logs itself.
// - A marker file and trailers replace renames in HDFS (files.hpp).
// - A server rolls its log as soon as the NameNode refuses to renew the log's lease.
// - Every mutation has a nonce, which never expires: a region keeps one row per client process.
// - Store files are wholly cached in memory. Every compaction is major, and every log roll flushes
//   all regions.
// Not implemented: region splits and merges, the balancer, scanners, old versions of cells,
// separate stores for column families, block indexes and Bloom filters, and the removal of
// incomplete files, markers, and the logs of a dead server that had no region.
//
//   master.cpp         election, assignment and log splitting
//   region_server.cpp  registration, reads, mutations, and opening and closing regions
//   log.cpp            the write-ahead log
//   region.cpp         memstore, store files, replay, flush and compaction
//   files.cpp          the file format
//   table.cpp          the client library and META lookup
//   client.cpp         the client for the workloads

#include <set>

#include "protocols/systems/hbase/table.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::hbase {

/// The program of a master. The one with the oldest ephemeral znode is active.
class Master {
 public:
  using Handles = sim::Handles<Move>;

  Master(sim::Node& node, Config config)
      : node_(node), config_(std::move(config)), fs_(node, config_.hdfs) {}
  void start();
  Result on(const Move& request, sim::NodeId from);
  bool is_active() const { return table_.has_value(); }

 private:
  void run_session();
  void check_regions();
  bool refresh_servers(bool sync);
  bool assign(RegionId region, std::optional<sim::NodeId> move_to = {});
  Code transition(RegionId region, const Assignment& assignment, bool close);
  std::optional<Assignment> choose_server(RegionId region, Epoch epoch,
                                          std::optional<sim::NodeId> wanted) const;
  bool split_logs(StartCode server);
  sim::Duration now() const { return node_.clock().monotonic(); }

  sim::Node& node_;
  const Config config_;
  gfs::FileSystem fs_;
  sim::Mutex mutex_{node_};  // held to use or reset `table_`
  std::optional<zookeeper::Session> session_;
  std::optional<Table> table_;  // while this master believes that it is active
  std::int64_t number_ = 0;     // of its ephemeral znode
  sim::Duration active_since_{};
  std::map<StartCode, sim::NodeId> live_;  // the registered servers that have an address
  std::map<RegionId, StartCode> open_;     // regions that were recently confirmed to be open
  sim::Duration confirmed_at_{};
  std::set<StartCode> split_;  // servers whose logs this master has split
  std::uint64_t files_written_ = 0;
};

}  // namespace ordeal::protocols::hbase
