#pragma once
// Defines the messages exchanged by servers and clients. The names follow ZooKeeper and F.
// Junqueira, B. Reed, M. Serafini, "Zab: High-performance broadcast for primary-backup systems"
// (2011).
//
// The paper assumes FIFO channels. Here any message may be lost, duplicated or delayed, so a
// follower preserves the order by sending one request at a time, and the leader's messages are the
// responses.

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/described.hpp"

namespace ordeal::protocols::zookeeper {

/// Numbers successive leaderships, starting at 1. 0 means none.
using Epoch = std::uint64_t;

/// A transaction id, which defines the total order of transactions. `counter` starts at 1 in each
/// epoch.
struct Zxid {
  Epoch epoch = 0;
  std::uint64_t counter = 0;
  auto operator<=>(const Zxid&) const = default;
};
BOOST_DESCRIBE_STRUCT(Zxid, (), (epoch, counter))

// Client requests

enum class Action : std::uint8_t {
  get,
  set,
  remove,
  create_sequential,  ///< create a sequential ephemeral child; `value` 1 marks a reader
  end_session,        ///< close a session and delete its ephemeral znodes; issued by the leader
  create,             ///< create a persistent znode; `bad_version` if it exists
};
BOOST_DESCRIBE_ENUM(Action, get, set, remove, create_sequential, end_session, create)

enum class Status : std::uint8_t {
  ok,
  session_ended,  ///< the session has expired
  no_node,        ///< the znode to delete does not exist
  bad_version,    ///< the znode's version differs from the expected version
  not_served,     ///< no leader, or a timeout; retry, possibly at another server
};
BOOST_DESCRIBE_ENUM(Status, ok, session_ended, no_node, bad_version, not_served)

/// The response to a client `Request`.
struct Response {
  Status status = Status::not_served;
  /// The value read, or the sequence number of a created znode. Empty if the znode does not exist.
  std::optional<std::int64_t> value = {};
  std::uint64_t version = 0;
  std::vector<std::int64_t> children = {};  ///< sequence numbers of the children, ascending
  std::vector<std::int64_t> readers = {};   ///< subset of `children` created by readers
  std::uint64_t changes = 0;  ///< count of creates, sets and deletes of the znode and its children
  Zxid last_seen_zxid = {};   ///< last zxid that the server had delivered
};
BOOST_DESCRIBE_STRUCT(Response, (),
                      (status, value, version, children, readers, changes, last_seen_zxid))

/// A client operation on a znode. A retry carries the same `session` and `xid`.
struct Request {
  using Reply = Response;
  std::uint64_t session = 0;  ///< unique per client
  std::uint64_t xid = 0;      ///< request number within the session
  Action action = Action::get;
  std::string path = {};
  std::int64_t value = 0;
  /// For `set`: update the znode only if it has this version.
  std::optional<std::uint64_t> version = {};
  /// For `get`: wait until the znode's change count exceeds this value, or until a timeout.
  std::optional<std::uint64_t> watch_after = {};
  bool sync_first = false;   ///< for `get`: sync first, to avoid a stale read
  Zxid last_seen_zxid = {};  ///< last zxid that the client has seen
};
BOOST_DESCRIBE_STRUCT(Request, (),
                      (session, xid, action, path, value, version, watch_after, sync_first,
                       last_seen_zxid))

// Leader election

/// Describes how up to date a server's history is: the epoch of the last leader that it
/// synchronized with, and its last zxid.
struct HistorySummary {
  Epoch epoch = 0;
  Zxid last;
  auto operator<=>(const HistorySummary&) const = default;
};
BOOST_DESCRIBE_STRUCT(HistorySummary, (), (epoch, last))

/// A server's current vote in leader election. This is a one-way message.
struct Vote {
  std::uint64_t round = 0;  ///< election round; votes from earlier rounds do not count
  HistorySummary summary;   ///< the candidate's epoch and last zxid
  sim::NodeId candidate;
  bool leads = false;  ///< the sender is the candidate and is already leading
};
BOOST_DESCRIBE_STRUCT(Vote, (), (round, summary, candidate, leads))

// Discovery, synchronization and broadcast

struct Transaction {
  Zxid zxid;
  Request request;
};
BOOST_DESCRIBE_STRUCT(Transaction, (), (zxid, request))

/// NEWEPOCH: the leader proposes a new epoch. In this and every other leader response, epoch 0
/// means that the sender is not the leader.
struct NewEpoch {
  Epoch epoch = 0;
};
BOOST_DESCRIBE_STRUCT(NewEpoch, (), (epoch))

/// CEPOCH: a follower sends its prospective leader the last epoch that it promised.
struct FollowerInfo {
  using Reply = NewEpoch;
  Epoch promised = 0;
};
BOOST_DESCRIBE_STRUCT(FollowerInfo, (), (promised))

/// NEWLEADER: the initial history of the new epoch, which is the follower's own history up to
/// `after` followed by `transactions`.
struct NewLeader {
  Epoch epoch = 0;
  Zxid after;
  std::vector<Transaction> transactions;
};
BOOST_DESCRIBE_STRUCT(NewLeader, (), (epoch, after, transactions))

/// ACK-E: a follower confirms that it has promised `epoch`.
struct AckEpoch {
  using Reply = NewLeader;
  Epoch epoch = 0;
  bool is_new = true;  ///< false if promised earlier, possibly to another leader
  HistorySummary summary;
};
BOOST_DESCRIBE_STRUCT(AckEpoch, (), (epoch, is_new, summary))

/// PROPOSE and COMMIT combined: proposes `transactions` and commits everything up to `committed`.
struct Proposals {
  Epoch epoch = 0;
  std::vector<Transaction> transactions;
  Zxid committed;
};
BOOST_DESCRIBE_STRUCT(Proposals, (), (epoch, transactions, committed))

/// ACK: the follower has stored all transactions up to `last` on disk and delivered those up to
/// `committed`. The first `Ack` of an epoch is the paper's ACK-LD.
struct Ack {
  using Reply = Proposals;
  Epoch epoch = 0;
  Zxid last;
  Zxid committed;
};
BOOST_DESCRIBE_STRUCT(Ack, (), (epoch, last, committed))

/// The response to `Forward`: the zxid assigned to the request. Empty if the responder is not an
/// established leader.
struct ForwardReply {
  std::optional<Zxid> zxid;
};
BOOST_DESCRIBE_STRUCT(ForwardReply, (), (zxid))

/// Forwards a client's request to the leader, which assigns it a zxid.
struct Forward {
  using Reply = ForwardReply;
  Request request;
};
BOOST_DESCRIBE_STRUCT(Forward, (), (request))

/// A client's session heartbeat. This is a one-way message.
struct Ping {
  std::uint64_t session = 0;
};
BOOST_DESCRIBE_STRUCT(Ping, (), (session))

}  // namespace ordeal::protocols::zookeeper
