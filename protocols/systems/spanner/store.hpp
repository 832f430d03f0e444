#pragma once
// Defines the replicated state machine of a shard: a multiversion (MVCC) store, the records of
// two-phase commit, and the leader's lease.

#include <map>
#include <string>
#include <vector>

#include "protocols/systems/spanner/messages.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::spanner {

/// A log command: the shard votes yes, and keeps the transaction's locks until it is finished.
struct PrepareRecord {
  using Reply = Prepared;
  PrepareCommit request;
  Timestamp timestamp = 0;
};
BOOST_DESCRIBE_STRUCT(PrepareRecord, (), (request, timestamp))

/// A log command that grants or extends the lease of the leader that proposes it. The replicas that
/// accept it cast the lease votes of the paper's appendix A.
struct ExtendLease {
  using Reply = Done;
  Timestamp closed = 0;  ///< All later prepare timestamps are greater: MinNextTS in section 4.2.4.
  Timestamp end = 0;
};
BOOST_DESCRIBE_STRUCT(ExtendLease, (), (closed, end))

struct Version {
  Timestamp timestamp = 0;
  Row value;
};
BOOST_DESCRIBE_STRUCT(Version, (), (timestamp, value))

struct StoreState {
  std::map<std::string, std::vector<Version>> versions;  ///< Oldest first.
  commit::Record transactions;
  std::map<TransactionId, PrepareRecord> prepared;  ///< Has the keys of `transactions.in_doubt`.
  Timestamp closed = 0;       ///< Every later prepare timestamp is greater: t_safe^Paxos.
  Timestamp last_commit = 0;  ///< The highest commit timestamp.
  Timestamp lease_end = 0;    ///< The end of the latest lease of any leader.
};
BOOST_DESCRIBE_STRUCT(StoreState, (),
                      (versions, transactions, prepared, closed, last_commit, lease_end))

class Store {
 public:
  using Commands = sim::Handles<ExtendLease, PrepareRecord, commit::Decide, commit::Finish>;
  using Queries = sim::Handles<ListKeys>;

  /// `node` is used only to emit trace events.
  explicit Store(sim::Node& node) : node_(node) {}

  Done apply(const ExtendLease& extension);
  Prepared apply(const PrepareRecord& record);
  Decision apply(const commit::Decide& proposal) { return state.transactions.decide(proposal); }
  commit::Finished apply(const commit::Finish& outcome);
  Keys query(const ListKeys& request) const;

  const commit::Record& transactions() const { return state.transactions; }
  /// Returns the newest version of `key` at or below `timestamp`, or an empty one.
  Version version_at(const std::string& key, Timestamp timestamp) const;
  /// Returns true if a prepared transaction may still write `key` at or below `timestamp`. This is
  /// t_safe^TM for one key (sections 4.1.3 and 4.2.4).
  bool has_prepared_write(const std::string& key, Timestamp timestamp) const;

  StoreState state;

 private:
  sim::Node& node_;
};

}  // namespace ordeal::protocols::spanner
