#pragma once
// Defines the RPCs between Raft servers and from admin clients, named as in Ongaro and Ousterhout
// 2014, figure 2 and section 8. Log indexes and terms start at 1; 0 means "before the first".

#include <compare>
#include <cstdint>
#include <optional>
#include <vector>

#include "sim/core/payload_field.hpp"

namespace ordeal::protocols::raft {

using Term = std::uint64_t;
using LogIndex = std::uint64_t;

/// Identifies a log entry by term and index. Positions compare by term, then by index, so the log
/// with the greater last position is more up-to-date (section 5.4.1).
struct Position {
  Term term = 0;
  LogIndex index = 0;
  auto operator<=>(const Position&) const = default;
};
BOOST_DESCRIBE_STRUCT(Position, (), (term, index))

/// Identifies a log prefix by its last position and its checksum. Equal prefixes hold equal
/// entries.
struct Prefix {
  Position last;
  std::uint64_t checksum = 0;
  bool operator==(const Prefix&) const = default;
};
BOOST_DESCRIBE_STRUCT(Prefix, (), (last, checksum))

// Admin requests

/// The result of an admin request or a ReadIndex.
enum class Status : std::uint8_t {
  ok,
  mismatch,    ///< the request does not apply to the current configuration
  not_leader,  ///< the server did not process the request; retry at `leader`
  deposed,     ///< leadership was lost mid-request; the request may still take effect
};
BOOST_DESCRIBE_ENUM(Status, ok, mismatch, not_leader, deposed)

/// The reply to an admin client.
struct ClientReply {
  Status status = Status::ok;
  Term term = 0;                      ///< the replying server's current term
  std::optional<sim::NodeId> leader;  ///< the leader of that term, if known
};
BOOST_DESCRIBE_STRUCT(ClientReply, (), (status, term, leader))

/// Admin request to transfer leadership to `to`. The reply is `ok` once the receiver has stepped
/// down.
struct TransferLeadership {
  using Reply = ClientReply;
  sim::NodeId to;
};
BOOST_DESCRIBE_STRUCT(TransferLeadership, (), (to))

/// Admin request to add or remove one member. The reply is `ok` once the change is committed, or
/// immediately if the leader's latest configuration, committed or not, already reflects it.
struct ChangeMembers {
  using Reply = ClientReply;
  bool adds = true;  ///< false to remove `server`
  sim::NodeId server;
};
BOOST_DESCRIBE_STRUCT(ChangeMembers, (), (adds, server))

/// Admin request to replace the member `server` with `replacement` in a single change (joint
/// consensus).
struct ReplaceMember {
  using Reply = ClientReply;
  sim::NodeId server;
  sim::NodeId replacement;
};
BOOST_DESCRIBE_STRUCT(ReplaceMember, (), (server, replacement))

// RPCs between servers

/// The command of an entry that changes the members. With both fields set, it replaces a member.
struct ConfigurationChange {
  std::optional<sim::NodeId> added;
  std::optional<sim::NodeId> removed;
};
BOOST_DESCRIBE_STRUCT(ConfigurationChange, (), (added, removed))

/// A message with several entries has at most this many bytes of them, since real networks limit
/// the size of a message.
inline constexpr std::size_t kBatchBytesMax = 1 << 20;

struct Entry {
  Term term = 0;
  /// A command of the state machine, a ConfigurationChange, or null for a new leader's no-op entry
  /// (section 8).
  sim::Payload command = {};
};
BOOST_DESCRIBE_STRUCT(Entry, (), (term, command))

/// Returns true if `entry` is a configuration change.
inline bool is_configuration_change(const Entry& entry) {
  return entry.command && entry.command.holds<ConfigurationChange>();
}

/// The reply to a vote or pre-vote request.
struct Vote {
  Term term = 0;
  bool granted = false;
};
BOOST_DESCRIBE_STRUCT(Vote, (), (term, granted))

struct RequestVote {
  using Reply = Vote;
  Term term = 0;
  sim::NodeId candidate;
  Position last;  ///< the candidate's last log entry
};
BOOST_DESCRIBE_STRUCT(RequestVote, (), (term, candidate, last))

/// Asks whether the receiver would grant `vote` (Pre-Vote; dissertation, section 9.6). The request
/// does not change the receiver's term.
struct RequestPreVote {
  using Reply = Vote;
  RequestVote vote;
};
BOOST_DESCRIBE_STRUCT(RequestPreVote, (), (vote))

/// Instructs the target of a leadership transfer to start an election immediately (dissertation,
/// section 3.10).
struct TimeoutNow {
  Term term = 0;
};
BOOST_DESCRIBE_STRUCT(TimeoutNow, (), (term))

/// A RequestVote sent after TimeoutNow. Receivers process it even if they have recently heard from
/// the leader (dissertation, section 4.2.3).
struct RequestTransferVote {
  using Reply = Vote;
  RequestVote vote;
};
BOOST_DESCRIBE_STRUCT(RequestTransferVote, (), (vote))

struct ReadIndexReply {
  Status status = Status::ok;
  LogIndex index = 0;  ///< a read is up to date once this index is applied
};
BOOST_DESCRIBE_STRUCT(ReadIndexReply, (), (status, index))

/// Asks the leader for the read index: the index that a follower must apply before it serves a
/// read.
struct ReadIndex {
  using Reply = ReadIndexReply;
  Term term = 0;  ///< the follower's current term
};
BOOST_DESCRIBE_STRUCT(ReadIndex, (), (term))

struct AppendEntriesReply {
  Term term = 0;
  bool success = false;
  /// On success, the index after the last entry known to match. On failure, the index that the
  /// leader should try next: the first entry of the conflicting term, or the index after the end of
  /// a log that is too short (end of section 5.3).
  LogIndex next = 0;
};
BOOST_DESCRIBE_STRUCT(AppendEntriesReply, (), (term, success, next))

/// Replicates log entries. Also serves as the heartbeat, and confirms leadership for reads.
struct AppendEntries {
  using Reply = AppendEntriesReply;
  Term term = 0;
  sim::NodeId leader;
  Position previous;  ///< prevLogTerm and prevLogIndex
  std::vector<Entry> entries;
  LogIndex leader_commit = 0;
};
BOOST_DESCRIBE_STRUCT(AppendEntries, (), (term, leader, previous, entries, leader_commit))

struct InstallSnapshotReply {
  Term term = 0;
  bool is_installed = false;   ///< the follower has every entry that the snapshot covers
  std::uint64_t received = 0;  ///< otherwise, the number of bytes received so far
};
BOOST_DESCRIBE_STRUCT(InstallSnapshotReply, (), (term, is_installed, received))

/// Carries one chunk of a snapshot to a follower that needs entries the leader has compacted
/// (figure 13). Also serves as a heartbeat.
struct InstallSnapshot {
  using Reply = InstallSnapshotReply;
  Term term = 0;
  sim::NodeId leader;
  Position last;             ///< lastIncludedTerm and lastIncludedIndex
  std::uint64_t offset = 0;  ///< byte offset of `chunk` in the snapshot
  std::vector<std::uint8_t> chunk;
  bool is_last = false;
};
BOOST_DESCRIBE_STRUCT(InstallSnapshot, (), (term, leader, last, offset, chunk, is_last))

// RPCs with which a server repairs damaged files (see repair.cpp)

struct FetchEntriesReply {
  Term term = 0;
  Position previous;            ///< the entry before `entries`
  std::vector<Entry> entries;   ///< end with the requested entry; empty if the receiver lacks it
  LogIndex snapshot_index = 0;  ///< the last index that the receiver's snapshot covers
  std::optional<Position> leader_end;  ///< the receiver's last entry, if it leads `term`
};
BOOST_DESCRIBE_STRUCT(FetchEntriesReply, (), (term, previous, entries, snapshot_index, leader_end))

/// Asks any server for the entry at `last` and for a batch of its predecessors.
struct FetchEntries {
  using Reply = FetchEntriesReply;
  Position last;
};
BOOST_DESCRIBE_STRUCT(FetchEntries, (), (last))

struct FetchSnapshotReply {
  Term term = 0;
  Position last;  ///< identifies the snapshot
  std::vector<std::uint8_t> chunk;
  bool is_last = false;
};
BOOST_DESCRIBE_STRUCT(FetchSnapshotReply, (), (term, last, chunk, is_last))

/// Asks any server for one chunk of its latest snapshot.
struct FetchSnapshot {
  using Reply = FetchSnapshotReply;
  std::uint64_t offset = 0;  ///< in bytes
};
BOOST_DESCRIBE_STRUCT(FetchSnapshot, (), (offset))

}  // namespace ordeal::protocols::raft
