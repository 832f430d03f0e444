#include "protocols/systems/hbase/properties.hpp"

#include <algorithm>

#include "protocols/systems/hbase/master.hpp"
#include "protocols/systems/hbase/region_server.hpp"

namespace ordeal::protocols::hbase {
namespace {

// The cluster must be healthy at the end of the run, or at some time until this long after the last
// fault. A lossy network may expire a session at any moment, and `time.recover` may be short.
constexpr sim::Duration kRecoveryTimeout = std::chrono::seconds(12);

}  // namespace

RegionProperties::RegionProperties(sim::World& world, Config config,
                                   std::vector<sim::NodeId> masters)
    : WorldProperties(world), config_(std::move(config)), masters_(std::move(masters)) {
  watch(&RegionProperties::on_edit);
  watch(&RegionProperties::on_region);
  world.watch<gfs::FileClosed>(
      config_.hdfs.masters.component,
      [this](const gfs::FileClosed& event, sim::Node&) { ended_leases_.insert(event.writer); });
}

std::string RegionProperties::cell_text(const std::string& key,
                                        std::optional<std::int64_t> value) const {
  if (!value) return "no " + key;
  if (!key.starts_with(kNoncePrefix)) return key + " = " + std::to_string(*value);
  const sim::NodeId client{static_cast<std::uint32_t>(std::stoul(key.substr(1)))};
  return "mutation " + std::to_string(std::max(*value, -*value)) + " of " +
         world_.node(client).name();
}

// Names an edit by its last cell, since the nonce sorts first.
std::string RegionProperties::edit_text(const Edit& edit) const {
  return cell_text(edit.cells.rbegin()->first, edit.cells.rbegin()->second);
}

void RegionProperties::on_edit(const EditReached& event, const sim::Node& server) {
  const Edit& edit = event.edit;
  RegionHistory& history = regions_[edit.region];
  switch (event.step) {
    case Step::submitted:
      for (const auto& [key, value] : edit.cells) {
        if (!value) history.deleted_at[key] = std::max(history.deleted_at[key], edit.id);
      }
      break;
    case Step::logged:
      history.durable = std::max(history.durable, edit.id);
      break;
    case Step::served:
      expect(is_durable_, edit.id <= history.durable, [&] {
        return server.name() + " returns " + edit_text(edit) + " before that edit is in its log";
      });
      break;
    case Step::acknowledged: {
      // A late acknowledgment is correct if the edit reached the log before the fence.
      const auto latest = history.servers.rbegin();
      expect(is_fenced_, edit.id.epoch >= latest->first || edit.id <= history.opened_with, [&] {
        return server.name() + " acknowledges " + edit_text(edit) + " after " +
               world_.node(latest->second).name() + " has opened " + region_name(edit.region) +
               " without it";
      });
      for (const auto& [key, value] : edit.cells) {
        Region::Version& known = history.acknowledged[key];
        if (edit.id > known.id) known = {edit.id, value};
      }
    }
  }
}

void RegionProperties::on_region(const RegionChanged& event, const sim::Node& server) {
  if (event.change == Change::replayed) held(was_replayed_);
  if (event.change == Change::compacted) held(was_compacted_);
  const auto region = server.program<RegionServerHost>()->server().online(event.region);
  if (!region || region->epoch() != event.epoch) return;
  RegionHistory& history = regions_[event.region];
  if (event.change == Change::opened) {
    const sim::NodeId first = history.servers.try_emplace(event.epoch, server.id()).first->second;
    expect(one_server_, first == server.id(), [&] {
      return world_.node(first).name() + " and " + server.name() + " both open " +
             region_name(event.region) + " in epoch " + std::to_string(event.epoch);
    });
    history.durable = std::max(history.durable, region->last());
  }
  if (event.epoch != history.servers.rbegin()->first) return;
  if (event.change == Change::opened) history.opened_with = region->last();
  check_contents(event.region, *region, server);
}

// Descending order reports a user's cell rather than the nonce that was lost with it.
void RegionProperties::check_contents(RegionId id, const Region& region, const sim::Node& server) {
  RegionHistory& history = regions_[id];
  for (auto cell = history.acknowledged.rbegin(); cell != history.acknowledged.rend(); ++cell) {
    const Region::Version found = region.find(cell->first);
    // A compaction leaves no trace of a deleted cell.
    const SequenceId found_id = found.id.epoch != 0 ? found.id : history.deleted_at[cell->first];
    expect(edits_survive_, found_id >= cell->second.id, [&] {
      return cell_text(cell->first, cell->second.value) + " was acknowledged, but " +
             region_name(id) + " on " + server.name() + " has " +
             cell_text(cell->first, found.value);
    });
  }
}

// Returns an error message unless each region is online on exactly one server, whose log is open.
std::string RegionProperties::check_online() const {
  for (RegionId id = kMeta; id <= config_.regions; ++id) {
    int servers = 0;
    for (const sim::NodeId node : config_.region_servers) {
      const auto* host = world_.node(node).program<RegionServerHost>();
      if (host == nullptr || !host->server().online(id)) continue;
      ++servers;
      if (ended_leases_.contains(host->server().log_writer()))
        return region_name(id) + " is on " + world_.node(node).name() + ", whose log is closed";
    }
    if (servers != 1)
      return region_name(id) + " is online on " + std::to_string(servers) + " servers";
  }
  return "";
}

// Returns an error message unless exactly one master is active.
std::string RegionProperties::check_masters() const {
  const auto active = std::ranges::count_if(masters_, [&](sim::NodeId node) {
    const auto* master = world_.node(node).program<Master>();
    return master != nullptr && master->is_active();
  });
  return active == 1 ? "" : std::to_string(active) + " masters are active";
}

sim::Duration RegionProperties::extend_run() {
  is_healed_ = true;
  const bool is_healthy = check_online().empty() && check_masters().empty();
  return is_healthy || world_.now() - healed_at_ >= kRecoveryTimeout ? sim::Duration{}
                                                                     : kPollInterval;
}

void RegionProperties::check_liveness() {
  expect_eventually(is_online_, check_online(), is_healed_);
  expect_eventually(one_master_, check_masters(), is_healed_);
}

}  // namespace ordeal::protocols::hbase
