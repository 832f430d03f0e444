#include "protocols/primary_backup/properties.hpp"

#include <algorithm>
#include <string>

namespace ordeal::protocols::primary_backup {

PrimaryBackupProperties::PrimaryBackupProperties(sim::World& world, std::size_t servers)
    : WorldProperties(world),
      servers_(servers),
      one_command_per_position_(declare("one-command-per-position", PropertyKind::always)),
      acknowledged_writes_survive_(declare("acknowledged-writes-survive", PropertyKind::always)),
      backups_match_primary_(declare("backups-match-primary", PropertyKind::always)),
      all_servers_rejoin_(declare("all-servers-rejoin", PropertyKind::eventually)),
      leader_replaced_(declare("leader-replaced", PropertyKind::sometimes)),
      server_rejoined_(declare("server-rejoined", PropertyKind::sometimes)),
      retry_detected_(declare("retry-detected", PropertyKind::sometimes)),
      written_{{0, {}}},
      acknowledged_(1),
      members_(servers) {
  world.watch<ViewInstalled>(
      [this](const ViewInstalled& event, sim::Node&) { on_view_installed(event); });
  world.watch<CommandApplied>([this](const CommandApplied& event, sim::Node&) {
    written_[event.after] = {event.position, event.before};
  });
  world.watch<BecameLeader>(
      [this](const BecameLeader& event, sim::Node& node) { on_became_leader(event, node); });
  world.watch<BackupUpdated>(
      [this](const BackupUpdated& event, sim::Node& node) { on_backup_updated(event, node); });
  world.watch<ClientAcknowledged>([this](const ClientAcknowledged& event, sim::Node& node) {
    on_client_acknowledged(event, node);
  });
  world.watch<RetryDetected>([this](const RetryDetected&, sim::Node&) { held(retry_detected_); });
}

void PrimaryBackupProperties::on_view_installed(const ViewInstalled& event) {
  if (event.responders > 0) held(leader_replaced_);
  if (event.view.members.size() > members_) held(server_rejoined_);
  members_ = event.view.members.size();
  if (members_ == servers_) was_healthy_ = true;
}

// Checks that a new primary has every acknowledged update. Walks back from its position to the last
// acknowledged position, which covers only the updates in flight when its predecessor stopped. A
// stale primary that is already superseded is exempt.
void PrimaryBackupProperties::on_became_leader(const BecameLeader& event, const sim::Node& node) {
  if (event.standing.view < acknowledged_in_) return;
  const std::uint64_t last = acknowledged_.size() - 1;
  std::uint64_t position = event.standing.position;
  std::uint64_t fingerprint = event.fingerprint;
  for (; position > last; --position) fingerprint = written_[fingerprint].before;
  expect(acknowledged_writes_survive_, position == last && fingerprint == acknowledged_[last], [&] {
    return node.name() + " leads view " + std::to_string(event.standing.view) + " with " +
           std::to_string(event.standing.position) + " updates, and lacks " +
           (position < last ? "number " : "the original update number ") + std::to_string(last) +
           ", which was acknowledged to a client";
  });
}

void PrimaryBackupProperties::on_client_acknowledged(const ClientAcknowledged& event,
                                                     const sim::Node& node) {
  acknowledged_in_ = std::max(acknowledged_in_, event.view);
  if (event.position >= acknowledged_.size()) acknowledged_.resize(event.position + 1);
  std::uint64_t& known = acknowledged_[event.position];
  if (known == 0) known = event.fingerprint;
  expect(one_command_per_position_, known == event.fingerprint, [&] {
    return node.name() + " acknowledges update " + std::to_string(event.position) +
           ", but a different command was acknowledged at that position";
  });
}

void PrimaryBackupProperties::on_backup_updated(const BackupUpdated& event, const sim::Node& node) {
  const auto link = written_.find(event.fingerprint);
  const bool is_exact = link != written_.end() && link->second.position == event.position;
  expect(backups_match_primary_, is_exact, [&] {
    return node.name() + " has " + std::to_string(event.position) +
           " updates, a sequence that no leader ever had";
  });
}

void PrimaryBackupProperties::before_healing() {
  healed_at_ = world_.now();
  was_healthy_ = members_ == servers_;
}

// Checks liveness, but only if the run continued for at least `kCatchUpTimeout` after faults were
// healed.
void PrimaryBackupProperties::finish() {
  if (world_.now() - healed_at_ < kCatchUpTimeout) return;
  expect(all_servers_rejoin_, was_healthy_, [&] {
    return "since the faults were healed no view had all " + std::to_string(servers_) +
           " servers; now there are " + std::to_string(members_);
  });
}

}  // namespace ordeal::protocols::primary_backup
