#pragma once
// Lets properties follow the committed records of all partitions, whichever brokers hold them.

#include <functional>
#include <map>

#include "protocols/systems/kafka/broker.hpp"
#include "protocols/systems/kafka/events.hpp"

namespace ordeal::protocols::kafka {

/// Calls `watch` once for each record, in offset order, when it first falls below a high watermark.
inline void watch_committed_records(sim::World& world,
                                    std::function<void(Partition, Offset, const Record&)> watch) {
  world.watch<Committed>([watch, ends = std::map<Partition, Offset>()](const Committed& event,
                                                                       sim::Node& node) mutable {
    const Log& log = node.program<Broker>()->replica(event.partition)->log();
    for (Offset& next = ends[event.partition]; next < event.high_watermark; ++next)
      watch(event.partition, next, log.at(next));
  });
}

}  // namespace ordeal::protocols::kafka
