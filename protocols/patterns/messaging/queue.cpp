#include "protocols/patterns/messaging/queue.hpp"

namespace ordeal::protocols::messaging {

void Queue::add(Position position, const Message& message, sim::Duration now) {
  entries_[position] = {message, now, ++last_rank_};
  if (orders_by_key_) {
    std::set<Position>& same_key = by_key_[message.key];
    same_key.insert(position);
    if (same_key.size() > 1) return;
  }
  visible_[last_rank_] = position;
}

void Queue::remove(Position position) {
  const Entry entry = entries_.at(position);
  entries_.erase(position);
  visible_.erase(entry.rank);
  if (!orders_by_key_) return;
  std::set<Position>& same_key = by_key_[entry.message.key];
  const bool was_oldest = *same_key.begin() == position;
  same_key.erase(position);
  if (was_oldest && !same_key.empty())
    visible_[entries_.at(*same_key.begin()).rank] = *same_key.begin();
}

Position Queue::take() {
  const Position position = visible_.begin()->second;
  visible_.erase(visible_.begin());
  ++entries_.at(position).deliveries;
  return position;
}

void Queue::requeue(Position position) {
  constexpr std::int64_t kFront = std::numeric_limits<std::int64_t>::min();
  Entry& entry = entries_.at(position);
  if (requeue_ != Requeue::original)
    entry.rank = ++last_rank_ + (requeue_ == Requeue::front ? kFront : 0);
  entry.lease = 0;
  visible_[entry.rank] = position;
}

Queue::Entry* Queue::find(Position position) {
  const auto found = entries_.find(position);
  return found == entries_.end() ? nullptr : &found->second;
}

}  // namespace ordeal::protocols::messaging
