#pragma once
// Implements non-blocking atomic commitment. A transaction updates keys on several nodes, which
// must all commit or all abort. In two-phase commit (see protocols/algorithms/two_phase_commit), a
// participant that has voted yes blocks for as long as the coordinator is down. The five protocols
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
// - `parallel_commits`: R. Taft et al., "CockroachDB", 2020. The first participant
//   stores a staging record while all write their intents, so a commit takes one round trip.
//
// Guarantees: all participants reach the same outcome, and commit only if all voted yes. The last
// four protocols guarantee this despite crashes and lost, delayed or duplicated messages, and
// terminate once a quorum can communicate. Parallel commits may need every participant.
//
// Not implemented: weighted votes, a quorum commit in which any majority can terminate (I. Keidar,
// D. Dolev 1998), and log garbage collection. Parallel commits lacks CockroachDB's replicated
// ranges, timestamps, epochs, write pipelining and heartbeats.
//
//   coordinator.cpp  the client, which collects votes
//   participant.cpp  voting, state transitions and timeouts
//   leader.cpp       commit and termination protocols
//   acceptor.cpp     Paxos acceptor
//   record_store.cpp transaction records
//   properties.hpp   safety and liveness properties

#include "protocols/algorithms/atomic_commit/acceptor.hpp"
#include "protocols/algorithms/atomic_commit/participant.hpp"
#include "protocols/algorithms/atomic_commit/record_store.hpp"

namespace ordeal::protocols::atomic_commit {

/// One node. Every node is a participant and may also serve as an acceptor or store records.
class Site : public Participant, public Acceptor, public RecordStore {
 public:
  using Handles = sim::Handles<Prepare, Inquire, PrepareToCommit, PrepareToAbort, Commit, Abort,
                               Phase1a, Phase2a, Phase2b, Stage, PushTransaction,
                               RecoverTransaction, EndTransaction, QueryIntent>;
  using Acceptor::on;
  using Participant::on;
  using RecordStore::on;

  Site(sim::Node& node, const Options& options)
      : Participant(node, options), Acceptor(node, options), RecordStore(node, options) {}
};

}  // namespace ordeal::protocols::atomic_commit
