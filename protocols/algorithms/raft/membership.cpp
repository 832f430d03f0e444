#include "protocols/algorithms/raft/membership.hpp"

#include <algorithm>
#include <utility>

namespace ordeal::protocols::raft {
namespace {

bool holds(const Membership::Members& members, sim::NodeId server) {
  return std::find(members.begin(), members.end(), server) != members.end();
}

bool is_majority_of(const Membership::Members& members, const Membership::Members& servers) {
  const auto count = std::count_if(members.begin(), members.end(),
                                   [&](sim::NodeId member) { return holds(servers, member); });
  return static_cast<std::size_t>(count) > members.size() / 2;
}

}  // namespace

const Membership::Configuration& Membership::configuration_at(LogIndex index) const {
  auto configuration = configurations_.rbegin();
  while (configuration->since > index && configuration + 1 != configurations_.rend()) {
    ++configuration;
  }
  return *configuration;
}

bool Membership::has(sim::NodeId server) const { return holds(members(), server); }

bool Membership::is_majority(const Members& servers) const {
  return is_majority_of(members(), servers) && (!is_joint() || is_majority_of(outgoing(), servers));
}

bool Membership::may_campaign(sim::NodeId server, LogIndex committed_index) const {
  // Pitfall: if the committed configuration is joint, its outgoing members are still needed. One of
  // them may be the only server with the C_new entry, and would refuse to vote for any other.
  const Configuration& committed = configuration_at(committed_index);
  return has(server) || holds(outgoing(), server) || holds(committed.members, server) ||
         holds(committed.outgoing, server);
}

LogIndex Membership::committed_through() const {
  return configurations_[std::max<std::size_t>(configurations_.size(), 2) - 2].since;
}

void Membership::change(LogIndex index, const Entry& entry, bool use_joint_consensus) {
  const auto& change = entry.command.get<ConfigurationChange>();
  if (is_joint()) {  // the repeated command is the C_new entry
    configurations_.push_back({index, members(), {}});
    return;
  }
  const bool replaces = change.added && change.removed;
  Members changed = members();
  std::erase_if(changed,
                [&](sim::NodeId id) { return id == change.added || id == change.removed; });
  if (change.added) changed.push_back(*change.added);
  configurations_.push_back(
      {index, std::move(changed), replaces && use_joint_consensus ? members() : Members{}});
}

bool Membership::truncate_from(LogIndex index) {
  const std::size_t before = configurations_.size();
  while (configurations_.size() > 1 && changed_at() >= index) configurations_.pop_back();
  return configurations_.size() < before;
}

}  // namespace ordeal::protocols::raft
