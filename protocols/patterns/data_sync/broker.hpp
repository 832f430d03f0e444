#pragma once
// Implements the event log, from which all views read the same events in the same order. Consumers
// see only durable events. Published events are not deduplicated.

#include "protocols/patterns/data_sync/commit_log.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::data_sync {

class Broker {
 public:
  using Handles = sim::Handles<Publish, Append, Fetch>;

  Broker(sim::Node& node, const Options& options);
  Ack on(const Publish& publish, sim::NodeId from);
  Written on(const Append& append, sim::NodeId from);
  Events on(const Fetch& fetch, sim::NodeId from);

 private:
  void flush();
  void flush_before_ack();
  void expose_flushed();

  sim::Node& node_;
  const Options& options_;
  CommitLog log_;
  std::map<std::string, Version> versions_;  // of the latest event of each key, durable or not
  std::vector<Row> events_;                  // the rows of the first `exposed_` records
  std::uint64_t exposed_ = 0;                // at most log_.flushed()
  sim::Condition changed_{node_};
};

}  // namespace ordeal::protocols::data_sync
