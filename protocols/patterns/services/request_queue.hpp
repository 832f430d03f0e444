#pragma once
// The bounded priority queue in which requests wait for a worker. Source of LIFO order and of the
// limit on waiting: B. Maurer, "Fail at Scale", ACM Queue, 2015.

#include <algorithm>
#include <deque>
#include <optional>
#include <utility>
#include <vector>

#include "protocols/patterns/services/model.hpp"
#include "sim/net/network.hpp"

namespace ordeal::protocols::services {

/// A request that a replica has received.
struct Job {
  Context context;
  SpanId parent = 0;
  sim::NodeId from;
  sim::CallTag tag;
  sim::Duration arrived{};  ///< On the replica's monotonic clock.
  sim::Time span_began{};
  sim::Duration queued{};  ///< Set when it leaves the queue.
  bool is_cache_hit = false;
};

class RequestQueue {
 public:
  explicit RequestQueue(const QueueOptions& options) : options_(options) {}

  /// Adds `job`. If the queue was full, removes and returns the job that would be served last,
  /// which may be `job` itself.
  std::optional<Job> push(Job&& job, std::size_t priority) {
    if (priority >= levels_.size()) levels_.resize(priority + 1);
    levels_[priority].push_back(std::move(job));
    if (++size_ <= options_.limit) return std::nullopt;
    return take(*std::ranges::find_if(levels_, has_jobs), !options_.is_lifo);
  }
  /// Removes and returns the next job of the highest priority. REQUIRES: size() > 0.
  Job pop() {
    return take(*std::find_if(levels_.rbegin(), levels_.rend(), has_jobs), options_.is_lifo);
  }
  std::int64_t size() const { return size_; }

 private:
  static bool has_jobs(const std::deque<Job>& level) { return !level.empty(); }
  Job take(std::deque<Job>& level, bool newest) {
    Job job = std::move(newest ? level.back() : level.front());
    newest ? level.pop_back() : level.pop_front();
    --size_;
    return job;
  }

  const QueueOptions& options_;
  std::vector<std::deque<Job>> levels_;  // By priority, each with its oldest job first.
  std::int64_t size_ = 0;
};

}  // namespace ordeal::protocols::services
