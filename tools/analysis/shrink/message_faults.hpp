#pragma once
// Converts overrides that delay or lose a single message into equivalent faults. An override
// identifies the k-th message on a link, so it hits a different message once the shrinker removes
// an operation. A fault that targets the next message of a type after a given time does not have
// this problem.

#include <string>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "tools/core/scenario/scenario.hpp"

namespace ordeal::tools {

/// Returns the prefix of a decision name that identifies a message: "net/c1>n2/Update/17" for
/// "net/c1>n2/Update/17/f1/held". Empty if the decision is not about a message.
std::string message_prefix(const std::string& decision);

/// The delay or loss of one message, expressed both as overrides and as an equivalent fault.
struct MessageFault {
  std::vector<std::string> overrides;  ///< override names
  sim::PlannedFault fault;
};

/// Runs `scenario` once and returns the messages that its overrides delay or lose, in trace order.
/// REQUIRES: `scenario` has `randomness: none`.
std::vector<MessageFault> overrides_as_faults(const Scenario& scenario,
                                              const protocols::ProtocolSpec& spec);

}  // namespace ordeal::tools
