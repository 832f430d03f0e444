#pragma once
// Defines the fault `operate`, in which an operator runs a command on a node, and the trace events
// through which the node's program carries it out.

#include <string>

#include "sim/core/described.hpp"
#include "sim/core/time.hpp"

namespace ordeal::sim {

inline constexpr const char* kOperateKind = "operate";

/// Trace event: the fault asks the node to run a command.
struct CommandRequested {
  std::string command;
};
BOOST_DESCRIBE_STRUCT(CommandRequested, (), (command))

/// Trace event: such a command has succeeded. Until then, the fault has had no effect.
struct CommandSucceeded {
  std::string command;
  Duration requested_at{};  ///< Since the start of the run; identifies the request.
};
BOOST_DESCRIBE_STRUCT(CommandSucceeded, (), (command, requested_at))

}  // namespace ordeal::sim
