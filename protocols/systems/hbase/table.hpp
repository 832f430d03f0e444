#pragma once
// Implements the client library. It finds a region's server in two steps, and caches both results:
// ZooKeeper names the server of META, and META names the servers of all other regions (Chang et al.
// 2006, section 5.1). Masters use it too, to read and change assignments.

#include "protocols/systems/hbase/messages.hpp"
#include "protocols/systems/hbase/options.hpp"

namespace ordeal::protocols::hbase {

/// The parents of the ephemeral znodes of region servers and masters.
inline constexpr const char* kServersZnode = "/rs";
inline constexpr const char* kMastersZnode = "/master";
/// Holds the Assignment of META.
inline constexpr const char* kMetaZnode = "/meta-region-server";
/// Holds the node id of a region server that is ready for regions.
inline std::string address_znode(StartCode server) { return "/address/" + std::to_string(server); }
/// Begins the keys of the hidden rows that hold nonces.
inline constexpr char kNoncePrefix = '#';
/// The first rows of regions 2 and 3.
inline constexpr const char* kSplitRows[] = {"y", "z"};

/// Returns the region of the user table that holds `key`.
RegionId region_of(const Config& config, const std::string& key);

struct Assignment {
  Epoch epoch = 0;
  StartCode server = 0;
  sim::NodeId node = {};

  /// Converts to and from the value of a znode or a cell, which is absent in epoch 0.
  std::optional<std::int64_t> pack() const;
  static Assignment unpack(std::optional<std::int64_t> value);
};

/// Calls retry until `deadline`, a time on the machine's monotonic clock. They then return the code
/// `unavailable`, after which a mutation may still take effect. REQUIRES: one call at a time.
class Table {
 public:
  /// If `retries` is false, a mutation that got no response is not repeated.
  /// REQUIRES: no other Table of this machine has ever made mutations with the same `nonce_group`.
  Table(sim::Node& machine, const Config& config, zookeeper::Session& session,
        std::int64_t nonce_group, bool retries = true)
      : node_(machine),
        config_(config),
        session_(session),
        retries_(retries),
        nonce_group_(nonce_group) {}

  /// Reads cells atomically. REQUIRES: `keys` are in one row of `region`.
  Result get(RegionId region, std::vector<std::string> keys, sim::Duration deadline);
  /// Writes `cells` if the row has the `expected` cells, or else returns `mismatch`.
  /// REQUIRES: all keys are in one row of `region`, and `cells` is not empty.
  Code mutate(RegionId region, Cells cells, Cells expected, sim::Duration deadline);

  /// Looks up a region's assignment, which may be stale. Returns nullopt on timeout.
  std::optional<Assignment> locate(RegionId region, sim::Duration deadline);
  /// Replaces the assignment `from` with `to`. Returns true if that certainly happened.
  bool reassign(RegionId region, const Assignment& from, const Assignment& to,
                sim::Duration deadline);
  /// Empties the cache of locations.
  void forget() { cache_.clear(); }

 private:
  template <class Request>
  Result call(const Request& request, bool may_repeat, sim::Duration deadline);
  sim::Duration until(sim::Duration deadline) const { return deadline - node_.clock().monotonic(); }

  sim::Node& node_;
  const Config& config_;
  zookeeper::Session& session_;
  const bool retries_;
  const std::int64_t nonce_group_;
  std::int64_t nonce_ = 0;
  std::map<RegionId, sim::NodeId> cache_;
};

}  // namespace ordeal::protocols::hbase
