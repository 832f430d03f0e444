#pragma once
// Defines the trace events that a Raft server emits, for example with
// `Node::emit(BecameLeader{...})`. Properties and reports consume them.

#include "protocols/algorithms/raft/messages.hpp"

namespace ordeal::protocols::raft {

/// The server cast a vote, possibly for itself, and is about to announce it.
struct Voted {
  Term term = 0;
  sim::NodeId candidate;
};
BOOST_DESCRIBE_STRUCT(Voted, (), (term, candidate))

/// The server won the pre-vote for `term` and is about to start an election.
struct WonPreVote {
  Term term = 0;
  sim::Duration duration{};  ///< duration of the pre-vote, by the local clock
};
BOOST_DESCRIBE_STRUCT(WonPreVote, (), (term, duration))

/// The server became leader of `term`. It has not yet appended any entry in that term.
struct BecameLeader {
  Term term = 0;
  LogIndex last_index = 0;
};
BOOST_DESCRIBE_STRUCT(BecameLeader, (), (term, last_index))

/// The server removed the log entries at index `from` and above.
struct Truncated {
  LogIndex from = 0;
};
BOOST_DESCRIBE_STRUCT(Truncated, (), (from))

/// The server appended the entries [first, last] to its log. They may not be durable yet.
struct Appended {
  LogIndex first = 0;
  LogIndex last = 0;
};
BOOST_DESCRIBE_STRUCT(Appended, (), (first, last))

/// All entries up to and including `through` are committed and applied on this server.
struct Committed {
  LogIndex through = 0;
  Term term = 0;  ///< the server's current term
};
BOOST_DESCRIBE_STRUCT(Committed, (), (through, term))

/// The server compacted its log up to and including `through`. A snapshot covers those entries.
struct Compacted {
  LogIndex through = 0;
};
BOOST_DESCRIBE_STRUCT(Compacted, (), (through))

/// The server replaced its state machine with the leader's snapshot, which ends at `through`.
struct SnapshotInstalled {
  LogIndex through = 0;
};
BOOST_DESCRIBE_STRUCT(SnapshotInstalled, (), (through))

/// A server has answered the operator's request for a membership change. Emitted by the operator.
struct ChangeAnswered {
  ConfigurationChange change;
  bool is_done = false;     ///< false if the change was rejected as impossible
  sim::Duration elapsed{};  ///< simulated time since the request was sent
};
BOOST_DESCRIBE_STRUCT(ChangeAnswered, (), (change, is_done, elapsed))

/// The server has restored every entry that it may have acknowledged before its files were damaged.
struct Repaired {
  LogIndex last_index = 0;
};
BOOST_DESCRIBE_STRUCT(Repaired, (), (last_index))

}  // namespace ordeal::protocols::raft
