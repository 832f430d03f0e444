#pragma once
// Keeps a search index and a cache in step with a database: by dual writes, a transactional outbox,
// change data capture (CDC) or event sourcing. Sources: M. Kleppmann, "Designing Data-Intensive
// Applications" (2017), chapter 11; C. Richardson, "Microservices Patterns" (2018), on outboxes and
// event sourcing; R. Nishtala et al., "Scaling Memcache at Facebook" (2013), section 3.2.1.
//
// The outbox, CDC and event sourcing tolerate crashes that lose unsynced writes, pauses and
// arbitrary clocks on every machine, and lost, delayed, duplicated and reordered messages. Dual
// writes tolerate none of these. Requests are served while an application server and the database
// are connected; in event sourcing, the broker is needed too. The views converge once all machines
// are connected.
//
//   application       the stateless service: the write path and the read path of each design
//   database_server   transactions, the outbox table and the replication slot
//   relay             moves changes from the database to the broker
//   broker            the event log; in event sourcing, also the source of truth
//   view              the index, the cache and, in event sourcing, the database
//   commit_log        the write-ahead log and the idempotency keys of the database and the broker
//
// Differences from PostgreSQL, Debezium and Kafka:
// - The database and the broker are single machines with durable disks, and the log has one
//   partition. A synchronous standby is only a delay before a commit becomes visible.
// - A transaction changes one row. The index is searched by key.
// - Logs, tombstones and idempotency keys are kept forever.
//
// Not implemented: failover of the database and its slot, the initial snapshot of existing rows,
// publication filters, schema changes, log retention and compaction, and cache eviction by size.

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::data_sync {

ProtocolSpec spec();
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::data_sync
