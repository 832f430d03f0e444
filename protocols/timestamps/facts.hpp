#pragma once
// Defines the trace events that shards emit for property checks and reports.

#include "protocols/timestamps/messages.hpp"

namespace ordeal::protocols::timestamps {

/// A coordinator starts two-phase commit for a transaction.
struct Asked {
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(Asked, (), (transaction))

/// A coordinator is about to announce its decision. A commit decision is already durable.
struct Decided {
  TransactionId transaction;
  Known outcome;
};
BOOST_DESCRIBE_STRUCT(Decided, (), (transaction, outcome))

/// How a node learned an outcome: it decided as the coordinator, received `Decide`, or sent
/// `Inquire`.
enum class By : std::uint8_t { itself, told, asked };
BOOST_DESCRIBE_ENUM(By, itself, told, asked)

/// A node applies a transaction's outcome.
struct Concluded {
  TransactionId transaction;
  Known outcome;
  By by = By::itself;
  std::vector<std::string> written;  ///< local keys that the transaction writes
};
BOOST_DESCRIBE_STRUCT(Concluded, (), (transaction, outcome, by, written))

/// A node serves a snapshot read of `key` at timestamp `moment`. From now on, no write to that key
/// may commit at or below that timestamp.
struct ReadBelow {
  std::string key;
  Stamp moment = 0;
};
BOOST_DESCRIBE_STRUCT(ReadBelow, (), (key, moment))

}  // namespace ordeal::protocols::timestamps
