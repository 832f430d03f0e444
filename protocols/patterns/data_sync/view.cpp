#include "protocols/patterns/data_sync/view.hpp"

namespace ordeal::protocols::data_sync {

View::View(sim::Node& node, const Options& options)
    : node_(node),
      options_(options),
      is_cache_(node.id() == options.cache),
      snapshots_(node, "snapshots"),
      last_lease_(static_cast<std::uint64_t>(node.clock().monotonic().count())) {
  snapshots_.recover([this](const Snapshot& snapshot) {
    offset_ = snapshot.offset;
    for (const Row& row : snapshot.rows) store(row, true);
  });
}

void View::start() {
  node_.emit(Restored{offset_});
  std::uint64_t saved_offset = offset_;
  while (options_.has_log()) {
    const auto events = node_.call(options_.broker, Fetch{offset_}, 2 * options_.request_timeout);
    if (!events) node_.sleep(options_.request_timeout);
    if (!events || events->rows.empty()) continue;
    for (const Row& row : events->rows) apply(row, options_.rules.view_checks_version);
    offset_ += events->rows.size();
    if (offset_ - saved_offset >= options_.snapshot_every) {
      saved_offset = offset_;
      save({offset_, std::exchange(unsaved_, {})});
    } else if (!options_.rules.offset_stored_with_rows) {
      save({offset_, {}});
    }
  }
}

Found View::on(const Read& read, sim::NodeId) {
  if (auto row = lookup(read.key)) return {std::move(row)};
  std::uint64_t& lease = entries_[read.key].lease;
  if (lease == 0) lease = ++last_lease_;
  return {std::nullopt, lease};
}

Ack View::on(const Put& put, sim::NodeId) {
  const bool is_versioned = options_.second_write == SecondWrite::versioned;
  apply(put.row, is_versioned && options_.rules.view_checks_version);
  save({0, std::exchange(unsaved_, {})});
  return {};
}

// A change may have been committed and applied here since the application read the row.
void View::on(const Fill& fill, sim::NodeId) {
  const Entry& entry = entries_[fill.row.key];
  bool is_accepted = true;
  if (options_.cache_fill == CacheFill::versioned) is_accepted = fill.row.version >= entry.version;
  if (options_.cache_fill == CacheFill::leased) is_accepted = fill.lease == entry.lease;
  if (is_accepted) store(fill.row, true);
  node_.emit(Filled{fill.row, is_accepted});
}

std::optional<Row> View::lookup(const std::string& key) const {
  const auto found = entries_.find(key);
  const Entry entry = found == entries_.end() ? Entry() : found->second;
  const bool has_expired = options_.cache_ttl > sim::Duration::zero() &&
                           node_.clock().monotonic() - entry.stored_at >= options_.cache_ttl;
  if (is_cache_ && (!entry.is_valid || has_expired)) return std::nullopt;
  return Row{key, entry.version, entry.value};
}

void View::apply(const Row& row, bool checks_version) {
  if (checks_version && row.version <= entries_[row.key].version) return;
  store(row, !options_.cache_invalidates);
  if (!is_cache_) unsaved_.push_back(row);
  node_.emit(Applied{row});
}

void View::store(const Row& row, bool is_valid) {
  entries_[row.key] = {row.version, row.value, is_valid, node_.clock().monotonic()};
  if (!row.value && !options_.rules.view_keeps_tombstones) entries_.erase(row.key);
}

void View::save(const Snapshot& snapshot) {
  if (is_cache_) return;
  snapshots_.append(snapshot);
  node_.reached("snapshot_unsynced");
  snapshots_.sync();
}

}  // namespace ordeal::protocols::data_sync
