#pragma once
// Implements Calvin, a partitioned store that orders transactions first and then executes them
// deterministically. Source: A. Thomson et al., "Calvin: Fast Distributed Transactions for
// Partitioned Database Systems", 2012, sections 3 and 5. Snapshot reads, client timestamps and
// interactive transactions follow FaunaDB (M. Freels, "Consistency without Clocks", 2018).
//
// Safety holds under crashes that lose unsynced writes, pauses, partitions, arbitrary clocks, and
// lost, delayed, duplicated and reordered messages. A scheduler may also lose its disk. Progress
// needs a majority of the sequencers and one replica of each partition.
//
//   sequencer.cpp     epochs, failover and deduplication, on Raft or Paxos
//   scheduler.cpp     deterministic locking, remote reads and snapshot reads
//   transaction.cpp   lock sets and transaction logic
//   storage.cpp       versions and checkpoints
//   client.cpp        reconnaissance reads, restarts and client timestamps
//
// Simplifications compared with the sources:
// - One consensus group orders all transactions. The paper interleaves the epochs of several.
// - Participants pull remote reads with a long poll instead of pushing them.
// - The client does the work of FaunaDB's query coordinator.
//
// Not implemented: truncation of the log, garbage collection of versions, asynchronous replication
// of the input, and prefetching from disk (section 4).

#include "protocols/api/protocol_spec.hpp"
#include "protocols/systems/calvin/options.hpp"

namespace ordeal::protocols::calvin {

/// Returns the options selected by the cluster's settings and variant.
Options options_of(const Cluster& cluster);

/// Returns the protocol descriptor: settings, variants, and factories for nodes, clients and
/// properties.
ProtocolSpec spec();

/// Returns the configurations and faults under which the protocol must be correct.
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::calvin
