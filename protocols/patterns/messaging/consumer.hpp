#pragma once
// Implements a consumer, which has no durable state. It never retries a transaction, since that may
// repeat the effect. It leaves the message unacknowledged, so that it is delivered again.

#include "protocols/patterns/messaging/id_window.hpp"
#include "protocols/patterns/messaging/messages.hpp"

namespace ordeal::protocols::messaging {

class Consumer {
 public:
  using Handles = sim::Handles<Publish, FlipBit>;

  Consumer(sim::Node& node, const Options& options)
      : node_(node), options_(options), local_ids_(options) {}
  /// Polls the broker forever, unless the transport is direct.
  void start();
  Confirm on(const Publish& request, sim::NodeId from);
  Confirm on(const FlipBit& request, sim::NodeId from);

 private:
  void consume(const Message& delivered, Position position);
  void send_heartbeats();
  Status process(Message message);
  Status apply_once(const Message& message);
  Status transact(const Message& message, Action action);

  sim::Node& node_;
  const Options options_;
  std::optional<Heartbeat> in_hand_;  // the delivery that is being processed
  IdWindow local_ids_;                // only without Rules::ids_in_database
  bool flips_next_ = false;
};

}  // namespace ordeal::protocols::messaging
