#pragma once
// Implements the broker. One log record adds a message to the queues of all subscriptions, so the
// fan-out is atomic. Deletions are not synced: after a crash, a deleted message may be redelivered.

#include "protocols/patterns/messaging/id_window.hpp"
#include "protocols/patterns/messaging/journal.hpp"
#include "protocols/patterns/messaging/queue.hpp"
#include "sim/sync.hpp"

namespace ordeal::protocols::messaging {

class Broker {
 public:
  using Handles = sim::Handles<Publish, Receive, Ack, Heartbeat, FlipBit>;

  Broker(sim::Node& node, const Options& options);
  void start();
  Confirm on(const Publish& request, sim::NodeId from);
  Delivery on(const Receive& request, sim::NodeId from);
  void on(const Ack& ack, sim::NodeId from);
  void on(const Heartbeat& heartbeat, sim::NodeId from);
  Confirm on(const FlipBit& request, sim::NodeId from);

  const Journal& journal() const { return journal_; }
  const std::vector<Queue>& queues() const { return queues_; }

 private:
  std::uint64_t queue_of(sim::NodeId consumer) const;
  void replay(const Record& record);
  void enqueue(const Message& message);
  void remove(std::uint64_t queue, Position position, Stage reason);
  void remove_expired();
  void start_visibility_timeout(std::uint64_t queue, Position position);

  sim::Node& node_;
  const Options options_;
  Journal journal_;
  // The messages in `queues_`, and `ids_`, follow from `journal_`. Delivery state is volatile.
  std::vector<Queue> queues_;
  IdWindow ids_;
  std::uint64_t last_lease_ = 0;
  bool flips_next_ = false;
  sim::Condition changed_{node_};
};

}  // namespace ordeal::protocols::messaging
