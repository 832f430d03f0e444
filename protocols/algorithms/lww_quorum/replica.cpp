// Handles the requests that coordinators send to a key's replicas.
#include "protocols/algorithms/lww_quorum/events.hpp"
#include "protocols/algorithms/lww_quorum/peer.hpp"

namespace ordeal::protocols::lww_quorum {

Kept Peer::on(const Keep& keep, sim::NodeId) {
  VersionsStored stored{keep.key, {}};
  for (const Version& version : keep.siblings) {
    stored.ids.push_back(version.id);
    observe_version(version);
  }
  if (keep.cause == Cause::read_repair && !options_.rules.repair_merges) {
    store_.overwrite(keep.key, keep.siblings);
  } else {
    store_.merge(keep.key, keep.siblings);
  }
  // Sync even if nothing changed, because an earlier request for the same version may still be
  // syncing.
  if (options_.rules.replica_syncs_before_ack) store_.sync();
  node_.emit(stored);
  return {};
}

Fetched Peer::on(const Fetch& fetch, sim::NodeId) {
  if (!ring_.is_replica(node_.id(), fetch.key)) return {hinted_versions(fetch.key)};
  node_.emit(FetchServed{fetch.key});
  return {durable(fetch.key)};
}

// Returns the key's current siblings, after blocking until they are durable.
//
// Pitfall: if this node revealed an unsynced dot and crashed, it would reuse the dot for another
// write. Every context that covers the first write would then wrongly cover the second.
Siblings Peer::durable(const std::string& key) {
  const Siblings siblings = store_.at(key);  // copy first: more may arrive during the sync
  if (options_.rules.dot_is_synced) store_.sync();
  return siblings;
}

// Purges the tombstones only if they are still the key's only versions. The key may have been
// written since the request was sent.
void Peer::on(const Forget& forget, sim::NodeId) {
  if (sim::hash_of(Fetched{store_.at(forget.key)}) == sim::hash_of(Fetched{forget.tombstones})) {
    store_.purge(forget.key);
  }
}

}  // namespace ordeal::protocols::lww_quorum
