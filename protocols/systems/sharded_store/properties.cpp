#include "protocols/systems/sharded_store/properties.hpp"

#include <algorithm>

#include "protocols/systems/sharded_store/map_server.hpp"
#include "protocols/systems/sharded_store/shard.hpp"

namespace ordeal::protocols::sharded_store {
namespace {

std::string name_of(const commit::TransactionId& transaction) {
  return "transaction " + std::to_string(transaction.session) + "." +
         std::to_string(transaction.number);
}

// Returns the state machine of the group's most advanced running replica, or null if none runs.
template <class Machine>
const Machine* latest(sim::World& world, const consensus::Group& group) {
  const rsm::Replica<Machine>* best = nullptr;
  for (const sim::NodeId id : group.servers) {
    const sim::Node* component = world.node(id).find_component(group.component);
    const auto* replica = component != nullptr ? rsm::replica_on<Machine>(*component) : nullptr;
    if (replica != nullptr && (best == nullptr || replica->applied() > best->applied()))
      best = replica;
  }
  return best != nullptr ? &best->machine() : nullptr;
}

}  // namespace

StoreProperties::StoreProperties(sim::World& world, const Layout& layout)
    : WorldProperties(world),
      layout_(layout),
      owners_(layout.initial_ranges),
      applied_(layout.shards.size()) {
  watch<Ended>([this](const Ended& event, sim::Node& node) {
    if (const auto shard = first_to_apply(node)) on_ended(event, *shard);
  });
  watch<MoveAdvanced>([this](const MoveAdvanced& event, sim::Node& node) {
    if (first_to_apply(node)) on_move_advanced(event, node);
  });
  held_on<Redirected>(client_redirected_);
}

// Returns the shard of `component` if no replica has applied its current command before.
std::optional<ShardIndex> StoreProperties::first_to_apply(const sim::Node& component) {
  const auto* replica = rsm::replica_on<Shard>(component);
  const auto group =
      std::ranges::find(layout_.shards, component.component_name(), &consensus::Group::component);
  const auto shard = static_cast<ShardIndex>(group - layout_.shards.begin());
  if (replica == nullptr || replica->applied() <= applied_.at(shard)) return std::nullopt;
  applied_[shard] = replica->applied();
  return shard;
}

void StoreProperties::on_ended(const Ended& event, ShardIndex shard) {
  for (const std::string& key : event.written) {
    expect(only_owner_writes_, owners_.owner(key) == shard, [&] {
      return shard_name(shard) + " writes " + key + ", which belongs to " +
             shard_name(owners_.owner(key));
    });
  }
  if (!event.transaction) return;
  const auto [known, is_first] = committed_.emplace(*event.transaction, event.committed);
  expect(all_or_nothing_, known->second == event.committed, [&] {
    return shard_name(shard) + (event.committed ? " has committed " : " has aborted ") +
           name_of(*event.transaction) + ", and another shard has not";
  });
  if (event.committed && !is_first) held(cross_shard_commit_);
}

void StoreProperties::on_move_advanced(const MoveAdvanced& event, const sim::Node& component) {
  if (event.step == MoveStep::installed) owners_.assign(event.move.range, event.move.to);
  if (event.step == MoveStep::dropped) held(range_moved_);
  if (event.step == MoveStep::frozen &&
      rsm::replica_on<Shard>(component)->machine().has_locks(event.move.range))
    held(move_during_commit_);
}

void StoreProperties::before_healing() {
  healed_at_ = world_.now();
  if (const auto* directory = latest<Directory>(world_, layout_.map))
    moves_begun_ = directory->state.moves;
  for (ShardIndex index = 0; index < layout_.shards.size(); ++index) {
    const Shard* shard = latest<Shard>(world_, layout_.shards[index]);
    if (shard == nullptr) continue;
    for (const auto& prepared : shard->state.prepared)
      in_doubt_.emplace_back(index, prepared.first);
  }
}

// Transactions and moves that began after the faults were healed may still be in progress.
void StoreProperties::check_liveness() {
  const bool is_overdue = world_.now() - healed_at_.value() >= kCatchUpTimeout;
  for (const auto& entry : in_doubt_) {
    const Shard* shard = latest<Shard>(world_, layout_.shards[entry.first]);
    expect_eventually(
        in_doubt_resolved_, shard == nullptr || !shard->state.prepared.contains(entry.second),
        is_overdue, [&] {
          return shard_name(entry.first) + " is still in doubt about " + name_of(entry.second);
        });
  }
  const auto* directory = latest<Directory>(world_, layout_.map);
  if (directory == nullptr) return;
  const std::optional<Move>& move = directory->state.moving;
  if (moves_begun_ > 0)
    expect_eventually(moves_complete_, !move || move->number > moves_begun_, is_overdue, [&] {
      return "the range that starts at \"" + move->range.first + "\" is still moving from " +
             shard_name(move->from) + " to " + shard_name(move->to);
    });
  check_ranges(directory->state, is_overdue);
}

void StoreProperties::check_ranges(const ShardMap& map, bool is_overdue) {
  for (const auto& range : map.ranges.owners) {
    if (map.moving && map.moving->range.contains(range.first)) continue;
    const Shard* shard = latest<Shard>(world_, layout_.shards[range.second]);
    expect_eventually(ranges_served_, shard == nullptr || shard->owns(range.first), is_overdue,
                      [&] {
                        return "the map gives the range that starts at \"" + range.first +
                               "\" to " + shard_name(range.second) + ", which does not have it";
                      });
  }
}

}  // namespace ordeal::protocols::sharded_store
