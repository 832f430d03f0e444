#pragma once
// Implements deduplication by message id, with a window that is limited in time and in size.

#include <deque>
#include <map>
#include <string>

#include "protocols/patterns/messaging/options.hpp"

namespace ordeal::protocols::messaging {

/// Remembers an id for `dedup_window`, or until its producer has `dedup_ids` newer ones, whichever
/// comes first, as Redis streams do. A rejected duplicate does not renew its id. Times are readings
/// of the owner's wall clock, because they outlast restarts.
class IdWindow {
 public:
  explicit IdWindow(const Options& options)
      : window_(options.dedup_window), size_max_(options.dedup_ids) {}

  bool contains(const std::string& id, sim::Duration now) const {
    const auto found = added_at_.find(id);
    return found != added_at_.end() &&
           (window_ == sim::Duration::zero() || now - found->second < window_);
  }

  void add(const std::string& id, sim::Duration now) {
    std::deque<std::string>& ids = by_producer_[id.substr(0, id.find('-'))];
    if (!added_at_.insert_or_assign(id, now).second) std::erase(ids, id);  // it had expired
    ids.push_back(id);
    if (ids.size() <= size_max_) return;
    added_at_.erase(ids.front());
    ids.pop_front();
  }

 private:
  sim::Duration window_;
  std::uint64_t size_max_;
  std::map<std::string, sim::Duration> added_at_;
  std::map<std::string, std::deque<std::string>> by_producer_;  // the same ids, oldest first
};

}  // namespace ordeal::protocols::messaging
