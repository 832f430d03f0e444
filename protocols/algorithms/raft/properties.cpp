#include "protocols/algorithms/raft/properties.hpp"

#include <algorithm>

#include "protocols/lib/replica.hpp"

namespace ordeal::protocols::raft {
namespace {

std::string number(std::uint64_t value) { return std::to_string(value); }

}  // namespace

RaftProperties::RaftProperties(sim::World& world, const Options& options, std::string component)
    : WorldProperties(world, component),
      component_(std::move(component)),
      servers_(options.servers),
      committed_members_(0, options.members.empty() ? options.servers : options.members),
      configurations_{{{}, committed_members_.members()}} {
  if (options.pre_vote) {
    no_disruptive_election_ = declare("no-disruptive-election", PropertyKind::always);
    world.watch_lifecycle([this](sim::NodeId id) { woke_at_[id] = world_.now(); });
  }
  if (options.check_quorum) {
    leader_has_majority_ = declare("leader-has-majority", PropertyKind::always);
  }
  if (options.leases) {
    lease_excludes_others_ = declare("lease-excludes-others", PropertyKind::always);
  }
  watch(&RaftProperties::on_voted);
  watch(&RaftProperties::on_won_pre_vote);
  watch(&RaftProperties::on_became_leader);
  watch(&RaftProperties::on_truncated);
  watch(&RaftProperties::on_appended);
  watch(&RaftProperties::on_committed);
  watch(&RaftProperties::on_compacted);
  watch(&RaftProperties::on_change_answered);
  watch<Repaired>([this](const auto&, auto& node) { check_retained(node); });
  world_.watch_roles([this](const sim::Node& node) {
    const Raft* server = node.program<Raft>();
    if (server != nullptr && server == server_on(node.id())) check_retained(node);
  });
  held_on<rsm::Deduplicated>(retry_deduplicated_);
  held_on<SnapshotInstalled>(snapshot_installed_);
}

// Returns the group's server on the node `id`, or null while it is down.
const Raft* RaftProperties::server_on(sim::NodeId id) const {
  const sim::Node* node = world_.node(id).find_component(component_);
  return node != nullptr ? node->program<Raft>() : nullptr;
}

bool RaftProperties::has_reported_damage(sim::NodeId id) const {
  return std::ranges::any_of(world_.damaged_files(),
                             [&](const auto& report) { return report.first == id; });
}

// Checks that a server votes for at most one candidate per term, even across crashes. Election
// Safety depends on this.
void RaftProperties::on_voted(const Voted& event, sim::Node& node) {
  voters_[{event.term, event.candidate}].push_back(node.id());
  Voted& latest = votes_.try_emplace(node.id(), event).first->second;
  // Ignore a vote whose sync finished after that of a later term's vote.
  if (event.term < latest.term) return;
  expect(one_vote_per_term_, latest.term != event.term || latest.candidate == event.candidate, [&] {
    return node.name() + " voted for " + world_.node(latest.candidate).name() + " and for " +
           world_.node(event.candidate).name() + " in term " + number(event.term);
  });
  latest = event;
}

// Checks that a pre-vote did not succeed while a majority was hearing from a leader. A server must
// have rejected the pre-vote if it last heard from a leader before the pre-vote began and still
// within the minimum election timeout. Clocks may run at 0.5 to 1.5 times real speed, so the
// comparison with the candidate's measured duration uses a factor of 3.
void RaftProperties::on_won_pre_vote(const WonPreVote& event, const sim::Node& node) {
  if (!no_disruptive_election_) return;
  // The candidate's clock may have stopped during a pause, so `event.duration` may be too small.
  if (world_.now() - woke_at_[node.id()] <= 2 * event.duration) return;
  const Raft& candidate = raft(node);
  const auto would_reject = [&](sim::NodeId id) {
    const Raft* server = server_on(id);
    return id != node.id() && server != nullptr && server->role() != Role::leader &&
           server->time_since_contact() > 3 * event.duration &&
           server->time_since_contact() < server->options().election_timeout.low;
  };
  const std::vector<sim::NodeId>& servers = candidate.membership().members();
  const auto count =
      static_cast<std::size_t>(std::count_if(servers.begin(), servers.end(), would_reject));
  expect(*no_disruptive_election_, count < servers.size() - servers.size() / 2, [&] {
    return node.name() + " starts an election in term " + number(event.term) + ", though " +
           number(count) + " of " + number(servers.size()) + " servers have a live leader";
  });
}

// Checks that, with check quorum, a leader steps down when it loses contact with a majority. Paused
// leaders are exempt. The grace period covers a leader that has just resumed or changed
// configuration, which notices only at its next heartbeat.
void RaftProperties::check_leaders() {
  if (!leader_has_majority_) return;
  for (const sim::NodeId id : servers_) {
    const sim::Node& node = world_.node(id);
    const Raft* server = server_on(id);
    const bool leads =
        server != nullptr && server->role() == Role::leader && !world_.is_paused(node.id());
    // This server runs a version without check quorum.
    if (leads && !server->options().check_quorum) continue;
    if (!leads || server->time_since_contact() <= server->options().election_timeout.high) {
      without_majority_since_.erase(node.id());
      continue;
    }
    const sim::Time since =
        without_majority_since_.try_emplace(node.id(), world_.now()).first->second;
    const bool is_within_limit = world_.now() - since <= 2 * server->options().heartbeat;
    expect(*leader_has_majority_, is_within_limit, [&] {
      const auto waited =
          std::chrono::duration_cast<std::chrono::milliseconds>(server->time_since_contact());
      return node.name() + " leads term " + number(server->current_term()) +
             ", and no majority has answered it for " + sim::duration_text(waited);
    });
  }
}

// Election Safety: at most one leader can be elected in a given term.
void RaftProperties::on_became_leader(const BecameLeader& event, sim::Node& node) {
  held(leader_elected_);
  if (!leaderships_.empty() && !leaderships_.contains(event.term)) held(leadership_changed_);
  Leadership& leadership =
      leaderships_.try_emplace(event.term, Leadership{node.id(), 0}).first->second;
  expect(election_safety_, leadership.leader == node.id(), [&] {
    return world_.node(leadership.leader).name() + " and " + node.name() + " both lead term " +
           number(event.term);
  });
  leadership = {node.id(), event.last_index};
  check_votes(node, event.term);
  check_completeness(raft(node).log(), event.term, node);
  check_leaders();
  if (lease_excludes_others_) check_leases(node, event.term);
}

// Checks that no leader is elected while another still holds a read lease (dissertation, section
// 6.4.1).
void RaftProperties::check_leases(const sim::Node& elected, Term term) {
  for (const sim::NodeId id : servers_) {
    const sim::Node& node = world_.node(id);
    const Raft* server = server_on(id);
    if (server == nullptr || node.id() == elected.id() || world_.is_paused(node.id())) continue;
    // The votes arrived late, and this server is already in a later term.
    if (server->current_term() > term) continue;
    expect(*lease_excludes_others_, !server->can_read_under_lease(), [&] {
      return elected.name() + " leads term " + number(term) + ", while " + node.name() +
             ", leader of term " + number(server->current_term()) +
             ", still serves reads under its lease";
    });
  }
}

// Leader Completeness: if an entry is committed in a given term, it is present in the logs of the
// leaders of all later terms.
void RaftProperties::check_completeness(const Log& log, Term term, const sim::Node& node) {
  // Binary search for the last entry committed before `term`; commit terms increase along the
  // shadow log. If votes were delayed, a later term may already have committed entries.
  LogIndex last = committed_log_.first();
  for (LogIndex end = committed_log_.last() + 1; end - last > 1;) {
    const LogIndex middle = last + (end - last) / 2;
    (committed_log_[middle].committed_in < term ? last : end) = middle;
  }
  expect(leader_completeness_, matches_committed_log(log, last), [&] {
    LogIndex missing = std::min(last, log.last_index() + 1);
    while (missing > committed_log_.first() + 1 && !matches_committed_log(log, missing - 1))
      --missing;
    const CommittedEntry& entry = committed_log_[missing];
    return node.name() + " leads term " + number(term) + " without the entry of term " +
           number(entry.term) + " at index " + number(missing) + ", which " +
           world_.node(entry.committed_by).name() + " committed in term " +
           number(entry.committed_in);
  });
}

// Leader Append-Only: a leader never overwrites or deletes entries in its log; it only appends new
// entries.
void RaftProperties::on_truncated(const Truncated& event, sim::Node& node) {
  held(suffix_truncated_);
  check_majority();
  expect(leader_append_only_, raft(node).role() != Role::leader, [&] {
    return node.name() + ", leader of term " + number(raft(node).current_term()) +
           ", removed its entries from index " + number(event.from);
  });
}

void RaftProperties::on_appended(const Appended& event, sim::Node& node) {
  const Raft& server = raft(node);
  // Only a known end bounds the repair.
  if (server.is_repairing() && server.lost_end()->index != kUnknownIndex)
    catching_up_at_ = world_.now();
  if (server.role() == Role::leader) {
    LogIndex& last_index = leaderships_[server.current_term()].last_index;
    expect(leader_append_only_, event.first == last_index + 1, [&] {
      return node.name() + ", leader of term " + number(server.current_term()) +
             ", wrote at index " + number(event.first) + " after " + number(last_index);
    });
    last_index = event.last;
    check_single_change(node, event.last);
  } else if (server.role() == Role::candidate) {
    expect(election_safety_, node.name() + " changes its log while it is a candidate in term " +
                                 number(server.current_term()));
  }
  for (LogIndex i = event.first; i <= event.last; ++i) check_matching(server.log(), i, node);
}

// Returns true if `log` matches the shadow log up to `index`. If either has compacted that index,
// compares at the first index that both retain.
bool RaftProperties::matches_committed_log(const Log& log, LogIndex index) const {
  const LogIndex at = std::max({index, log.before_first(), committed_log_.first()});
  // Pitfall: once a broken variant has diverged, a snapshot may be ahead of the shadow log.
  return at <= std::min(log.last_index(), committed_log_.last()) &&
         log.checksum(at) == committed_log_[at].checksum;
}

// Log Matching: if two logs contain an entry with the same index and term, they are identical up to
// that index.
void RaftProperties::check_matching(const Log& log, LogIndex index, const sim::Node& node) {
  if (index < first_seen_.first()) return;  // A server has lost its snapshot to damage.
  const ObservedEntry now{log.term_at(index), log.checksum(index)};
  if (index > first_seen_.last()) first_seen_.resize_to(index);
  ObservedEntry& first = first_seen_[index];
  if (first.term == 0) first = now;
  const std::uint64_t seen =
      first.term == now.term
          ? first.checksum
          : conflicting_entries_.try_emplace({index, now.term}, now.checksum).first->second;
  expect(log_matching_, seen == now.checksum, [&] {
    return node.name() + " has an entry of term " + number(now.term) + " at index " +
           number(index) + ", as another log has, but they differ there or before";
  });
}

// State Machine Safety: if a server has applied an entry at an index, no other server ever applies
// a different entry at that index.
void RaftProperties::on_committed(const Committed& event, sim::Node& node) {
  const Raft& server = raft(node);
  const Log& log = server.log();
  held(entry_committed_);
  if (event.through <= committed_when_healed_) catching_up_at_ = world_.now();
  if (event.through < committed_log_.first()) {
    if (has_reported_damage(node.id())) return;  // It may have lost its snapshot.
    return expect(state_machine_safety_, node.name() + " went back to index " +
                                             number(event.through) +
                                             ", after every server had a snapshot up to index " +
                                             number(committed_log_.first()));
  }
  const LogIndex known = std::min(event.through, committed_log_.last());
  const bool is_same = matches_committed_log(log, known);
  expect(state_machine_safety_, is_same, [&] {
    return node.name() + " applied entries up to index " + number(known) +
           " that are not the committed ones (committed by term " +
           number(committed_log_[known].committed_in) + ")";
  });
  if (!is_same) return;
  if (event.through > known) {
    record_commit(log, event, node);
    check_majority();
    check_newest_leader();
  }
  check_configuration(node, event.through);
  record_stored(node.id(), log, event.through);
  const auto* replica = node.program<rsm::AnyReplica>();
  if (replica == nullptr) return;  // The state machine is of an unknown kind.
  const std::uint64_t fingerprint = replica->sessions().fingerprint;
  expect(state_machine_safety_, fingerprint == committed_log_[event.through].fingerprint, [&] {
    return node.name() + " applied the entries up to index " + number(event.through) +
           " and is not in the state that they produce";
  });
}

// Returns true if `server` has the committed entries up to `index` on its disk, or is under repair
// and withholds its vote from every candidate that lacks them.
bool RaftProperties::keeps_committed(const Raft& server, LogIndex index) const {
  return server.lost_end() >= Position{committed_log_[index].term, index} ||
         (server.is_durable(index) && matches_committed_log(server.log(), index));
}

// Entries that only a snapshot holds are left out. Other servers have committed them, so this one
// need not notice their loss. REQUIRES: `log` matches the shadow log up to `index`.
void RaftProperties::record_stored(sim::NodeId id, const Log& log, LogIndex index) {
  if (index > log.before_first() && log.is_durable(index))
    stored_through_[id] = std::max(stored_through_[id], index);
}

// Checks that a server has not forgotten committed entries that were on its disk. Otherwise the
// fault would show only when the other copies are needed too.
void RaftProperties::check_retained(const sim::Node& node) {
  const Raft& server = raft(node);
  LogIndex& stored = stored_through_[node.id()];
  if (stored <= committed_log_.first()) return;
  // A server in an earlier term has not helped to commit the entries, or has lost its whole disk,
  // which is beyond Raft's fault model.
  if (server.current_term() < committed_log_[stored].committed_in) {
    stored = 0;
    return;
  }
  const bool is_follower = server.role() == Role::follower;
  if (is_follower ? keeps_committed(server, stored) : matches_committed_log(server.log(), stored))
    return;
  expect(committed_is_on_majority_, node.name() + " had the committed entries up to index " +
                                        number(stored) + " on its disk, and has lost some of them");
}

// Checks that committed entries remain durable on a majority (section 5.3). A server that is down
// cannot be inspected and is assumed to have them.
void RaftProperties::check_majority() {
  const LogIndex last = committed_log_.last();
  const auto has_all = [&](sim::NodeId id) {
    const Raft* server = server_on(id);
    if (server == nullptr) return true;
    if (!keeps_committed(*server, last)) return false;
    if (!server->lost_end()) record_stored(id, server->log(), last);
    return true;
  };
  const auto expect_majority = [&](const std::vector<sim::NodeId>& members) {
    const auto count =
        static_cast<std::size_t>(std::count_if(members.begin(), members.end(), has_all));
    expect(committed_is_on_majority_, members.empty() || count > members.size() / 2, [&] {
      return "the entries up to index " + number(last) + " are committed, and " + number(count) +
             " of " + number(members.size()) + " servers have them on their disks";
    });
  };
  expect_majority(members_);
  if (!outgoing_.empty()) expect_majority(outgoing_);
}

// Checks Leader Completeness again for the newest leader, which may have been elected while entries
// of an earlier term were still being replicated to a majority.
void RaftProperties::check_newest_leader() {
  const auto& [term, leadership] = *leaderships_.rbegin();
  const sim::Node& node = world_.node(leadership.leader);
  const Raft* server = server_on(node.id());
  const bool leads = server != nullptr && server->role() == Role::leader;
  if (leads && server->current_term() == term) check_completeness(server->log(), term, node);
}

void RaftProperties::before_healing() {
  check_leaders();
  healed_at_ = world_.now();
  committed_when_healed_ = committed_log_.last();
}

// With small batches, a long backlog takes time. A server fails only if it stops making progress.
sim::Duration RaftProperties::extend_run() {
  const sim::Time now = world_.now();
  if (now - healed_at_ < kCatchUpTimeout || now - catching_up_at_ >= kCatchUpTimeout) return {};
  for (const sim::NodeId id : servers_) {
    const Raft* server = server_on(id);
    if (server != nullptr &&
        (server->commit_index() < committed_when_healed_ || server->is_repairing()))
      return kCatchUpTimeout;
  }
  return {};
}

// Checks that every running server has caught up, which may take an election.
void RaftProperties::check_liveness() {
  const bool is_overdue = world_.now() - healed_at_ >= kCatchUpTimeout;
  for (const sim::NodeId id : servers_) {
    const sim::Node& node = world_.node(id);
    const Raft* server = server_on(id);
    if (server == nullptr) continue;
    if (server->is_repairing()) {
      expect_eventually(replicas_catch_up_, false, is_overdue,
                        [&] { return node.name() + " has not repaired its damaged files"; });
      continue;
    }
    expect_eventually(
        replicas_catch_up_, server->commit_index() >= committed_when_healed_, is_overdue, [&] {
          return node.name() + " has applied entries up to index " +
                 number(server->commit_index()) + ", and those up to index " +
                 number(committed_when_healed_) + " were committed before the faults were healed";
        });
  }
}

// Discards the shadow entries that every server has compacted, to bound memory in long runs.
void RaftProperties::on_compacted(const Compacted& event, const sim::Node& node) {
  check_majority();
  compacted_through_[node.id()] = event.through;
  LogIndex by_all = event.through;
  for (const sim::NodeId server : raft(node).servers()) {
    by_all = std::min(by_all, compacted_through_[server]);
  }
  committed_log_.discard_before(by_all);
  first_seen_.discard_before(by_all);
}

void RaftProperties::record_commit(const Log& log, const Committed& event, const sim::Node& node) {
  members_ = raft(node).membership().members();
  outgoing_ = raft(node).membership().outgoing();
  for (LogIndex i = committed_log_.last() + 1; i <= event.through; ++i) {
    const sim::Payload& command = log[i].command;
    if (command && command.holds<rsm::Request>()) reference_.admit(i, command.get<rsm::Request>());
    if (is_configuration_change(log[i])) {
      committed_members_.change(i, log[i], raft(node).options().rules.replacement_is_joint);
      configurations_.push_back(
          {world_.now(), committed_members_.members(), committed_members_.is_joint()});
    }
    committed_log_.push_back(
        {log.checksum(i), log.term_at(i), event.term, node.id(), reference_.fingerprint});
  }
}

}  // namespace ordeal::protocols::raft
