#pragma once
// Passes the trace events of a run to their observers while the run advances.

#include <string>
#include <vector>

#include "sim/world.hpp"
#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// Observers are not called when an event is emitted, because that happens on a fiber's small
/// stack. The world instead advances in short time slices, so that few events are buffered.
class EventReader {
 public:
  EventReader(sim::World& world, const RunOptions& options) : world_(world), options_(options) {}

  /// Counts the traffic of the nodes that exist now.
  void meter_nodes() { metered_nodes_ = world_.node_count(); }
  /// REQUIRES: all nodes have been added, and none has started.
  void start();
  /// Like World::run_until(), and reads the events.
  bool run_until(sim::Time end);
  /// Reads the remaining events, and moves the events, the traffic and the node names to `result`.
  void finish(RunResult& result);

 private:
  /// Reads the events emitted since the last call, and returns their number.
  std::size_t read_batch();

  sim::World& world_;
  const RunOptions& options_;
  std::vector<std::string> node_names_;
  std::size_t metered_nodes_ = 0;
  Traffic traffic_;
  sim::Duration batch_span_ = std::chrono::milliseconds(1);
  std::vector<sim::TraceEvent> batch_;
  std::uint64_t seen_ = 0;
  std::uint64_t kept_bytes_ = 0;
  std::vector<sim::TraceEvent> events_;
};

}  // namespace ordeal::tools
