#pragma once
// Records a stretch of a run in the form that the playground animates.

#include "tools/core/scenario/scenario.hpp"
#include "tools/core/support/json.hpp"

namespace ordeal::tools {

/// Runs `scenario` with its first seed and returns what is needed to draw any instant from `begin`
/// to its end. Times are in microseconds, rounded up.
/// - "nodes": the name of each machine, and whether it is a client.
/// - "changes": {at, node, key, value}, where the key is "status", "state", "role:COMPONENT" or
///   "rows:COMPONENT". Those before `begin` are reduced to the last for each node and key.
/// - "messages": {decision, from, to, type, text, sent, ended, fate} for those in flight in the
///   stretch. `fate` is "delivered", the reason for a drop, or empty.
/// - "events": {at, node, text} for faults, roles and emitted events, with a few from before
/// `begin`.
/// - "operations": {client, operation, invoked, completed, ending} for the latest client
/// operations.
Json record_frame(const Scenario& scenario, const protocols::ProtocolSpec& spec, sim::Time begin);

}  // namespace ordeal::tools
