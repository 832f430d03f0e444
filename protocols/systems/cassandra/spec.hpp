#pragma once
// Describes Cassandra (`cassandra`) to the test harness: a leaderless store with last-writer-wins
// rows on a hash ring that nodes join and leave, and with one Paxos register per key for
// lightweight transactions. Sources: A. Lakshman, P. Malik, "Cassandra: A Decentralized Structured
// Storage System", 2010; the Apache Cassandra documentation, "Dynamo" and "Guarantees".
//
// Under any crashes, pauses, partitions, message faults and clock faults, and during ring changes:
// - Keys that are accessed only at the level `serial` are linearizable.
// - If R + W > N, a read returns no row with a lower timestamp than an acknowledged write.
// - A logged batch is eventually applied completely or not at all. It is not isolated.
// A node that is removed by force takes its data with it. The guarantees then need R and W of at
// least 2.
//
// Files: table (rows), storage (commit log, index, view updates), membership (gossip, ring changes,
// streaming, repair), replica (reads, writes, the acceptor), coordinator (queries, the batch log),
// paxos (the proposer), client, properties. The ring comes from lww_quorum, and the failure
// detector from gossip. The Multi-Paxos of protocols/algorithms/paxos does not apply: there is no
// log.
//
// Differences from Cassandra 4:
// - One node, the seed, orders ring changes, and replicas ignore requests that were routed with an
//   older ring. Cassandra 4 instead waits a fixed time for gossip to settle; the variant
//   stale_ring_accepted shows the risk. A ring change needs the seed and all remaining members, and
//   cannot be aborted. During the change, reads also wait for one more replica.
// - Paxos state is streamed with the rows. The read of a transaction is part of its prepare phase,
//   and its commit is an ordinary write at QUORUM. A serial write needs no condition.
// - A base replica sends its view updates from its batch log to all view replicas, instead of to
//   one paired replica. A view may keep obsolete rows after a ring change.
// - Repair runs continuously, and transfers all shared rows.
//
// Not implemented, because lww_quorum shows them: hinted handoff, Merkle trees, tombstone purging.
// Also not implemented: data centers, clustering columns, counters, TTLs, compaction and cleanup.

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::cassandra {

/// Returns the protocol descriptor: settings, variants, and factories for nodes, clients and
/// properties.
ProtocolSpec spec();

/// Returns the configurations and faults under which the protocol must be correct.
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::cassandra
