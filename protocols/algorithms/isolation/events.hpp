#pragma once
// Defines the trace events that the store emits for property checks and reports.

#include "protocols/algorithms/isolation/messages.hpp"

namespace ordeal::protocols::isolation {

/// A transaction is waiting for a lock.
struct Blocked {
  TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(Blocked, (), (transaction))

/// A transaction has committed in memory. Its client is notified later, once the commit is durable.
struct Committed {
  TransactionId transaction;
  Timestamp began = 0;
  Timestamp ended = 0;
  std::map<std::string, Timestamp> reads;  ///< version read, per key
  std::vector<std::string> writes;         ///< keys written
};
BOOST_DESCRIBE_STRUCT(Committed, (), (transaction, began, ended, reads, writes))

struct Aborted {
  TransactionId transaction;
  Status reason = Status::unknown;
};
BOOST_DESCRIBE_STRUCT(Aborted, (), (transaction, reason))

/// The store is about to report a transaction's outcome to its client.
struct OutcomeReported {
  TransactionId transaction;
  Status outcome = Status::unknown;
};
BOOST_DESCRIBE_STRUCT(OutcomeReported, (), (transaction, outcome))

/// The store has started and replayed its write-ahead log up to commit `latest`.
struct Recovered {
  Timestamp latest = 0;
};
BOOST_DESCRIBE_STRUCT(Recovered, (), (latest))

}  // namespace ordeal::protocols::isolation
