#pragma once
// Describes primary-backup and chain replication (`primary_backup`) to the test harness.

#include "protocols/algorithms/primary_backup/server.hpp"
#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::primary_backup {

/// Returns the options selected by the cluster's settings and variant.
Options options_of(const Cluster& cluster);

/// Returns the protocol descriptor: settings, variants, and factories for nodes, clients and
/// properties.
ProtocolSpec spec();

/// Returns the configurations and faults under which the protocol must be correct.
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::primary_backup
