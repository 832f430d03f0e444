#pragma once
// Summarizes the status of each node at one instant of a run: up or down, role, and state.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "tools/core/run/run.hpp"

namespace ordeal::tools {

/// A text for each component of a node. The node itself has the empty name.
using ByComponent = std::map<std::string, std::string>;

/// Joins the texts that are not empty, in order of their components.
std::string join_components(const ByComponent& texts, const std::string& separator);

/// Returns the name of a row of `node`, which is qualified in a component: "shard2.log".
std::string row_name(const sim::Node& node, const protocols::StateRow& row);

/// Tracks the status of each node. The caller adds trace events in order, up to the instant of
/// interest.
class NodeStatusTracker {
 public:
  explicit NodeStatusTracker(const protocols::ProtocolSpec& spec)
      : role_number_(spec.vocabulary.role_number) {}

  void add(const sim::TraceEvent& event, sim::NodeNames names);
  /// Records the current state of a node or component.
  void set_state(const sim::Node& node, const std::vector<protocols::StateRow>& rows);
  void set_state(sim::NodeId node, const std::string& text) { nodes_[node].states[""] = text; }

  /// Returns one line for each node that has a role or a state, such as "n1  leader of term 1  log
  /// 1 1 1". If `only` is not empty, other nodes are left out.
  std::vector<std::string> lines(const std::vector<std::string>& only = {}) const;

 private:
  struct Node {
    std::string name;
    ByComponent roles;  ///< only "down" after a crash
    ByComponent states;
    bool is_paused = false;
  };

  std::string role_number_;
  std::map<sim::NodeId, Node> nodes_;
};

/// Runs the scenario up to `instant` and returns the nodes' status lines (see
/// `NodeStatusTracker::lines()`). They include the state that each node program reports through
/// `State state() const`.
std::vector<std::string> node_statuses_at(sim::Time instant, const Scenario& scenario,
                                          const protocols::ProtocolSpec& spec,
                                          const RunOptions& options,
                                          const std::vector<std::string>& only = {});

}  // namespace ordeal::tools
