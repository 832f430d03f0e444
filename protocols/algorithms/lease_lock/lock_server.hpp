#pragma once
// Implements a lock server with leases and fencing tokens. A lease is a lock that expires, so a
// crashed holder cannot block other clients forever (C. Gray, D. Cheriton, "Leases: An Efficient
// Fault-Tolerant Mechanism for Distributed File Cache Consistency", 1989). A holder that is merely
// slow may miss the expiry and continue while another client holds the lock. Each grant therefore
// carries a fencing token greater than all earlier ones, and the protected resource rejects tokens
// below the greatest it has seen. Chubby calls this a sequencer (M. Burrows, "The Chubby lock
// service for loosely-coupled distributed systems", 2006, section 2.4).
//
// The lock servers form a consensus group, by default of one server. Holders and tokens are
// replicated. Lease timers exist only on the leader, and each new leader starts them again.
//
// Fault model: all servers may crash and restart, losing unsynced writes. Locks are granted while a
// majority of the lock servers is up. Servers and clients may pause and have arbitrary clock
// errors. Messages may be lost, duplicated, delayed or reordered.
//
// Not implemented: lease renewal (see protocols/systems/chubby).
//
//   lock_server.cpp          leases and tokens
//   client.cpp               the client of the lock workload
//   ../lib/fenced_files.hpp  the file servers

#include <map>
#include <string>
#include <vector>

#include "protocols/algorithms/consensus/group.hpp"
#include "protocols/algorithms/lease_lock/messages.hpp"

namespace ordeal::protocols::lease_lock {

/// Each broken variant sets one rule to false. With all true, the protocol is correct.
struct Rules : fenced_files::Rules {
  /// A server that becomes the leader, after a restart or a failover, gives each recorded lease its
  /// full duration.
  bool restart_waits = true;
  bool token_is_synced = true;  ///< A token is committed before it is sent.
  /// A server that becomes the leader again discards the timers of its earlier leadership.
  bool old_timers_are_discarded = true;
};

struct Options {
  sim::Duration lease = std::chrono::seconds(1);
  std::uint64_t lock_servers = 1;
  consensus::Group group;  ///< The first `lock_servers` nodes.
  std::vector<sim::NodeId> file_servers;
  Rules rules;
};

struct LeaseTableState {
  std::map<std::string, RecordLease> leases;  ///< The last lease of each lock, until its release.
  Token last_token = 0;                       ///< At least the token of every lease.
};
BOOST_DESCRIBE_STRUCT(LeaseTableState, (), (leases, last_token))

/// The replicated state machine. The leader decides when a lease has expired.
struct LeaseTable {
  using Commands = sim::Handles<RecordLease, Release>;

  Grant apply(const RecordLease& lease);
  Released apply(const Release& release);

  LeaseTableState state;
};

class LockServer {
 public:
  LockServer(sim::Node& node, const Options& options);
  void start() { replica_.start(); }

 private:
  /// Grants the lock, blocking until its token is committed. Returns token 0 if the lock is
  /// unavailable.
  rsm::Result<Grant> acquire(const Acquire& request);
  rsm::Result<Released> release(const Release& request, rsm::RequestId id);
  /// Blocks until `token` is committed and returns it as a grant. Returns token 0 if the lock has
  /// been granted again in the meantime.
  rsm::Result<Grant> make_grant(const std::string& lock, Token token);
  void take_over();

  /// The latest lease of one lock.
  struct Lease {
    RecordLease record;
    sim::Duration until{};  // on this server's monotonic clock; zero after a release
    bool is_new = false;    // this leader started it, and no reply has carried the token yet
  };

  sim::Node& node_;
  const Options options_;
  rsm::Replica<LeaseTable> replica_;

  // Leader state, which is ahead of the replicated state by the proposals in progress
  std::map<std::string, Lease> leases_;
  Token last_token_ = 0;
};

}  // namespace ordeal::protocols::lease_lock
