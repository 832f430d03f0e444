#pragma once
// Describes etcd (`etcd`) to the test harness: a multi-version key-value store with transactions,
// leases and watches, replicated by Raft or Paxos. Sources: etcd's documentation, "etcd3 API" and
// "etcd API guarantees", and experiments with etcd 3.4.23.
//
// It is safe under any crashes, pauses, partitions, message faults and clock faults, and available
// while a majority is connected. A lease's time to live is measured on the leader's clock.
//
// Files: store (the state machine), member (forwarding, reads, watches, lease expiry), api (the
// client library and the lock recipe), client (the workloads), properties.
//
// Differences from etcd 3.4.23:
// - Bugs of that release are variants: compaction_drops_deletion, deposed_leader_revokes_leases and
//   keep_alive_without_quorum.
// - A watch is a series of long polls, not a stream. A compaction between two polls can therefore
//   cancel a watcher that etcd would consider up to date.
// - Writes carry a session, so the client retries them safely. etcd's client does not retry them.
// - The client fails over after one slow attempt. With `endpoints: one` it stays with its member.
// - Read-only transactions go through the log, the lock recipe runs in the client, and the history
//   is compacted automatically by default.
//
// Not implemented: nested transactions, comparisons of ranges, sorting, previous values, watch
// filters, the option that a watch requires a leader, lease checkpoints, a minimum time to live,
// elections, membership changes, authentication, quotas and defragmentation. The store is rebuilt
// from a snapshot and the log, so the bugs of etcd's own database file cannot be expressed.

#include "protocols/api/protocol_spec.hpp"
#include "protocols/systems/etcd/options.hpp"

namespace ordeal::protocols::etcd {

/// Returns the options selected by the cluster's settings and variant.
Options options_of(const Cluster& cluster);

/// Returns the protocol descriptor: settings, variants, and factories for nodes, clients and
/// properties.
ProtocolSpec spec();

/// Returns the configurations and faults under which the protocol must be correct.
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::etcd
