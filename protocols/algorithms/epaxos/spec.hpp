#pragma once
// Egalitarian Paxos replicates a key-value store without a leader. The replicas agree on the
// dependencies of each command, and execute commands in the order of the dependency graph.
// Sources: I. Moraru, D. Andersen and M. Kaminsky, "There Is More Consensus in Egalitarian
// Parliaments", SOSP 2013; P. Sutra, "On the Correctness of Egalitarian Paxos", 2020.
//
// This is the basic protocol: a fast quorum is all replicas but one, or 2F of 2F + 1. Safety holds
// with any network faults and any number of crashes that keep the synced data. Progress needs a
// majority and timely messages.
//
//   acceptor.cpp  the durable state of each instance, and the votes
//   replica.cpp   the command leader's fast and slow paths
//   recovery.cpp  recovery, the argument for its safety, and the retransmission of commits
//   executor.cpp  the order of execution, and the deduplication of retries
//
// Differences from the paper:
// - An instance has two ballot variables, as Sutra requires.
// - The fast path needs votes that equal the command leader's proposal, not only each other.
// - Recovery replaces a command that cannot have been committed by a no-op, instead of repeating
//   phase 1. The client retries.
// - Every reply waits for execution, so that linearizability needs no sequence numbers.
//
// There is no total order, so this is not an rsm::ReplicatedLog, and has its own sessions and
// client.
//
// Not implemented:
// - The paper's optimized fast quorum. See F. Ryabinin, A. Gotsman and P. Sutra, "Making
//   Democracy Work: Fixing and Simplifying Egalitarian Paxos", 2025, for the recovery that it
//   needs.
// - Thrifty messaging, batching, read leases, reconfiguration, compaction and session expiry.

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::epaxos {

/// Returns the specification of the protocol `epaxos`.
ProtocolSpec spec();

/// Returns the configurations and faults under which the protocol must be correct.
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::epaxos
