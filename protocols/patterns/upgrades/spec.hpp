#pragma once
// Describes rolling upgrades (`upgrades`) to the test harness: a service whose versions encode one
// kind of record with different schemas, in messages and in a database. A scenario declares the
// schemas and the order of the rollout. Sources: Kleppmann, Designing Data-Intensive Applications,
// 2017, chapter 4; Raptis, Distributed Systems for Practitioners, "Compatibility patterns".
//
// A rollout with compatible schemas is safe under any crashes, pauses, partitions, message faults
// and clock faults. The service is available while the store, the registry and one node of each
// other group are connected.
//
// Files: schema (the notation), record (encoding and decoding), service (the application, with
// negotiation and heartbeats), storage (the store and the schema registry), client (the workload
// and the admin commands), properties.
//
// Differences from real systems:
// - Requests, responses and stored records share one schema per version, and the registry has one
//   subject. Its compatibility classes follow Confluent's, but it compares Protocol Buffers and
//   JSON schemas by trial decoding instead of by Confluent's lists of allowed changes.
// - A reader that uses the registry also accepts records without a schema id.
// - JSON is decoded strictly: no conversions between strings, numbers, booleans and null.
// - A release below the cluster release refuses requests instead of exiting, and `finalize` does
//   not check that every node is upgraded.
// - A suspicion of a peer is only reported. It does not affect the routing of requests.
//
// Not implemented: nested records, lists, maps, enumerations, unions other than with null, unsigned
// and fixed-width integers, default values other than zero, and migrations of SQL tables.

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::upgrades {

/// Returns the protocol descriptor: settings, variants, and factories for nodes, clients and
/// properties.
ProtocolSpec spec();

/// Returns the configurations and faults under which the protocol must be correct.
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::upgrades
