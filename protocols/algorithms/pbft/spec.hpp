#pragma once
// PBFT replicates a key-value store on at least 3f + 1 replicas, of which f may be Byzantine.
// Sources: M. Castro and B. Liskov, "Practical Byzantine Fault Tolerance", OSDI 1999, section 4;
// M. Castro's thesis of the same title, 2001, for retransmission.
//
// Safety holds with f Byzantine replicas in a run, any network faults, and any number of crashes
// that keep the synced data. Progress needs a quorum of correct replicas and timely messages.
//
//   replica.cpp      pre-prepare, prepare, commit and execution
//   view_change.cpp  timeouts, view changes and new views
//   recovery.cpp     the write-ahead log, checkpoints, state transfer and retransmission
//   service.cpp      the interface of a replicated log; see api.hpp for its use
//   client.hpp       the client, which compares replies
//   store.hpp        the key-value store
//   signature.hpp    modelled digests and signatures
//   adversary.hpp    the behaviors of the fault `byzantine`
//
// Not implemented:
// - The optimizations of section 5, which affect only speed: MACs, tentative execution, read-only
//   requests and digest replies. Requests are not batched either.
// - Proactive recovery and changes of membership or keys, so a replica stays faulty for the run.
// - Byzantine clients, and nondeterministic services (section 4.6).
// - Incremental state transfer. A ViewChange carries its whole snapshot.
// - Compaction of the file. Checkpoints bound only the log in memory and in messages.

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::pbft {

/// Returns the specification of the protocol `pbft`.
ProtocolSpec spec();

/// Returns the configurations and faults under which the protocol must be correct.
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::pbft
