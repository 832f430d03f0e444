#pragma once
// Defines the trace events that Calvin nodes emit for property checks and reports.

#include "protocols/systems/calvin/messages.hpp"

namespace ordeal::protocols::calvin {

/// The sequencers have committed an epoch with `count` transactions.
struct EpochCommitted {
  Index first = 0;
  std::uint64_t count = 0;
};
BOOST_DESCRIBE_STRUCT(EpochCommitted, (), (first, count))

/// The leading sequencer is about to send a client the log position of its transaction.
struct Sequenced {
  Index index = 0;
  rsm::RequestId id;
  bool is_inherited = false;  ///< an earlier leader assigned the position
};
BOOST_DESCRIBE_STRUCT(Sequenced, (), (index, id, is_inherited))

/// A scheduler has finished its part of a transaction, by committing or aborting it.
struct Finished {
  Index index = 0;
  rsm::RequestId id;
  Executed result;
  Values writes;  ///< the new values of local keys
};
BOOST_DESCRIBE_STRUCT(Finished, (), (index, id, result, writes))

/// A scheduler has started from its checkpoint, if any, and replays the log from index `from`.
struct ReplayStarted {
  Index from = 1;
};
BOOST_DESCRIBE_STRUCT(ReplayStarted, (), (from))

}  // namespace ordeal::protocols::calvin
