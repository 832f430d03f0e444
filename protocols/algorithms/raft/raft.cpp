// Implements role transitions and leader election (Ongaro and Ousterhout 2014, sections 5.1, 5.2
// and 5.4.1).
#include "protocols/algorithms/raft/raft.hpp"

#include "protocols/algorithms/raft/events.hpp"

namespace ordeal::protocols::raft {

Raft::Raft(sim::Node& node, const Options& options, rsm::StateMachine& machine)
    : node_(node),
      options_(options),
      machine_(machine),
      vote_(node),
      salvage_(node, machine, vote_,
               options.rules.damage_is_repaired && options.servers.size() > 1),
      snapshot_file_(node),
      log_(node, machine, snapshot_file_.covers(),
           options.rules.damage_is_repaired ? OnDamage::stop : OnDamage::truncate),
      members_(0, options.members.empty() ? options.servers : options.members),
      work_(node),
      progress_(node) {
  for (const sim::NodeId server : options_.servers) {
    if (server != node_.id()) followers_.push_back({.id = server});
  }
  last_applied_ = commit_index_ = snapshot_file_.covers().last.index;
  if (const auto bytes = snapshot_file_.bytes()) {
    const Snapshot snapshot = Snapshot::of(*bytes);
    machine_.restore(snapshot.machine);
    members_ = {last_applied_, snapshot.members};
  }
  for (LogIndex i = last_applied_ + 1; i <= log_.last_index(); ++i)
    apply_configuration_entry(i, log_[i]);
  refresh_voter_status();
}

void Raft::start() {
  node_.take_role("follower", current_term());
  // Pitfall: just before the crash, this server may have acknowledged a leader whose lease relies
  // on it not voting. Assume that it did.
  const bool assumes_recent_leader = options_.rules.lease_survives_restart;
  last_leader_contact_ =
      lease_clock() - (assumes_recent_leader ? sim::Duration{} : options_.election_timeout.low);
  restart_election_timer();
  if (vote_.lost_end()) node_.spawn("repair", [this] { repair(); });
}

void Raft::become_follower(Term term) {
  const bool was_leader = role_ == Role::leader;
  role_ = Role::follower;
  leader_.reset();
  if (term > current_term()) vote_.enter(term);
  node_.take_role("follower", term);
  // Keep the election timer running. Only a message from the leader or a granted vote resets it.
  if (!was_leader) return;
  for (const Proposal& proposal : proposals_) proposal.result->set(rsm::Status::unknown);
  proposals_.clear();
  work_.notify_all();
  progress_.notify_all();
  restart_election_timer();
  machine_.on_leadership_change();
}

void Raft::become_candidate(ElectionReason reason) {
  role_ = Role::candidate;
  leader_.reset();
  vote_.enter(current_term() + 1);
  vote_.vote(node_.id());
  const Term term = current_term();
  node_.take_role("candidate", term);
  restart_election_timer();
  sync_vote();
  if (!is_candidate_in(term)) return;
  node_.emit(Voted{term, node_.id()});
  votes_ = {node_.id()};
  if (members_.is_majority(votes_)) return become_leader();
  for (const Follower& voter : followers_) {
    if (!voter.voter_status.has_vote()) continue;
    node_.spawn("request_vote",
                [this, id = voter.id, term, reason] { request_vote(id, term, reason); });
  }
}

void Raft::request_vote(sim::NodeId voter, Term term, ElectionReason reason) {
  const RequestVote request{term, node_.id(), log_.last()};
  while (is_candidate_in(term)) {
    const auto vote = reason == ElectionReason::by_transfer
                          ? node_.call(voter, RequestTransferVote{request}, options_.rpc_timeout)
                          : node_.call(voter, request, options_.rpc_timeout);
    if (!vote) continue;
    if (vote->term > current_term()) return become_follower(vote->term);
    // Pitfall: during the call, other votes may have made us leader, or the term may have ended.
    if (!vote->granted || !is_candidate_in(term)) return;
    votes_.push_back(voter);
    if (members_.is_majority(votes_)) become_leader();
    return;
  }
}

Vote Raft::on(const RequestVote& request, sim::NodeId) {
  if (!options_.leases || !has_recent_leader()) return cast_vote(request);
  sync_vote();
  return {current_term(), false};
}

Vote Raft::cast_vote(const RequestVote& request) {
  if (request.term > current_term()) become_follower(request.term);
  const bool has_vote = !vote_.voted_for() || vote_.voted_for() == request.candidate;
  const bool up_to_date = request.last >= vote_threshold() || !options_.rules.vote_needs_log_check;
  const bool granted = request.term == current_term() && has_vote && up_to_date;
  if (granted) {
    election_timer_start_ = node_.clock().monotonic();
    if (!vote_.voted_for()) vote_.vote(request.candidate);
    node_.reached("vote_cast_unsynced");
  }
  sync_vote();
  if (granted) {
    node_.emit(Voted{request.term, request.candidate});
    node_.reached("vote_granted");
  }
  // The vote remains cast in the request's term. If a later term began during the sync, the reply
  // carries that term so that the candidate steps down.
  return {current_term(), granted};
}

// Makes the term and vote durable, blocking if either has changed. Must be called before a message
// reveals them.
void Raft::sync_vote() {
  if (options_.rules.vote_is_synced) vote_.sync();
}

void Raft::become_leader() {
  role_ = Role::leader;
  leader_ = node_.id();
  node_.cancel(election_timer_);
  for (Follower& follower : followers_) {
    follower = {.id = follower.id,
                .next_index = log_.last_index() + 1,
                .sent_at = request_stamp().sent_at,
                .voter_status = follower.voter_status};
  }
  own_match_index_ = 0;
  read_round_ = 0;
  is_transferring_ = lease_is_revoked_ = false;
  const Term term = current_term();
  node_.take_role("leader", term);
  node_.emit(BecameLeader{term, log_.last_index()});
  // Pitfall: set this first. If the server pauses in append(), other fibers may run before we do.
  no_op_index_ = log_.last_index() + 1;
  append({term, {}});
  for (Follower& follower : followers_) {
    node_.spawn("replicate", [this, &follower, term] { replicate(follower, term); });
    for (std::uint64_t i = 1; i < options_.pipeline; ++i) {
      node_.spawn("replicate ahead",
                  [this, &follower, term] { replicate_pipelined(follower, term); });
    }
  }
  node_.spawn("sync_own_log", [this, term] { sync_own_log(term); });
  if (members_.is_joint()) {
    node_.spawn("end_joint_change", [this, term] { end_joint_change(term); });
  }
  if (options_.check_quorum && options_.rules.leader_needs_majority) {
    node_.spawn("watch_majority", [this, term] { check_quorum_loop(term); });
  }
  machine_.on_leadership_change();
}

void Raft::restart_election_timer() {
  node_.cancel(election_timer_);
  election_timer_start_ = node_.clock().monotonic();
  election_timeout_ = node_.draw("election_timeout", options_.election_timeout);
  wait_for_election(election_timeout_);
}

void Raft::wait_for_election(sim::Duration span) {
  election_timer_ = node_.after(span, [this] { on_election_timeout(); });
}

// Starts an election if the timeout has really elapsed. Heartbeats only update
// `election_timer_start_`, because resetting a timer for each would cost more than the heartbeat
// itself. Instead, the timer fires about once per timeout and is set again for the remaining time.
void Raft::on_election_timeout() {
  const sim::Duration left = election_timer_start_ + election_timeout_ - node_.clock().monotonic();
  if (left > sim::Duration::zero()) return wait_for_election(left);
  // Pitfall: the commit index is volatile. After a restart it may precede the entry that added this
  // server, which would then take itself for a learner although its removal is not committed.
  const LogIndex inferred =
      options_.rules.removed_server_campaigns ? members_.committed_through() : 0;
  if (is_repairing() || !members_.may_campaign(node_.id(), std::max(commit_index_, inferred)))
    return restart_election_timer();
  if (options_.pre_vote) return run_pre_vote();
  become_candidate(ElectionReason::by_timeout);
}

}  // namespace ordeal::protocols::raft
