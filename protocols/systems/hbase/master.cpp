#include "protocols/systems/hbase/master.hpp"

#include <algorithm>
#include <mutex>

#include "protocols/systems/hbase/files.hpp"

namespace ordeal::protocols::hbase {
namespace {

// A new cluster waits this long for all region servers, so that its regions are spread out.
constexpr sim::Duration kStartupWait = std::chrono::seconds(1);
// The master checks all regions this often, because a deposed master may have closed one.
constexpr sim::Duration kAuditInterval = std::chrono::seconds(1);

}  // namespace

void Master::start() {
  node_.spawn("master", [this] {
    for (std::uint64_t attempt = 0;; ++attempt) {
      session_.emplace(node_, config_.zookeeper, attempt);
      run_session();
      const std::lock_guard lock(mutex_);
      table_.reset();
    }
  });
}

// Waits to become active, and then manages the regions. Returns when the session has expired.
void Master::run_session() {
  node_.take_role("backup", 0);
  number_ = session_->create_ephemeral(kMastersZnode, kStorageTimeout).value.value_or(0);
  for (std::uint64_t changes = 0; number_ != 0;) {
    const zookeeper::Response masters = session_->watch(kMastersZnode, changes, kStorageTimeout);
    if (masters.status != zookeeper::Status::ok) continue;
    changes = masters.changes;
    if (std::ranges::count(masters.children, number_) == 0) return;
    if (masters.children.front() != number_) continue;
    const std::lock_guard lock(mutex_);
    if (!table_) {
      table_.emplace(node_, config_, *session_, number_);
      active_since_ = now();
      open_.clear();
      node_.take_role("active", static_cast<std::uint64_t>(number_));
    }
    check_regions();
  }
}

// META comes first, because the other assignments are stored in it.
void Master::check_regions() {
  if (!refresh_servers(false)) return;
  if (now() - confirmed_at_ > kAuditInterval) {
    open_.clear();
    table_->forget();
    confirmed_at_ = now();
  }
  for (RegionId region = kMeta; region <= config_.regions; ++region) {
    if (open_.contains(region) && live_.contains(open_.at(region))) continue;
    if (!assign(region) && region == kMeta) return;
  }
}

// Updates `live_`. Returns false if ZooKeeper does not respond.
bool Master::refresh_servers(bool sync) {
  const zookeeper::Response servers = session_->get(kServersZnode, kStorageTimeout, sync);
  if (servers.status != zookeeper::Status::ok) return false;
  std::erase_if(live_, [&](const auto& entry) {
    return std::ranges::count(servers.children, entry.first) == 0;
  });
  for (const StartCode server : servers.children) {
    if (live_.contains(server)) continue;
    const zookeeper::Response address = session_->get(address_znode(server), kStorageTimeout);
    if (address.status != zookeeper::Status::ok) return false;
    if (address.value) live_[server] = {static_cast<std::uint32_t>(*address.value)};
  }
  return true;
}

Result Master::on(const Move& request, sim::NodeId) {
  const std::lock_guard lock(mutex_);
  const bool has_moved = table_ && refresh_servers(false) &&
                         choose_server(request.region, 0, request.to) &&
                         assign(request.region, request.to);
  return {has_moved ? Code::ok : Code::unavailable};
}

// Returns true once `region` is open, on `move_to` if that is given. It gets a new server only
// after the previous one has closed it or has been fenced. Any master can repeat or continue these
// steps.
bool Master::assign(RegionId region, std::optional<sim::NodeId> move_to) {
  open_.erase(region);
  const std::optional<Assignment> current = table_->locate(region, now() + config_.rpc_timeout);
  if (!current) return false;
  if (current->epoch == 0) {
    if (live_.size() < config_.region_servers.size() && now() - active_since_ < kStartupWait)
      return false;
  } else if (!live_.contains(current->server)) {
    // The list may only be stale, if another master made the assignment.
    if (!refresh_servers(true) || live_.contains(current->server)) return false;
    if (!split_logs(current->server)) return false;
  } else {
    const bool moves = move_to && *move_to != current->node;
    const Code state = transition(region, *current, moves);
    if (state != Code::closed && (!moves || config_.rules.move_awaits_close))
      return state == Code::ok;
  }
  const std::optional<Assignment> next = choose_server(region, current->epoch + 1, move_to);
  if (!next) return false;
  node_.reached("server_chosen");
  if (!table_->reassign(region, *current, *next, now() + config_.rpc_timeout)) return false;
  node_.reached("region_assigned");
  return transition(region, *next, false) == Code::ok;
}

Code Master::transition(RegionId region, const Assignment& assignment, bool close) {
  const Transition request{region, assignment.epoch, assignment.server, close};
  const Code state =
      node_.call(assignment.node, request, config_.rpc_timeout).value_or(Result{}).code;
  if (state == Code::ok) open_[region] = assignment.server;
  return state;
}

// Region r prefers the r-th machine, and otherwise takes the next one that is registered.
std::optional<Assignment> Master::choose_server(RegionId region, Epoch epoch,
                                                std::optional<sim::NodeId> wanted) const {
  const std::vector<sim::NodeId>& nodes = config_.region_servers;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const sim::NodeId node = wanted.value_or(nodes[(region + i) % nodes.size()]);
    for (auto server = live_.rbegin(); server != live_.rend(); ++server) {
      if (server->second == node) return Assignment{epoch, server->first, node};
    }
  }
  return std::nullopt;
}

// Fences a server whose session has expired, and moves the edits in its logs to the directories of
// their regions. The server may still be running: see RegionServer::roll().
bool Master::split_logs(StartCode server) {
  if (split_.contains(server)) return true;
  const gfs::Opened marker = fs_.open(split_marker(server), kStorageTimeout);
  if (!marker.writer && marker.code != gfs::Code::leased) return false;
  if (marker.writer) marker.writer->close(kStorageTimeout);
  const auto logs = fs_.list(log_directory(server), kStorageTimeout);
  if (!logs) return false;
  std::map<RegionId, std::vector<Edit>> edits;
  for (const std::string& path : *logs) {
    // A log that has disappeared was flushed by the server or split by another master.
    const auto failed = [](gfs::Code code) {
      return code != gfs::Code::ok && code != gfs::Code::not_found;
    };
    if (config_.rules.split_recovers_leases && failed(fs_.recover_lease(path, kStorageTimeout)))
      return false;
    const gfs::ChunkData log = fs_.read(path, kStorageTimeout);
    if (failed(log.code)) return false;
    for (const std::string& line : log.cells) {
      const Edit edit = from_line(line);
      if (!edit.cells.empty()) edits[edit.region].push_back(edit);
    }
  }
  node_.reached("logs_read");
  for (const auto& [region, recovered] : edits) {
    const std::string path = data_directory(region) + "recovered-" + std::to_string(number_) + '-' +
                             std::to_string(++files_written_);
    if (!write_file(fs_, path, recovered, {})) return false;
  }
  split_.insert(server);
  for (const std::string& path : *logs) fs_.remove(path, kStorageTimeout);
  return true;
}

}  // namespace ordeal::protocols::hbase
