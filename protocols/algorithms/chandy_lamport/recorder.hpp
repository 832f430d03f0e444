#pragma once
// Implements the Chandy-Lamport algorithm for one process, with any number of concurrent snapshots.
// The recorder observes application messages but treats them as opaque.
//
// The algorithm tolerates arbitrary message delays, pauses and clock errors. It assumes that:
// - Channels are FIFO (`network: {fifo: true}`) and neither lose nor duplicate messages.
// - No process crashes during a snapshot. A restarted process forgets its earlier snapshots.
// - Every process is reachable from the initiator through channels.

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "protocols/algorithms/chandy_lamport/messages.hpp"
#include "sim/node.hpp"

namespace ordeal::protocols::chandy_lamport {

/// Each broken variant sets one rule to false. With all true, the algorithm is as published.
struct Rules {
  bool marker_is_first = true;         ///< Markers are sent before any further message.
  bool channels_are_recorded = true;   ///< Channel states are recorded as well as process states.
  bool markers_are_forwarded = true;   ///< Every process sends markers when it records.
  bool snapshots_are_separate = true;  ///< A marker applies only to the snapshot that it names.
  bool records_each_snapshot = true;   ///< A process records its state afresh for each snapshot.
};

class Recorder {
 public:
  /// `from` and `to` are the peers on the incoming and outgoing channels. `state` returns the
  /// application's current state.
  Recorder(sim::Node& node, const Rules& rules, std::vector<sim::NodeId> from,
           std::vector<sim::NodeId> to, std::function<sim::Payload()> state);

  /// Initiates a snapshot at this process and returns its id.
  SnapshotId begin();
  /// Applies the marker-receiving rule.
  void on_marker(const Marker& marker, sim::NodeId from);
  /// Adds an application message to every recording that is still open for its channel. Call before
  /// the application handles the message.
  void on_message(const sim::Payload& message, sim::NodeId from);
  /// Reports that an application message was sent. The variant that delays markers sends them now.
  void on_sent(sim::NodeId to);

 private:
  struct Recording {  // local state of one snapshot
    Part part;
    std::set<sim::NodeId> open;  // incoming channels still awaiting a marker
  };

  using Recordings = std::map<SnapshotId, Recording>;

  Recordings::iterator record(SnapshotId snapshot);
  void send_marker(sim::NodeId to, const Marker& marker);
  void finish_if_complete(Recordings::iterator entry);

  sim::Node& node_;
  const Rules rules_;
  const std::vector<sim::NodeId> from_;
  const std::vector<sim::NodeId> to_;
  const std::function<sim::Payload()> state_;
  std::uint32_t begun_ = 0;
  Recordings recordings_;  // snapshots in progress
  std::set<SnapshotId> finished_;
  std::optional<sim::Payload> recorded_;  // the last state recorded
  // Markers delayed by a broken variant.
  std::map<sim::NodeId, std::vector<Marker>> delayed_markers_;
};

}  // namespace ordeal::protocols::chandy_lamport
