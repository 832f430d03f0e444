#pragma once
// Implements a server's in-memory znode tree, the state machine to which delivered transactions are
// applied. It is deterministic: the same transactions in the same order produce the same tree on
// every server.

#include <boost/unordered/unordered_flat_map.hpp>
#include <cstdint>
#include <limits>
#include <map>
#include <string>
#include <vector>

#include "protocols/systems/zookeeper/messages.hpp"

namespace ordeal::protocols::zookeeper {

class Tree {
 public:
  /// The xid of the request that closes a session. No later request of that session is applied.
  static constexpr std::uint64_t kCloseXid = std::numeric_limits<std::uint64_t>::max();

  /// Applies a request at most once: network duplicates and client retries have no effect.
  /// ZooKeeper does not deduplicate, because its connections never duplicate messages and its
  /// clients must not retry.
  void apply(const Request& request);
  /// Returns the znode's value, version, children and change count. The status is always `ok`; the
  /// value is empty if the znode does not exist.
  Response get(const std::string& path) const;
  /// Returns the change count that watches wait on (see `Response::changes`).
  std::uint64_t changes(const std::string& path) const;
  /// Returns the cached response to `request` if it is the last request applied in its session,
  /// `session_ended` if the session is closed, and `not_served` otherwise.
  Response response_to(const Request& request) const;
  /// Returns the owning session of each ephemeral znode, in path order.
  std::vector<std::uint64_t> sessions() const;
  /// Deletes all ephemeral znodes owned by `session`.
  void end_session(std::uint64_t session);
  /// Returns a hash of all paths and values.
  std::uint64_t fingerprint() const;

 private:
  struct Znode {
    std::int64_t value = 0;     // for a sequential znode, its sequence number
    std::uint64_t version = 0;  // number of updates since creation
    std::uint64_t owner = 0;    // owning session if ephemeral; 0 if persistent
    bool is_shared = false;     // created by a reader of a read/write lock
  };
  struct Session {
    std::uint64_t xid = 0;  // xid of the last request applied
    Response response;
  };

  Response execute(const Request& request);
  Status set(const Request& request);
  void touch(const std::string& path);

  std::map<std::string, Znode> znodes_;
  // The last sequence number assigned under each parent.
  boost::unordered_flat_map<std::string, std::int64_t> last_sequence_number_;
  boost::unordered_flat_map<std::string, std::uint64_t> changes_;
  // The unordered maps are never iterated, so their order cannot affect a run.
  boost::unordered_flat_map<std::uint64_t, Session> sessions_;
};

}  // namespace ordeal::protocols::zookeeper
