#pragma once
// Defines the interface through which a fault kind draws a random instance of itself. The
// generators in random_plan.hpp implement it.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/time.hpp"
#include "sim/faults/fault.hpp"

namespace ordeal::sim {

/// The ways in which a fault makes a node unavailable: by cutting its links (`disconnected`), or by
/// crashing or pausing it (`stopped`). No node is stopped by two faults at once.
enum class Unavailability : std::uint8_t { disconnected, stopped };

/// Makes the random choices for one generated fault. Each choice is a named decision (see
/// sim/core/decision.hpp), `faults/<id>/<k>/<purpose>`, where <id> identifies the generator, <k> is
/// the sequence number of the fault within that generator, and <purpose> is the argument `purpose`
/// of the methods below. Renaming a purpose therefore changes the run of every seed.
///
/// Make at most one choice per expression, because evaluation order differs between compilers.
class FaultDraw {
 public:
  /// A division of nodes() into the chosen nodes and all others.
  struct Split {
    std::vector<std::string> chosen;
    std::vector<std::string> rest;
  };

  virtual ~FaultDraw() = default;

  /// Returns the index of one of `choices`.
  virtual std::size_t choose_index(const std::string& purpose,
                                   const std::vector<std::string>& choices) = 0;
  /// Returns one of `choices`.
  std::string choose(const std::string& purpose, const std::vector<std::string>& choices) {
    return choices[choose_index(purpose, choices)];
  }
  /// Returns a uniform integer in [0, count).
  virtual std::size_t index(const std::string& purpose, std::size_t count) = 0;
  /// Returns a uniform duration in [least, greatest].
  virtual Duration duration(const std::string& purpose, Duration least, Duration greatest) = 0;

  /// Returns the names of the nodes that may be targeted.
  virtual const std::vector<std::string>& nodes() const = 0;
  /// Returns true if there are at least `count` nodes. Otherwise the caller must return no fault,
  /// and the cluster's size is reported as the reason.
  virtual bool require_nodes(std::size_t count) = 0;
  /// Like require_nodes(), for a second node from which one could be isolated.
  virtual bool require_peer() { return require_nodes(2); }
  /// Chooses the target of a fault that leaves the node available.
  virtual Target choose_target() = 0;
  /// Chooses a node that becomes unavailable. Returns nullopt if too many are unavailable already.
  virtual std::optional<Target> take_down_one(Unavailability how) = 0;
  /// Chooses up to `count` nodes to disconnect: fewer, or none, if too many would be unavailable.
  virtual Split disconnect(std::size_t count) = 0;
  /// Returns RandomFaults::uses_triggers.
  virtual bool uses_triggers() const = 0;
  /// Returns the protocol's message types, or an empty list if they are unknown.
  virtual const std::vector<std::string>& message_types() const = 0;
  /// For an option that is never drawn, because few protocols tolerate it or because only the
  /// scenario knows its values: returns the value that the caller asks for, if any.
  virtual std::optional<std::string> specified(const std::string& /*purpose*/) {
    return std::nullopt;
  }
  /// Returns the position of that value. REQUIRES: it is one of `choices`.
  std::optional<std::size_t> specified_index(const std::string& purpose,
                                             const std::vector<std::string>& choices) {
    const std::optional<std::string> value = specified(purpose);
    if (!value) return std::nullopt;
    const auto found = std::ranges::find(choices, *value);
    require(found != choices.end(), "FuzzFault::choices must name choices of the fault kind");
    return found - choices.begin();
  }
  /// Reports that the fault being drawn is a one-time change, which needs no duration.
  virtual void mark_permanent() {}
};

}  // namespace ordeal::sim
