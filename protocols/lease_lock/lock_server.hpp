#pragma once
// Implements a lock server with leases and fencing tokens. A lease is a lock that expires, so a
// crashed holder cannot block other clients forever (C. Gray, D. Cheriton, "Leases: An Efficient
// Fault-Tolerant Mechanism for Distributed File Cache Consistency", 1989). A holder that is merely
// slow may miss the expiry and continue while another client holds the lock. Each grant therefore
// carries a fencing token greater than all earlier ones, and the protected resource rejects tokens
// below the greatest it has seen. Chubby calls this a sequencer (M. Burrows, "The Chubby lock
// service for loosely-coupled distributed systems", 2006, section 2.4).
//
// Fault model: the lock server and the file servers may crash and restart, losing unsynced writes.
// Clients may pause and have arbitrary clock errors. Messages may be lost, duplicated, delayed or
// reordered.
//
// Not implemented: lease renewal, and replication of the lock server (Chubby uses Paxos).

#include <map>
#include <string>

#include "protocols/lease_lock/messages.hpp"
#include "protocols/lib/record_file.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::lease_lock {

/// Each broken variant sets one rule to false. With all true, the protocol is correct.
struct Rules {
  bool restart_waits = true;    ///< A restarted lock server grants nothing for one lease duration.
  bool token_is_synced = true;  ///< A token is durable before it is sent.
  bool writes_are_fenced = true;  ///< A file server rejects a token below the greatest it has seen.
  /// A file's greatest token is durable before the write is acknowledged.
  bool fence_is_synced = true;
};

struct Options {
  sim::Duration lease = std::chrono::seconds(1);
  Rules rules;
};

class LockServer {
 public:
  using Handles = sim::Handles<Acquire, Release>;

  LockServer(sim::Node& node, const Options& options);

  /// Grants the lock, blocking until its token is durable. Returns token 0 if the lock is
  /// unavailable.
  Grant on(const Acquire& request, sim::NodeId from);
  Released on(const Release& request, sim::NodeId from);

 private:
  /// Blocks until `token` is durable and returns it as a grant. Returns token 0 if the lock has
  /// been granted again in the meantime.
  Grant make_grant(const std::string& lock, Token token);

  /// The latest lease of one lock.
  struct Lease {
    // The request that obtained the lease; used to recognize retries.
    Acquire acquire_request;
    Token token = 0;
    // The lease starts at `from` and expires at `until`, both on the server's monotonic clock.
    // Releasing the lock resets `until` to zero.
    sim::Duration from{};
    sim::Duration until{};
    bool is_granted = false;  // a reply has carried the token
  };

  sim::Node& node_;
  const Options options_;
  RecordFile<Grant> file_;
  std::map<std::string, Lease> leases_;  // in memory only
  Token last_token_ = 0;                 // recovered from disk
  sim::Duration no_grants_until_{};
};

}  // namespace ordeal::protocols::lease_lock
