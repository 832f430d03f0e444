#include "protocols/patterns/services/cache.hpp"

namespace ordeal::protocols::services {

bool Cache::lookup(const Key& key) {
  const auto found = index_.find(key);
  if (found == index_.end()) return false;
  entries_.splice(entries_.begin(), entries_, found->second);
  return node_.clock().monotonic() < found->second->expires;
}

Status Cache::load(const Key& key, const std::function<Status()>& fetch) {
  if (const auto running = loads_.find(key); running != loads_.end()) {
    const std::shared_ptr<sim::Future<Status>> result = running->second;  // Outlives the entry.
    return result->get();
  }
  if (options_.coalesces) loads_.emplace(key, std::make_shared<sim::Future<Status>>(node_));
  Status status = fetch();
  if (status == Status::ok) store(key);
  if (!is_success(status) && options_.serves_stale && index_.contains(key)) {
    status = Status::degraded;
  }
  if (options_.coalesces) loads_.extract(key).mapped()->set(status);
  return status;
}

void Cache::store(const Key& key) {
  const auto [found, is_new] = index_.try_emplace(key);
  if (!is_new) entries_.erase(found->second);
  entries_.push_front({key, node_.clock().monotonic() + options_.ttl});
  found->second = entries_.begin();
  if (std::ssize(entries_) <= options_.capacity) return;
  index_.erase(entries_.back().key);
  entries_.pop_back();
}

}  // namespace ordeal::protocols::services
