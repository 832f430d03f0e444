#pragma once
// Defines the trace events that Calvin nodes emit for property checks and reports.

#include "protocols/systems/calvin/messages.hpp"

namespace ordeal::protocols::calvin {

/// The sequencer has assigned a log position to a transaction. Other nodes learn of the entry only
/// once it is durable.
struct Sequenced {
  Index index = 0;
  std::uint64_t session = 0;
  std::uint64_t serial = 0;
};
BOOST_DESCRIBE_STRUCT(Sequenced, (), (index, session, serial))

/// A scheduler has finished its part of a transaction, by committing or aborting it.
struct Finished {
  Index index = 0;
  std::uint64_t session = 0;
  std::uint64_t serial = 0;
  bool is_committed = false;
  std::vector<std::string> keys;  ///< local keys that the transaction writes
};
BOOST_DESCRIBE_STRUCT(Finished, (), (index, session, serial, is_committed, keys))

/// A scheduler has started with empty state and replays the log from index `from`.
struct ReplayStarted {
  Index from = 1;
};
BOOST_DESCRIBE_STRUCT(ReplayStarted, (), (from))

}  // namespace ordeal::protocols::calvin
