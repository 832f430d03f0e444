#include "checkers/linearizability/zones.hpp"

#include <algorithm>
#include <utility>

namespace ordeal::checkers {
namespace {

std::vector<Zone> zones_of(const SearchTask& task, std::span<const ZonePosition> zone_positions) {
  std::vector<Zone> zones(zone_positions.size() + 1);
  for (std::uint32_t position = 0; position < zone_positions.size(); ++position) {
    if (zone_positions[position].chain == kNoOperationId) continue;
    Zone& zone = zones[zone_positions[position].chain];
    zone.last_to_begin = position;
    if (zone.first_to_end == kNoOperationId ||
        task.participants[position].completed < task.participants[zone.first_to_end].completed) {
      zone.first_to_end = position;
    }
  }
  return zones;
}

// Returns the positions sorted by zone, block and invocation.
std::vector<std::uint32_t> sorted_by_zone(const SearchTask& task,
                                          std::span<const ZonePosition> zone_positions,
                                          std::span<const Zone> zones) {
  std::vector<std::uint64_t> chains;  // keyed(earlier event of the zone, chain)
  for (std::uint32_t chain = 1; chain < zones.size(); ++chain) {
    if (zones[chain].first_to_end == kNoOperationId) continue;
    const EventNumber event = std::min(task.participants[zones[chain].first_to_end].completed,
                                       task.participants[zones[chain].last_to_begin].invoked);
    chains.push_back(keyed(event, chain));
  }
  std::ranges::sort(chains);
  chains.insert(chains.begin(), ZonePosition::kInitialChain);
  // per chain: its size, later its next output index
  std::vector<std::uint32_t> next(zones.size());
  for (const ZonePosition& in_zone : zone_positions) {
    if (in_zone.chain != kNoOperationId) ++next[in_zone.chain];
  }
  std::uint32_t count = 0;
  for (const std::uint64_t chain : chains) {
    count += std::exchange(next[item_of(chain)], count);
  }
  std::vector<std::uint64_t> keys(count);  // keyed(block, position)
  for (std::uint32_t position = 0; position < zone_positions.size(); ++position) {
    const ZonePosition& in_zone = zone_positions[position];
    if (in_zone.chain == kNoOperationId) continue;
    keys[next[in_zone.chain]++] = keyed(in_zone.block, position);
  }
  std::uint32_t begin = 0;
  for (const std::uint64_t chain : chains) {
    const std::uint32_t end = next[item_of(chain)];
    std::ranges::sort(keys.begin() + std::exchange(begin, end), keys.begin() + end);
  }
  return {keys.begin(), keys.end()};
}

}  // namespace

std::optional<ZoneConflict> order_zones(const SearchTask& task,
                                        std::span<const ZonePosition> zone_positions,
                                        std::vector<OperationId>& order) {
  const std::vector<Zone> zones = zones_of(task, zone_positions);
  order = sorted_by_zone(task, zone_positions, zones);
  std::uint32_t latest = 0;  // the last-invoked position so far
  for (OperationId& position : order) {
    latest = std::max(latest, position);
    if (task.participants[position].completed < task.participants[latest].invoked) {
      return ZoneConflict{latest, position, zones[zone_positions[latest].chain],
                          zones[zone_positions[position].chain]};
    }
    position = task.id(position);
  }
  return std::nullopt;
}

SearchOutcome decide_by_zones(const SearchTask& task,
                              std::span<const ZonePosition> zone_positions) {
  SearchOutcome valid{.verdict = Verdict::valid};
  const auto conflict = order_zones(task, zone_positions, valid.order);
  if (!conflict) return valid;
  std::vector<std::uint32_t> positions = {conflict->earlier, conflict->later};
  const std::uint32_t chain = zone_positions[conflict->earlier].chain;
  if (chain != ZonePosition::kInitialChain && chain != zone_positions[conflict->later].chain) {
    positions.push_back(conflict->of_earlier.first_to_end);
    positions.push_back(conflict->of_later.last_to_begin);
  }
  return refuted_at(task, zone_positions, positions);
}

SearchOutcome refuted_at(const SearchTask& task, std::span<const ZonePosition> zone_positions,
                         std::span<const std::uint32_t> positions) {
  std::vector<OperationId> suspects;
  for (std::uint32_t position : positions) {
    for (; position != kNoOperationId; position = zone_positions[position].shown_by) {
      suspects.push_back(task.id(position));
    }
  }
  return refuted_by(std::move(suspects));
}

}  // namespace ordeal::checkers
