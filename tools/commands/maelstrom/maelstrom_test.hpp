#pragma once
// Translates a Maelstrom test command line into a scenario.

#include <optional>
#include <string>
#include <vector>

namespace ordeal::tools {

/// The arguments of `maelstrom test` as typed, before validation.
struct MaelstromTest {
  std::optional<std::string> workload, bin, nodes, node_count, time_limit, rate, concurrency,
      nemesis, nemesis_interval, latency, latency_dist, topology, key_count, max_txn_length,
      availability, consistency_models;
  std::vector<std::string> arguments;  ///< arguments for the node program
};

/// Returns the scenario as YAML. If an argument is invalid, sets `problem` to an error message, and
/// the result must not be used.
/// REQUIRES: `test.bin` is set.
std::string scenario_of(const MaelstromTest& test, std::string& problem);

}  // namespace ordeal::tools
