#pragma once
// Defines the messages between Paxos servers, named as in L. Lamport, "Paxos Made
// Simple" (2001), except that the paper's proposal number is called a ballot here. Any message may
// be lost, duplicated or delayed.

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/payload_field.hpp"

namespace ordeal::protocols::paxos {

/// A proposal number. Ballots compare by number, then by proposer, so no two proposers use the same
/// ballot. Number 0 precedes all real ballots.
struct Ballot {
  std::uint64_t number = 0;
  sim::NodeId proposer;
  auto operator<=>(const Ballot&) const = default;
};
BOOST_DESCRIBE_STRUCT(Ballot, (), (number, proposer))

/// Identifies one instance of the consensus algorithm, that is, one log position. Starts at 1.
using Instance = std::uint64_t;

/// A value for one instance.
struct Decree {
  Instance instance = 0;
  sim::Payload command;  ///< null for a no-op that fills a gap (section 3)
};
BOOST_DESCRIBE_STRUCT(Decree, (), (instance, command))

/// A decree and the ballot in which it was proposed.
struct Proposal {
  Ballot ballot;
  Decree decree;
};
BOOST_DESCRIBE_STRUCT(Proposal, (), (ballot, decree))

/// Phase 1b: the reply to Prepare. It is a promise only if `promised` equals the request's ballot.
struct Promise {
  Ballot promised;                 ///< the acceptor will accept no lower ballot
  std::vector<Proposal> accepted;  ///< last accepted proposal of each requested instance
};
BOOST_DESCRIBE_STRUCT(Promise, (), (promised, accepted))

/// Phase 1a: asks the acceptor to accept no ballot below `ballot`, and to report its accepted
/// proposals for all instances from `first` on.
struct Prepare {
  using Reply = Promise;
  Ballot ballot;
  Instance first = 1;
};
BOOST_DESCRIBE_STRUCT(Prepare, (), (ballot, first))

/// Phase 2b: the reply to Accept. It is an acceptance only if `promised` equals the request's
/// ballot.
struct Accepted {
  Ballot promised;
};
BOOST_DESCRIBE_STRUCT(Accepted, (), (promised))

/// Phase 2a: asks the acceptor to accept `decrees`. With no decrees, it only checks that the
/// acceptor has not promised a higher ballot.
struct Accept {
  using Reply = Accepted;
  Ballot ballot;
  std::vector<Decree> decrees;
};
BOOST_DESCRIBE_STRUCT(Accept, (), (ballot, decrees))

/// The reply to Learn.
struct Learned {
  Ballot promised;       ///< if above the sender's ballot, the sender has been preempted
  Instance through = 0;  ///< the last instance that the server has applied
};
BOOST_DESCRIBE_STRUCT(Learned, (), (promised, through))

/// Announces chosen decrees (section 2.3). Also serves as the leader's heartbeat and lease request.
struct Learn {
  using Reply = Learned;
  Ballot ballot;
  std::vector<Decree> chosen;
};
BOOST_DESCRIBE_STRUCT(Learn, (), (ballot, chosen))

}  // namespace ordeal::protocols::paxos
