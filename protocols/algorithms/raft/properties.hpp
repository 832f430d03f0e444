#pragma once
// Checks Raft's safety properties (Ongaro and Ousterhout 2014, figure 3) from outside the servers.
// Committed entries are recorded in a shadow log that no crash can affect. Logs are compared by
// their chained checksums, so the cost of a comparison does not depend on their length.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "protocols/algorithms/raft/events.hpp"
#include "protocols/algorithms/raft/indexed_deque.hpp"
#include "protocols/algorithms/raft/raft.hpp"
#include "protocols/api/world_properties.hpp"
#include "protocols/lib/session_table.hpp"

namespace ordeal::protocols::raft {

class RaftProperties final : public WorldProperties {
 public:
  /// Watches one Raft group, `options.servers` in `component`, and declares the properties that
  /// apply under `options`. REQUIRES: the servers have not started yet.
  RaftProperties(sim::World& world, const Options& options, std::string component = {});
  void before_healing() override;
  sim::Duration extend_run() override;
  void check_liveness() override;

 private:
  /// After this long without faults, every server must have applied all earlier commits.
  static constexpr sim::Duration kCatchUpTimeout = std::chrono::seconds(2);

  /// One committed entry in the shadow log.
  struct CommittedEntry {
    std::uint64_t checksum = 0;     // log checksum up to this entry
    Term term = 0;                  // the entry's term
    Term committed_in = 0;          // term of the first server to report the commit
    sim::NodeId committed_by = {};  // the first server to report the commit
    std::uint64_t fingerprint = 0;  // state machine fingerprint after this entry
  };
  struct Leadership {
    sim::NodeId leader;
    LogIndex last_index;  // last index seen in the leader's log
  };
  /// The term and log checksum first observed at an index.
  struct ObservedEntry {
    Term term = 0;
    std::uint64_t checksum = 0;
  };

  /// A configuration of the shadow log, and when it was committed.
  struct CommittedConfiguration {
    sim::Time since;
    Membership::Members members;
    bool is_joint = false;
  };

  void on_voted(const Voted& event, sim::Node& node);
  void on_won_pre_vote(const WonPreVote& event, const sim::Node& node);
  void on_became_leader(const BecameLeader& event, sim::Node& node);
  void on_truncated(const Truncated& event, sim::Node& node);
  void on_appended(const Appended& event, sim::Node& node);
  void on_committed(const Committed& event, sim::Node& node);
  void on_compacted(const Compacted& event, const sim::Node& node);
  void on_change_answered(const ChangeAnswered& event, const sim::Node& node);

  bool keeps_committed(const Raft& server, LogIndex index) const;
  void record_stored(sim::NodeId id, const Log& log, LogIndex index);
  void check_retained(const sim::Node& node);
  void check_votes(const sim::Node& elected, Term term);
  void check_single_change(const sim::Node& leader, LogIndex index);
  void check_configuration(const sim::Node& node, LogIndex index);
  bool matches_committed_log(const Log& log, LogIndex index) const;
  void check_matching(const Log& log, LogIndex index, const sim::Node& node);
  void check_completeness(const Log& log, Term term, const sim::Node& node);
  void check_majority();
  void check_leaders();
  void check_leases(const sim::Node& elected, Term term);
  void check_newest_leader();
  void record_commit(const Log& log, const Committed& event, const sim::Node& node);
  static const Raft& raft(const sim::Node& node) { return *node.program<Raft>(); }
  const Raft* server_on(sim::NodeId id) const;
  bool has_reported_damage(sim::NodeId id) const;

  const std::string component_;
  const std::vector<sim::NodeId> servers_;

  const std::size_t one_vote_per_term_ = declare("one-vote-per-term", PropertyKind::always);
  const std::size_t election_safety_ = declare("election-safety", PropertyKind::always);
  const std::size_t leader_append_only_ = declare("leader-append-only", PropertyKind::always);
  const std::size_t log_matching_ = declare("log-matching", PropertyKind::always);
  const std::size_t leader_completeness_ = declare("leader-completeness", PropertyKind::always);
  const std::size_t state_machine_safety_ = declare("state-machine-safety", PropertyKind::always);
  const std::size_t committed_is_on_majority_ =
      declare("committed-is-on-majority", PropertyKind::always);
  std::optional<std::size_t> no_disruptive_election_;  // only with pre-vote
  std::optional<std::size_t> leader_has_majority_;     // only with check quorum
  std::optional<std::size_t> lease_excludes_others_;   // only with leases
  const std::size_t replicas_catch_up_ = declare("replicas-catch-up", PropertyKind::eventually);
  const std::size_t leader_elected_ = declare("leader-elected", PropertyKind::sometimes);
  const std::size_t entry_committed_ = declare("entry-committed", PropertyKind::sometimes);
  const std::size_t leadership_changed_ = declare("leadership-changed", PropertyKind::sometimes);
  const std::size_t suffix_truncated_ = declare("suffix-truncated", PropertyKind::sometimes);
  const std::size_t retry_deduplicated_ = declare("retry-deduplicated", PropertyKind::sometimes);
  const std::size_t snapshot_installed_ = declare("snapshot-installed", PropertyKind::sometimes);

  std::map<sim::NodeId, Voted> votes_;                                  // each server's latest vote
  std::map<std::pair<Term, sim::NodeId>, Membership::Members> voters_;  // by term and candidate
  std::map<sim::NodeId, LogIndex> stored_through_;  // committed entries seen on each server's disk
  // When each leader was first seen without a majority.
  std::map<sim::NodeId, sim::Time> without_majority_since_;
  std::map<sim::NodeId, sim::Time> woke_at_;  // last start or resume from a pause
  std::map<Term, Leadership> leaderships_;
  std::map<sim::NodeId, LogIndex> compacted_through_;  // last compacted index per server
  IndexedDeque<ObservedEntry> first_seen_;
  // Checksums of entries whose term differs from the first term seen at their index.
  std::map<std::pair<LogIndex, Term>, std::uint64_t> conflicting_entries_;
  IndexedDeque<CommittedEntry> committed_log_;  // committed entries that some log may still hold
  rsm::SessionTable reference_;                 // decides which commands a correct Replica executes
  std::vector<sim::NodeId> members_;            // a majority must store all committed entries
  std::vector<sim::NodeId> outgoing_;           // likewise for C_old during joint consensus
  Membership committed_members_;                // the configurations of the shadow log
  std::vector<CommittedConfiguration> configurations_;
  sim::Time healed_at_;
  LogIndex committed_when_healed_ = 0;
  sim::Time catching_up_at_{};  // when a server last applied entries of that backlog
};

}  // namespace ordeal::protocols::raft
