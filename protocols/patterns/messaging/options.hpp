#pragma once
// Defines the settings available to scenarios, and the rules that the variants omit.

#include <algorithm>
#include <chrono>
#include <vector>

#include "sim/core/described.hpp"
#include "sim/core/node_id.hpp"
#include "sim/core/time.hpp"

namespace ordeal::protocols::messaging {

struct Rules {
  /// A retry has the id of the first attempt.
  bool retry_keeps_id = true;
  /// The broker confirms a message only when it is durable.
  bool confirm_awaits_sync = true;
  /// The broker and the database report a duplicate only when the original is durable.
  bool duplicate_awaits_original = true;
  /// A restarted broker also remembers the ids of the messages that it has deleted.
  bool ids_survive_restart = true;
  /// The broker sends a message only when its log, with a deletion on delivery, is durable.
  bool delivery_awaits_sync = true;
  /// Consumers keep the processed ids in the database.
  bool ids_in_database = true;
  /// Each subscription has its own queue.
  bool queue_per_subscription = true;
  /// Each subscription has its own processed ids.
  bool ids_per_subscription = true;
};

enum class Guarantee : std::uint8_t { exactly_once, at_least_once, at_most_once };
BOOST_DESCRIBE_ENUM(Guarantee, exactly_once, at_least_once, at_most_once)
enum class Dedup : std::uint8_t { consumer, broker, both, off };
BOOST_DESCRIBE_ENUM(Dedup, consumer, broker, both, off)
enum class IdRecorded : std::uint8_t { with_effect, before_effect, after_effect };
BOOST_DESCRIBE_ENUM(IdRecorded, with_effect, before_effect, after_effect)
enum class Requeue : std::uint8_t { original, front, back };
BOOST_DESCRIBE_ENUM(Requeue, original, front, back)
enum class Overflow : std::uint8_t { reject, drop_newest, drop_oldest };
BOOST_DESCRIBE_ENUM(Overflow, reject, drop_newest, drop_oldest)
enum class Checksum : std::uint8_t { end_to_end, per_hop, none };
BOOST_DESCRIBE_ENUM(Checksum, end_to_end, per_hop, none)

/// The default of the limits that are counts.
inline constexpr std::uint64_t kUnlimited = 1'000'000'000;
/// The longest time for which the broker holds a Receive request while the queue is empty.
inline constexpr sim::Duration kLongPoll = std::chrono::milliseconds(500);
/// The pause between a failed request and the next one.
inline constexpr sim::Duration kBackoff = std::chrono::milliseconds(20);

/// See settings() in spec.cpp for the meaning of each setting.
struct Options {
  std::vector<sim::NodeId> consumers;
  sim::NodeId broker;
  sim::NodeId database;

  Guarantee guarantee = Guarantee::exactly_once;
  bool requires_order = false;

  bool is_direct = false;
  bool acks_first = false;  ///< a message is acknowledged before it is processed
  sim::Duration work = std::chrono::milliseconds(5);
  sim::Duration request_timeout = std::chrono::milliseconds(200);

  Dedup dedup = Dedup::consumer;
  IdRecorded id_recorded = IdRecorded::with_effect;
  sim::Duration dedup_window{};  ///< 0: ids never expire
  std::uint64_t dedup_ids = kUnlimited;

  std::uint64_t subscriptions = 1;
  bool orders_by_key = false;
  sim::Duration visibility_timeout = std::chrono::milliseconds(500);
  sim::Duration heartbeat{};  ///< 0: no heartbeats
  Requeue requeue = Requeue::original;
  std::uint64_t max_deliveries = kUnlimited;
  std::uint64_t capacity = kUnlimited;
  Overflow overflow = Overflow::reject;
  sim::Duration retention{};  ///< 0: messages never expire

  Checksum checksum = Checksum::end_to_end;
  bool corrects_errors = false;
  std::uint64_t disk_copies = 1;
  Rules rules;

  bool dedups_at(Dedup stage) const { return dedup == stage || dedup == Dedup::both; }
  /// Returns the subscription of `consumer`, from 0. Consumers are assigned to them in turn.
  std::uint64_t subscription_of(sim::NodeId consumer) const {
    const auto index = std::ranges::find(consumers, consumer) - consumers.begin();
    return static_cast<std::uint64_t>(index) % subscriptions;
  }
};

}  // namespace ordeal::protocols::messaging
