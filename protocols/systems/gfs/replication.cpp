// The master's management of replicas: placement (section 4.2), re-replication (4.3), garbage
// collection (4.4) and stale replica detection (4.5).

#include <limits>

#include "protocols/lib/round.hpp"
#include "protocols/systems/gfs/master.hpp"

namespace ordeal::protocols::gfs {

// The metadata only moves forward, so even a deposed master never deletes a current replica.
void Master::on(const Heartbeat& heartbeat, sim::NodeId from) {
  servers_[from] = {heartbeat.rack, now() + config_.dead_after, heartbeat.replicas.size()};
  Garbage garbage;
  for (const auto& [handle, version] : heartbeat.replicas) {
    const ChunkRecord* record = metadata().chunk(handle);
    if (record == nullptr) {
      if (handle <= metadata().state.last_handle)
        garbage.below[handle] = std::numeric_limits<Version>::max();
    } else if (version < record->version && config_.rules.stale_replicas_are_ignored) {
      garbage.below[handle] = record->version;
    } else {
      Location& location = chunks_[handle].locations[from];
      location = {std::max(location.version, version), now()};
    }
  }
  if (!garbage.below.empty()) node_.send(from, std::move(garbage));
}

// A new master waits for the chunkservers' reports, or it would make healthy replicas stale.
bool Master::is_in_safe_mode() const {
  return servers_.size() < config_.chunkservers.size() && now() < began_at_ + config_.dead_after;
}

// Returns the servers that have recently reported a current replica. REQUIRES: the chunk exists.
Servers Master::current_replicas(Handle handle) {
  const Version version = metadata().chunk(handle)->version;
  Servers servers;
  for (const auto& [server, location] : chunks_[handle].locations) {
    const bool is_current =
        location.version >= version || !config_.rules.stale_replicas_are_ignored;
    if (is_current && now() < location.reported_at + config_.dead_after) servers.push_back(server);
  }
  return servers;
}

// Placement

bool Master::is_in_one_rack(const Servers& servers) const {
  return std::ranges::all_of(servers, [&](sim::NodeId server) {
    return servers_.at(server).rack == servers_.at(servers.front()).rack;
  });
}

// Returns the live server that should get the next replica, if there is one. The second replica
// goes to another rack, to survive the loss of a rack. Further ones share a rack with an existing
// replica, to save bandwidth between racks. Otherwise the least loaded server wins.
std::optional<sim::NodeId> Master::next_target(const Servers& chosen,
                                               const Servers& avoided) const {
  std::optional<sim::NodeId> best;
  std::pair<bool, std::size_t> best_cost;
  for (const auto& entry : servers_) {
    const auto& [id, server] = entry;
    if (server.alive_until <= now()) continue;
    if (std::ranges::count(chosen, id) != 0 || std::ranges::count(avoided, id) != 0) continue;
    const bool shares_rack = std::ranges::any_of(
        chosen, [&](sim::NodeId other) { return servers_.at(other).rack == entry.second.rack; });
    const bool is_wrong_rack = shares_rack == is_in_one_rack(chosen);
    const std::pair cost{is_wrong_rack && config_.rules.placement_spans_racks, server.load};
    if (best && best_cost <= cost) continue;
    best = id;
    best_cost = cost;
  }
  return best;
}

// Returns true if the replicas share a rack although another rack is available.
bool Master::is_misplaced(const Servers& replicas) const {
  if (!config_.rules.placement_spans_racks || replicas.size() < 2 || !is_in_one_rack(replicas))
    return false;
  const std::optional<sim::NodeId> target = next_target(replicas, {});
  return target && !is_in_one_rack({replicas.front(), *target});
}

bool Master::needs_repair(Handle handle) {
  if (chunks_[handle].is_changing || is_in_safe_mode()) return false;
  const Servers replicas = current_replicas(handle);
  if (replicas.empty()) return false;
  // An interrupted version change may have left clones that serve no reads yet.
  const Version version = metadata().chunk(handle)->version;
  for (const sim::NodeId server : replicas) {
    if (chunks_[handle].locations[server].version > version) return true;
  }
  if (replicas.size() < config_.replication) return next_target(replicas, {}).has_value();
  return is_misplaced(replicas);
}

// Version changes

// Gives the chunk a new version, on its reachable current replicas and on enough new ones. That
// fences the primary or writer of the old version, and makes all other replicas stale. Returns
// false if it cannot be done now.
bool Master::change_version(Handle handle) {
  Chunk& chunk = chunks_[handle];
  if (!leads() || !metadata().chunk(handle) || chunk.is_changing || is_in_safe_mode()) return false;
  Servers members = current_replicas(handle);
  const bool moves_replica = is_misplaced(members);
  if (members.size() >= config_.replication)
    members.resize(config_.replication - (moves_replica ? 1 : 0));
  chunk.members.clear();
  chunk.is_changing = true;
  const bool is_committed = try_versions(handle, members);
  chunk.is_changing = false;
  if (is_committed) chunk.members = members;
  return is_committed;
}

// Pitfall: a server that did not reply may still have taken the version. It would miss the
// mutations and yet look current, so the others move on to a further version without it.
bool Master::try_versions(Handle handle, Servers& members) {
  const Version current = metadata().chunk(handle)->version;
  SetVersion request{handle, config_.rules.stale_replicas_are_ignored ? current : 0};
  Servers failed;
  while (true) {
    while (current == 0 && members.size() < config_.replication) {
      const std::optional<sim::NodeId> target = next_target(members, failed);
      if (!target) break;
      members.push_back(*target);
      ++servers_[*target].load;
    }
    if (members.empty()) return false;
    const rsm::Result<Done> reserved = log_.propose(epoch_, ReserveVersion{handle});
    if (!reserved || reserved->code != Code::ok) return false;
    request.version = config_.rules.version_increments ? reserved->value : 1;
    const std::size_t failed_before = failed.size();
    const auto is_unanimous = [&] {
      return failed.size() == failed_before || !config_.rules.version_needs_all_acks;
    };
    const std::vector<std::uint64_t> lengths = set_version(request, members, failed);
    if (members.empty() || !is_unanimous()) continue;
    // Every acknowledged packet is on all replicas, so the shortest one has them all.
    const auto [shortest, longest] = std::ranges::minmax(lengths);
    if (config_.mode == Mode::hdfs && config_.rules.recovery_truncates && shortest != longest) {
      request.truncate_to = shortest;
      continue;
    }
    add_replicas(request, members, failed);
    if (!is_unanimous()) continue;
    node_.reached("version_uncommitted");
    const std::uint64_t length = config_.mode == Mode::hdfs ? shortest : 0;
    if (!log_.propose(epoch_, CommitVersion{handle, request.version, length})) return false;
    for (const sim::NodeId member : members)
      chunks_[handle].locations[member] = {request.version, now()};
    return true;
  }
}

// Returns the lengths of the replicas that confirm, and moves the other `members` to `failed`.
std::vector<std::uint64_t> Master::set_version(const SetVersion& request, Servers& members,
                                               Servers& failed) {
  const auto round = call_all(node_, members, request, config_.rpc_timeout);
  round->wait_for_all();
  Chunk& chunk = chunks_[request.handle];
  std::vector<std::uint64_t> lengths;
  for (const sim::NodeId server : round->unresponsive()) failed.push_back(server);
  for (const auto& [server, reply] : round->responses()) {
    if (reply.code != Code::ok) {
      failed.push_back(server);
      continue;
    }
    lengths.push_back(reply.value);
    if (server == chunk.holder) chunk.leased_until = {};  // the new version has ended its lease
  }
  std::erase_if(members,
                [&](sim::NodeId server) { return std::ranges::count(failed, server) != 0; });
  return lengths;
}

// Clones the chunk until it has enough replicas or a server fails. The members accept no mutations
// meanwhile, because no client knows their version yet.
void Master::add_replicas(const SetVersion& request, Servers& members, Servers& failed) {
  while (members.size() < config_.replication) {
    const std::optional<sim::NodeId> target = next_target(members, failed);
    if (!target) return;
    ++servers_[*target].load;
    const Clone clone{request.handle, request.version, members.back()};
    const std::optional<Done> done = node_.call(*target, clone, config_.chain_timeout(2));
    if (!done || done->code != Code::ok) return failed.push_back(*target);
    members.push_back(*target);
  }
}

}  // namespace ordeal::protocols::gfs
