#include "protocols/patterns/data_sync/broker.hpp"

namespace ordeal::protocols::data_sync {

Broker::Broker(sim::Node& node, const Options& options)
    : node_(node), options_(options), log_(node, options.rules) {
  expose_flushed();
  for (const Row& row : events_) versions_[row.key] = row.version;
}

Ack Broker::on(const Publish& publish, sim::NodeId) {
  for (const Row& row : publish.rows) log_.append({.row = row, .write = {}});
  flush_before_ack();
  return {};
}

// The application checked the condition against a view, which may lag. Its decision is valid only
// if the key has had no event since (optimistic concurrency control).
Written Broker::on(const Append& append, sim::NodeId) {
  const Write& write = append.write;
  std::optional<Written> result = log_.result_of(write.id);
  if (!result) {
    Version& version = versions_[write.key];
    const bool conflicts = write.expected && options_.conditional_append && append.seen != version;
    result.emplace();
    if (append.is_allowed && !conflicts) result->row = Row{write.key, ++version, write.value};
    log_.append({.row = result->row, .write = write});
  }
  flush_before_ack();
  return *result;
}

Events Broker::on(const Fetch& fetch, sim::NodeId) {
  changed_.wait(options_.request_timeout, [&] { return fetch.offset < events_.size(); });
  Events events;
  for (std::uint64_t i = fetch.offset; i < events_.size(); ++i) {
    events.rows.push_back(events_[i]);
    if (events.rows.size() == options_.batch_max) break;
  }
  return events;
}

void Broker::flush_before_ack() {
  if (options_.rules.ack_awaits_flush) return flush();
  node_.spawn("flush", [this] { flush(); });
}

void Broker::flush() {
  node_.reached("event_unsynced");
  log_.flush();
  expose_flushed();
  changed_.notify_all();
}

void Broker::expose_flushed() {
  for (; exposed_ < log_.flushed(); ++exposed_) {
    if (const auto& row = log_.records()[exposed_].row) events_.push_back(*row);
  }
}

}  // namespace ordeal::protocols::data_sync
