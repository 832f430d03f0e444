#pragma once
// Defines the messages and trace events. Sections refer to Liskov and Cowling 2012.

#include <optional>
#include <string>
#include <vector>

#include "protocols/lib/replicated_log.hpp"

namespace ordeal::protocols::viewstamped {

using View = std::uint64_t;  ///< Starts at 1.
using OpNumber = rsm::Index;

/// A complete log: a checkpoint and the operations after it (section 5.1).
struct Log {
  OpNumber checkpoint = 0;
  std::vector<sim::Payload> commands;
  std::string snapshot;  ///< The state machine as of `checkpoint`, unless that is 0.

  OpNumber op() const { return checkpoint + commands.size(); }
  /// REQUIRES: checkpoint < number <= op().
  const sim::Payload& at(OpNumber number) const { return commands[number - checkpoint - 1]; }
};
BOOST_DESCRIBE_STRUCT(Log, (), (checkpoint, commands, snapshot))

// Normal operation (section 4.1)

struct PrepareOk {
  View view = 0;
  /// The end of the backup's log. Empty if it needs a state transfer or is in another view.
  std::optional<OpNumber> op = {};
};
BOOST_DESCRIBE_STRUCT(PrepareOk, (), (view, op))

/// Without commands, this is the paper's Commit message.
struct Prepare {
  using Reply = PrepareOk;
  View view = 0;
  OpNumber first = 0;  ///< The number of the first command.
  OpNumber commit = 0;
  std::vector<sim::Payload> commands = {};
};
BOOST_DESCRIBE_STRUCT(Prepare, (), (view, first, commit, commands))

// View changes (section 4.2)

struct StartViewChange {
  View view = 0;
};
BOOST_DESCRIBE_STRUCT(StartViewChange, (), (view))

struct DoViewChange {
  View view = 0;
  View normal_view = 0;  ///< The latest view in which the sender's status was normal.
  Log log;
};
BOOST_DESCRIBE_STRUCT(DoViewChange, (), (view, normal_view, log))

struct StartView {
  View view = 0;
  Log log;
};
BOOST_DESCRIBE_STRUCT(StartView, (), (view, log))

// Recovery (section 4.3). An RPC matches its response, so there is no nonce.

struct RecoveryResponse {
  View view = 0;                ///< 0 unless the sender's status is normal.
  std::optional<Log> log = {};  ///< Only from the primary.
};
BOOST_DESCRIBE_STRUCT(RecoveryResponse, (), (view, log))

struct Recovery {
  using Reply = RecoveryResponse;
  View view = 0;  ///< The view that the sender had reached before its crash.
};
BOOST_DESCRIBE_STRUCT(Recovery, (), (view))

// State transfer (section 5.2)

struct GetState {
  View view = 0;
};
BOOST_DESCRIBE_STRUCT(GetState, (), (view))

struct NewState {
  View view = 0;
  Log log;
};
BOOST_DESCRIBE_STRUCT(NewState, (), (view, log))

// Trace events

/// A replica has sent its log for `view`, and thereby promised to take no part in earlier views.
struct ViewPromised {
  View view = 0;
};
BOOST_DESCRIBE_STRUCT(ViewPromised, (), (view))

enum class LogSource : std::uint8_t { view_change, state_transfer, recovery };
BOOST_DESCRIBE_ENUM(LogSource, view_change, state_transfer, recovery)

/// A replica has replaced its log by one of `view` that ends at `op`.
struct LogInstalled {
  View view = 0;
  OpNumber op = 0;
  LogSource source = LogSource::view_change;
};
BOOST_DESCRIBE_STRUCT(LogInstalled, (), (view, op, source))

/// A replica's log now ends at `op`, after a restart or a change on behalf of `view`.
struct LogChanged {
  View view = 0;
  OpNumber op = 0;
};
BOOST_DESCRIBE_STRUCT(LogChanged, (), (view, op))

struct OpExecuted {
  View view = 0;
  OpNumber op = 0;
  sim::Payload command;
};
BOOST_DESCRIBE_STRUCT(OpExecuted, (), (view, op, command))

struct CheckpointRestored {
  OpNumber op = 0;
};
BOOST_DESCRIBE_STRUCT(CheckpointRestored, (), (op))

}  // namespace ordeal::protocols::viewstamped
