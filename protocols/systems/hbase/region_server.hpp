#pragma once
// Implements a region server. See master.hpp for the design and the fault model.

#include <set>

#include "protocols/systems/hbase/region.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::hbase {

/// One registration of a region server. It aborts when its session expires or its log fails. Its
/// handlers block, and may outlive the abort.
class RegionServer : public std::enable_shared_from_this<RegionServer> {
 public:
  /// `attempt` counts the registrations of this incarnation of the machine.
  RegionServer(sim::Node& node, const Config& config, std::uint64_t attempt);
  /// Registers in ZooKeeper and serves. Returns after an abort.
  void run();

  Result on(const Get& request);
  Result on(const Mutate& request, sim::NodeId from);
  Result on(const Transition& request);

  /// Returns the region if this server serves it, or else null.
  std::shared_ptr<Region> online(RegionId id) const;
  /// Identifies the lease of the current log. REQUIRES: a region is online.
  gfs::WriterId log_writer() const { return writer_->id(); }

 private:
  struct Slot {
    Epoch epoch = 0;         // the latest that a master has named
    bool is_closed = false;  // no more requests are accepted in `epoch`
    std::shared_ptr<Region> region;
  };
  struct Pending {
    Edit edit;
    std::shared_ptr<Region> region;  // to which the edit is applied once it is durable; may be null
  };

  bool register_in_zookeeper();
  void abort();
  Result close(RegionId id, Slot& slot);
  void maintain();
  bool commit(const std::shared_ptr<Region>& region, const Edit& edit);

  // log.cpp
  std::uint64_t append(Pending record);
  bool await_sync(std::uint64_t position);
  void sync_continuously();
  bool roll();
  void remove_old_logs();

  sim::Node& node_;
  const Config& config_;
  zookeeper::Session session_;
  gfs::FileSystem fs_;
  StartCode start_code_ = 0;  // 0 until the log is open
  bool is_aborted_ = false;
  std::map<RegionId, Slot> slots_;
  std::set<std::pair<RegionId, std::string>> locked_rows_;
  sim::Mutex storage_mutex_{node_};  // held to open, close, flush or compact a region
  sim::Condition changed_{node_};

  // The write-ahead log. Positions count the records of all its files.
  std::string log_directory_;
  std::string split_marker_;
  std::shared_ptr<gfs::Writer> writer_;
  sim::Mutex writer_mutex_{node_};  // held from the append of a batch until it has been applied
  std::vector<Pending> pending_;
  std::uint64_t appended_ = 0;
  std::uint64_t synced_ = 0;  // <= appended_
  std::uint64_t rolled_at_ = 0;
  std::uint64_t oldest_log_ = 1;
  std::uint64_t current_log_ = 0;
};

/// The program of a region server's machine. It starts a new RegionServer after each abort, as a
/// supervisor would restart the process.
class RegionServerHost {
 public:
  using Handles = sim::Handles<Get, Mutate, Transition>;

  RegionServerHost(sim::Node& node, Config config) : node_(node), config_(std::move(config)) {}
  void start();
  Result on(const Get& request, sim::NodeId) { return std::shared_ptr(server_)->on(request); }
  Result on(const Mutate& request, sim::NodeId from) {
    return std::shared_ptr(server_)->on(request, from);
  }
  Result on(const Transition& request, sim::NodeId) {
    return std::shared_ptr(server_)->on(request);
  }
  const RegionServer& server() const { return *server_; }

 private:
  sim::Node& node_;
  const Config config_;
  std::shared_ptr<RegionServer> server_ = std::make_shared<RegionServer>(node_, config_, 0);
};

}  // namespace ordeal::protocols::hbase
