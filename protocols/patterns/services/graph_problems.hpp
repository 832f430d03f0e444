#pragma once
// Finds the mistakes in a call graph that involve more than one value.

#include <string>
#include <vector>

#include "protocols/patterns/services/graph.hpp"

namespace ordeal::protocols::services {

struct GraphProblem {
  std::string path;  ///< The key at fault, e.g. "services.api.calls.db.backoff".
  std::string message;
  std::string help;
};

/// Returns a cycle of calls, if there is one. Otherwise returns the services that no request
/// reaches.
std::vector<GraphProblem> find_structure_errors(const Graph& graph);

/// Returns the keys in `settings` that have no effect.
/// REQUIRES: `graph` was read from `settings`, has its replicas, and has no structure errors.
std::vector<GraphProblem> find_ineffective_keys(const Graph& graph, const Settings& settings);

}  // namespace ordeal::protocols::services
