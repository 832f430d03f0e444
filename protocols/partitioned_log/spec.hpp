#pragma once
// Describes the Kafka protocol (`partitioned_log`) to the test harness.

#include "protocols/api/protocol_spec.hpp"
#include "protocols/partitioned_log/options.hpp"

namespace ordeal::protocols::partitioned_log {

/// Returns the options selected by the cluster's settings and variant.
Options options_of(const Cluster& cluster);

/// Returns the protocol descriptor: settings, variants, and factories for nodes, clients and
/// properties.
ProtocolSpec spec();

}  // namespace ordeal::protocols::partitioned_log
