#pragma once
// Describes sagas (`saga`) to the test harness. A saga is a sequence of local transactions, called
// steps, in different services. If a step fails, compensating transactions undo the earlier steps
// in reverse order. Sources: Garcia-Molina and Salem, "Sagas", 1987; Richardson, "Microservices
// Patterns", 2018, chapter 4 (orchestration, choreography, the pivot and the countermeasures).
//
// The nodes of the main group are the services, in the order of their steps. Each service keeps one
// total per key. The operation `add x 2` is a saga in which every step adds 2 to its total of x.
//
// Every saga is completed or compensated under any crashes, pauses, partitions, message faults and
// clock faults, provided that the disks survive. A saga makes progress while the service of its
// current step and the orchestrator are up and connected. Sagas are not isolated from each other
// unless `semantic_lock` is on.
//
// Files: orchestrator (the saga log and its replay), service (local transactions, semantic locks,
// and the outbox for choreography), client (the workload and the admin command), properties.
//
// Not implemented: parallel and nested steps, save points, a message broker (an outbox sends its
// events directly to the next service), timeouts in a choreography, a replicated orchestrator, and
// the expiry of idempotency records.

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::saga {

/// Returns the protocol descriptor: settings, variants, and factories for nodes, clients and
/// properties.
ProtocolSpec spec();

/// Returns the configurations and faults under which the protocol must be correct.
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::saga
