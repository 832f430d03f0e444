#pragma once
// Defines the messages and trace events of EPaxos.

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include "protocols/lib/key_value.hpp"

namespace ordeal::protocols::epaxos {

/// Each replica is the command leader of its own row of instances, which are numbered from 1.
struct InstanceId {
  sim::NodeId leader;
  std::uint64_t number = 0;
};
BOOST_DESCRIBE_STRUCT(InstanceId, (), (leader, number))

/// An instance number for each row. It stands for all instances up to these numbers.
using Frontier = std::vector<std::uint64_t>;

/// Adds the instances of `other` to `frontier`. REQUIRES: `other` is not longer.
inline void extend(Frontier& frontier, const Frontier& other) {
  for (std::size_t row = 0; row < other.size(); ++row)
    frontier[row] = std::max(frontier[row], other[row]);
}

/// Ballot 0 belongs to the command leader, and any other ballot b to the replica of row b mod N.
using Ballot = std::uint64_t;

/// Two requests interfere if they have the same key, unless both are reads.
struct Request {
  using Reply = key_value::ClientReply;
  std::uint64_t session = 0;
  std::uint64_t serial = 0;
  key_value::Command command;

  bool is_read() const { return command.function == Function::read; }
  bool operator==(const Request& other) const {
    return session == other.session && serial == other.serial;
  }
};
BOOST_DESCRIBE_STRUCT(Request, (), (session, serial, command))

/// The subject of consensus in one instance. Both fields are empty in a no-op.
struct Proposal {
  std::optional<Request> request;
  /// The request depends on every instance within this frontier that has its key. Depending on the
  /// last of each row is not enough, because that one may become a no-op.
  Frontier deps;

  bool operator==(const Proposal&) const = default;
};
BOOST_DESCRIBE_STRUCT(Proposal, (), (request, deps))

enum class Phase : std::uint8_t { unknown, pre_accepted, accepted, committed };
BOOST_DESCRIBE_ENUM(Phase, unknown, pre_accepted, accepted, committed)

/// One replica's durable state of an instance.
struct Instance {
  Phase phase = Phase::unknown;  ///< Never decreases.
  Ballot promised = 0;           ///< Never decreases.
  Ballot accepted_in = 0;        ///< The ballot of `proposal`; at most `promised`.
  bool is_fast_vote = false;     ///< Another replica's proposal was pre-accepted unchanged.
  Proposal proposal;
};
BOOST_DESCRIBE_STRUCT(Instance, (), (phase, promised, accepted_in, is_fast_vote, proposal))

struct PreAcceptReply {
  bool ok = false;
  Frontier deps;
};
BOOST_DESCRIBE_STRUCT(PreAcceptReply, (), (ok, deps))

/// Phase 1, which occurs only in ballot 0.
struct PreAccept {
  using Reply = PreAcceptReply;
  InstanceId id;
  Request request;
  Frontier deps;
};
BOOST_DESCRIBE_STRUCT(PreAccept, (), (id, request, deps))

struct AcceptReply {
  bool ok = false;
};
BOOST_DESCRIBE_STRUCT(AcceptReply, (), (ok))

struct Accept {
  using Reply = AcceptReply;
  InstanceId id;
  Ballot ballot = 0;
  Proposal proposal;
};
BOOST_DESCRIBE_STRUCT(Accept, (), (id, ballot, proposal))

struct PrepareReply {
  Instance instance;  ///< The state before the Prepare, which is refused if `promised` is higher.
};
BOOST_DESCRIBE_STRUCT(PrepareReply, (), (instance))

struct Prepare {
  using Reply = PrepareReply;
  InstanceId id;
  Ballot ballot = 0;
};
BOOST_DESCRIBE_STRUCT(Prepare, (), (id, ballot))

struct Commit {
  InstanceId id;
  Proposal proposal;
};
BOOST_DESCRIBE_STRUCT(Commit, (), (id, proposal))

/// Asks for the commits beyond `committed`, which arrive in a Transfer.
struct Status {
  Frontier committed;
};
BOOST_DESCRIBE_STRUCT(Status, (), (committed))

struct Transfer {
  std::vector<Commit> commits;
};
BOOST_DESCRIBE_STRUCT(Transfer, (), (commits))

enum class Path : std::uint8_t { fast, slow, recovery };
BOOST_DESCRIBE_ENUM(Path, fast, slow, recovery)

/// Emitted when a replica has the quorum to commit a proposal.
struct Decided {
  InstanceId id;
  Path path = Path::fast;
  Proposal proposal;
};
BOOST_DESCRIBE_STRUCT(Decided, (), (id, path, proposal))

/// Emitted when a replica has executed a request, and again after each restart.
struct Executed {
  InstanceId id;
  std::uint64_t version = 0;  ///< The number of earlier updates of its key.
  bool in_cycle = false;
};
BOOST_DESCRIBE_STRUCT(Executed, (), (id, version, in_cycle))

}  // namespace ordeal::protocols::epaxos
