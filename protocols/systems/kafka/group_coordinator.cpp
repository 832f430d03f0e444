#include "protocols/systems/kafka/group_coordinator.hpp"

#include <algorithm>

#include "protocols/systems/kafka/events.hpp"

namespace ordeal::protocols::kafka {

void GroupCoordinator::replay(const Record& record) {
  if (record.is_marker()) {
    for (auto& [name, group] : groups_) {
      const auto pending = group.pending.extract(record.producer.id);
      if (pending.empty() || record.kind == RecordKind::abort) continue;
      for (const auto& [partition, offset] : pending.mapped()) group.committed[partition] = offset;
    }
    return;
  }
  Group& group = groups_[record.key];
  const auto change = from_content<GroupRecord>(record.content);
  Positions& offsets =
      record.kind == RecordKind::plain ? group.committed : group.pending[record.producer.id];
  for (const auto& [partition, offset] : change.offsets) offsets[partition] = offset;
  if (change.generation == 0) return;
  group.generation = change.generation;
  group.is_rebalancing = false;
  group.members.clear();
  for (const auto& [member, partitions] : change.members)
    group.members[member] = {change.generation, false, node_.clock().monotonic(), partitions};
}

GroupCoordinator::MemberState* GroupCoordinator::find_member(const Membership& sender) {
  std::map<Member, MemberState>& members = groups_[sender.group].members;
  const auto found = members.find(sender.member);
  const bool is_member = found != members.end() && found->second.generation == sender.generation;
  return is_member ? &found->second : nullptr;
}

// Membership

// A duplicate of an earlier `JoinGroup` must not count as rejoining: its sender has revoked nothing
// and may be processing its partitions.
Assignment GroupCoordinator::on(const JoinGroup& request, sim::NodeId) {
  if (!catch_up()) return respond<Assignment>(Error::not_leader);
  const Membership& sender = request.sender;
  MemberState& state = groups_[sender.group].members[sender.member];
  if (state.generation <= sender.generation) {
    state.has_joined = true;
    state.last_heartbeat = node_.clock().monotonic();
    groups_[sender.group].subscription = request.subscription;
    rebalance(sender.group);
  }
  const auto successor = [&]() -> const MemberState* {
    const Generation latest = groups_[sender.group].generation;
    return latest > sender.generation ? find_member({sender.group, sender.member, latest})
                                      : nullptr;
  };
  const Error error = await([&] { return successor() != nullptr; });
  if (error != Error::none) return respond<Assignment>(error);
  return settle(Assignment{Error::none, successor()->generation, successor()->partitions});
}

// A rejected heartbeat must not extend the session. A member that can send but not receive never
// rejoins, so keeping its session alive would block the rebalance for the whole group.
GroupStatus GroupCoordinator::on(const GroupHeartbeat& request, sim::NodeId) {
  if (!catch_up()) return respond<GroupStatus>(Error::not_leader);
  MemberState* state = find_member(request.sender);
  if (state == nullptr || groups_[request.sender.group].is_rebalancing)
    return respond<GroupStatus>(Error::fenced_member);
  state->last_heartbeat = node_.clock().monotonic();
  return respond<GroupStatus>(Error::none);
}

void GroupCoordinator::check_timeouts() {
  if (!options_.group.rules.expel_on_session_timeout) return;
  for (auto& [name, group] : groups_) {
    const Generation generation = group.generation;
    const auto expelled = std::erase_if(group.members, [&](const auto& member) {
      const sim::Duration silence = node_.clock().monotonic() - member.second.last_heartbeat;
      if (silence < options_.group.session) return false;
      node_.emit(Expelled{member.first, generation});
      return true;
    });
    if (expelled != 0) rebalance(name);
  }
}

// Starts a rebalance, and completes it if all members have rejoined. Partitions are assigned
// round-robin.
void GroupCoordinator::rebalance(const std::string& name) {
  Group& group = groups_[name];
  group.is_rebalancing = true;
  const auto is_awaited = [](const auto& member) { return !member.second.has_joined; };
  if (options_.group.rules.rebalance_waits && std::ranges::any_of(group.members, is_awaited))
    return;
  GroupRecord next{group.generation + 1};
  for (const auto& [member, state] : group.members) {
    const std::size_t turn = next.members.size();
    std::vector<Partition>& partitions = next.members[member];
    for (std::size_t i = turn; i < group.subscription.size(); i += group.members.size())
      partitions.push_back(group.subscription[i]);
  }
  write({.key = name, .content = to_content(next)});
}

// Offsets

// Zombie fencing (KIP-447). Suppose n1 fetches a record and is paused. It is expelled from the
// group, and n2 processes the record. When n1 resumes, it processes the record again in an
// otherwise valid transaction, so its offsets must be rejected by their generation.
GroupStatus GroupCoordinator::on(const CommitOffsets& request, sim::NodeId) {
  if (!catch_up()) return respond<GroupStatus>(Error::not_leader);
  if (options_.group.rules.commit_is_fenced && find_member(request.sender) == nullptr) {
    node_.emit(Fenced{request.sender});
    return respond<GroupStatus>(Error::fenced_member);
  }
  const std::string content = to_content(GroupRecord{.offsets = request.offsets});
  return settle(GroupStatus{
      write({request.sender.group, 0, content, request.kind, request.producer, request.sequence})});
}

// A previous owner may have added offsets to a transaction that is still open. If it commits, the
// records before those offsets have been processed, so the new owner must wait for the outcome.
// Checking the generation keeps a deposed coordinator from answering with older offsets.
Offsets GroupCoordinator::on(const FetchOffsets& request, sim::NodeId) {
  if (!catch_up()) return respond<Offsets>(Error::not_leader);
  const MemberState* state = find_member(request.sender);
  if (state == nullptr) return respond<Offsets>(Error::fenced_member);
  Group& group = groups_[request.sender.group];
  Offsets offsets;
  for (const Partition partition : state->partitions) {
    const auto has_it = [&](const auto& pending) { return pending.second.contains(partition); };
    if (options_.group.rules.await_pending_offsets && std::ranges::any_of(group.pending, has_it))
      return respond<Offsets>(Error::busy);
    offsets.positions[partition] = group.committed[partition];
  }
  return settle(offsets);
}

}  // namespace ordeal::protocols::kafka
