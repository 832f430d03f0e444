#pragma once
// Defines the trace events that servers and clients emit for property checks and reports, as in
// `Node::emit(BecameLeader{...})`.

#include "protocols/systems/zookeeper/messages.hpp"

namespace ordeal::protocols::zookeeper {

/// A server is about to send its promise for `epoch`.
struct Promised {
  Epoch epoch = 0;
};
BOOST_DESCRIBE_STRUCT(Promised, (), (epoch))

/// A server has become the established leader of `epoch`: a quorum follows it.
struct BecameLeader {
  Epoch epoch = 0;
};
BOOST_DESCRIBE_STRUCT(BecameLeader, (), (epoch))

/// A server is about to report its current epoch and last zxid in a vote or an acknowledgment.
struct HistoryReported {
  HistorySummary summary;
};
BOOST_DESCRIBE_STRUCT(HistoryReported, (), (summary))

/// A follower truncates its history, discarding this many transactions that its new leader does not
/// have.
struct HistoryTruncated {
  std::uint64_t transactions = 0;
};
BOOST_DESCRIBE_STRUCT(HistoryTruncated, (), (transactions))

/// A server has delivered the transactions at history positions `first` to `last`, inclusive.
/// Positions start at 1.
struct Delivered {
  std::uint64_t first = 0;
  std::uint64_t last = 0;
};
BOOST_DESCRIBE_STRUCT(Delivered, (), (first, last))

/// The leader expires a session because it received no ping within the session timeout.
struct SessionExpired {
  std::uint64_t session = 0;
};
BOOST_DESCRIBE_STRUCT(SessionExpired, (), (session))

/// A read of `path` comes from a client that has seen a later zxid than this server has delivered.
struct BehindClient {
  std::string path;
};
BOOST_DESCRIBE_STRUCT(BehindClient, (), (path))

/// A client believes that it now holds the lock, either exclusively or as one of several readers.
struct LockAcquired {
  std::string path;
  std::int64_t number = 0;
  bool is_shared = false;
};
BOOST_DESCRIBE_STRUCT(LockAcquired, (), (path, number, is_shared))

/// A client has read the state, as of zxid `last_seen_zxid`, of a barrier for `count` clients, and
/// either passes it or keeps waiting.
struct BarrierChecked {
  std::string path;
  std::int64_t count = 0;
  Zxid last_seen_zxid;
  bool passes = false;
};
BOOST_DESCRIBE_STRUCT(BarrierChecked, (), (path, count, last_seen_zxid, passes))

}  // namespace ordeal::protocols::zookeeper
