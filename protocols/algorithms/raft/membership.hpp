#pragma once
// Tracks the cluster configuration (dissertation, chapter 4). Members vote and count toward
// majorities. All other servers are learners (non-voting members): they only receive the log and
// may serve follower reads.

#include <utility>
#include <vector>

#include "protocols/algorithms/raft/messages.hpp"

namespace ordeal::protocols::raft {

/// The sequence of configurations in a server's log. A configuration takes effect as soon as its
/// entry is appended, committed or not, and is rolled back if the entry is truncated. The initial
/// configuration is never removed.
class Membership {
 public:
  using Members = std::vector<sim::NodeId>;

  /// Starts with `members` as the configuration in effect at `index`.
  Membership(LogIndex index, Members members) : configurations_{{index, std::move(members), {}}} {}

  /// Returns the members of the latest configuration (C_new during joint consensus).
  const Members& members() const { return configurations_.back().members; }
  /// Returns the members of C_old during joint consensus (section 4.3). Empty otherwise.
  const Members& outgoing() const { return configurations_.back().outgoing; }
  bool is_joint() const { return !outgoing().empty(); }
  /// Returns true if `server` is in members().
  bool has(sim::NodeId server) const;
  /// Returns true if `servers` includes a majority of members() and, during joint consensus, a
  /// majority of outgoing().
  bool is_majority(const Members& servers) const;
  /// Returns true if `server` may start an election. A server that is being removed may do so until
  /// its removal is committed, because the cluster may still need it. A learner may not.
  /// The configuration at `committed_index` is taken as the latest committed one.
  bool may_campaign(sim::NodeId server, LogIndex committed_index) const;
  /// Returns the log index of the last configuration but one, or of the only one. That entry is
  /// committed, because a leader starts a change only after the previous change is committed.
  LogIndex committed_through() const;
  /// Returns the log index of the latest configuration.
  LogIndex changed_at() const { return configurations_.back().since; }

  /// Returns the members in effect at `index`.
  /// REQUIRES: `index` is not before the initial configuration.
  const Members& at(LogIndex index) const { return configuration_at(index).members; }
  bool is_joint_at(LogIndex index) const { return !configuration_at(index).outgoing.empty(); }

  /// Applies the configuration change `entry`, stored at `index`. If `use_joint_consensus` is true,
  /// a replacement enters a joint configuration, which the next change ends.
  /// REQUIRES: is_configuration_change(entry), and `index` follows all earlier changes.
  void change(LogIndex index, const Entry& entry, bool use_joint_consensus);
  /// Rolls back the configurations at `index` and above. Returns true if there were any.
  bool truncate_from(LogIndex index);

 private:
  struct Configuration {
    LogIndex since = 0;
    Members members;
    Members outgoing;
  };
  const Configuration& configuration_at(LogIndex index) const;

  std::vector<Configuration> configurations_;  // in log order
};

}  // namespace ordeal::protocols::raft
