#pragma once
// Defines the trace events that shards emit for property checks and reports.

#include "protocols/systems/spanner/messages.hpp"

namespace ordeal::protocols::spanner {

/// A coordinator starts two-phase commit for a transaction.
struct CommitStarted {
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(CommitStarted, (), (transaction))

/// A coordinator is about to announce its decision. A commit decision is already durable.
struct Decided {
  TransactionId transaction;
  Known outcome;
};
BOOST_DESCRIBE_STRUCT(Decided, (), (transaction, outcome))

/// How a node learned an outcome: it decided as the coordinator, received `Decide`, or sent
/// `Inquire`.
enum class OutcomeSource : std::uint8_t { own_decision, decide_message, inquiry };
BOOST_DESCRIBE_ENUM(OutcomeSource, own_decision, decide_message, inquiry)

/// A node applies a transaction's outcome.
struct OutcomeApplied {
  TransactionId transaction;
  Known outcome;
  OutcomeSource source = OutcomeSource::own_decision;
  std::vector<std::string> written;  ///< local keys that the transaction writes
};
BOOST_DESCRIBE_STRUCT(OutcomeApplied, (), (transaction, outcome, source, written))

/// A node serves a snapshot read of `key` at timestamp `read_timestamp`. From now on, no write to
/// that key may commit at or below that timestamp.
struct SnapshotRead {
  std::string key;
  Timestamp read_timestamp = 0;
};
BOOST_DESCRIBE_STRUCT(SnapshotRead, (), (key, read_timestamp))

}  // namespace ordeal::protocols::spanner
