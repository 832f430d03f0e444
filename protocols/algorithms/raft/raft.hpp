#pragma once
// Implements a Raft server, which replicates a log for any state machine (see
// protocols/lib/replicated_log.hpp). Sources: D. Ongaro and J. Ousterhout, "In Search of an
// Understandable Consensus Algorithm" (2014, extended version), and D. Ongaro's dissertation (2014)
// for reads (section 6.4) and for writing to the leader's disk in parallel (section 10.2.1).
//
// Fault model: fewer than half of the servers may crash, losing unsynced writes. Messages may be
// lost, delayed, duplicated or reordered. Clock errors and pauses affect only how soon a leader is
// elected. With leases, however, clock drift must stay within `drift_max` and clocks must keep
// running during a pause. A server repairs damaged files from its peers, within the limits in
// docs/design/storage.md.
//
// Not implemented: joint changes of several members at once.
//
//   raft.cpp                roles and elections
//   replication.cpp         log replication and commitment
//   leader_stability.cpp    pre-vote and check quorum
//   compaction.cpp          snapshots
//   service.cpp             proposals
//   reads.cpp               read index and leases
//   transfer.cpp            leadership transfer
//   membership_changes.cpp  single-server membership changes
//   joint_consensus.cpp     replacing a member by joint consensus
//   repair.cpp              recovery from damaged files
//   properties.hpp          safety and liveness properties
//
// Other fibers run whenever a fiber blocks. After every wait for the disk or an RPC, code must
// therefore check that its role and term still hold, for example with `leads(term)`.

#include <algorithm>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "protocols/algorithms/raft/log.hpp"
#include "protocols/algorithms/raft/membership.hpp"
#include "protocols/algorithms/raft/messages.hpp"
#include "protocols/algorithms/raft/salvage.hpp"
#include "protocols/algorithms/raft/snapshot_file.hpp"
#include "protocols/algorithms/raft/vote_file.hpp"
#include "protocols/lib/replicated_log.hpp"
#include "protocols/lib/service_messages.hpp"
#include "sim/node.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::raft {

/// The rules of the protocol that can be disabled. Each broken variant sets one to false (see
/// variants.cpp); with all true, the server is correct Raft.
struct Rules {
  /// A read waits until a majority confirms the server's leadership.
  bool read_needs_heartbeat = true;
  /// A read waits until an entry of the leader's term is committed.
  bool read_needs_own_commit = true;
  bool vote_is_synced = true;  ///< The term and vote are durable before the server reveals them.
  /// `match_index` advances only when the follower acknowledges the entries.
  bool match_needs_ack = true;
  /// Only entries of the current term are committed by counting replicas.
  bool commit_needs_own_term = true;
  /// A server denies its vote to a candidate whose log is less up-to-date.
  bool vote_needs_log_check = true;
  bool retry_applies_once = true;          ///< The session table deduplicates retried commands.
  bool snapshot_holds_sessions = true;     ///< A snapshot includes the session table.
  bool expired_session_is_refused = true;  ///< A command of an unknown session is not executed.
  /// Installing a snapshot that matches the log retains the entries after it.
  bool snapshot_keeps_newer_entries = true;
  /// A server that has recently heard from a leader rejects pre-votes.
  bool pre_vote_needs_no_leader = true;
  /// With check quorum, a leader steps down when no majority responds.
  bool leader_needs_majority = true;
  /// A heartbeat reply confirms only reads that arrived before the heartbeat was sent.
  bool reply_confirms_only_earlier_reads = true;
  /// A restarted server assumes that it heard from a leader just before it crashed.
  bool lease_survives_restart = true;
  /// Leases are measured by the monotonic clock, not the wall clock.
  bool lease_is_monotonic = true;
  /// A leader changes the configuration only after it commits an entry of its term.
  bool change_needs_own_commit = true;
  bool replacement_is_joint = true;  ///< Replacing a member goes through a joint configuration.
  bool joint_change_is_committed = true;  ///< C_old,new is committed before C_new is appended.
  /// A server whose removal is not known to be committed starts elections, even after a restart.
  bool removed_server_campaigns = true;
  bool lease_ends_with_transfer = true;  ///< A leader gives up its lease when it sends TimeoutNow.
  bool entry_is_synced = true;           ///< A follower syncs entries before it acknowledges them.
  /// A position in the compacted prefix passes the AppendEntries consistency check.
  bool compacted_entries_match = true;
  bool write_error_is_fatal = true;  ///< A leader does not continue after a disk write error.
  bool damage_is_repaired = true;    ///< Damage to the log is not taken for a torn tail.
};

/// The configuration of a Raft server.
struct Options {
  /// All servers, including learners.
  std::vector<sim::NodeId> servers;
  std::vector<sim::NodeId> members;   ///< initial voting members; empty means all servers
  std::uint64_t member_count = 1000;  ///< the requested size of `members`
  /// A server starts an election if it hears from no leader for this long. Should be well above
  /// `heartbeat` plus one round trip.
  sim::Distribution election_timeout =
      sim::Distribution::uniform(std::chrono::milliseconds(150), std::chrono::milliseconds(300));
  sim::Duration heartbeat = std::chrono::milliseconds(50);    ///< heartbeat interval
  sim::Duration rpc_timeout = std::chrono::milliseconds(50);  ///< retry an RPC after this
  std::uint64_t batch_max = 64;                               ///< max entries per AppendEntries
  std::uint64_t pipeline = 1;  ///< max AppendEntries in flight to a follower that keeps up
  std::uint64_t snapshot_every = 1'000'000'000;  ///< applied entries between snapshots
  std::uint64_t snapshot_chunk_max = 65'536;     ///< max bytes per InstallSnapshot
  bool pre_vote = false;                         ///< run a pre-vote before each election
  bool check_quorum = false;                     ///< a leader steps down if no majority responds
  bool follower_reads = false;                   ///< followers also serve reads
  bool leases = false;             ///< a leader that holds a lease serves reads without heartbeats
  std::uint64_t drift_max = 1000;  ///< assumed bound on clock drift for leases, in ppm
  bool uses_joint_consensus = true;  ///< for the replace command; otherwise two single changes
  bool preassigns_sessions = true;  ///< otherwise every simulated client registers, as real ones do
  std::uint64_t sessions_max = rsm::kDefaultSessionsMax;  ///< max registered client sessions
  Rules rules;
};

enum class Role : std::uint8_t { follower, candidate, leader };
/// The reason for an election: an election timeout, or TimeoutNow from the leader.
enum class ElectionReason : std::uint8_t { by_timeout, by_transfer };

/// One Raft server. Each `on` overload handles one message type and may block its fiber.
class Raft final : public rsm::ReplicatedLog {
 public:
  using Handles = sim::Handles<RequestVote, RequestPreVote, RequestTransferVote, TimeoutNow,
                               AppendEntries, InstallSnapshot, ReadIndex, TransferLeadership,
                               ChangeMembers, ReplaceMember, FetchEntries, FetchSnapshot>;

  /// Recovers the term, vote, snapshot and log from the node's disk, and restores `machine` from
  /// the snapshot. Stops the node if it finds damage that no other server could repair.
  Raft(sim::Node& node, const Options& options, rsm::StateMachine& machine);
  /// Starts as a follower and sets the election timer.
  void start() override;
  rsm::Result<sim::Payload> propose(sim::Payload command) override;
  rsm::Status read_barrier() override;
  rsm::Leadership leadership() const override {
    return {current_term(), leader_, role_ == Role::leader};
  }

  Vote on(const RequestVote& request, sim::NodeId from);
  Vote on(const RequestPreVote& request, sim::NodeId from);
  Vote on(const RequestTransferVote& request, sim::NodeId from);
  void on(const TimeoutNow& timeout_now, sim::NodeId from);
  AppendEntriesReply on(const AppendEntries& request, sim::NodeId from);
  InstallSnapshotReply on(const InstallSnapshot& request, sim::NodeId from);
  ReadIndexReply on(const ReadIndex& request, sim::NodeId from);
  ClientReply on(const TransferLeadership& request, sim::NodeId from);
  ClientReply on(const ChangeMembers& request, sim::NodeId from);
  ClientReply on(const ReplaceMember& request, sim::NodeId from);
  FetchEntriesReply on(const FetchEntries& request, sim::NodeId from);
  FetchSnapshotReply on(const FetchSnapshot& request, sim::NodeId from);

  // Accessors for properties and tests
  Role role() const { return role_; }
  Term current_term() const { return vote_.term(); }
  LogIndex commit_index() const { return commit_index_; }
  const Log& log() const { return log_; }
  /// Returns true if all entries up to and including `index` are certain to survive a crash of this
  /// server, in the log or in a snapshot.
  bool is_durable(LogIndex index) const {
    return index <= log_.last_index() &&
           (index <= snapshot_file_.covers().last.index || log_.is_durable(index));
  }
  /// Returns true if damage has removed entries that this server may have acknowledged, and they
  /// are not restored yet. Such a server starts no elections.
  bool is_repairing() const { return vote_.lost_end() > log_.last(); }
  std::optional<Position> lost_end() const { return vote_.lost_end(); }
  const std::vector<sim::NodeId>& servers() const { return options_.servers; }
  const Membership& membership() const { return members_; }
  const Options& options() const { return options_; }
  /// Returns the time, by the local clock, since this server last heard from a leader. On a leader,
  /// returns the time since it sent the latest request that a majority has acknowledged.
  sim::Duration time_since_contact() const {
    return lease_clock() - (role_ == Role::leader ? last_majority_contact() : last_leader_contact_);
  }
  /// Returns true if this server would serve a read under its lease, without contacting other
  /// servers. False until an entry of its term is committed.
  bool can_read_under_lease() const {
    return role_ == Role::leader && commit_index_ >= no_op_index_ && has_lease();
  }

 private:
  /// The configurations in which a server votes.
  struct VoterStatus {
    bool is_member = true;
    bool is_outgoing = false;  // member of C_old during joint consensus
    bool has_vote() const { return is_member || is_outgoing; }
  };
  /// The leader's state for one other server.
  struct Follower {
    sim::NodeId id;
    LogIndex next_index = 1;            // the next entry to send
    LogIndex match_index = 0;           // last index known durable there; < next_index
    std::uint64_t confirmed_round = 0;  // latest read round that it acknowledged
    std::uint64_t sent_at = 0;          // send time of the latest request that it acknowledged
    bool is_keeping_up = false;         // the latest AppendEntries to complete succeeded
    VoterStatus voter_status = {};
    void send_from(LogIndex index) {
      next_index = index;
      match_index = std::min(match_index, index - 1);
    }
  };
  /// The read round and the time at which a request is sent. A reply confirms leadership as of this
  /// point, not as of its arrival.
  struct RequestStamp {
    std::uint64_t round;
    std::uint64_t sent_at;  // by lease_clock(), in nanoseconds
  };
  /// A command that has been appended but not yet committed.
  struct Proposal {
    LogIndex index;
    sim::Future<rsm::Result<sim::Payload>>* result;
  };

  // Roles and elections (raft.cpp)
  bool leads(Term term) const { return role_ == Role::leader && current_term() == term; }
  bool is_candidate_in(Term term) const {
    return role_ == Role::candidate && current_term() == term;
  }
  /// Returns the position that the log of a candidate must reach to receive this server's vote.
  Position vote_threshold() const { return is_repairing() ? *vote_.lost_end() : log_.last(); }
  void become_follower(Term term);
  void become_candidate(ElectionReason reason);
  void become_leader();
  void request_vote(sim::NodeId voter, Term term, ElectionReason reason);
  Vote cast_vote(const RequestVote& request);
  void sync_vote();
  void restart_election_timer();
  void wait_for_election(sim::Duration span);
  void on_election_timeout();

  // Pre-vote and check quorum (leader_stability.cpp)
  void run_pre_vote();
  bool has_recent_leader() const;
  void check_quorum_loop(Term term);
  sim::Duration last_majority_contact() const;

  // Log replication (replication.cpp)
  void append(const Entry& entry);
  void replicate(Follower& follower, Term term);
  void replicate_pipelined(Follower& follower, Term term);
  bool send_entries(Follower& follower, Term term);
  bool lacks_entries(const Follower& follower) const {
    return follower.next_index <= log_.last_index();
  }
  void sync_own_log(Term term);
  void truncate_from(LogIndex index);
  AppendEntries next_entries_for(const Follower& follower) const;
  void advance_commit_index();
  void commit_and_apply(LogIndex through);
  std::uint64_t majority_value(std::uint64_t Follower::*progress, std::uint64_t own) const;
  void on_leader_contact(Term term, sim::NodeId leader);
  LogIndex store(const AppendEntries& request);
  LogIndex conflict_hint(const Position& previous) const;

  // Snapshots (compaction.cpp)
  void take_snapshot_when_due();
  void take_snapshot();
  void save_snapshot(const Snapshot& snapshot);
  void send_snapshot(Follower& follower, Term term);
  void install(const Snapshot& snapshot);

  // Reads (reads.cpp)
  ReadIndexReply request_read_index();
  ReadIndexReply read_index();
  RequestStamp request_stamp() const;
  void record_ack(Follower& follower, const RequestStamp& stamp);
  bool has_lease() const;
  sim::Duration lease_clock() const;

  // Membership changes (membership_changes.cpp, joint_consensus.cpp)
  void apply_configuration_entry(LogIndex index, const Entry& entry) {
    if (!is_configuration_change(entry)) return;
    members_.change(index, entry, options_.rules.replacement_is_joint);
    refresh_voter_status();
  }
  void refresh_voter_status();
  void step_down_if_removed();
  bool wait_until_change_is_allowed(Term term, sim::NodeId new_member);
  ClientReply end_joint_change(Term term);
  ClientReply confirmed_reply(Status status);
  ClientReply commit_change(sim::Payload change);

  // Recovery from damaged files (repair.cpp)
  void repair();
  bool fetch_from(sim::NodeId peer, Position missing);
  void fetch_snapshot(sim::NodeId peer);
  void append_salvaged();
  std::optional<Salvage::Link> find_entry(const Position& position) const;

  // Proposals (service.cpp)
  rsm::Result<sim::Payload> append_and_wait(sim::Payload command);
  ClientReply reply(Status status) const;

  sim::Node& node_;
  const Options options_;
  rsm::StateMachine& machine_;

  // Persistent state on all servers (figure 2)
  VoteFile vote_;
  Salvage salvage_;  // removes damaged files before the next members read them
  SnapshotFile snapshot_file_;
  Log log_;
  Membership members_;        // derived from the snapshot and the log
  VoterStatus voter_status_;  // this server's place in `members_`

  // Volatile state on all servers
  Role role_ = Role::follower;
  std::optional<sim::NodeId> leader_;  // leader of the current term, if known
  LogIndex commit_index_ = 0;          // last_applied_ <= commit_index_ <= log_.last_index()
  LogIndex last_applied_ = 0;
  sim::Timer election_timer_;
  sim::Duration election_timeout_{};
  sim::Duration election_timer_start_{};  // start of the current election timeout
  sim::Duration last_leader_contact_{};   // last message from a leader, by lease_clock()

  bool is_taking_snapshot_ = false;
  struct {
    Position last;
    std::string bytes;  // received so far
  } incoming_;          // the snapshot being received from the leader

  // Volatile state on candidates
  std::vector<sim::NodeId> votes_;

  // Volatile state on leaders, reinitialized by become_leader()
  std::vector<Follower> followers_;
  LogIndex no_op_index_ = 0;      // index of this term's no-op entry
  LogIndex own_match_index_ = 0;  // last index known to be durable locally
  // Incremented by each read that needs heartbeats. A reply confirms the rounds that began before
  // its request was sent.
  std::uint64_t read_round_ = 0;
  bool is_transferring_ = false;    // a leadership transfer is in progress
  bool lease_is_revoked_ = false;   // stays set for the rest of the term
  std::deque<Proposal> proposals_;  // ordered by index
  // Signaled when there is something to send or sync, and on loss of leadership.
  sim::Condition work_;
  // Signaled when a follower replies or an entry is committed, and on loss of leadership.
  sim::Condition progress_;
  sim::Attachment attachment_{node_, *this};
};

}  // namespace ordeal::protocols::raft
