#pragma once
// Messaging between services: producers send messages to consumers, directly or through a broker's
// queues, and the consumers apply them to a database. The settings describe a design, and
// `guarantee` states the requirement that it is checked against. Sources: D. Raptis, "Distributed
// Systems for Practitioners", on exactly-once semantics, communication patterns and failure
// handling; J. Saltzer, D. Reed and D. Clark, "End-to-End Arguments in System Design" (1984).
//
// With the default settings, each confirmed message is processed exactly once, despite crashes,
// pauses and arbitrary clocks on every machine, and lost, duplicated, reordered and corrupted
// messages. Progress needs the broker, the database and one consumer of each subscription.
//
//   client        the producer: message ids and retries
//   broker        confirmations, fan-out, visibility timeouts, dead letters, overflow, retention
//   queue         the order in which one subscription's messages are delivered
//   consumer      acknowledgments, heartbeats, and the order of the effect and its id
//   db            the database: the effects, and the table of processed ids
//   id_window     deduplication with a finite window
//   journal       a write-ahead log with several checksummed copies
//   messages      the message with its checksum and error-correcting code; requests and events
//
// Differences from SQS, RabbitMQ and NATS:
// - The broker and the database are single machines with durable disks, and are not replicated.
// - A restarted broker makes all messages visible and resets their delivery counts.
// - A consumer holds one message at a time. It cannot reject a message, which returns to the queue
//   only when its visibility timeout ends. The acknowledgment of any delivery deletes the message.
//
// Not implemented: batches, priorities, routing by topic, redriving dead letters, log compaction.

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::protocols::messaging {

ProtocolSpec spec();
FuzzSpec fuzz_spec();

}  // namespace ordeal::protocols::messaging
