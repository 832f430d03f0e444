#pragma once
// Defines the trace events of etcd's members and clients. A member emits those of the state machine
// again when it replays its log.

#include "protocols/systems/etcd/messages.hpp"

namespace ordeal::protocols::etcd {

struct RevisionApplied {
  Revision revision = 0;
  std::vector<KeyValue> changes;
};
BOOST_DESCRIBE_STRUCT(RevisionApplied, (), (revision, changes))

struct HistoryCompacted {
  Revision revision = 0;
};
BOOST_DESCRIBE_STRUCT(HistoryCompacted, (), (revision))

struct LeaseGranted {
  LeaseId lease = 0;
  sim::Duration ttl{};
};
BOOST_DESCRIBE_STRUCT(LeaseGranted, (), (lease, ttl))

struct LeaseEnded {
  LeaseId lease = 0;
  bool has_expired = false;  ///< False if a client revoked it.
};
BOOST_DESCRIBE_STRUCT(LeaseEnded, (), (lease, has_expired))

/// A client is about to send its `serial`-th keep-alive.
struct RenewalSent {
  LeaseId lease = 0;
  std::uint64_t serial = 0;
};
BOOST_DESCRIBE_STRUCT(RenewalSent, (), (lease, serial))

struct RenewalAcknowledged {
  LeaseId lease = 0;
  std::uint64_t serial = 0;
};
BOOST_DESCRIBE_STRUCT(RenewalAcknowledged, (), (lease, serial))

/// A client has concluded from a read at `revision` that it holds the lock `name`.
struct LockAcquired {
  std::string name;
  Revision token = 0;
  Revision revision = 0;
};
BOOST_DESCRIBE_STRUCT(LockAcquired, (), (name, token, revision))

}  // namespace ordeal::protocols::etcd
