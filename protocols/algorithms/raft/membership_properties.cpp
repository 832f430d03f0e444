// Implements the checks of RaftProperties that concern configurations (dissertation, chapter 4).
#include <algorithm>

#include "protocols/algorithms/raft/properties.hpp"

namespace ordeal::protocols::raft {

// Checks that a leader has the votes of a majority of each of its configurations (dissertation,
// section 4.3). It does not rely on Membership::is_majority().
void RaftProperties::check_votes(const sim::Node& elected, Term term) {
  const Membership::Members& voters = voters_[{term, elected.id()}];
  const Membership& membership = raft(elected).membership();
  for (const Membership::Members& members : {membership.members(), membership.outgoing()}) {
    const auto votes = static_cast<std::size_t>(std::ranges::count_if(members, [&](sim::NodeId id) {
      return id == elected.id() || std::ranges::count(voters, id) != 0;
    }));
    if (members.empty() || votes > members.size() / 2) continue;
    expect(election_safety_, elected.name() + " leads term " + std::to_string(term) + " with " +
                                 std::to_string(votes) + " of " + std::to_string(members.size()) +
                                 " votes");
  }
}

// Checks that a leader begins a membership change only after the previous one is committed.
// Majorities of configurations that are two changes apart need not overlap (dissertation, 4.1).
void RaftProperties::check_single_change(const sim::Node& leader, LogIndex index) {
  const Membership& membership = raft(leader).membership();
  if (membership.changed_at() != index || membership.is_joint_at(index - 1)) return;
  if (membership.committed_through() <= committed_log_.last()) return;
  expect(election_safety_, leader.name() + " changes the members at index " +
                               std::to_string(index) + " before the previous change is committed");
}

// Checks that the configuration at `index` is the one that the committed entries produce.
void RaftProperties::check_configuration(const sim::Node& node, LogIndex index) {
  const Membership& own = raft(node).membership();
  if (own.is_joint_at(index) == committed_members_.is_joint_at(index) &&
      std::ranges::is_permutation(own.at(index), committed_members_.at(index)))
    return;
  expect(state_machine_safety_, node.name() + " applied the entries up to index " +
                                    std::to_string(index) +
                                    " and lacks the configuration that they produce");
}

// Checks that the answer to a membership change was true of a committed configuration at some time
// during the request.
void RaftProperties::on_change_answered(const ChangeAnswered& event, const sim::Node&) {
  const std::optional<sim::NodeId> added = event.change.added;
  const std::optional<sim::NodeId> removed = event.change.removed;
  for (auto each = configurations_.rbegin(); each != configurations_.rend(); ++each) {
    const auto has = [&](auto server) { return std::ranges::count(each->members, server) != 0; };
    const bool is_done = (!added || has(added)) && !has(removed);
    const bool is_impossible =
        added ? removed && has(added) == has(removed) : has(removed) && each->members.size() == 1;
    if (!each->is_joint && (event.is_done ? is_done : is_impossible)) return;
    if (each->since < world_.now() - event.elapsed) break;
  }
  const std::string change = (added ? " add " + world_.node(*added).name() : "") +
                             (added && removed ? " and" : "") +
                             (removed ? " remove " + world_.node(*removed).name() : "");
  expect(state_machine_safety_, "the request to" + change + " was " +
                                    (event.is_done ? "acknowledged" : "rejected") +
                                    ", which no committed configuration since then justifies");
}

}  // namespace ordeal::protocols::raft
