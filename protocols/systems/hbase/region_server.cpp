#include "protocols/systems/hbase/region_server.hpp"

#include <algorithm>
#include <mutex>

#include "protocols/systems/hbase/table.hpp"

namespace ordeal::protocols::hbase {

void RegionServerHost::start() {
  node_.spawn("region server", [this] {
    for (std::uint64_t attempt = 1;; ++attempt) {
      server_->run();
      server_ = std::make_shared<RegionServer>(node_, config_, attempt);
    }
  });
}

RegionServer::RegionServer(sim::Node& node, const Config& config, std::uint64_t attempt)
    : node_(node),
      config_(config),
      session_(node, config.zookeeper, attempt),
      fs_(node, config.hdfs) {}

void RegionServer::run() {
  if (register_in_zookeeper()) {
    node_.spawn("sync log", [self = shared_from_this()] { self->sync_continuously(); });
    node_.spawn("maintain", [self = shared_from_this()] { self->maintain(); });
    const std::string path = kServersZnode + ('/' + std::to_string(start_code_));
    while (!is_aborted_) {
      const zookeeper::Response own = session_.watch(path, 1, config_.rpc_timeout);
      if (own.status == zookeeper::Status::ok && !own.value) abort();
    }
  }
  session_.close(config_.rpc_timeout);
}

// Masters assign regions only to a server with an address, so that is published last.
bool RegionServer::register_in_zookeeper() {
  const std::optional<StartCode> code =
      session_.create_ephemeral(kServersZnode, kStorageTimeout).value;
  if (!code) return false;
  log_directory_ = log_directory(*code);
  split_marker_ = split_marker(*code);
  if (!roll()) return false;
  const zookeeper::Response published =
      session_.set_if_unchanged(address_znode(*code), {}, node_.id().value, kStorageTimeout);
  if (published.status != zookeeper::Status::ok) return false;
  start_code_ = *code;
  return true;
}

void RegionServer::abort() {
  if (std::exchange(is_aborted_, true)) return;
  changed_.notify_all();
  for (const auto& [id, slot] : slots_) {
    if (slot.region) node_.emit(RegionChanged{Change::closed, id, slot.epoch});
  }
  node_.reached("aborted");
}

std::shared_ptr<Region> RegionServer::online(RegionId id) const {
  const auto slot = slots_.find(id);
  return is_aborted_ || slot == slots_.end() || slot->second.is_closed ? nullptr
                                                                       : slot->second.region;
}

// Reads and mutations

// A successful append proves that the log had not been fenced when the cells were read. META needs
// no such proof, because a stale location only costs a retry.
Result RegionServer::on(const Get& request) {
  const std::shared_ptr<Region> region = online(request.region);
  if (!region) return {};
  Result result{Code::ok};
  Edit newest{request.region};
  for (const std::string& key : request.keys) {
    const Region::Version version = region->find(key);
    result.cells[key] = version.value;
    if (version.id > newest.id) newest = {request.region, version.id, {{key, version.value}}};
  }
  if (config_.reads_sync && request.region != kMeta && !await_sync(append({}))) return {};
  node_.emit(EditReached{Step::served, newest});
  return result;
}

// The region remembers each client's last nonce and its outcome in a hidden row, which the same
// edit changes. A retry is therefore recognized even by the region's next server.
Result RegionServer::on(const Mutate& request, sim::NodeId from) {
  const std::string nonce_key =
      kNoncePrefix + std::to_string(from.value) + '.' + std::to_string(request.nonce_group);
  std::vector<std::pair<RegionId, std::string>> locks = {{request.region, nonce_key}};
  if (config_.rules.rows_are_locked)
    locks.emplace_back(request.region, row_of(request.cells.begin()->first));
  changed_.wait([&] {
    return std::ranges::none_of(locks, [&](const auto& row) { return locked_rows_.contains(row); });
  });
  const std::shared_ptr<Region> region = online(request.region);
  if (!region) return {};
  const std::int64_t previous = region->find(nonce_key).value.value_or(0);  // < 0 after a mismatch
  if (config_.rules.nonces_are_checked && request.nonce <= std::max(previous, -previous))
    return {previous > 0 ? Code::ok : Code::mismatch};

  const bool matches = std::ranges::all_of(request.expected, [&](const auto& cell) {
    return region->find(cell.first).value == cell.second;
  });
  Edit edit{request.region, region->next_id(), matches ? request.cells : Cells{}};
  edit.cells[nonce_key] = matches ? request.nonce : -request.nonce;
  locked_rows_.insert(locks.begin(), locks.end());
  const bool is_committed = commit(region, edit);
  for (const auto& row : locks) locked_rows_.erase(row);
  changed_.notify_all();
  if (!is_committed) return {};
  node_.emit(EditReached{Step::acknowledged, edit});
  return {matches ? Code::ok : Code::mismatch};
}

// Logs `edit` and applies it. Returns false if the server has aborted; the log may hold the edit.
bool RegionServer::commit(const std::shared_ptr<Region>& region, const Edit& edit) {
  node_.emit(EditReached{Step::submitted, edit});
  const bool applies_early = !config_.rules.visibility_needs_sync || !config_.rules.ack_needs_sync;
  if (applies_early) region->apply(edit);
  const std::uint64_t position = append({edit, applies_early ? nullptr : region});
  return !config_.rules.ack_needs_sync || await_sync(position);
}

// Opening, closing and maintaining regions

Result RegionServer::on(const Transition& request) {
  const std::lock_guard lock(storage_mutex_);
  if (is_aborted_ || request.server != start_code_) return {};
  Slot& slot = slots_[request.region];
  if (request.epoch < slot.epoch) return {Code::closed};
  if (request.epoch > slot.epoch) slot = {request.epoch, false, nullptr};
  if (request.close || slot.is_closed) return close(request.region, slot);
  if (!slot.region) {
    const auto region = std::make_shared<Region>(node_, config_, request.region, request.epoch);
    if (!region->open(start_code_) || is_aborted_) return {};
    slot.region = region;
    node_.emit(RegionChanged{Change::opened, request.region, request.epoch});
    node_.reached("region_opened");
  }
  return {Code::ok};
}

// The next server will not read this server's log, so every edit must be in a store file.
Result RegionServer::close(RegionId id, Slot& slot) {
  slot.is_closed = true;
  if (!slot.region) return {Code::closed};
  if (!await_sync(appended_) || !slot.region->flush()) return {};
  slot.region.reset();
  node_.emit(RegionChanged{Change::closed, id, slot.epoch});
  node_.reached("region_closed");
  return {Code::closed};
}

// Pitfall: an outage of the NameNode expires the leases of all logs. A server that kept such a log
// would abort at its next write, and so would each of the servers that inherit its regions.
void RegionServer::maintain() {
  for (; !is_aborted_; node_.sleep(kPollInterval)) {
    const bool is_full = synced_ - rolled_at_ >= config_.roll_after;
    if (is_full) node_.reached("log_full");
    if ((is_full || writer_->has_lost_lease()) && !roll()) return abort();
    const std::lock_guard lock(storage_mutex_);
    const bool frees_logs = oldest_log_ < current_log_;
    bool all_flushed = true;
    for (const auto& entry : slots_) {
      Region* region = entry.second.region.get();
      if (region == nullptr || is_aborted_) continue;
      if ((frees_logs && config_.rules.log_outlives_memstore) ||
          region->unflushed_edits() >= config_.flush_after) {
        all_flushed &= region->flush();
      }
      if (region->files().size() >= config_.compact_after) region->compact();
    }
    if (all_flushed && !is_aborted_) remove_old_logs();
  }
}

}  // namespace ordeal::protocols::hbase
