#include "protocols/algorithms/primary_backup/properties.hpp"

#include <algorithm>
#include <string>

namespace ordeal::protocols::primary_backup {

PrimaryBackupProperties::PrimaryBackupProperties(sim::World& world,
                                                 const std::vector<sim::NodeId>& servers)
    : WorldProperties(world),
      servers_(servers.size()),
      written_{{0, {}}},
      acknowledged_(1),
      installed_{1, servers} {
  watch<ViewInstalled>([this](const ViewInstalled& event, sim::Node& node) {
    check_view(event.view, node);
    if (event.view.number > installed_.number) on_view_installed(event.view);
  });
  watch<ViewAdopted>(
      [this](const ViewAdopted& event, sim::Node& node) { check_view(event.view, node); });
  watch<CommandApplied>([this](const CommandApplied& event) {
    written_[event.after] = {event.position, event.before};
  });
  watch(&PrimaryBackupProperties::on_became_leader);
  watch(&PrimaryBackupProperties::on_backup_updated);
  watch(&PrimaryBackupProperties::on_client_acknowledged);
  held_on<RetryDetected>(retry_detected_);
}

void PrimaryBackupProperties::on_view_installed(const View& view) {
  if (view.members.front() != installed_.members.front()) held(leader_replaced_);
  if (view.members.size() > installed_.members.size()) held(server_rejoined_);
  installed_ = view;
  if (view.members.size() == servers_) was_healthy_ = true;
}

void PrimaryBackupProperties::check_view(const View& view, const sim::Node& node) {
  const auto text = [&](const std::vector<sim::NodeId>& members) {
    std::string names;
    for (const sim::NodeId id : members)
      names += (names.empty() ? "" : ", ") + world_.node(id).name();
    return '[' + names + ']';
  };
  const auto& known = views_.try_emplace(view.number, view.members).first->second;
  expect(one_view_per_number_, known == view.members, [&] {
    return node.name() + " has " + text(view.members) + " as view " + std::to_string(view.number) +
           ", but another node had " + text(known);
  });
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
  was_healthy_ = installed_.members.size() == servers_;
}

void PrimaryBackupProperties::check_liveness() {
  const bool is_overdue = world_.now() - healed_at_ >= kCatchUpTimeout;
  expect_eventually(all_servers_rejoin_, was_healthy_, is_overdue, [&] {
    return "since the faults were healed no view had all " + std::to_string(servers_) +
           " servers; now there are " + std::to_string(installed_.members.size());
  });
}

}  // namespace ordeal::protocols::primary_backup
