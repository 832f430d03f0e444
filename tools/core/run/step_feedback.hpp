#pragma once
// Describes in plain English why a step of a script failed.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "sim/world.hpp"
#include "tools/core/scenario/step.hpp"

namespace ordeal::tools {

/// How far the exchange between a client and one node got during an operation.
enum class ExchangeStage : std::uint8_t { request_sent, request_delivered, reply_sent, replied };
using Exchanges = std::map<sim::NodeId, ExchangeStage>;

/// Returns e.g. "was expected to return 2, but it returned 1". For an operator command, `operation`
/// is null.
std::string unmet_expectation_text(const ExpectedResult& expected,
                                   const protocols::Operation* operation,
                                   const protocols::Outcome& outcome);

/// Returns e.g. "read x by c1".
std::string scripted_request_text(const protocols::Operation& operation, const std::string& client);

/// Returns sentences such as "n1 received the request but sent no reply.", or an empty string if
/// the client sent nothing. `served_by` is that of the operation's outcome, if it has one.
std::string exchanges_text(const sim::World& world, const Exchanges& exchanges,
                           const std::string& served_by);

/// Returns the condition that an incomplete step waits for, e.g. "a node to become leader".
/// `seen` is the number of occurrences so far for an `until` step.
std::string awaited_text(const Step& step, std::uint64_t seen);

/// Returns a sentence with the current time, the roles of `nodes`, and the nodes that are down,
/// paused or cut off: "At 0.362 s, n1 was leader; n2 and n3 were down."
std::string cluster_state_text(sim::World& world, const std::vector<sim::NodeId>& nodes);

}  // namespace ordeal::tools
