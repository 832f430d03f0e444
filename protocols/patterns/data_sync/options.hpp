#pragma once
// Defines the settings available to scenarios, and the rules that the variants omit.

#include <chrono>
#include <cstdint>
#include <vector>

#include "sim/core/described.hpp"
#include "sim/core/distribution.hpp"
#include "sim/core/node_id.hpp"

namespace ordeal::protocols::data_sync {

struct Rules {
  /// A retried write is recognized by its idempotency key.
  bool retry_applies_once = true;
  /// The outbox is emptied row by row, because its ids are not in commit order.
  bool outbox_deletes_by_id = true;
  /// CDC streams only the durable part of the write-ahead log.
  bool capture_awaits_flush = true;
  /// The relay confirms changes only after the broker has acknowledged them.
  bool confirm_awaits_publish = true;
  /// The broker acknowledges events only once they are durable.
  bool ack_awaits_flush = true;
  /// A view ignores a change unless it is newer than the view's row.
  bool view_checks_version = true;
  /// A view remembers the version of a deleted row.
  bool view_keeps_tombstones = true;
  /// A view stores its log offset atomically with its rows.
  bool offset_stored_with_rows = true;
  /// A search omits a hit whose row the database does not have.
  bool search_discards_dangling = true;
};

enum class Sync : std::uint8_t { dual_write, outbox, cdc, event_sourcing };
BOOST_DESCRIBE_ENUM(Sync, dual_write, outbox, cdc, event_sourcing)
/// The step after the commit in a dual write: an update of each view, or an event for the broker.
enum class SecondWrite : std::uint8_t { unversioned, versioned, event };
BOOST_DESCRIBE_ENUM(SecondWrite, unversioned, versioned, event)
enum class Reads : std::uint8_t { database, cache, index, search };
BOOST_DESCRIBE_ENUM(Reads, database, cache, index, search)
/// The condition under which the cache accepts a row that was read from the database after a miss.
enum class CacheFill : std::uint8_t { versioned, leased, unchecked };
BOOST_DESCRIBE_ENUM(CacheFill, versioned, leased, unchecked)

struct Options {
  Sync sync = Sync::cdc;
  SecondWrite second_write = SecondWrite::unversioned;
  bool captures_visible = true;    ///< CDC holds a change back until the database shows it
  bool conditional_append = true;  ///< the broker checks the version on which a cas was decided
  Reads reads = Reads::cache;
  bool session_tokens = false;
  bool cache_invalidates = true;  ///< otherwise a change replaces the cached value
  CacheFill cache_fill = CacheFill::versioned;
  sim::Duration cache_ttl{};      ///< 0: entries never expire
  sim::Duration staleness_max{};  ///< 0: not checked
  sim::Distribution transaction_time = sim::Distribution::uniform({}, std::chrono::milliseconds(2));
  sim::Distribution standby_delay = sim::Distribution::uniform({}, {});
  sim::Duration poll_interval = std::chrono::milliseconds(50);
  sim::Duration checkpoint_interval = std::chrono::seconds(1);
  std::uint64_t batch_max = 100;
  std::uint64_t snapshot_every = 10;
  sim::Duration request_timeout = std::chrono::milliseconds(100);
  Rules rules;

  std::vector<sim::NodeId> applications;
  sim::NodeId database;
  sim::NodeId broker;
  sim::NodeId index;
  sim::NodeId cache;

  bool has_relay() const { return sync == Sync::outbox || sync == Sync::cdc; }
  /// Returns true if the views follow the broker's log, and false if the application updates them.
  bool has_log() const { return sync != Sync::dual_write || second_write == SecondWrite::event; }
};

}  // namespace ordeal::protocols::data_sync
