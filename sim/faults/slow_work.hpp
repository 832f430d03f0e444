#pragma once
// Defines a fault that multiplies the duration of a node's modeled work (see Node::work()), as a
// cold cache or a bad query plan does. Unlike `slow_node`, it leaves the handling of messages fast,
// so the node's own queue limits, priorities and load shedding stay effective.

#include "sim/faults/fault_spec.hpp"

namespace ordeal::sim {

/// Returns the declaration of the fault kind `slow_work`.
FaultSpec slow_work_spec();

}  // namespace ordeal::sim
