#pragma once
// Implements the volatile state of one subscription's queue. A message is visible, in flight, or,
// with `ordering: per_key`, blocked by an older message of its key.

#include <map>
#include <set>

#include "protocols/patterns/messaging/messages.hpp"

namespace ordeal::protocols::messaging {

class Queue {
 public:
  struct Entry {
    Message message;
    sim::Duration stored_at{};  ///< on the broker's wall clock
    std::int64_t rank = 0;      ///< visible messages are delivered by ascending rank
    std::uint64_t deliveries = 0;
    std::uint64_t lease = 0;  ///< identifies the running visibility timeout; 0 if there is none
  };

  explicit Queue(const Options& options)
      : orders_by_key_(options.orders_by_key), requeue_(options.requeue) {}

  /// REQUIRES: `position` exceeds all earlier ones.
  void add(Position position, const Message& message, sim::Duration now);
  /// Deletes a message in any state. REQUIRES: the queue holds it.
  void remove(Position position);
  bool has_visible() const { return !visible_.empty(); }
  /// Hides the first visible message and returns its position. REQUIRES: has_visible().
  Position take();
  /// Makes a message visible again. REQUIRES: it is in flight.
  void requeue(Position position);
  /// Returns the entry at `position`, or null if it has been deleted.
  Entry* find(Position position);
  const std::map<Position, Entry>& entries() const { return entries_; }

 private:
  bool orders_by_key_;
  Requeue requeue_;
  std::map<Position, Entry> entries_;
  std::map<std::int64_t, Position> visible_;          // by rank
  std::map<std::string, std::set<Position>> by_key_;  // only if `orders_by_key_`
  std::int64_t last_rank_ = 0;
};

}  // namespace ordeal::protocols::messaging
