#include "protocols/patterns/data_sync/database_server.hpp"

namespace ordeal::protocols::data_sync {

Database::Database(sim::Node& node, const Options& options)
    : node_(node), options_(options), log_(node, options.rules), confirmations_(node, "slot") {
  for (const Logged& record : log_.records()) {
    last_outbox_id_ = std::max(last_outbox_id_, record.outbox_id);
    if (!record.row) continue;
    rows_[record.row->key] = *record.row;
    add_to_feed(record);
  }
  confirmations_.recover([this](const Confirm& confirm) { remove_from_feed(confirm); });
}

// As in PostgreSQL, a slot's position becomes durable only at a checkpoint. Confirmed changes are
// therefore sent again after a power failure, but not after a clean restart.
void Database::start() {
  for (const auto& [key, row] : rows_) node_.emit(Applied{row});
  while (options_.sync == Sync::cdc) {
    node_.sleep(options_.checkpoint_interval);
    confirmations_.sync();
  }
}

// A retry waits for the row lock too, so it returns only once the original is durable and visible.
Written Database::on(const Write& write, sim::NodeId) {
  changed_.wait([&] { return !locked_.contains(write.key); });
  if (const auto earlier = log_.result_of(write.id)) return *earlier;
  locked_.insert(write.key);
  const Written written = commit(write);
  locked_.erase(write.key);
  changed_.notify_all();
  return written;
}

Written Database::commit(const Write& write) {
  Logged record{.row = {}, .write = write};
  if (const Row old = row_of(write.key); write.allows(old)) {
    record.row = Row{write.key, old.version + 1, write.value};
    if (options_.sync == Sync::outbox) record.outbox_id = ++last_outbox_id_;
  }
  node_.sleep(node_.draw("transaction_time", options_.transaction_time));
  record.position = log_.append(record);
  if (record.row && options_.sync == Sync::cdc) add_to_feed(record);
  changed_.notify_all();
  node_.reached("commit_unsynced");
  log_.flush();
  changed_.notify_all();
  if (!record.row) return {};
  if (options_.standby_delay.high > sim::Duration::zero())
    node_.sleep(node_.draw("standby_delay", options_.standby_delay));
  rows_[write.key] = *record.row;
  if (options_.sync == Sync::outbox) add_to_feed(record);
  node_.emit(Applied{*record.row});
  return {record.row};
}

Found Database::on(const Read& read, sim::NodeId) const { return {row_of(read.key)}; }

// A query of the outbox returns at once, whereas a slot streams each change as it commits.
Changes Database::on(const Poll&, sim::NodeId) {
  if (options_.sync == Sync::cdc)
    changed_.wait(options_.request_timeout, [this] { return !read_feed().ids.empty(); });
  return read_feed();
}

Ack Database::on(const Confirm& confirm, sim::NodeId) {
  confirmations_.append(confirm);
  remove_from_feed(confirm);
  if (options_.sync == Sync::outbox) confirmations_.sync();
  return {};
}

Row Database::row_of(const std::string& key) const {
  const auto found = rows_.find(key);
  return found == rows_.end() ? Row{key} : found->second;
}

void Database::add_to_feed(const Logged& record) {
  if (!options_.has_relay()) return;
  const std::uint64_t id = options_.sync == Sync::outbox ? record.outbox_id : record.position;
  feed_[id] = {*record.row, record.position};
}

void Database::remove_from_feed(const Confirm& confirm) {
  for (const std::uint64_t id : confirm.ids) feed_.erase(id);
  if (options_.sync == Sync::cdc || !options_.rules.outbox_deletes_by_id)
    cursor_ = std::max(cursor_, confirm.ids.back());
}

// Stops at the first change that must be held back: the cursor would pass it otherwise.
Changes Database::read_feed() const {
  Changes changes;
  for (auto next = feed_.upper_bound(cursor_); next != feed_.end(); ++next) {
    const auto& [row, position] = next->second;
    const bool is_ready = options_.captures_visible ? row.version <= row_of(row.key).version
                                                    : position <= log_.flushed();
    if (!is_ready && options_.rules.capture_awaits_flush) break;
    changes.rows.push_back(row);
    changes.ids.push_back(next->first);
    if (changes.ids.size() == options_.batch_max) break;
  }
  return changes;
}

}  // namespace ordeal::protocols::data_sync
