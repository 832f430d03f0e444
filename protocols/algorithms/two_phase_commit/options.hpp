#pragma once
// Defines the configuration of a two-phase commit node and the rules that broken variants disable.

#include <cstdint>
#include <string>
#include <vector>

#include "protocols/lib/key_owner.hpp"
#include "sim/core/described.hpp"
#include "sim/core/node_id.hpp"
#include "sim/core/time.hpp"

namespace ordeal::protocols::two_phase_commit {

/// Each broken variant sets one rule to false. With all true, the protocol is correct.
struct Rules {
  // Coordinator
  bool executes_once = true;       ///< A duplicate Execute is ignored.
  bool timeout_is_no = true;       ///< A missing vote counts as no.
  bool decision_is_synced = true;  ///< The commit record is durable before Commit is sent.
  /// A commit is remembered until every writer acknowledges it.
  bool remembers_until_acked = true;
  bool forgets_when_acked = true;  ///< A commit is forgotten once every writer has acknowledged it.
  bool presumes_abort = true;      ///< An unknown transaction is presumed to have aborted.
  /// An abort releases the log space reserved for the commit.
  bool abort_releases_log_space = true;
  // Participant
  bool reads_are_locked = true;  ///< Reads take locks.
  /// A participant votes yes only for the branch that did the work, not for a branch created by a
  /// duplicate message.
  bool branch_is_numbered = true;
  bool vote_is_synced = true;        ///< The prepare record is durable before a yes vote is sent.
  bool commit_is_synced = true;      ///< The commit record is durable before it is acknowledged.
  bool in_doubt_keeps_locks = true;  ///< Write locks are held from the vote until the outcome.
  bool restart_keeps_locks = true;   ///< Recovery reacquires the locks of in-doubt transactions.
  bool space_is_reserved = true;     ///< A yes vote reserves log space for the outcome.
  bool no_unilateral_abort = true;   ///< A participant never aborts unilaterally after voting yes.
  /// A participant stays in doubt if its peers are also in doubt.
  bool blocks_if_peers_in_doubt = true;
  bool deadlocks_are_broken = true;  ///< One transaction in each deadlock cycle is aborted.
  // Checkpoints
  bool checkpoint_is_synced = true;  ///< A checkpoint is durable before the old log is deleted.
  bool checkpoint_keeps_prepared = true;  ///< It includes the in-doubt transactions.
  bool checkpoint_keeps_deciding = true;  ///< It includes decisions that are still being synced.
  bool checkpoint_keeps_outcomes = true;  ///< It includes outcomes, which other nodes may request.
  // One-phase commit
  bool one_phase_is_synced = true;        ///< The commit record is durable before the reply.
  bool one_phase_awaits_outcome = true;   ///< The coordinator does not abort after a timeout.
  bool one_phase_repeats_outcome = true;  ///< A repeated request gets the same reply.
  bool one_phase_counts_readers = true;   ///< A read-only second participant requires two phases.
};

/// The strategy for handling deadlocks.
enum class Deadlocks : std::uint8_t {
  detection,   ///< find cycles in the wait-for graph and abort the youngest transaction
  wound_wait,  ///< an older transaction aborts a younger holder; a younger one waits
  ordered,     ///< acquire locks in key order
};
BOOST_DESCRIBE_ENUM(Deadlocks, detection, wound_wait, ordered)

struct Options {
  std::vector<sim::NodeId> coordinators;
  std::vector<sim::NodeId> participants;
  Deadlocks deadlocks = Deadlocks::detection;
  /// Cooperative termination: an in-doubt participant also asks the other participants.
  bool uses_cooperative_termination = true;
  /// The RPC timeout. Must exceed `lock_poll_timeout` plus one round trip and one sync.
  sim::Duration rpc_timeout = std::chrono::milliseconds(100);
  /// How long a participant waits for a lock before it replies `waiting`.
  sim::Duration lock_poll_timeout = std::chrono::milliseconds(20);
  /// The interval between deadlock detection rounds.
  sim::Duration deadlock_interval = std::chrono::milliseconds(50);
  /// A participant inquires about a transaction after hearing nothing about it for this long.
  sim::Duration inquiry_interval = std::chrono::milliseconds(200);
  std::uint64_t log_max = 1'000'000'000;   ///< capacity of a node's log, in records
  bool has_dedicated_coordinator = false;  ///< the first node only coordinates
  sim::Duration checkpoint_interval{};     ///< zero disables checkpoints
  bool uses_one_phase = false;             ///< a transaction's only participant decides its outcome
  Rules rules;

  bool takes_checkpoints() const { return checkpoint_interval > sim::Duration::zero(); }
  /// Returns the participant that stores `key`.
  sim::NodeId owner_of(const std::string& key) const { return owner_of_key(participants, key); }
};

}  // namespace ordeal::protocols::two_phase_commit
