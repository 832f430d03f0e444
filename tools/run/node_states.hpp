#pragma once
// Summarizes the status of each node at one instant of a run: up or down, role, and state.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "protocols/api/protocol_spec.hpp"
#include "tools/run/run.hpp"

namespace ordeal::tools {

/// Tracks the status of each node. The caller adds trace events in order, up to the instant of
/// interest.
class NodeStatusTracker {
 public:
  explicit NodeStatusTracker(const protocols::ProtocolSpec& spec)
      : role_number_(spec.role_number) {}

  void add(const sim::TraceEvent& event, sim::NodeNames names);
  /// Records the current state of `node`.
  void set_state(sim::NodeId node, const std::vector<protocols::StateRow>& rows);
  void set_state(sim::NodeId node, const std::string& text) { nodes_[node].state = text; }

  /// Returns one line for each node that has a role or a state, such as "n1  leader of term 1  log
  /// 1 1 1".
  std::vector<std::string> lines() const;

 private:
  struct Node {
    std::string name;
    std::string role;  ///< "down" after a crash
    std::string state;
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
                                          const RunOptions& options);

}  // namespace ordeal::tools
