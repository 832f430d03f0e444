// Checks that durable hints are kept until they are delivered.
#include "protocols/algorithms/lww_quorum/properties.hpp"

namespace ordeal::protocols::lww_quorum {

void StoreProperties::on_hint_stored(const HintStored& event, sim::Node& node) {
  if (!ring_.is_replica(node.id(), event.key)) on_versions_stored({event.key, event.ids}, node);
  for (const WriteId& id : event.ids) {
    const std::size_t index = index_of(keys_[event.key], id);
    if (index != kNone) hinted_[node.id()][{event.replica, event.key}].insert(index);
  }
}

void StoreProperties::on_hints_recovered(const HintsRecovered& event, sim::Node& node) {
  if (event.count > 0) held(hint_survived_restart_);
  check_hints(node.id());
}

void StoreProperties::check_hints(sim::NodeId holder) {
  for (const auto& hint : hinted_[holder]) check_hint(holder, hint.first);
}

// Checks that each write of the hint is still in it, unless its replica has acknowledged the write.
void StoreProperties::check_hint(sim::NodeId holder, const Hints::Id& id) {
  const Peer* peer = world_.node(holder).program<Peer>();
  if (peer == nullptr) return;
  const Key& key = keys_[id.second];
  const auto hint = peer->hints().all().find(id);
  std::erase_if(hinted_[holder][id], [&](std::size_t index) {
    const bool is_delivered = has_promised(key, id.first, index) || is_purged(key, index);
    const bool is_kept = hint != peer->hints().all().end() && includes(key, hint->second, index);
    expect(hints_are_durable_, is_delivered || is_kept, [&] {
      return world_.node(holder).name() + " no longer has its hint with " + text(key, index) +
             " of " + id.second + ", which " + world_.node(id.first).name() +
             " has not acknowledged";
    });
    return is_delivered;
  });
}

}  // namespace ordeal::protocols::lww_quorum
