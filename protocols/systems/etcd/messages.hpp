#pragma once
// Defines etcd's requests and responses. Names and meanings follow the v3 API
// (api/etcdserverpb/rpc.proto in etcd's repository).

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/described.hpp"

namespace ordeal::protocols::etcd {

/// The store's logical clock. It starts at 1 and increases by one with each request that changes at
/// least one key.
using Revision = std::int64_t;
/// Identifies a lease. 0 means none.
using LeaseId = std::int64_t;

/// The reason for rejecting a request. A rejected request has no effect.
enum class Error : std::uint8_t {
  none,
  compacted,        ///< The revision has been compacted.
  future_revision,  ///< The member has not reached the revision.
  lease_not_found,  ///< The lease has expired, was revoked, or never existed.
  duplicate_key,    ///< One branch of a transaction puts a key and also puts or deletes it again.
  empty_key,
};
BOOST_DESCRIBE_ENUM(Error, none, compacted, future_revision, lease_not_found, duplicate_key,
                    empty_key)

/// A single key, or the keys from `key` up to but excluding `end`.
struct KeyRange {
  std::string key;
  std::optional<std::string> end = {};  ///< If it is the empty string, there is no upper bound.

  /// Returns the range of all keys that start with `prefix`.
  static KeyRange with_prefix(const std::string& prefix);
  bool contains(const std::string& candidate) const;
};
BOOST_DESCRIBE_STRUCT(KeyRange, (), (key, end))

/// One version of a key. A deletion has only `key` and `mod_revision`.
struct KeyValue {
  std::string key;
  std::string value = {};
  Revision create_revision = 0;
  Revision mod_revision = 0;
  std::int64_t version = 0;  ///< The number of puts since the key was created.
  LeaseId lease = 0;

  bool is_deletion() const { return version == 0; }
};
BOOST_DESCRIBE_STRUCT(KeyValue, (), (key, value, create_revision, mod_revision, version, lease))

struct RangeResponse {
  Error error = Error::none;
  Revision revision = 0;           ///< The member's current revision, not the requested one.
  std::vector<KeyValue> kvs = {};  ///< Sorted by key.
  bool more = false;               ///< True if Range::limit left out keys.
};
BOOST_DESCRIBE_STRUCT(RangeResponse, (), (error, revision, kvs, more))

struct Range {
  using Reply = RangeResponse;
  KeyRange keys;
  Revision revision = 0;  ///< The revision to read at; 0 for the current one.
  /// If true, the member answers from its own state, which may be stale. Otherwise the read is
  /// linearizable.
  bool serializable = false;
  std::uint64_t limit = 0;  ///< The maximum number of keys; 0 for no limit.
};
BOOST_DESCRIBE_STRUCT(Range, (), (keys, revision, serializable, limit))

struct WriteResponse {
  Error error = Error::none;
  Revision revision = 0;     ///< The store's revision after the request.
  std::int64_t deleted = 0;  ///< The number of keys that the request deleted.
};
BOOST_DESCRIBE_STRUCT(WriteResponse, (), (error, revision, deleted))

struct Put {
  using Reply = WriteResponse;
  std::string key;
  std::string value;
  LeaseId lease = 0;  ///< The key is deleted when this lease ends. Replaces any earlier lease.
};
BOOST_DESCRIBE_STRUCT(Put, (), (key, value, lease))

struct DeleteRange {
  using Reply = WriteResponse;
  KeyRange keys;
};
BOOST_DESCRIBE_STRUCT(DeleteRange, (), (keys))

enum class Target : std::uint8_t { value, version, create_revision, mod_revision, lease };
BOOST_DESCRIBE_ENUM(Target, value, version, create_revision, mod_revision, lease)
enum class Relation : std::uint8_t { equal, not_equal, less, greater };
BOOST_DESCRIBE_ENUM(Relation, equal, not_equal, less, greater)

/// A condition on one field of a key. The numeric fields of a missing key are 0. A comparison of a
/// missing key's value never holds, not even with `not_equal`.
struct Compare {
  std::string key;
  Target target = Target::value;
  Relation relation = Relation::equal;
  std::int64_t number = 0;  ///< The operand, unless the target is the value.
  std::string value = {};
};
BOOST_DESCRIBE_STRUCT(Compare, (), (key, target, relation, number, value))

/// One operation of a transaction. Exactly one member is set.
struct RequestOp {
  std::optional<Range> range = {};
  std::optional<Put> put = {};
  std::optional<DeleteRange> delete_range = {};
};
BOOST_DESCRIBE_STRUCT(RequestOp, (), (range, put, delete_range))

struct TxnResponse {
  Error error = Error::none;
  Revision revision = 0;
  bool succeeded = false;                  ///< True if all comparisons held.
  std::vector<RangeResponse> ranges = {};  ///< One for each Range of the branch that ran.
};
BOOST_DESCRIBE_STRUCT(TxnResponse, (), (error, revision, succeeded, ranges))

/// Atomically runs `success` if all comparisons hold, and `failure` otherwise. All changes get the
/// same revision, and a Range sees the changes that precede it in the branch.
struct Txn {
  using Reply = TxnResponse;
  std::vector<Compare> compare = {};
  std::vector<RequestOp> success = {};
  std::vector<RequestOp> failure = {};
};
BOOST_DESCRIBE_STRUCT(Txn, (), (compare, success, failure))

/// Discards the history before `revision`. Reads and watches at `revision` itself still work.
struct Compact {
  using Reply = WriteResponse;
  Revision revision = 0;
};
BOOST_DESCRIBE_STRUCT(Compact, (), (revision))

struct LeaseResponse {
  Error error = Error::none;
  Revision revision = 0;
  LeaseId lease = 0;
};
BOOST_DESCRIBE_STRUCT(LeaseResponse, (), (error, revision, lease))

struct LeaseGrant {
  using Reply = LeaseResponse;
  sim::Duration ttl{};
};
BOOST_DESCRIBE_STRUCT(LeaseGrant, (), (ttl))

/// Restarts a lease's time to live. Renewals are not written to the log.
struct LeaseKeepAlive {
  using Reply = LeaseResponse;
  LeaseId lease = 0;
};
BOOST_DESCRIBE_STRUCT(LeaseKeepAlive, (), (lease))

/// Ends a lease and deletes its keys, in one revision.
struct LeaseRevoke {
  using Reply = WriteResponse;
  LeaseId lease = 0;
  bool has_expired = false;  ///< Set by the leader; used only in traces and properties.
};
BOOST_DESCRIBE_STRUCT(LeaseRevoke, (), (lease, has_expired))

struct WatchResponse {
  Error error = Error::none;
  /// All events up to this revision have been sent. With Error::compacted, it is instead the oldest
  /// revision from which a watch can start.
  Revision revision = 0;
  std::vector<KeyValue> events = {};  ///< In order. A revision is never split over two responses.
};
BOOST_DESCRIBE_STRUCT(WatchResponse, (), (error, revision, events))

/// Requests the changes of `keys`. If there are none yet, the member waits briefly for one.
struct Watch {
  using Reply = WatchResponse;
  KeyRange keys;
  Revision start_revision = 0;  ///< Inclusive; 0 for the member's next revision.
};
BOOST_DESCRIBE_STRUCT(Watch, (), (keys, start_revision))

struct ReadIndexResponse {
  std::uint64_t index = 0;
};
BOOST_DESCRIBE_STRUCT(ReadIndexResponse, (), (index))

/// Asks the leader for the log index that a member must apply before it serves a linearizable read.
struct GetReadIndex {
  using Reply = ReadIndexResponse;
};
BOOST_DESCRIBE_STRUCT(GetReadIndex, (), ())

}  // namespace ordeal::protocols::etcd
