// Implements the background tasks that make replicas converge: hinted handoff (DeCandia et al.
// 2007, section 4.6), anti-entropy (section 4.7) and tombstone garbage collection.
#include <algorithm>

#include "protocols/algorithms/lww_quorum/events.hpp"
#include "protocols/algorithms/lww_quorum/peer.hpp"

namespace ordeal::protocols::lww_quorum {
namespace {

bool are_tombstones(const Siblings& siblings) {
  return !siblings.empty() && std::ranges::all_of(siblings, &Version::deleted);
}

bool are_equal(const Siblings& a, const Siblings& b) {
  return sim::hash_of(Fetched{a}) == sim::hash_of(Fetched{b});
}

}  // namespace

// Hinted handoff

void Peer::handoff_loop() {
  while (true) {
    node_.sleep(options_.handoff);
    std::vector<sim::NodeId> targets;
    for (const auto& hint : hints_.all()) {
      const sim::NodeId target = hint.first.first;
      if (targets.empty() || targets.back() != target) targets.push_back(target);
    }
    for (const sim::NodeId target : targets) hand_off(target);
  }
}

// Stores a hint, as a fallback or as the coordinator. A volatile hint has only the key.
HintKept Peer::on(const KeepHint& hint, sim::NodeId) {
  if (!options_.has_durable_hints()) {
    hints_.add({hint.replica, hint.key}, {});
    return {};
  }
  hints_.add({hint.replica, hint.key}, hint.siblings);
  if (options_.rules.hint_is_synced) hints_.sync();
  HintStored stored{hint.key, hint.replica, {}};
  for (const Version& version : hint.siblings) stored.ids.push_back(version.id);
  node_.emit(stored);
  return {};
}

// Delivers the hints for `target`. A replica of the key sends its current siblings, so only the
// hint of a fallback can be out of date.
void Peer::hand_off(sim::NodeId target) {
  auto hint = hints_.all().lower_bound({target, ""});
  while (hint != hints_.all().end() && hint->first.first == target) {
    const std::string key = hint->first.second;
    const Siblings hinted = hint->second;
    const Keep keep{key, ring_.is_replica(node_.id(), key) ? durable(key) : hinted, Cause::handoff};
    if (!node_.call(target, keep, options_.rpc_timeout)) return;  // still unreachable
    // Pitfall: another write may have been merged into the hint during the call.
    if (are_equal(hint->second, hinted) || !options_.rules.updated_hint_is_kept) {
      hints_.remove({target, key});
    }
    node_.emit(HandedOff{key, target});
    hint = hints_.all().upper_bound({target, key});
  }
}

// Anti-entropy

void Peer::anti_entropy_loop() {
  while (true) {
    node_.sleep(node_.draw("anti_entropy", sim::Distribution::uniform(options_.anti_entropy / 2,
                                                                      options_.anti_entropy)));
    for (const sim::NodeId other : options_.nodes) {
      if (other != node_.id()) compare_with(other);
    }
  }
}

void Peer::compare_with(sim::NodeId other) {
  const MerkleTree mine = tree_with(other);  // copied: the cached tree may change during the RPCs
  const auto ranges = differing_ranges(other, mine);
  if (!ranges) return;  // timed out
  AntiEntropyCompleted compared{other, ranges->size(), 0, store_.all().size()};
  if (!ranges->empty()) {
    const SyncRanges request{*ranges, contents_of(*ranges, other)};
    store_.sync();
    compared.keys_sent = request.contents.size();
    const auto theirs = node_.call(other, request, 2 * options_.rpc_timeout);
    if (!theirs) return;
    merge_all(theirs->contents);
  }
  node_.emit(compared);
}

// Descends the Merkle tree one level per request and returns the ranges that differ. Returns
// nullopt on timeout.
std::optional<std::vector<std::uint64_t>> Peer::differing_ranges(sim::NodeId other,
                                                                 const MerkleTree& mine) {
  std::vector<std::uint64_t> indices{0};
  for (std::size_t depth = 0;; ++depth) {
    const auto theirs = node_.call(other, AskHashes{depth, indices}, options_.rpc_timeout);
    if (!theirs) return std::nullopt;
    std::vector<std::uint64_t> differing;
    for (std::size_t i = 0; i < indices.size(); ++i) {
      if (theirs->hashes[i] != mine.hash(depth, indices[i])) differing.push_back(indices[i]);
    }
    if (depth == MerkleTree::kDepth || differing.empty()) return differing;
    indices.clear();
    const std::uint64_t children = options_.rules.visit_all_children ? MerkleTree::kChildren : 1;
    for (const std::uint64_t index : differing) {
      for (std::uint64_t i = 0; i < children; ++i) {
        indices.push_back(index * MerkleTree::kChildren + i);
      }
    }
  }
}

Hashes Peer::on(const AskHashes& request, sim::NodeId from) {
  const MerkleTree& mine = tree_with(from);
  Hashes hashes;
  hashes.hashes.reserve(request.indices.size());
  for (const std::uint64_t index : request.indices) {
    hashes.hashes.push_back(mine.hash(request.depth, index));
  }
  return hashes;
}

RangesSynced Peer::on(const SyncRanges& theirs, sim::NodeId from) {
  merge_all(theirs.contents);
  const RangesSynced mine{contents_of(theirs.ranges, from)};
  store_.sync();
  return mine;
}

// Returns the Merkle tree over the keys shared with `other`. The tree is built on demand, as in
// Cassandra, rather than maintained incrementally, as in Dynamo; building is linear in the number
// of keys. It is cached until the store changes, so one exchange usually builds it only once.
const MerkleTree& Peer::tree_with(sim::NodeId other) {
  const auto [known, is_new] = trees_.try_emplace(other);
  auto& [changes, tree] = known->second;
  if (!is_new && changes == store_.changes()) return tree;
  changes = store_.changes();
  tree = MerkleTree();
  for (const auto& [key, siblings] : store_.all()) {
    if (ring_.is_replica(other, key)) tree.add(key, sim::hash_of(siblings));
  }
  tree.finish();
  return tree;
}

Contents Peer::contents_of(const std::vector<std::uint64_t>& ranges, sim::NodeId other) const {
  Contents contents;
  for (const auto& [key, siblings] : store_.all()) {
    const bool is_requested =
        std::find(ranges.begin(), ranges.end(), MerkleTree::range_of(key)) != ranges.end();
    if (is_requested && ring_.is_replica(other, key)) contents.emplace_back(key, siblings);
  }
  return contents;
}

void Peer::merge_all(const Contents& contents) {
  for (const auto& [key, siblings] : contents) {
    for (const Version& version : siblings) observe_version(version);
    store_.merge(key, siblings);
  }
}

// Tombstone garbage collection

// Periodically purges expired tombstones. If a replica still has the deleted version when the
// tombstone is purged, that version looks like a missed write and is resurrected. The key's first
// replica therefore writes the tombstones to every replica before it sends Forget.
void Peer::tombstone_gc_loop() {
  while (true) {
    node_.sleep(options_.grace / 4);
    std::erase_if(pending_purges_, [&](const auto& pending) {
      return !are_equal(pending.second.tombstones, store_.at(pending.first));
    });
    std::vector<std::string> keys;
    for (const auto& [key, siblings] : store_.all()) {
      if (are_tombstones(siblings) && ring_.replicas_of(key).front() == node_.id())
        keys.push_back(key);
    }
    for (const std::string& key : keys) collect_tombstones(key);
  }
}

void Peer::collect_tombstones(const std::string& key) {
  const std::vector<sim::NodeId> others = others_of(key);
  if (const auto pending = pending_purges_.find(key); pending != pending_purges_.end()) {
    if (node_.clock().monotonic() - pending->second.since < options_.grace) return;
    // Pitfall: a hint can hold the deleted version for longer than any grace period. By now all
    // such hints have reached their fallbacks. A second grace period covers the messages that those
    // sent.
    if (pending->second.awaits_fallbacks) {
      if (!fallbacks_are_drained(key)) return;
      pending->second.awaits_fallbacks = false;
      pending->second.since = node_.clock().monotonic();
      return;
    }
    const Forget forget{key, pending->second.tombstones};
    pending_purges_.erase(pending);
    for (const sim::NodeId other : others) node_.send(other, forget);
    return on(forget, node_.id());
  }
  const Siblings tombstones = durable(key);
  // Pitfall: the key may have been written while earlier keys were collected.
  if (!are_tombstones(tombstones)) return;
  if (options_.rules.purge_waits_for_all) {
    const auto round =
        call_all(node_, others, Keep{key, tombstones, Cause::tombstone_gc}, options_.rpc_timeout);
    if (!round->wait_for(others.size())) return;
  }
  // Pitfall: the grace period starts only now. Until it acknowledged the tombstones, a replica may
  // have sent the deleted version, and that message must arrive before the purge.
  pending_purges_[key] = {tombstones, node_.clock().monotonic(),
                          options_.rules.purge_waits_for_hints && !fallbacks_of(key).empty()};
}

}  // namespace ordeal::protocols::lww_quorum
