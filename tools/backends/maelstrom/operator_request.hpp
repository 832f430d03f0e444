#pragma once
// Implements the operator command `request` for external programs. It sends any JSON request to a
// node and waits for the response, for example to change a configuration.

#include <cstdint>
#include <string>

#include "protocols/api/protocol_spec.hpp"

namespace ordeal::tools {

protocols::CommandSpec operator_request_spec();

/// Sends the request with `msg_id`, and repeats it every 100 ms until it is answered or the timeout
/// has passed. A message without `in_reply_to` is a response if it has the expected type.
/// An error describes the response or its absence.
/// Fails the run if an argument is malformed.
/// REQUIRES: called from a fiber of `admin`.
protocols::CommandStatus run_operator_request(sim::Node& admin, const protocols::Command& command,
                                              std::int64_t msg_id);

}  // namespace ordeal::tools
