#pragma once
// Implements non-blocking atomic commitment. A transaction updates keys on several nodes, which
// must all commit or all abort. In two-phase commit (see protocols/algorithms/two_phase_commit), a
// participant that has voted yes blocks for as long as the coordinator is down. The four protocols
// here avoid that. In each, the client is the coordinator and keeps no log, and a participant that
// times out takes over.
// - `three_phase`: D. Skeen, "Nonblocking Commit Protocols", 1981. Before any participant commits,
//   all learn that every vote was yes. It tolerates crashes but treats a timeout as a crash, so a
//   partition can produce conflicting outcomes.
// - `quorum`: D. Skeen, "A Quorum-Based Commit Protocol", 1982. Each outcome needs a quorum of
//   participants that are prepared for it. It tolerates partitions; participants that cannot reach
//   a quorum block.
// - `consensus`: Paxos chooses the decision. A node that takes over proposes abort, unless phase 1
//   shows that commit may have been chosen.
// - `paxos_commit`: J. Gray, L. Lamport, "Consensus on Transaction Commit", 2006. Paxos chooses
//   each vote. With one acceptor, this is two-phase commit.
//
// Guarantees: all participants reach the same outcome, and commit only if all voted yes. The last
// three protocols guarantee this despite crashes and lost, delayed or duplicated messages, and
// terminate once a quorum can communicate.
//
// Not implemented: weighted votes, a quorum commit in which any majority can terminate (I. Keidar,
// D. Dolev 1998), CockroachDB's parallel commits, and log garbage collection.
//
//   coordinator.cpp  the client, which collects votes
//   participant.cpp  voting, state transitions and timeouts
//   leader.cpp       commit and termination protocols
//   acceptor.cpp     Paxos acceptor
//   properties.hpp   safety and liveness properties

#include "protocols/algorithms/atomic_commit/acceptor.hpp"
#include "protocols/algorithms/atomic_commit/participant.hpp"

namespace ordeal::protocols::atomic_commit {

/// One node. Every node is a participant and may also serve as an acceptor.
class Site : public Participant, public Acceptor {
 public:
  using Handles = sim::Handles<Prepare, Inquire, PrepareToCommit, PrepareToAbort, Commit, Abort,
                               Phase1a, Phase2a, Phase2b>;
  using Acceptor::on;
  using Participant::on;

  Site(sim::Node& node, const Options& options)
      : Participant(node, options), Acceptor(node, options) {}
};

}  // namespace ordeal::protocols::atomic_commit
