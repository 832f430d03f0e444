#pragma once
// Describes `services` to the test harness: a call graph that the scenario declares in its
// `services` and `requests` sections. It models load and time, not data. Sources: B. Beyer et al.,
// "Site Reliability Engineering", 2016, chapters 20 to 22; N. Bronson et al., "Metastable Failures
// in Distributed Systems", HotOS 2021. docs/reference/services.md describes every key.
//
// The properties hold under any faults. No progress is promised: whether the graph serves its load
// is the question that a scenario asks.
//
// Files: graph, keys, entries and graph_problems (the declaration); server, with limiter,
// request_queue and cache (the callee's side); channel, with retry_policy, circuit_breaker and
// balancer (the caller's side); client, properties and figures.
//
// Not implemented: hedged requests, cancellation of work in progress, connection pools, limiters
// that delay requests or adapt, outlier detection, and autoscaling.

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::services {

/// Returns the protocol descriptor. Without a declared graph, the first node runs the service `api`
/// of the example graph (see read_graph()), and the others run its `db`.
ProtocolSpec spec();

/// Returns the configurations and faults under which the protocol must be correct.
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::services
