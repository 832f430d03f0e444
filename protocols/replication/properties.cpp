#include "protocols/replication/properties.hpp"

#include <algorithm>
#include <string>

namespace ordeal::protocols::replication {

ReplicationProperties::ReplicationProperties(sim::World& world, std::size_t servers)
    : WatchingProperties(world),
      servers_(servers),
      one_history_(declare("one-history", PropertyKind::always)),
      acknowledged_is_kept_(declare("acknowledged-is-kept", PropertyKind::always)),
      copies_are_exact_(declare("copies-are-exact", PropertyKind::always)),
      all_join_view_(declare("everybody-gets-in-line", PropertyKind::eventually)),
      leader_replaced_(declare("leader-replaced", PropertyKind::sometimes)),
      server_rejoined_(declare("server-rejoined", PropertyKind::sometimes)),
      retry_recognised_(declare("retry-recognised", PropertyKind::sometimes)),
      written_{{0, {}}},
      acknowledged_(1),
      members_(servers) {
  world.watch<Viewed>([this](const Viewed& fact, sim::Node&) { on_viewed(fact); });
  world.watch<Wrote>([this](const Wrote& fact, sim::Node&) {
    written_[fact.after] = {fact.position, fact.before};
  });
  world.watch<Led>([this](const Led& fact, sim::Node& node) { on_led(fact, node); });
  world.watch<Followed>([this](const Followed& fact, sim::Node& node) { on_followed(fact, node); });
  world.watch<Answered>([this](const Answered& fact, sim::Node& node) { on_answered(fact, node); });
  world.watch<Recognised>([this](const Recognised&, sim::Node&) { held(retry_recognised_); });
}

void ReplicationProperties::on_viewed(const Viewed& fact) {
  if (fact.heard > 0) held(leader_replaced_);
  if (fact.view.members.size() > members_) held(server_rejoined_);
  members_ = fact.view.members.size();
  if (members_ == servers_) was_healthy_ = true;
}

// Checks that a new primary has every acknowledged update. Walks back from its position to the last
// acknowledged position, which covers only the updates in flight when its predecessor stopped. A
// stale primary that is already superseded is exempt.
void ReplicationProperties::on_led(const Led& fact, const sim::Node& node) {
  if (fact.standing.view < acknowledged_in_) return;
  const std::uint64_t last = acknowledged_.size() - 1;
  std::uint64_t position = fact.standing.position;
  std::uint64_t fingerprint = fact.fingerprint;
  for (; position > last; --position) fingerprint = written_[fingerprint].before;
  expect(acknowledged_is_kept_, position == last && fingerprint == acknowledged_[last], [&] {
    return node.name() + " leads view " + std::to_string(fact.standing.view) + " with " +
           std::to_string(fact.standing.position) + " updates, and lacks " +
           (position < last ? "number " : "the original update number ") + std::to_string(last) +
           ", which was acknowledged to a client";
  });
}

void ReplicationProperties::on_answered(const Answered& fact, const sim::Node& node) {
  acknowledged_in_ = std::max(acknowledged_in_, fact.view);
  if (fact.position >= acknowledged_.size()) acknowledged_.resize(fact.position + 1);
  std::uint64_t& known = acknowledged_[fact.position];
  if (known == 0) known = fact.fingerprint;
  expect(one_history_, known == fact.fingerprint, [&] {
    return node.name() + " acknowledges update " + std::to_string(fact.position) +
           ", but a different command was acknowledged at that position";
  });
}

void ReplicationProperties::on_followed(const Followed& fact, const sim::Node& node) {
  const auto link = written_.find(fact.fingerprint);
  const bool is_exact = link != written_.end() && link->second.position == fact.position;
  expect(copies_are_exact_, is_exact, [&] {
    return node.name() + " has " + std::to_string(fact.position) +
           " updates, a sequence that no leader ever had";
  });
}

void ReplicationProperties::before_healing() {
  healed_at_ = world_.now();
  was_healthy_ = members_ == servers_;
}

// Checks liveness, but only if the run continued for at least `kCatchUp` after faults were healed.
void ReplicationProperties::finish() {
  if (world_.now() - healed_at_ < kCatchUp) return;
  expect(all_join_view_, was_healthy_, [&] {
    return "since the faults were healed no view had all " + std::to_string(servers_) +
           " servers; now there are " + std::to_string(members_);
  });
}

}  // namespace ordeal::protocols::replication
