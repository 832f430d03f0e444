// Implements pre-vote and check quorum (dissertation, sections 9.6, 4.2.3 and 6.2). Pre-vote keeps
// a server that was partitioned from deposing a healthy leader. Check quorum makes a leader step
// down when it loses contact with a majority.
#include "protocols/algorithms/raft/events.hpp"
#include "protocols/algorithms/raft/raft.hpp"
#include "protocols/lib/round.hpp"

namespace ordeal::protocols::raft {

// Runs a pre-vote, and starts an election only if a majority would vote for this server. The term
// is not incremented until then.
void Raft::run_pre_vote() {
  // Pitfall: each repeated RequestVote resets the voter's election timer. A candidate that receives
  // no replies must stop sending them, or no other server will start an election.
  if (role_ == Role::candidate) become_follower(current_term());
  restart_election_timer();  // retries if too few servers reply
  const Term term = current_term();
  const sim::Duration began = node_.clock().monotonic();
  std::vector<sim::NodeId> voters;
  for (const Follower& voter : followers_) {
    if (voter.voter_status.has_vote()) voters.push_back(voter.id);
  }
  const RequestPreVote request{{term + 1, node_.id(), log_.last()}};
  const auto round = call_all(node_, voters, request, options_.rpc_timeout);
  std::vector<sim::NodeId> votes = {node_.id()};
  for (std::size_t i = 0; !members_.is_majority(votes); ++i) {
    if (!round->wait_for(i + 1)) return;
    const auto& [voter, vote] = round->responses()[i];
    if (vote.term > current_term()) return become_follower(vote.term);
    if (vote.granted) votes.push_back(voter);
  }
  // Pitfall: during the wait, a leader may have been elected or may have become reachable again.
  if (current_term() != term || role_ == Role::leader || has_recent_leader()) return;
  node_.emit(WonPreVote{term + 1, node_.clock().monotonic() - began});
  become_candidate(ElectionReason::by_timeout);
}

Vote Raft::on(const RequestPreVote& request, sim::NodeId) {
  const bool is_needed = !has_recent_leader() || !options_.rules.pre_vote_needs_no_leader;
  const bool could_win =
      request.vote.term > current_term() && request.vote.last >= vote_threshold();
  sync_vote();
  return {current_term(), is_needed && could_win};
}

// Returns true if this server has heard from a leader within the minimum election timeout. On a
// leader, returns true if a majority has heard from it within that time.
bool Raft::has_recent_leader() const {
  return lease_clock() - (role_ == Role::leader ? last_majority_contact() : last_leader_contact_) <
         options_.election_timeout.low;
}

// Implements check quorum: steps down if no majority has responded within the maximum election
// timeout. Such a leader can neither commit entries nor confirm reads, so its clients should go
// elsewhere.
void Raft::check_quorum_loop(Term term) {
  while (leads(term)) {
    if (lease_clock() - last_majority_contact() > options_.election_timeout.high) {
      return become_follower(term);
    }
    node_.sleep(options_.heartbeat);
  }
}

// Returns the latest time T such that a majority has replied to requests sent at or after T.
sim::Duration Raft::last_majority_contact() const {
  return sim::Duration{static_cast<sim::Duration::rep>(
      majority_value(&Follower::sent_at, static_cast<std::uint64_t>(lease_clock().count())))};
}

}  // namespace ordeal::protocols::raft
