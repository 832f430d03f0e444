#pragma once
// Implements the API server, the only client of etcd. It has no durable state. It turns each write
// into a transaction, and serves watches from its watch cache, which follows etcd with a delay that
// has no bound.

#include <deque>
#include <optional>

#include "protocols/systems/kubernetes/messages.hpp"
#include "protocols/systems/kubernetes/options.hpp"

namespace ordeal::protocols::kubernetes {

class ApiServer {
 public:
  using Handles = sim::Handles<rsm::Request>;

  ApiServer(sim::Node& node, const Options& options);
  /// Keeps the watch cache up to date. Never returns.
  void start();
  /// Serves any request of messages.hpp. The status is `unknown` if etcd did not respond in time.
  sim::Payload on(const rsm::Request& request, sim::NodeId from);

  const Objects& cache() const { return cache_; }

 private:
  void fill_cache(const etcd::RangeResponse& snapshot);
  void apply_to_cache(const etcd::WatchResponse& response);
  bool await_cache();

  std::optional<ObjectList> list(const List& request);
  std::optional<WatchEvents> watch(const WatchObjects& request);
  rsm::Result<WriteResult> store(const Object& object, rsm::RequestId id = {});
  rsm::Result<WriteResult> remove(const Delete& request, rsm::RequestId id);
  rsm::Result<WriteResult> remove_gracefully(const Delete& request);
  rsm::Result<WriteResult> commit(const etcd::Compare& condition, etcd::RequestOp write,
                                  rsm::RequestId id = {});

  sim::Node& node_;
  const Options options_;
  etcd::Client etcd_;

  // The watch cache. `history_` holds all changes after `history_start_`, up to `version_`.
  Objects cache_;
  Version version_ = 0;  // 0 until the cache has been filled.
  std::deque<Change> history_;
  Version history_start_ = 0;
  sim::Condition cache_changed_{node_};
};

}  // namespace ordeal::protocols::kubernetes
