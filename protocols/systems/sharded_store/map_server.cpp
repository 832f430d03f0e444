#include "protocols/systems/sharded_store/map_server.hpp"

#include <algorithm>

#include "protocols/systems/sharded_store/events.hpp"

namespace ordeal::protocols::sharded_store {

Done Directory::apply(const Split& split) {
  state.ranges.split(split.key);
  node_.emit(MapChanged{});
  return {};
}

Done Directory::apply(const BeginMove& request) {
  const ShardIndex from = state.ranges.owner(request.key);
  if (state.moving || from == request.to) return {};
  state.moving = Move{++state.moves, state.ranges.range_of(request.key), from, request.to};
  node_.emit(MapChanged{});
  return {};
}

Done Directory::apply(const EndMove&) {
  state.ranges.assign(state.moving->range, state.moving->to);
  state.moving.reset();
  node_.emit(MapChanged{});
  return {};
}

MapServer::MapServer(sim::Node& node, const Layout& layout, const Options& options)
    : node_(node.component(layout.map.component)),
      options_(options),
      replica_(node_, layout.map.replica_options(), node_, layout.initial_ranges) {
  for (const consensus::Group& shard : layout.shards) shards_.push_back(shard.client(node));
  replica_.on_leadership([this](rsm::Epoch epoch) { lead(epoch); });
}

void MapServer::lead(rsm::Epoch epoch) {
  const auto has_work = [&] { return !replica_.leads(epoch) || map().moving; };
  while (replica_.leads(epoch)) {
    if (const std::optional<Move> move = map().moving) {
      const auto status = shards_[move->from].call(HandOff{*move}, options_.commit.request_timeout);
      if (!status || !status->is_complete) continue;
      node_.reached("hand_off_complete");
      replica_.propose(epoch, EndMove{});
    } else if (options_.balancer == Balancer::off) {
      replica_.changed().wait(has_work);
    } else if (!replica_.changed().wait(options_.balance_every, has_work)) {
      balance(epoch);
    }
  }
}

// Moves the upper part of one range between two shards that respond. The policy `size` narrows the
// gap between the shards with the most and the fewest keys. The policy `random` never settles, like
// the RandomMoveKeys workload in FoundationDB's simulation tests.
void MapServer::balance(rsm::Epoch epoch) {
  std::vector<std::pair<ShardIndex, std::vector<std::string>>> loads;
  for (ShardIndex shard = 0; shard < shards_.size(); ++shard) {
    auto reply = shards_[shard].call(ListKeys{}, options_.commit.request_timeout);
    if (reply) loads.emplace_back(shard, std::move(reply->keys));
  }
  if (loads.size() < 2) return;
  std::ranges::stable_sort(loads, {}, [](const auto& load) { return load.second.size(); });
  const bool is_random = options_.balancer == Balancer::random;
  if (is_random) {
    std::swap(loads.back(), loads[node_.draw_below("source", loads.size())]);
    std::swap(loads.front(), loads[node_.draw_below("target", loads.size() - 1)]);
  }
  std::vector<std::string>& keys = loads.back().second;
  if (keys.empty()) return;
  const std::size_t count = is_random ? 1 + node_.draw_below("count", keys.size())
                                      : (keys.size() - loads.front().second.size()) / 2;
  if (count == 0) return;
  const Range range = map().ranges.range_of(keys[node_.draw_below("key", keys.size())]);
  std::erase_if(keys, [&](const std::string& key) { return !range.contains(key); });
  const bool splits = count < keys.size();
  const std::string& first = splits ? keys[keys.size() - count] : range.first;
  if (splits && !replica_.propose(epoch, Split{first})) return;
  replica_.propose(epoch, BeginMove{first, loads.front().first});
}

}  // namespace ordeal::protocols::sharded_store
