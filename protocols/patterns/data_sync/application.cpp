#include "protocols/patterns/data_sync/application.hpp"

#include "protocols/lib/call_with_retries.hpp"

namespace ordeal::protocols::data_sync {

template <class Request>
std::optional<typename Request::Reply> Application::call(sim::NodeId to, const Request& request) {
  const sim::Duration timeout = options_.request_timeout;
  return call_with_retries(node_, to, request, node_.clock().monotonic() + 2 * timeout, timeout);
}

std::optional<Written> Application::on(const Write& write, sim::NodeId) {
  if (options_.sync == Sync::event_sourcing) return append_event(write);
  const auto written = call(options_.database, write);
  if (!written || !written->row) return written;
  node_.reached("committed");
  if (options_.sync == Sync::dual_write && !write_again(*written->row)) return std::nullopt;
  return written;
}

std::optional<Written> Application::append_event(const Write& write) {
  if (!write.expected) return call(options_.broker, Append{write});
  const auto found = read_database({write.key});
  if (!found) return std::nullopt;
  return call(options_.broker, Append{write, found->row->version, write.allows(*found->row)});
}

// Performs the second half of a dual write, and returns true if it was acknowledged.
bool Application::write_again(const Row& row) {
  if (options_.has_log()) return call(options_.broker, Publish{{row}}).has_value();
  const bool is_indexed = call(options_.index, Put{row}).has_value();
  return call(options_.cache, Put{row}) && is_indexed;
}

// Falls back to the database if the view misses, is behind the session token or does not respond.
std::optional<Found> Application::on(const Read& read, sim::NodeId) {
  if (options_.reads == Reads::database) return read_database(read);
  const sim::NodeId view = options_.reads == Reads::cache ? options_.cache : options_.index;
  const auto found = node_.call(view, read, options_.request_timeout);
  if (found && found->row && found->row->version >= read.at_least) {
    const bool loads = options_.reads == Reads::search && found->row->value;
    return loads ? load_hit(read, *found->row) : found;
  }
  const auto loaded = read_database(read);
  if (loaded && found && !found->row) node_.send(view, Fill{*loaded->row, found->lease});
  return loaded;
}

// In event sourcing, the database is a view too, and may have to catch up with the session token.
std::optional<Found> Application::read_database(const Read& read) {
  constexpr int kAttempts = 10;
  for (int attempt = 0; attempt < kAttempts; ++attempt) {
    const auto found = call(options_.database, read);
    if (!found || found->row->version >= read.at_least) return found;
    node_.sleep(options_.request_timeout / kAttempts);
  }
  return std::nullopt;
}

// The index may be behind the database or ahead of it. Either way, the database's row counts.
std::optional<Found> Application::load_hit(const Read& read, const Row& hit) {
  const auto loaded = read_database(read);
  if (!loaded || loaded->row->value) return loaded;
  node_.emit(DanglingHit{hit});
  return options_.rules.search_discards_dangling ? *loaded : Found{hit};
}

}  // namespace ordeal::protocols::data_sync
