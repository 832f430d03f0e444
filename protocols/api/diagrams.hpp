#pragma once
// Defines the observers through which a protocol adds its state to diagrams.

#include <functional>
#include <string>
#include <vector>

#include "sim/world.hpp"

namespace ordeal::protocols {

/// One row of a node's state in a diagram, such as a log or a key.
struct StateRow {
  std::string name;  ///< E.g. "log".
  /// E.g. the term of each log entry. Equal cells are drawn alike.
  std::vector<std::string> cells;
  std::size_t settled = 0;  ///< Number of leading cells that can no longer change.
};
/// A callback that reports the current state of a node for diagrams. The rows replace those that
/// were last reported for the same handle: the node itself, or one of its components.
using StateCallback = std::function<void(const sim::Node&, std::vector<StateRow>)>;

/// A callback that adds the current event to the named cut. A cut is a set of events on different
/// nodes that diagrams connect with a line, such as a global snapshot or the end of one transaction
/// on all participants. `label` is an optional text for this event, e.g. "commits".
using CutCallback = std::function<void(const std::string& cut, const std::string& label)>;

/// The observers of a protocol. They are used only for diagrams.
struct Diagrams {
  /// Installs observers that report a node's state whenever it changes. If null, diagrams show the
  /// events that nodes emit.
  std::function<void(sim::World&, const StateCallback&)> watch_states;
  /// Installs observers that report cuts. Null if there are none.
  std::function<void(sim::World&, const CutCallback&)> watch_cuts;
};

}  // namespace ordeal::protocols
