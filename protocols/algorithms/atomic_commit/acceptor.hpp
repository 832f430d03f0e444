#pragma once
// Implements the Paxos Commit acceptor (Gray and Lamport 2006, section 4). Each participant's vote
// is chosen by its own Paxos instance. One ballot covers all instances of a transaction, because a
// leader always needs all of them. With a single acceptor, the protocol reduces to two-phase
// commit: the acceptor's disk is the coordinator's log, and participants block while it is down.

#include <cstdint>
#include <vector>

#include "protocols/algorithms/atomic_commit/messages.hpp"
#include "protocols/algorithms/atomic_commit/options.hpp"
#include "protocols/lib/record_file.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::atomic_commit {

/// An acceptor's durable state for one transaction. The last record written supersedes earlier
/// ones.
struct AcceptorState {
  TransactionId transaction;
  std::uint64_t promised = 0;
  std::uint64_t accepted = 0;  ///< ballot of the accepted votes; <= promised
  /// The participants whose yes vote is accepted, sorted. The other votes are no if the ballot is
  /// above 0, and still unknown in ballot 0.
  std::vector<sim::NodeId> yes;
};
BOOST_DESCRIBE_STRUCT(AcceptorState, (), (transaction, promised, accepted, yes))

class Acceptor {
 public:
  /// Recovers promises and accepted votes from disk.
  Acceptor(sim::Node& node, const Options& options);

  /// Promises the ballot if it is higher than any seen before. Blocks until the promise is durable.
  Phase1b on(const Phase1a& request, sim::NodeId from);
  /// Accepts the votes unless a higher ballot was promised, and blocks until they are durable. In
  /// ballot 0, reports acceptance only once every participant's yes has arrived.
  Phase2b on(const Phase2a& request, sim::NodeId from);

 private:
  void persist(const AcceptorState& state);

  sim::Node& node_;
  const Options options_;
  RecordFile<AcceptorState> file_;
  ByTransaction<AcceptorState> states_;
};

}  // namespace ordeal::protocols::atomic_commit
