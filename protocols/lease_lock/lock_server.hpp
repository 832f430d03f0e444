#pragma once
// Locks with leases and fencing tokens. A lease (C. Gray, D. Cheriton, "Leases: An Efficient
// Fault-Tolerant Mechanism for Distributed File Cache Consistency", 1989) is a lock that ends by
// itself, so that a holder that has died keeps nobody waiting. A holder that is only slow does not
// notice: it goes on while somebody else has the lock. So each grant has a greater number than all
// before it, and whoever keeps what the lock guards lets nothing in with a smaller one than it has
// seen (M. Burrows, "The Chubby lock service for loosely-coupled distributed systems", 2006,
// section 2.4, where it is a sequencer).
//
// Tolerates: crashes and restarts of either server, with the loss of what is not synced; pauses and
// clocks of any kind at the holders; messages lost, doubled, late and out of order. Not built:
// renewal of leases; a lock server of several machines (Chubby's is replicated by Paxos).

#include <map>
#include <string>

#include "protocols/common/record_file.hpp"
#include "protocols/lease_lock/messages.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::lease_lock {

/// The rules that a broken variant leaves out. All true: the protocol.
struct Rules {
  bool restart_waits = true;      ///< a restarted server grants nothing for the length of a lease
  bool token_is_synced = true;    ///< a token is on disk before anybody is told it
  bool writes_are_fenced = true;  ///< a file refuses a token that is smaller than one it has seen
  bool fence_is_synced = true;    ///< the greatest token of a file is on disk before the answer
};

struct Options {
  sim::Duration lease = std::chrono::seconds(1);
  Rules rules;
};

class LockServer {
 public:
  using Handles = sim::Handles<Acquire, Release>;

  LockServer(sim::Node& node, const Options& options);

  Grant on(const Acquire& asked, sim::NodeId from);
  Released on(const Release& asked, sim::NodeId from);

 private:
  /// Blocks until the token is on disk. Nothing, if it is no longer the lock's.
  Grant tell(const std::string& lock, Token token);

  struct Lease {
    Acquire wish;
    Token token = 0;
    sim::Duration from{};  // by this machine's monotonic clock
    sim::Duration until{};
    bool is_granted = false;  // a reply has carried the token
  };

  sim::Node& node_;
  const Options options_;
  RecordFile<Grant> file_;
  std::map<std::string, Lease> leases_;  // of this life
  Token last_token_ = 0;                 // of all lives
  sim::Duration silent_until_{};
};

}  // namespace ordeal::protocols::lease_lock
