// Implements single-server membership changes (dissertation, section 4.1). Every majority of the
// old configuration overlaps every majority of the new one, so no joint configuration is needed.
#include <algorithm>

#include "protocols/algorithms/raft/raft.hpp"

namespace ordeal::protocols::raft {

ClientReply Raft::on(const ChangeMembers& request, sim::NodeId) {
  if (role_ != Role::leader || is_transferring_) return reply(Status::not_leader);
  const Term term = current_term();
  const bool adds = request.adds;
  const bool is_new = adds && !members_.has(request.server);
  if (!wait_until_change_is_allowed(term, is_new ? request.server : node_.id()))
    return reply(Status::deposed);
  // Pitfall: check only after the wait. Before it, the configuration may be uncommitted, and two
  // concurrent requests could each remove one of the last two members.
  if (members_.has(request.server) == adds) return confirmed_reply(Status::ok);  // a duplicate
  // Refuse to remove the last member.
  if (!adds && members_.members().size() == 1) return confirmed_reply(Status::mismatch);
  ConfigurationChange change;
  (adds ? change.added : change.removed) = request.server;
  return commit_change(sim::Payload::of(change));
}

// Answers a request that changes nothing. Pitfall: this is a read of the configuration, and a
// deposed leader would report an old one. An operator might then shut down a server that still
// votes.
ClientReply Raft::confirmed_reply(Status status) {
  return reply(read_index().status == Status::ok ? status : Status::deposed);
}

// Appends a ConfigurationChange and blocks until it is committed or leadership is lost.
ClientReply Raft::commit_change(sim::Payload change) {
  return reply(append_and_wait(std::move(change)) ? Status::ok : Status::deposed);
}

// Waits until a configuration change may start: earlier changes are committed and `new_member` has
// caught up. Returns false on timeout or if this server is no longer leader of `term`.
bool Raft::wait_until_change_is_allowed(Term term, sim::NodeId new_member) {
  // Pitfall: the previous leader may have started its own change, in an entry that reached only a
  // few servers. A majority of its configuration and a majority of ours need not overlap.
  // Committing an entry of our term first ensures that its entry can no longer be committed.
  const LogIndex needed = options_.rules.change_needs_own_commit ? no_op_index_ : 0;
  const auto is_caught_up = [&] {
    const auto server = std::find_if(followers_.begin(), followers_.end(),
                                     [&](const Follower& f) { return f.id == new_member; });
    return server == followers_.end() || server->match_index >= commit_index_;
  };
  const bool is_ready = progress_.wait(options_.election_timeout.high, [&] {
    const bool is_settled =
        commit_index_ >= std::max(needed, members_.changed_at()) && !members_.is_joint();
    return !leads(term) || (is_settled && is_caught_up());
  });
  return is_ready && leads(term);
}

// Recomputes, from the latest configuration, which servers count toward majorities.
void Raft::refresh_voter_status() {
  const auto voter_status_of = [this](sim::NodeId server) {
    const Membership::Members& old = members_.outgoing();
    return VoterStatus{members_.has(server),
                       std::find(old.begin(), old.end(), server) != old.end()};
  };
  voter_status_ = voter_status_of(node_.id());
  for (Follower& follower : followers_) follower.voter_status = voter_status_of(follower.id);
}

// Steps down once this leader's own removal is committed. Until then it keeps leading, but does not
// count itself in majorities.
void Raft::step_down_if_removed() {
  if (voter_status_.has_vote() || role_ != Role::leader || commit_index_ < members_.changed_at())
    return;
  become_follower(current_term());
}

}  // namespace ordeal::protocols::raft
