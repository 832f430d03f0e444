#pragma once
// Defines the messages and trace events of PBFT. Section numbers refer to Castro and Liskov 1999.
// A receiver identifies the author of a message by its signature, never by the network's sender.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "protocols/algorithms/pbft/encoded.hpp"
#include "protocols/algorithms/pbft/signature.hpp"

namespace ordeal::protocols::pbft {

/// A client's operation (section 4.1). The signer is the client. Reads are ordered like writes.
struct Request {
  std::uint64_t timestamp = 0;  ///< Increases with each request of the client.
  Encoded command;              ///< If it is empty or malformed, it is ordered but has no effect.
  Signature signature;
  Statement statement() const { return {Phase::request, 0, timestamp, digest_of(command)}; }
};
BOOST_DESCRIBE_STRUCT(Request, (), (timestamp, command, signature))

struct Reply {
  sim::NodeId client;
  Digest request = 0;  ///< The digest of the Request.
  Encoded result;
  Signature signature;
  Statement statement() const { return {Phase::reply, client.value, request, digest_of(result)}; }
};
BOOST_DESCRIBE_STRUCT(Reply, (), (client, request, result, signature))

/// The assignment of a request to a sequence number in a view.
struct Proposal {
  std::uint64_t view = 0;
  std::uint64_t sequence = 0;
  std::optional<Request> request;  ///< Empty for the null request, which has no effect.
  Statement statement(Phase phase) const { return {phase, view, sequence, digest_of(request)}; }
};
BOOST_DESCRIBE_STRUCT(Proposal, (), (view, sequence, request))

/// The three phases of the normal case (section 4.2).
struct PrePrepare {
  Proposal proposal;
  Signature signature;
  Statement statement() const { return proposal.statement(Phase::prepare); }
};
BOOST_DESCRIBE_STRUCT(PrePrepare, (), (proposal, signature))

struct Prepare {
  std::uint64_t view = 0;
  std::uint64_t sequence = 0;
  Digest digest = 0;
  Signature signature = {};
  Statement statement() const { return {Phase::prepare, view, sequence, digest}; }
};
BOOST_DESCRIBE_STRUCT(Prepare, (), (view, sequence, digest, signature))

struct Commit {
  std::uint64_t view = 0;
  std::uint64_t sequence = 0;
  Digest digest = 0;
  Signature signature = {};
  Statement statement() const { return {Phase::commit, view, sequence, digest}; }
};
BOOST_DESCRIBE_STRUCT(Commit, (), (view, sequence, digest, signature))

/// Proves that a proposal is prepared or committed: a quorum has signed it in that phase.
struct Certificate {
  Proposal proposal;
  std::vector<Signature> signatures;
};
BOOST_DESCRIBE_STRUCT(Certificate, (), (proposal, signatures))

struct LastReply {
  std::uint64_t timestamp = 0;
  Digest request = 0;
  Encoded result;
};
BOOST_DESCRIBE_STRUCT(LastReply, (), (timestamp, request, result))

/// The state of the service after the requests up to `sequence`.
struct Snapshot {
  std::uint64_t sequence = 0;
  Encoded state;
  std::map<sim::NodeId, LastReply> replies;  ///< by client
};
BOOST_DESCRIBE_STRUCT(Snapshot, (), (sequence, state, replies))

/// Announces the digest of a snapshot (section 4.3).
struct Checkpoint {
  std::uint64_t sequence = 0;
  Digest digest = 0;
  Signature signature = {};
  Statement statement() const { return {Phase::checkpoint, 0, sequence, digest}; }
};
BOOST_DESCRIBE_STRUCT(Checkpoint, (), (sequence, digest, signature))

/// A snapshot whose digest a quorum has signed. The initial state needs no signatures.
struct StableCheckpoint {
  Snapshot snapshot;
  std::vector<Signature> signatures;
};
BOOST_DESCRIBE_STRUCT(StableCheckpoint, (), (snapshot, signatures))

/// Votes for `view`, and promises to prepare nothing in an earlier one (section 4.4).
struct ViewChange {
  std::uint64_t view = 0;
  StableCheckpoint stable;
  std::vector<Certificate> prepared;  ///< The latest for each sequence number after `stable`.
  Signature signature = {};
  Statement statement() const {
    return {Phase::view_change, view, digest_of(stable), digest_of(prepared)};
  }
};
BOOST_DESCRIBE_STRUCT(ViewChange, (), (view, stable, prepared, signature))

/// Starts `view`. The paper also includes the pre-prepares that follow from `view_changes`. They
/// are left out here, because each backup has to compute them anyway.
struct NewView {
  std::uint64_t view = 0;
  std::vector<ViewChange> view_changes;
  Signature signature = {};
  Statement statement() const { return {Phase::new_view, view, 0, digest_of(view_changes)}; }
};
BOOST_DESCRIBE_STRUCT(NewView, (), (view, view_changes, signature))

/// Asks for the messages that the sender lacks (Castro 2001). It is not signed,
/// because it causes only retransmissions.
struct Status {
  std::uint64_t view = 0;
  bool is_active = false;
  std::uint64_t stable = 0;
  std::uint64_t executed = 0;
};
BOOST_DESCRIBE_STRUCT(Status, (), (view, is_active, stable, executed))

/// Brings a replica up to date. Its parts carry their own proofs, so any replica may send it.
struct Transfer {
  std::optional<StableCheckpoint> stable;
  std::vector<Certificate> committed;
};
BOOST_DESCRIBE_STRUCT(Transfer, (), (stable, committed))

/// Returns `message` with the signature of `key`.
template <class Message>
Message signed_by(const PrivateKey& key, Message message) {
  message.signature = key.sign(message.statement());
  return message;
}

// Trace events

/// A replica has executed a request, or skipped a null request or a duplicate.
struct Executed {
  Proposal proposal;
};
BOOST_DESCRIBE_STRUCT(Executed, (), (proposal))

/// A replica has adopted a stable checkpoint and discarded its log up to there.
struct CheckpointStable {
  std::uint64_t sequence = 0;
  Digest digest = 0;
  bool is_transferred = false;  ///< The replica had not executed that far.
};
BOOST_DESCRIBE_STRUCT(CheckpointStable, (), (sequence, digest, is_transferred))

/// A replica has received a message that no correct replica could have sent.
struct Rejected {
  std::string reason;
};
BOOST_DESCRIBE_STRUCT(Rejected, (), (reason))

}  // namespace ordeal::protocols::pbft
