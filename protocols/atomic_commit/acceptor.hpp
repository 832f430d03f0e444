#pragma once
// An acceptor (Gray and Lamport 2006, section 4). Each vote of a transaction is a value that Paxos
// chooses, and so there are as many instances as participants. One ballot stands for all of them,
// since a leader needs them all. With one acceptor, and none to spare, this is two-phase commit:
// the acceptor's disk is the coordinator's log, and while it is down everybody waits.

#include <cstdint>
#include <vector>

#include "protocols/atomic_commit/messages.hpp"
#include "protocols/atomic_commit/options.hpp"
#include "protocols/common/record_file.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::atomic_commit {

/// What an acceptor has said of a transaction; the last record counts.
struct Accepted {
  TransactionId transaction;
  std::uint64_t promised = 0;
  std::uint64_t accepted = 0;    ///< accepted <= promised
  std::vector<sim::NodeId> yes;  ///< in order; all others: no in a ballot above 0, open in ballot 0
};
BOOST_DESCRIBE_STRUCT(Accepted, (), (transaction, promised, accepted, yes))

class Acceptor {
 public:
  /// Recovers what an earlier life said.
  Acceptor(sim::Node& node, const Options& options);

  Phase1b on(const Phase1a& request, sim::NodeId from);
  Phase2b on(const Phase2a& request, sim::NodeId from);

 private:
  void keep(const Accepted& word);

  sim::Node& node_;
  const Options options_;
  RecordFile<Accepted> file_;
  ByTransaction<Accepted> words_;
};

}  // namespace ordeal::protocols::atomic_commit
