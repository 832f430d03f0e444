#pragma once
// Defines the trace events that properties and diagrams observe. A state machine emits at most one
// event per command, after the change, on every replica, and again when it replays its log.

#include <string>
#include <vector>

#include "protocols/systems/sharded_store/messages.hpp"

namespace ordeal::protocols::sharded_store {

struct Prepared {
  commit::TransactionId transaction;
};
BOOST_DESCRIBE_STRUCT(Prepared, (), (transaction))

/// A shard has carried out a transaction.
struct Ended {
  std::optional<commit::TransactionId> transaction;  ///< Empty for a single-shard transaction.
  bool committed = false;
  std::vector<std::string> written;
};
BOOST_DESCRIBE_STRUCT(Ended, (), (transaction, committed, written))

enum class MoveStep : std::uint8_t { frozen, thawed, installed, dropped };
BOOST_DESCRIBE_ENUM(MoveStep, frozen, thawed, installed, dropped)

struct MoveAdvanced {
  Move move;
  MoveStep step = MoveStep::frozen;
};
BOOST_DESCRIBE_STRUCT(MoveAdvanced, (), (move, step))

struct MapChanged {};
BOOST_DESCRIBE_STRUCT(MapChanged, (), ())

/// Emitted by a client whose cached map sent it to the wrong shard.
struct Redirected {};
BOOST_DESCRIBE_STRUCT(Redirected, (), ())

}  // namespace ordeal::protocols::sharded_store
