#pragma once
// Defines triggers for event-triggered fault injection: a fault begins when a node performs a given
// action. At a failpoint, the fault begins before the code after the failpoint runs. For other
// triggers, it begins after the node has handled the current event, i.e. once it blocks or returns.

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace ordeal::sim {

/// A trigger: the `count`-th occurrence of an action.
struct Trigger {
  enum class Kind : std::uint8_t {
    sent,       ///< The node sends a message of type `name`.
    delivered,  ///< A message of type `name` is delivered to the node.
    failpoint,  ///< The node reaches the failpoint `name`.
    role,       ///< The node takes the role `name`.
  };
  Kind kind = Kind::failpoint;
  std::string name;
  std::string node;         ///< The node to watch; empty matches any node but no client.
  std::uint64_t count = 1;  ///< Fires on this occurrence, counted from 1.
};

/// Returns the trigger in scenario syntax, without the count, e.g. {"sent", "Vote"}, {"from",
/// "n2"}.
std::vector<std::pair<std::string, std::string>> trigger_fields(const Trigger& trigger);

}  // namespace ordeal::sim
