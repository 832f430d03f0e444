// Implements pre-vote and check quorum (dissertation, sections 9.6, 4.2.3 and 6.2). Pre-vote keeps
// a server that was partitioned from deposing a healthy leader. Check quorum makes a leader step
// down when it loses contact with a majority.
#include "protocols/lib/round.hpp"
#include "protocols/raft/facts.hpp"
#include "protocols/raft/raft.hpp"

namespace ordeal::protocols::raft {

// Runs a pre-vote, and starts an election only if a majority would vote for this server. The term
// is not incremented until then.
void Raft::canvass() {
  // Pitfall: each repeated RequestVote resets the voter's election timer. A candidate that receives
  // no replies must stop sending them, or no other server will start an election.
  if (role_ == Role::candidate) become_follower(current_term());
  restart_election_timer();  // retries if too few servers reply
  const Term term = current_term();
  const sim::Duration began = node_.clock().monotonic();
  std::vector<sim::NodeId> voters;
  for (const Follower& voter : followers_) {
    if (voter.seat.has_vote()) voters.push_back(voter.id);
  }
  const RequestPreVote question{{term + 1, node_.id(), log_.last()}};
  const auto round = ask_all(node_, voters, question, options_.rpc_timeout);
  std::vector<sim::NodeId> votes = {node_.id()};
  for (std::size_t i = 0; !members_.is_majority(votes); ++i) {
    if (!round->wait_for(i + 1)) return;
    const auto& [voter, vote] = round->answers()[i];
    if (vote.term > current_term()) return become_follower(vote.term);
    if (vote.granted) votes.push_back(voter);
  }
  // Pitfall: during the wait, a leader may have been elected or may have become reachable again.
  if (current_term() != term || role_ == Role::leader || hears_leader()) return;
  node_.note(Canvassed{term + 1, node_.clock().monotonic() - began});
  become_candidate(Election::by_timeout);
}

Vote Raft::on(const RequestPreVote& request, sim::NodeId) {
  const bool is_needed = !hears_leader() || !options_.rules.pre_vote_needs_silence;
  const bool could_win = request.vote.term > current_term() && request.vote.last >= log_.last();
  sync_vote();
  return {current_term(), is_needed && could_win};
}

// Returns true if this server has heard from a leader within the minimum election timeout. On a
// leader, returns true if a majority has heard from it within that time.
bool Raft::hears_leader() const {
  return lease_clock() - (role_ == Role::leader ? heard_by_majority() : leader_heard_at_) <
         options_.election_timeout.low;
}

// Implements check quorum: steps down if no majority has responded within the maximum election
// timeout. Such a leader can neither commit entries nor confirm reads, so its clients should go
// elsewhere.
void Raft::watch_majority(Term term) {
  while (leads(term)) {
    if (lease_clock() - heard_by_majority() > options_.election_timeout.high) {
      return become_follower(term);
    }
    node_.sleep(options_.heartbeat);
  }
}

// Returns the latest time T such that a majority has replied to requests sent at or after T.
sim::Duration Raft::heard_by_majority() const {
  return sim::Duration{static_cast<sim::Duration::rep>(
      reached_by_majority(&Follower::asked_at, static_cast<std::uint64_t>(lease_clock().count())))};
}

}  // namespace ordeal::protocols::raft
