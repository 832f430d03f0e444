#pragma once
// Implements the node that stores the layout and carries out one rebalance at a time. After a crash
// it repeats the unfinished rebalance from its first step.

#include "protocols/lib/record_file.hpp"
#include "protocols/patterns/partitioning/messages.hpp"
#include "sim/node.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::partitioning {

/// Emits its CurrentLayout as a trace event whenever that has durably changed.
class Controller {
 public:
  using Handles = sim::Handles<GetLayout, Rebalance>;

  Controller(sim::Node& node, const Options& options);
  void start();

  CurrentLayout on(const GetLayout&, sim::NodeId) const { return current_; }
  void on(const Rebalance& rebalance, sim::NodeId from);

 private:
  void move_keys();
  void commit(const CurrentLayout& next);
  template <class Message>
  typename Message::Reply call_until_answered(sim::NodeId server, const Message& message);

  sim::Node& node_;
  const Options options_;
  RecordFile<CurrentLayout> log_;
  CurrentLayout current_;  // durable

  Placement placement_{options_};
  std::optional<Change> requested_;  // the change for the next epoch
  sim::Condition request_arrived_{node_};
};

}  // namespace ordeal::protocols::partitioning
