#pragma once
// Describes two protocols to the test harness: `kafka`, whose main node group is the brokers, and
// `consumer_group`, whose main node group is the members of a consumer group. See api.hpp for an
// overview of the system.

#include "protocols/api/protocol_spec.hpp"
#include "protocols/systems/kafka/processor.hpp"

namespace ordeal::protocols::kafka {

/// Both functions return the options that the cluster's settings and variant select. The servers
/// are left to locate_servers().
Options options_of(const Cluster& cluster);
ProcessorOptions processor_options_of(const Cluster& cluster);

/// Both functions return a protocol descriptor: settings, variants, and factories for nodes,
/// clients and properties.
ProtocolSpec spec();
ProtocolSpec consumer_group_spec();

/// Both functions return the configurations and faults under which a protocol must be correct.
FuzzSpec fuzz_spec();
FuzzSpec consumer_group_fuzz_spec();

}  // namespace ordeal::protocols::kafka
