#pragma once
// Implements etcd's replicated state machine: a multi-version (MVCC) key-value store and its
// leases. It holds no deadlines, because only the leader measures time (member.hpp).

#include <map>
#include <string>
#include <vector>

#include "protocols/systems/etcd/messages.hpp"
#include "protocols/systems/etcd/options.hpp"

namespace ordeal::protocols::etcd {

struct StoreState {
  Revision revision = 1;
  Revision compacted = -1;  ///< The oldest revision that can be read; at most `revision`.
  /// The versions of each key, oldest first. At most one is from `compacted` or earlier.
  std::map<std::string, std::vector<KeyValue>> versions;
  std::map<Revision, std::vector<KeyValue>> changes;  ///< From `compacted` on, for watches.
  std::map<LeaseId, sim::Duration> leases;            ///< The time to live of each lease.
  LeaseId last_lease = 0;
};
BOOST_DESCRIBE_STRUCT(StoreState, (), (revision, compacted, versions, changes, leases, last_lease))

class Store {
 public:
  using Commands = sim::Handles<Put, DeleteRange, Txn, Compact, LeaseGrant, LeaseRevoke>;

  /// Uses `node` only to emit trace events.
  Store(sim::Node& node, const Options& options) : node_(node), options_(options) {}

  WriteResponse apply(const Put& put);
  WriteResponse apply(const DeleteRange& request);
  TxnResponse apply(const Txn& txn);
  WriteResponse apply(const Compact& request);
  LeaseResponse apply(const LeaseGrant& request);
  WriteResponse apply(const LeaseRevoke& request);

  RangeResponse range(const Range& request) const;
  /// Returns the events that this member has for `keys` from revision `start` on, without waiting.
  WatchResponse events(const KeyRange& keys, Revision start) const;

  StoreState state;

 private:
  const KeyValue* find(const std::string& key) const;
  bool holds(const Compare& compare) const;
  Error check(const RequestOp& operation) const;
  Error check_readable(Revision revision) const;
  void write(const Put& put);
  std::int64_t erase(const KeyRange& keys, std::optional<LeaseId> lease = {});
  void add_version(KeyValue version);
  Revision commit();

  sim::Node& node_;
  const Options options_;
};

}  // namespace ordeal::protocols::etcd
