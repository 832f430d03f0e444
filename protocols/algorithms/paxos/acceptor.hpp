#pragma once
// Implements the Paxos acceptor (Lamport 2001, section 2.2), which keeps its promises and accepted
// proposals on stable storage. One promise covers all instances, because a leader runs phase 1 for
// all of them at once (section 3). For each instance, the acceptor stores the last proposal that it
// accepted.

#include <vector>

#include "protocols/algorithms/paxos/messages.hpp"
#include "protocols/algorithms/paxos/rules.hpp"
#include "protocols/lib/record_file.hpp"
#include "protocols/lib/replicated_log.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::paxos {

/// An Accept as stored on disk. A promise has no decrees.
struct AcceptRecord {
  Ballot ballot;
  std::vector<std::pair<Instance, std::optional<std::string>>> decrees;  ///< encoded commands
};
BOOST_DESCRIBE_STRUCT(AcceptRecord, (), (ballot, decrees))

class Acceptor {
 public:
  /// Recovers the promise and the accepted proposals from disk.
  Acceptor(sim::Node& node, const Rules& rules, const rsm::CommandCodec& codec);

  /// The handlers for phase 1 and phase 2 requests. Both block until the promise or acceptance that
  /// they report is durable. A reply that carries a higher ballot is a rejection.
  Promise on(const Prepare& request);
  Accepted on(const Accept& request);

  /// Returns the highest ballot promised. No accepted proposal has a higher ballot.
  const Ballot& promised() const { return promised_; }
  /// Returns the last proposal accepted for `instance`, or null if there is none.
  const Proposal* accepted(Instance instance) const;

 private:
  void accept(const Accept& request);

  sim::Node& node_;
  const Rules rules_;
  const rsm::CommandCodec& codec_;
  RecordFile<AcceptRecord> file_;
  Ballot promised_;
  std::vector<Proposal> accepted_;  // by instance; ballot 0 means none accepted
};

}  // namespace ordeal::protocols::paxos
