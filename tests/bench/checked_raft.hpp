#pragma once
// Defines a scenario for complete Raft runs with a recorded and checked history. Four clients each
// issue five operations per second.

#include <string>

#include "tools/core/scenario/scenario.hpp"

namespace ordeal::bench {

inline tools::Scenario checked_raft(int nodes, sim::Duration run_time) {
  tools::Scenario scenario;
  scenario.name = "bench";
  scenario.protocol = "raft";
  for (int i = 1; i <= nodes; ++i) scenario.nodes.push_back("n" + std::to_string(i));
  scenario.clients.count = 4;
  scenario.workload.operations_per_minute = 5 * 60;
  scenario.run_time = run_time;
  scenario.recovery_time = {};
  tools::Check linearizable;
  linearizable.name = "linearizable";
  tools::Check properties;
  properties.kind = tools::AllPropertiesCheck{};
  scenario.checks = {linearizable, properties};
  return scenario;
}

}  // namespace ordeal::bench
